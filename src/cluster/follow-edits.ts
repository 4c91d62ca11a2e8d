/**
 * A lab that has never been formatted accepts edits on its hosts that change names, ports or placement. From the next
 * start of a daemon, it is built by hand: the hosts' files define the cluster, and no longer follow the user's.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LabError } from '../base/errors.js';
import { orElse } from '../base/or-else.js';
import { readAllFiles } from './by-hand/files.js';
import { hostNamed } from './by-hand/follow.js';
import { storeByHand } from './by-hand-lab.js';
import { lookWhatIsFormatted } from './first-use.js';
import { applyOwnFiles, describeLab } from './host-conf/apply.js';
import { describeHosts, unlessInvalid } from './host-conf/describe-host.js';
import { ownFilesAt } from './host-conf/own-files.js';
import { type Lab, type Plan, rolesOfPlan } from './plan/plan.js';
import { configuredPorts } from './plan/port-shift.js';
import { portsByName, SHARED_ADDRESS, sharesAddress } from './plan/shared-address.js';
import { confPlace, refreshConfiguration } from './process/environment.js';
import { labScripts } from './state/script-choice.js';
import { CONF_KINDS, type ConfKind, confCopyDir } from './state/state-dir.js';
import { replaceFile } from './state/state-file.js';

/** by-hand/follow.ts has one nameservice, one role of each kind on a host, and no other runtime. */
const isPlain = (plan: Plan): boolean =>
  plan.version === 1 &&
  plan.others === undefined &&
  plan.compose === undefined &&
  plan.observers === undefined &&
  rolesOfPlan(plan).every(({ settings, count }) => settings === undefined && count === undefined) &&
  plan.hosts.every(({ roles, aliases }) => !aliases && new Set(roles.map(({ kind }) => kind)).size === roles.length);

/** Whether the hosts' own files change the plan, and the lab will follow them. */
export async function willFollowEdits(lab: Lab): Promise<boolean> {
  if (lab.startedAt !== undefined || !isPlain(lab.plan)) return false;
  const scripts = labScripts(lab.dir);
  const edited = lab.plan.hosts.flatMap(({ name: host }) =>
    CONF_KINDS.flatMap((kind) => {
      const own = ownFilesAt(confPlace(lab, host, kind));
      return own === undefined ? [] : { kind, request: { lab, host, own, scripts } };
    }),
  );
  const described = edited.length === 0 ? undefined : await describeLab({ lab, scripts }).catch(unlessInvalid);
  if (described === undefined) return false;
  const errors = await Promise.all(
    edited.map(({ kind, request }) => applyOwnFiles(kind, request, described).catch((error: unknown) => error)),
  );
  if (!errors.some((error) => error instanceof LabError && error.data.changesPlan === true)) return false;
  const found = lookWhatIsFormatted(lab, await describeHosts(lab, described));
  return found.nameNodes.length + found.journalNodes.length === 0;
}

/** Returns the lab as it is afterwards. */
export async function followEdits(lab: Lab): Promise<Lab> {
  if (!(await willFollowEdits(lab))) return lab;
  for (const { name } of lab.plan.hosts) refreshConfiguration(lab, name);
  if (sharesAddress(lab.plan)) unshiftFiles(lab);
  listWorkers(lab);
  return storeByHand(lab, {});
}

/** A topology can place DataNodes without a workers file, which is all that places them from now on. */
function listWorkers(lab: Lab): void {
  const { plan } = lab;
  if (readAllFiles(lab).some(({ workers }) => workers.some((name) => hostNamed(plan, name)))) return;
  const text = rolesOfPlan(plan)
    .map(({ kind, host }) => (kind === 'datanode' ? `${host}\n` : ''))
    .join('');
  for (const { name } of plan.hosts) replaceFile(join(confCopyDir(confPlace(lab, name, 'hadoop')), 'workers'), text);
}

const SHIFTED_FILES: Readonly<Record<ConfKind, readonly string[]>> = {
  hadoop: ['core-site.xml', 'hdfs-site.xml'],
  zookeeper: ['zoo.cfg'],
};

/** The lab wrote it into each copy, because the hosts have one address. From now on their names tell them apart. */
const NAMENODE_ID = /[ \t]*<property>\s*<name>dfs\.ha\.namenode\.id<\/name>.*?<\/property>\n?/gs;

/** The hosts' copies have shifted ports, which would now be shifted again. The rest of each file stays as it is. */
function unshiftFiles(lab: Lab): void {
  const owners = new Map(
    lab.plan.hosts.flatMap((host) => [...portsByName(lab.dir, host).values()].map((port) => [port, host] as const)),
  );
  const unshifted = (text: string): string =>
    text
      .replace(NAMENODE_ID, '')
      .replace(new RegExp(`${SHARED_ADDRESS}(?=:(\\d+))`, 'g'), (name, port) => owners.get(Number(port))?.name ?? name)
      .replace(/(?<=[\w.]:|[Pp]ort\s*=\s*|zkfc\.port[^<]*<\/name>\s*<value>)\d+/g, (port) => {
        const host = owners.get(Number(port));
        return String((host && configuredPorts(host, Number(port))[0]) ?? port);
      });
  for (const { name } of lab.plan.hosts)
    for (const kind of CONF_KINDS)
      for (const file of SHIFTED_FILES[kind].map((each) => join(confCopyDir(confPlace(lab, name, kind)), each)))
        if (existsSync(file)) orElse(() => replaceFile(file, unshifted(readFileSync(file, 'latin1'))), undefined);
}
