/** One outage has one duration and one cause in every view, on drawn runs of `kill-active` and of drills. */
import { expect, test } from 'vitest';
import { durationText } from '../../src/base/duration.js';
import { keepOutages } from '../../src/cluster/state/outage-log.js';
import { entryOfEvent } from '../../src/dashboard/history/history.js';
import { outageListOf } from '../../src/dashboard/outage-list.js';
import { readLabOutages } from '../../src/dashboard/sources/lab-outages.js';
import { ReplaySource } from '../../src/dashboard/sources/replay.js';
import { parseDrill } from '../../src/drill/file/drill.js';
import { runKillRounds } from '../../src/drill/kill-active/rounds.js';
import { runDrill } from '../../src/drill/runner/run.js';
import { metaOf } from '../../src/drill/runner/words.js';
import { outagesHtml } from '../../src/report/html-outages.js';
import { htmlReport } from '../../src/report/html.js';
import { junitXml } from '../../src/report/junit.js';
import { markdown } from '../../src/report/markdown.js';
import { isUninterrupted } from '../../src/report/outcome.js';
import { outageRecords, outagesText } from '../../src/report/outages.js';
import { plainReport } from '../../src/report/text.js';
import * as the from '../account/sequences.js';
import { seedsOf } from '../oracle/seeds.js';
import { inSmallCluster } from '../small-cluster.js';
import { Keyboard } from './keyboard.js';
import { labFiles } from './lab-files.js';

const SIGNALS = ['RoleKilled', 'RolePaused', 'RoleResumed'];

async function round({ arena }, entries, options) {
  const recording = { id: 'run', append: (entry) => entries.push(entry), finish() {}, close() {} };
  const { rounds } = await runKillRounds(arena, {
    ...{ target: 'active', rounds: 1, limitMs: 20_000, profile: 'fast', source: '', repeat: '' },
    ...{ user: arena.lab.user, commandLine: String, say() {}, openRecording: async () => recording },
    ...options,
  });
  expect(rounds[0].result.outages).toEqual(rounds[0].run.outages);
  return rounds[0].run;
}

/** As in a live lab, only the round sees a script's signals, and it sees a kill as the end of a process. */
function scripted(cluster, entries, script) {
  const { arena } = cluster;
  const [command, listen] = [arena.command.bind(arena), arena.listen.bind(arena)];
  const fromOutside = (event) => (event.type === 'RoleKilled' ? { ...event, type: 'RoleGone' } : event);
  arena.listen = (listener) => listen({ ...listener, onEvent: (event) => listener.onEvent?.(fromOutside(event)) });
  arena.command = async (argv, given) =>
    argv[0] === 'bash' ? script().then(() => ({ exitCode: 0, stdout: '', stderr: '' })) : command(argv, given);
  return round(cluster, entries, { command: { line: './kill.sh', on: 'active' } });
}

function drilled({ arena }, entries, steps, everyMs) {
  const text = JSON.stringify({
    drill: 'd',
    title: 'd',
    lesson: '',
    workload: { hdfs: { every: `${everyMs}ms` } },
    steps,
    expect: [{ outage: { atMost: '1m' } }],
  });
  const drill = parseDrill(text, 'd.yaml');
  const meta = metaOf(drill, arena.map, { mode: 'sim', repeat: '' });
  return runDrill(drill, arena, { user: arena.lab.user, meta, record: (entry) => entries.push(entry) });
}

