/** The list of outages and their faults against the simulator. ORACLE_SEEDS=FROM-TO selects other seeds. */
import { afterAll, expect, test } from 'vitest';
import { outagesOf } from '../../../src/dashboard/history/outages.js';
import { DEFAULT_SHAPE } from '../cases.js';
import { productionSeeds, seedsOf, trialsOf } from '../seeds.js';
import { complaintsAboutList, judgeOutages } from './judge.js';
import { contradictionsIn, panelWatcher, WRITER_PAUSE_MS } from './panel.js';
import { historiesOf, listedOf, runOutages, trialOf as runTrial } from './run.js';

/** Seeds that once failed, each for another reason. */
const HARD_SEEDS = process.env.ORACLE_SEEDS
  ? []
  : [
      31, 160, 262, 291, 700010, 700177, 700225, 700237, 700266, 720059, 340009, 982679, 10207, 455006, 455132, 455170,
      455183, 455189, 455273, 878654, 16459, 74219, 59171, 303322, 980448, 980457, 241044, 415136, 523717, 703822,
      703824, 703848, 699046, 692837, 692850, 692855, 784614, 784639, 372587, 353309, 263303, 129341, 766918, 751003,
      100906, 934182, 934183, 778831, 763999, 2000479, 2000488, 2000525, 2000561,
    ];
const seeds = [...seedsOf(1, 8), ...productionSeeds(2), ...HARD_SEEDS];

async function trialOf(seed, drawn) {
  const trial = await runTrial(seed, drawn);
  return { ...trial, listed: listedOf([...historiesOf(trial.run)].at(-1), trial.run) };
}

const undecided = [];

async function complaintsAbout(trial, listed) {
  const { complaints, notJudged } = await judgeOutages(trial, listed);
  undecided.push(...notJudged.map((text) => `seed ${trial.run.seed}: ${text}`));
  return complaints;
}

afterAll(() => {
  if (undecided.length > 0) console.info(`${undecided.length} not judged, because of chance:`, undecided);
});

test.for(seeds)('the events give every outage, with the faults that prolonged it: seed %i', async (seed) => {
  const trial = await trialOf(seed);
  const faults = trial.run.injected.map(({ names }) => names[0]).join('; ');
  expect(await complaintsAbout(trial, trial.listed), faults).toEqual([]);
});

test.for([14_000, 30_000, 50_000])(
  'a NameNode that is down counts only if it would have outlived a journal that returns at %i ms',
  async (untilMs) => {
    const faults = [
      { verb: 'kill', targets: ['active'], atMs: 20, untilMs },
      { verb: 'kill', targets: ['journal-majority'], atMs: 2900, untilMs },
    ];
    const trial = await trialOf(751_003, { shape: DEFAULT_SHAPE, repairMs: untilMs, faults });
    expect(await complaintsAbout(trial, trial.listed)).toEqual([]);
  },
);

test.for([
  ['pause', 'zookeeper-majority', 60_000],
  ['kill', 'zookeeper-majority', 60_000],
  ['kill', 'zookeeper-majority', 90_000],
])(
  'a delay costs nothing while the winner is in safe mode anyway: %s %s until %i ms',
  async ([verb, target, repairMs]) => {
    const faults = [
      { verb: 'pause', targets: ['active-zkfc'], atMs: 3779 },
      { verb, targets: [target], atMs: 3802 },
      { verb: 'kill', targets: ['journal-majority'], atMs: 7449 },
    ];
    const trial = await trialOf(100_906, { shape: DEFAULT_SHAPE, repairMs, faults });
    expect(await complaintsAbout(trial, trial.listed)).toEqual([]);
  },
);

test.for([
  [75, 9000],
  [75, 30_000],
  [3000, 18_783],
])(
  'a power loss from %i to %i ms counts on a host whose roles are dead, if it delays fencing',
  async ([atMs, untilMs]) => {
    const faults = [
      { verb: 'kill', targets: ['active-host'], atMs: 24, untilMs: 35_000 },
      { verb: 'losePower', targets: ['active-host'], atMs, untilMs },
    ];
    const trial = await trialOf(778_831, { shape: DEFAULT_SHAPE, repairMs: 40_000, faults });
    expect(await complaintsAbout(trial, trial.listed)).toEqual([]);
  },
);

test.for([
  ['a kill of the active', { verb: 'kill', targets: ['active'] }],
  ['a pause of the active', { verb: 'pause', targets: ['active'] }],
  ['a cut between the fencer and the active', { fault: { type: 'cut', from: ['standby-zkfc'], to: ['active'] } }],
])('fencing waits for a power loss that follows %s', async ([, first]) => {
  const faults = [
    { ...first, atMs: 16 },
    { verb: 'losePower', targets: ['active-host'], atMs: 17 },
  ];
  const trial = await trialOf(763_999, { shape: DEFAULT_SHAPE, repairMs: 60_000, faults });
  expect(await complaintsAbout(trial, trial.listed)).toEqual([]);
  expect(trial.listed[0].causes.join()).toContain('m1 lost power');
});

