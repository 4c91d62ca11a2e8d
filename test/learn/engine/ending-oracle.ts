/**
 * An independent reading of a what-if's ending. It asks the servers over the wire who leads. Then it repairs the whole
 * cluster and looks for each write in ZooKeeper's log files, or through a new HDFS client.
 */
import { expect } from 'vitest';
import { serversOf } from '../../../src/cluster/expire-session.js';
import { runInSim } from '../../../src/arena/sim.js';
import { FailoverProxyShell, HADOOP_CLIENT } from '../../../src/hdfs-client/failover-proxy-shell.js';
import { sleep } from '../../../src/host/host.js';
import { runLesson } from '../../../src/learn/engine/run.js';
import { fourLetterWord } from '../../../src/observe/four-letter.js';
import { haServiceProtocol } from '../../../src/wire/hadoop/protocols/ha-service.js';
import { createRpcClient } from '../../../src/wire/hadoop/rpc/client.js';
import { decodeTxn } from '../../../src/wire/zookeeper/txn/txn.js';
import { filesIn, LOG_NAME } from '../../../src/zookeeper/storage/file-names.js';
import { readTxnFile } from '../../../src/zookeeper/storage/txn-file.js';

const NAME_NODES = [1, 2].map((n) => ({ id: `nn${n}`, host: `m${n}`, port: 9000 }));
const TXN_KINDS = { set: 'setData', setAcl: 'setACL', create2: 'create' };

/** Plays a lesson, and keeps its arena and the outcome of each command. */
export async function observedRun(lesson, whatIfs) {
  const seen = { commands: [] };
  const open = (arena, report) => {
    const stage = lesson.cluster.open(arena, report);
    const run = stage.run.bind(stage);
    const decoder = stage.decoder.bind(stage);
    seen.arena = arena;
    stage.decoder = (connection) => (connection.client === 'probe' ? undefined : decoder(connection));
    stage.run = (node, command) => {
      const outcome = run(node, command);
      const entry = { node, command, outcome: undefined };
      seen.commands.push(entry);
      outcome.then((value) => Object.assign(entry, { outcome: value })).catch(() => {});
      return outcome;
    };
    return stage;
  };
  const run = await runLesson({ ...lesson, cluster: { ...lesson.cluster, open } }, whatIfs);
  const inSetup = lesson.setup.reduce((sum, step) => sum + (step.run ? (step.count ?? 1) : 0), 0);
  return { lesson, run, arena: seen.arena, commands: seen.commands.slice(inSetup) };
}

/** `create -s /a x`, `create /a` and the transaction `create /a0000000001` are all `create /a`. */
const keyOf = (verb, path) => `${TXN_KINDS[verb] ?? verb} ${path.replace(/\d{10}$/, '')}`;
const commandKey = (command) => keyOf(command.split(' ')[0], / (?:hdfs:\/\/\w+)?(\/\S*)/.exec(command)[1]);

async function zooKeeperLeaders(arena) {
  const ids = arena.map.hosts.flatMap(({ roles }) => roles.map(({ id }) => id));
  const ask = (server) => fourLetterWord(arena.client('probe'), 'srvr', server, 200).catch(() => '');
  const reports = await Promise.all(serversOf(arena.map).map(ask));
  return ids.filter((_id, index) => /Mode: (leader|standalone)/.test(reports[index]));
}

async function activeNameNodes(arena) {
  const rpc = createRpcClient(arena.client('probe'), { user: 'hdfs', connectTimeoutMs: 200, connectRetries: 0 });
  const ask = (to) =>
    rpc.call(haServiceProtocol, 'getServiceStatus', to, {}, { timeoutMs: 200 }).catch(() => undefined);
  const states = await Promise.all(NAME_NODES.map(ask));
  return NAME_NODES.filter((_each, index) => states[index]?.state === 1).map(({ id }) => id);
}

/** The successful transactions in any server's log files, by zxid. */
async function loggedWrites(arena) {
  const found = new Map();
  for (const { name } of arena.map.hosts.filter(({ roles }) => roles.length > 0))
    await arena.lab.asProcess(name, 'reader', async ({ disk }) => {
      for (const { path } of await filesIn(disk, '/zookeeper/version-2', LOG_NAME))
        for await (const txns of readTxnFile(disk, path))
          for (const { zxid, bytes } of txns) {
            const { kind, txn } = decodeTxn(bytes).record;
            if (txn?.path !== undefined) found.set(zxid, keyOf(kind, txn.path));
          }
    });
  return found;
}