/** Each has the cause that its first outage must have, or null if it must not have an outage. `ms` is drawn. */
const CASES = [
  ['--target active', 'nn1 killed', (it, entries) => round(it, entries, {})],
  ['--target host', 'm1 killed', (it, entries) => round(it, entries, { target: 'host' })],
  ['--target zkfc', 'zkfc1 killed', (it, entries) => round(it, entries, { target: 'zkfc' })],
  ['--target jn', null, (it, entries) => round(it, entries, { target: 'jn' })],
  ['--target zk-leader', null, (it, entries) => round(it, entries, { target: 'zk-leader' })],
  ['--with a kill', 'nn1 killed', (it, entries) => scripted(it, entries, () => it.kill('nn1'))],
  ['--with a pause', 'nn1 paused', (it, entries) => scripted(it, entries, () => it.pause('nn1'))],
  [
    '--with a kill and a pause of the standby',
    'nn1 killed',
    (it, entries, ms) =>
      scripted(it, entries, async () => {
        await it.kill('nn1');
        await it.pause('zkfc2');
        await it.pass(ms);
        await it.arena.resume(await it.arena.resolve(['zkfc2']));
      }),
  ],
  [
    '--with a graceful failover',
    'graceful failover',
    (it, entries) => scripted(it, entries, () => it.hdfs('haadmin -failover nn1 nn2')),
  ],
  [
    'a drill with a freeze and a kill',
    'nn1 paused',
    (it, entries, ms) => {
      const steps = [{ pause: 'nn1' }, { wait: `${ms}ms` }, { resume: 'nn1' }, { wait: '1s' }, { kill: 'active' }];
      return drilled(it, entries, [...steps, { wait: '3s' }], 1 + (ms % 200));
    },
  ],
  [
    'a drill with two freezes between two writes',
    'nn1 paused',
    (it, entries, ms) => {
      const freeze = [{ pause: 'nn1' }, { wait: `${ms >> 1}ms` }, { resume: 'nn1' }, { wait: '60ms' }];
      return drilled(it, entries, [...freeze, ...freeze], 400);
    },
  ],
  [
    'a drill that loses the journal',
    'jn1 paused and jn2 paused',
    (it, entries, ms) =>
      drilled(it, entries, [{ pause: ['jn1', 'jn2'] }, { wait: `${ms}ms` }, { resume: ['jn1', 'jn2'] }], 20),
  ],
];

async function trialOf(seed) {
  const [name, cause, act] = CASES[seed % CASES.length];
  const chance = (salt) => ((seed * 7919 + salt) ** 2 % 1009) / 1009;
  const shape = { quorum: 3, nameNodes: chance(1) < 0.7 ? 2 : 3 };
  return inSmallCluster(shape, async (cluster) => {
    const { arena } = cluster;
    const files = labFiles(arena.map);
    files.write(the.takeover(arena.clock.wallMs() - 1000, 1, 7n));
    arena.keepOutages = async (outages) => keepOutages(files.lab, outages);
    const writers = ['client-1', 'client-2'];
    for (const id of writers) arena.client(id);
    await arena.inflict({ type: 'delay', delayMs: 10 + Math.round(30 * chance(2)), from: writers, to: ['*'] });
    await cluster.pass(2000 * chance(3));
    const entries = [];
    const result = await act(cluster, entries, 800 + Math.round(1000 * chance(4)));
    const isInLab = ({ type }) => !name.startsWith('--with') || !SIGNALS.includes(type);
    files.write(cluster.events.filter(isInLab).map(entryOfEvent));
    // A recording stores its result as JSON.
    const recorded = {
      result: JSON.parse(JSON.stringify(result)),
      entries: entries.sort((a, b) => a.wallMs - b.wallMs),
    };
    return { name, cause, recorded, ...files };
  });
}

const briefly = ({ startMs, durationMs, durationFrom, cause, prolongedBy }) => ({
  ...{ startMs: Math.round(startMs), durationMs: Math.round(durationMs), durationFrom, cause },
  faults: prolongedBy.map(({ fault, ms }) => `${fault} ${ms}`),
});

test.for(seedsOf(0, CASES.length - 1))('all views give the same outages: seed %i', async (seed) => {
  const { name, cause, recorded, lab } = await trialOf(seed);
  const { result } = recorded;
  const { outages, client } = result;
  expect([result.error, outages[0]?.cause ?? null], name).toEqual([undefined, cause]);
  if (!isUninterrupted(client))
    expect(Math.max(...outages.map(({ durationMs }) => durationMs)), name).toBe(client.longestOutageMs);

  const replay = new ReplaySource(recorded);
  replay.seek(Infinity);
  const lists = [outageListOf(replay.scene()), await readLabOutages(lab, [])];
  for (const list of lists) expect(outageRecords(list).map(briefly), name).toEqual(outages.map(briefly));

  const keyboard = new Keyboard(replay.scene(), { width: 160, height: 50 });
  const panel = keyboard.text;
  keyboard.press('8');
  const texts = [
    ...[plainReport(result, [], { brief: true }), htmlReport(result, recorded.entries), markdown(result)],
    ...[junitXml([result]), keyboard.text],
    ...lists.flatMap((list) => [outagesText(list), outagesHtml('', list)]),
  ];
  for (const [index, text] of texts.entries())
    for (const outage of outages) {
      const has = (line) => line.includes(durationText(outage.durationMs)) && line.includes(outage.cause);
      expect(text.split('\n').some(has), `${name}: view ${index} lacks ${outage.cause}:\n${text}`).toBe(true);
    }
  const last = outages.at(-1);
  if (last?.failoverCause)
    expect(panel, name).toMatch(new RegExp(`writer waited ${durationText(last.durationMs)}\\s+cause: ${last.cause}`));
});
