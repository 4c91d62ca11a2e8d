/** The playground links that are recorded for a release. Its own code writes them and reads them back. */
import { join } from 'node:path';

/** Every command and option that a link can contain. */
const COMMANDS = [
  'kill active --for 1s',
  'kill m3 --power-loss',
  'pause zk-leader --for 1s',
  'resume all',
  'stop dn1',
  'start dn1',
  'restart jn3',
  'down',
  'up',
  'net cut m1 m2 --one-way --for 1s',
  'net isolate active-host --one-way',
  'net halves m1 m2,m3',
  'net bridge m1 m2 --over m3',
  'net dark m3',
  'net delay m1 * 5ms --jitter 2ms --one-way',
  'net loss m1 * 30% --one-way',
  'net bandwidth m1 m2 1m --one-way',
  'net refuse dn3 --from dn1 --port 9866',
  'net half-open dn1 dn2',
  'net unresolve dn3 --from dn1',
  'disk slow dn1 1ms --jitter 1ms',
  'disk full dn2',
  'disk readonly dn3',
  'disk fail-sync dn3',
  'disk lose-unsynced dn1',
  'disk wipe jn3',
  'disk copy jn1 jn3',
  'net unresolve dn3 --own-name',
  'disk corrupt jn3',
  'disk drop-segment jn3',
  'clock step m1 +90s',
  'hold safe-mode active',
  'expire zkfc1',
  'heal f1',
  'heal',
  'hdfs dfs -mkdir /节点&a=b#c',
  'haadmin -failover nn1 nn2',
  'zkCli.sh create /kept data',
  'status --json',
  'kill-active --target active --rounds 2 --timeout 60 --ns hdfs-cluster --verbose',
  'writer start',
  'shell m2 -- hdfs haadmin -getAllServiceState',
  'check --wait 10 --ns hdfs-cluster',
  'writer stop',
  'stale-keytab standby --for 1s',
  'net readdress m3 --old refusing',
  'heal --wait 0',
].map((line) => line.split(' '));

/** `kill`, `net cut` and so on. */
export const commandNames = ({ commands }) =>
  commands.flatMap((each) =>
    each.commands.length === 0 ? each.name() : commandNames(each).map((below) => `${each.name()} ${below}`),
  );

/** Returns each `fragment`, the `scene` that the release reads from it, and the `roles` of that scene's cluster. */
export async function linksOf(root) {
  const load = (path) => import(join(root, 'dist', path));
  const { DEFAULT_SCENE, fragmentOf, sceneOf } = await load('learn/page/scene-link.js');
  const { SETTINGS, settingsFrom } = await load('learn/page/settings.js');
  const { clusterTexts } = await load('learn/page/page.js');
  const { draftedOf } = await load('learn/page/worker/cluster.js');
  const { addSimCommands, prepare } = await load('dashboard/sim/program.js');
  const refused = COMMANDS.find((words) => words[0] !== 'status' && prepare(words).isQuery);
  if (refused !== undefined) throw new Error(`the release refuses this command: ${refused.join(' ')}`);
  const halab = (await load('commands/program.js')).newProgram(() => {}, {});
  addSimCommands(halab);
  const missing = commandNames(halab).filter((name) => !COMMANDS.some((words) => words.join(' ').startsWith(name)));
  if (missing.length > 0) throw new Error(`add these commands to links.mjs: ${missing.join(', ')}`);

  const scenes = {
    defaults: DEFAULT_SCENE,
    'smallest settings': { settings: settingsFrom((name) => SETTINGS[name].min), actions: [], atMs: 0 },
    'largest settings': { settings: settingsFrom((name) => SETTINGS[name].max), actions: [], atMs: 86_399_999 },
    'every command': {
      ...DEFAULT_SCENE,
      actions: COMMANDS.map((command, index) => ({ atMs: 2000 * (index + 1), command })),
    },
    failover: { ...DEFAULT_SCENE, actions: [{ atMs: 3000, command: ['kill', 'active'] }], atMs: 8000 },
  };
  const texts = await clusterTexts();
  const recordOf = (fragment) => {
    const scene = sceneOf(fragment);
    const { hosts } = draftedOf(scene.settings, texts).draft;
    return { fragment, scene, roles: hosts.flatMap(({ name, roles }) => roles.map(({ id }) => `${id} on ${name}`)) };
  };
  return Object.fromEntries(Object.entries(scenes).map(([name, scene]) => [name, recordOf(fragmentOf(scene))]));
}