/**
 * An isolated leader, an outage between two writes, one in which the old active acknowledged a write, a ZKFC that
 * joins again while its old session has the lock, and two outages between two writes.
 */
const panelSeeds = [
  ...seedsOf(1, 4),
  ...(process.env.ORACLE_SEEDS ? [] : [340004, 340028, 340034, 571766, 455253, 878654, 241913]),
];

test.for(panelSeeds)('the dashboard lists the same, and its panel is consistent: seed %i', async (seed) => {
  const { listener, watch, panels, screen } = panelWatcher();
  const run = await runOutages(seed, { listener, watch });
  expect(panels.flatMap(contradictionsIn)).toEqual([]);
  expect([...complaintsAboutList(run, listedOf(screen.history, run))]).toEqual([]);
  // The dashboard's writer can wait longer, because it finds the new active by trial.
  const outages = outagesOf(screen.history.services, run.endMs).map(({ outage }) => outage);
  for (const outage of outages) {
    if (outage.to === undefined || !(screen.acks.at(-1) > outage.endedMs)) continue;
    const next = screen.acks.findIndex((atMs) => atMs >= outage.endedMs);
    // The measurement belongs to the last outage before the write.
    if (outages.some(({ beganMs }) => beganMs > outage.endedMs && beganMs < screen.acks[next])) {
      expect(outage.measured).toBeUndefined();
      continue;
    }
    // If the outage ends in its pause between two writes, it has measured nothing. Times are rounded to 1 ms.
    const sentAfterMs = screen.acks[next - 1] + WRITER_PAUSE_MS - outage.endedMs;
    // After a write to a NameNode that was briefly active, it waits in its check of the earlier writes instead.
    const isIdle = sentAfterMs >= -1 || screen.acks[next - 1] >= outage.takeovers.at(-2)?.promotedMs;
    const allowed = [...(sentAfterMs <= 1 ? [screen.acks[next]] : []), ...(isIdle ? [undefined] : [])];
    expect(allowed).toContain(outage.measured?.toMs);
  }
});

const faults = [
  { verb: 'kill', targets: ['dn1'], atMs: 5 },
  { verb: 'pause', targets: ['leader'], atMs: 10 },
  { verb: 'kill', targets: ['active'], atMs: 200 },
  { verb: 'pause', targets: ['dn2'], atMs: 5, untilMs: 2000 },
  { verb: 'pause', targets: ['dn3'], atMs: 5, untilMs: 100 },
];
const frozenLeader = trialsOf((seed) => trialOf(seed, { shape: DEFAULT_SHAPE, repairMs: 25_000, faults }));

const changed = (change) => (listed) => listed.map((each) => ({ ...each, ...change(each) }));
const charged = (fault, phase, ms) => changed((it) => ({ prolongedBy: [...it.prolongedBy, { fault, phase, ms }] }));

test.each([
  [/is not listed/, (listed) => listed.slice(1)],
  [/is listed as/, changed(({ toMs }) => ({ toMs: toMs - 3000 }))],
  [/were acknowledged during/, changed(({ toMs }) => ({ toMs: toMs + 2000 }))],
  [/"zk\d paused" cost \d+ ms of .*, unnamed/, changed(() => ({ prolongedBy: [] }))],
  [/"nn1 killed" cost \d+ ms of .*, unnamed/, changed(() => ({ cause: 'unknown', prolongedBy: [] }))],
  [/"dn1 killed" is named, and changes nothing/, changed(() => ({ cause: 'dn1 killed and nn1 killed' }))],
  [/"dn1 killed" is named for expire, and changes nothing/, charged('dn1 killed', 'expire', 5000)],
  [/"nn1 killed" is charged 9000 ms of fence, which took/, charged('nn1 killed', 'fence', 9000)],
  [/"jn1 killed" is named, and is no injected fault/, charged('jn1 killed', 'expire', 900)],
  [/the cause "jn1 killed" was not in force/, changed(() => ({ cause: 'jn1 killed' }))],
  [/"dn2 paused" is charged 5000 ms of expire, and was not in force/, charged('dn2 paused', 'expire', 5000)],
  [/the cause "dn3 paused" was not in force/, changed(() => ({ cause: 'dn3 paused' }))],
])('the judge reports %s', async (complaint, spoil) => {
  const trial = await frozenLeader.of(1);
  expect(await complaintsAbout(trial, trial.listed)).toEqual([]);
  expect((await complaintsAbout(trial, spoil(trial.listed))).join('\n')).toMatch(complaint);
});
