/** `check`, `predict` and `explain` run on the same simulated trouble, and report the same condition. */
import { expect, test } from 'vitest';
import { explain } from '../../src/api/explain.js';
import { predict } from '../../src/api/predict.js';
import { reviewText } from '../../src/cli/predict-text.js';
import { runCheck } from '../../src/commands/actions/check.js';
import { explanationText } from '../../src/explain/output/text.js';
import { assessReadiness } from '../../src/readiness/assess.js';
import { PLAIN_STYLE } from '../../src/report/text-page.js';
import { ActiveNodeInfo } from '../../src/wire/hadoop/gen/ha-zk-info.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { simulatedLogs } from '../explain/truth/record.mjs';
import { siteDirectory } from '../observe/watched-sim.js';
import { DEFAULT_SHAPE, inCase } from '../oracle/cases.js';

const fencing = (methods) => ({ 'dfs.ha.fencing.methods': methods, 'dfs.ha.fencing.ssh.private-key-files': '/key' });
const fault = (each) => (arena) => arena.inflict(each);
const act =
  (verb, ...names) =>
  async (arena) => {
    const roles = await arena.resolve(names);
    await (['wipe', 'dropSegment'].includes(verb)
      ? Promise.all(roles.map((role) => arena[verb](role)))
      : arena[verb](roles));
  };
const hdfs = (line) => (arena) => arena.command(['hdfs', ...line.split(' ')]);
const ROLL = hdfs('dfsadmin -rollEdits');

async function moveBreadcrumb(arena) {
  const client = new ZooKeeperClient(arena.client('operator'), { connectString: 'm1:2181', sessionTimeoutMs: 5000 });
  const info = { nameserviceId: 'hdfs-cluster', namenodeId: 'nn1', hostname: 'm1', port: 8022, zkfcPort: 8019 };
  await client.setData('/hadoop-ha/hdfs-cluster/ActiveBreadCrumb', ActiveNodeInfo.encode(info).finish(), -1);
  await client.close();
}

const ALL = ['check', 'predict', 'explain'];

/** `check` runs after `steps`, while nn1 is active. `next` provokes the log records, by default by killing nn1. */
const TROUBLES = [
  { id: 'fencing-fails', by: ALL, settings: fencing('shell(/bin/false)') },
  { id: 'fencing-fails', by: ['check', 'predict'], settings: fencing('shell(echo a,b)') },
  { id: 'fencing-needs-host', by: ALL, settings: fencing('sshfence'), next: (arena) => arena.losePower(['m1']) },
  {
    id: 'automatic-failover-off',
    by: ['check', 'predict'],
    settings: { 'dfs.ha.automatic-failover.enabled': 'false' },
  },
  { id: 'zookeeper-quorum-lost', steps: [act('kill', 'zk1', 'zk2')] },
  { id: 'journal-quorum-lost', steps: [act('kill', 'jn1', 'jn2')], next: ROLL },
  { id: 'journal-quorum-lost', steps: [act('pause', 'jn1', 'jn2')], next: ROLL },
  { id: 'journal-storage', steps: [fault({ type: 'fullDisk', on: ['jn1', 'jn2'] })], next: ROLL },
  { id: 'journal-storage', steps: ['kill', 'wipe', 'start'].map((verb) => act(verb, 'jn1', 'jn2')), next: ROLL },
  {
    id: 'edits-gap',
    steps: [act('pause', 'nn2'), ROLL, act('dropSegment', 'journalnode'), ROLL, act('resume', 'nn2')],
  },
  { id: 'name-resolution', steps: [fault({ type: 'unresolved', from: ['*'], to: ['m3'] })] },
  { id: 'breadcrumb-mismatch', steps: [moveBreadcrumb] },
  { id: 'no-standby', steps: [act('kill', 'nn2')] },
  { id: 'no-zkfc', steps: [act('stop', 'zkfc2')] },
  { id: 'zkfc-session-lost', steps: [fault({ type: 'cut', from: ['zkfc2'], to: ['zk1', 'zk2', 'zk3'] })] },
  { id: 'safe-mode', steps: [hdfs('dfsadmin -fs hdfs://m2:9000 -safemode enter')] },
  { id: 'disk-full', steps: [fault({ type: 'fullDisk', on: ['nn2'] })] },
];

async function checked(arena) {
  let text = '';
  const context = { notice() {}, style: () => PLAIN_STYLE, printPage: (page) => (text = page) };
  const observe = () => arena.observe();
  await runCheck(context, { verbose: true }, async () => ({
    map: arena.map,
    clock: arena.clock,
    observe,
    close: async () => {},
  }));
  return { text, findings: assessReadiness(arena.map, await observe()).findings };
}

async function predicted(settings) {
  const report = await predict(siteDirectory(settings), { runs: 0 });
  return { text: reviewText(report, 100, false), findings: report.findings };
}

async function explained(logs) {
  const explanation = await explain(logs);
  const findings = [...explanation.incidents.flatMap(({ claims }) => claims), ...explanation.problems];
  return { text: explanationText(explanation), findings };
}

const oneLine = (text) => text.replace(/\s+/g, ' ');

test.for(TROUBLES.map((trouble) => ({ by: ['check', 'explain'], ...trouble })))(
  '$id is the same for $by',
  async ({ id, by, settings = {}, steps = [], next }) => {
    const { listener, announceStops, textOf } = simulatedLogs();
    const play = async ({ arena, pass, hdfs }) => {
      announceStops(arena);
      const { active } = await arena.observe();
      if (active !== 'nn1') await hdfs(`haadmin -failover ${active} nn1`);
      await pass(70_000);
      for (const step of steps) await step(arena).then(() => pass(100));
      const check = await checked(arena);
      void (next ?? act('kill', 'nn1'))(arena);
      await pass(60_000);
      const logs = arena.map.hosts.flatMap(({ roles }) =>
        roles.map(({ id }) => ({ name: `${id}.log`, text: textOf(id) })),
      );
      return { check, logs, files: Object.fromEntries(arena.conf.settings()) };
    };
    const shape = { ...DEFAULT_SHAPE, profile: 'fast', settings };
    const { check, logs, files } = await inCase(1, play, { shape, listeners: [listener] });
    const run = { check: () => check, predict: () => predicted(files), explain: () => explained(logs) };
    const seen = [];
    for (const command of by) {
      const { text, findings } = await run[command]();
      const conditions = findings.flatMap(({ condition }) => condition ?? []);
      expect(
        conditions.map((each) => each.id),
        command,
      ).toContain(id);
      const condition = conditions.find((each) => each.id === id);
      for (const part of [condition.name, ...condition.remedies]) expect(oneLine(text), command).toContain(part);
      seen.push(condition);
    }
    for (const condition of seen) expect(condition).toEqual(seen[0]);
  },
);