/** The clients are killed first, so that they send nothing new. */
async function repair(arena, clients) {
  const running = clients.filter((id) => ['running', 'paused'].includes(arena.stateOf(id)));
  if (running.length > 0) await arena.kill(await arena.resolve(running));
  await arena.stop(await arena.resolve(clients));
  await arena.heal().catch(() => {});
  const roles = arena.map.hosts.flatMap((host) => host.roles);
  // A NameNode may abort once more when it learns that it was fenced.
  for (const _round of [1, 2]) {
    await arena.start(roles).catch(() => {});
    await sleep(arena.clock, 30_000);
  }
}

const setupWrites = new Map();

/** The zxids that the logs hold before the first step. */
async function zxidsOfSetup(lesson) {
  if (!setupWrites.has(lesson)) {
    const { arena } = await observedRun({ ...lesson, steps: [] }, []);
    setupWrites.set(lesson, await runInSim(arena, () => loggedWrites(arena)));
  }
  return setupWrites.get(lesson);
}

async function survivors({ lesson, run, arena }) {
  if (lesson.info.kind === 'zookeeper') {
    const before = await zxidsOfSetup(lesson);
    const after = await runInSim(arena, async () => {
      await repair(
        arena,
        run.nodes.filter((id) => !id.startsWith('zk')),
      );
      expect(await zooKeeperLeaders(arena)).toHaveLength(1);
      return loggedWrites(arena);
    });
    return [...after].flatMap(([zxid, key]) => (before.has(zxid) ? [] : key));
  }
  return runInSim(arena, async () => {
    await repair(arena, ['c1']);
    const proxy = new FailoverProxyShell(arena.client('probe'), NAME_NODES, { ...HADOOP_CLIENT, user: 'hdfs' });
    await proxy.call('mkdirs', { src: '/probe', masked: { perm: 0o755 }, createParent: true });
    const names = (await proxy.list('/')).map(({ path }) => Buffer.from(path).toString());
    return names.flatMap((name) => (name === 'probe' ? [] : `mkdir /${name}`));
  });
}

export async function checkEnding(observed, replay) {
  const { lesson, run, arena } = observed;
  const { leaders, writes } = run.ending;
  const text = run.steps.at(-1).text.en;
  const isHdfs = lesson.info.kind === 'hdfs';

  const commands = observed.commands.filter(({ command }) =>
    /^(create|set|setAcl|delete|mkdir) (\S+ )*(hdfs:|\/)/.test(command),
  );
  if (!observed.commands.some(({ command }) => /^(elect|lock|release)/.test(command)))
    expect(
      writes.map(({ node, command, outcome }) => ({ node, command, outcome })),
      replay,
    ).toEqual(commands);
  for (const { outcome, fate } of writes) {
    expect(fate === 'kept', replay).toBe(outcome === 'OK');
    if (fate === 'pending') expect(outcome, replay).toBeUndefined();
  }

  const claimants = await runInSim(arena, () => (isHdfs ? activeNameNodes(arena) : zooKeeperLeaders(arena)));
  const fenced = claimants.filter((id) => text.includes(`${id} still believes`));
  expect([...leaders, ...fenced].sort(), replay).toEqual(claimants);
  expect(leaders.length, replay).toBeLessThanOrEqual(1);
  expect(text, replay).toMatch(leaders.length === 0 ? /No server|No NameNode|is not serving/ : `: ${leaders[0]} `);

  // Without a client there is nothing to look for.
  if (isHdfs && writes.length === 0) return;
  const found = await survivors(observed);
  for (const key of new Set([...found, ...writes.map(({ command }) => commandKey(command))])) {
    const count = (...fates) => {
      const all = writes.filter(({ command, fate }) => commandKey(command) === key && fates.includes(fate)).length;
      // Creating a directory twice leaves one.
      return isHdfs ? Math.min(all, 1) : all;
    };
    const actual = found.filter((each) => each === key).length;
    expect(actual, `${key} in ${replay}`).toBeGreaterThanOrEqual(count('kept', 'committed'));
    expect(actual, `${key} in ${replay}`).toBeLessThanOrEqual(count('kept', 'committed', 'pending', 'unknown'));
  }
}
