/** The playground's picture and the dashboard's panel agree, on random clusters under random faults. */
import { expect, test } from 'vitest';
import { durationText } from '../../../src/base/duration.js';
import { describeFault } from '../../../src/base/fault-text.js';
import { SeededRandom } from '../../../src/base/prng.js';
import { pictureOf } from '../../../src/dashboard/sim/picture.js';
import { plainText } from '../../../src/dashboard/text.js';
import { failoverPanel } from '../../../src/dashboard/views/failover-panel.js';
import { NARRATION_WORDS } from '../../../src/learn/page/narration-words.js';
import { isWorthWaiting, narrationOf } from '../../../src/learn/page/narration.js';
import { PHASE_WORDS } from '../../../src/report/words.js';
import { open, wait } from '../../dashboard/sim/session.js';
import { draftShape, drawShape } from '../../oracle/cases.js';
import { seedsOf, tally, trialsOf } from '../../oracle/seeds.js';

/** Each of these threatens the active NameNode. */
const THREATS = [
  'kill active',
  'pause active',
  'net isolate active-host',
  'haadmin -failover nn1 nn2',
  'kill active-host --power-loss',
  'kill active-zkfc',
  'expire active-zkfc',
  'kill jn1 jn2 jn3',
  'pause active --for 2s',
  'net cut active active-zkfc',
  'disk full active',
  'hold no-active',
];
const OTHERS = ['kill standby', 'kill zk-leader', 'kill zookeeper', 'net loss m1 * 50%', 'pause standby-zkfc', 'heal'];
const PAUSES_MS = [5, 15, 300, 1000, 2500, 5000, 12_000];

const HEADINGS = {
  proceeding: ({ from, to = '?' }) => (from === to ? `Promoting ${to} again` : `Failing over ${from} → ${to}`),
  attempting: ({ from, to = '?' }) =>
    from === to ? `Trying to promote ${to} again` : `Trying to fail over ${from} → ${to}`,
  stuck: ({ from }) => `Failover from ${from} is stuck`,
  impossible: ({ from }) => `Failover from ${from} cannot complete`,
  possible: () => 'A failover may follow',
  leaderless: () => 'No failover can proceed now',
  none: () => 'No failover is under way',
};

const COST = /(?<=^ *|; )(\w[^;\n]*?) (?:held up ([a-z ]+)|stopped writes) for about ([\d min]+[sn])/gm;
const VERBS = { killed: 'killed', paused: 'paused', hostDown: 'lost power', aborted: 'aborted' };
const inPanelWords = (causes) =>
  causes.map(({ kind, subject, fault }) => (fault ? describeFault(fault) : `${subject} ${VERBS[kind]}`));

/** Both name the same faults besides the cause, with the same costs. */
function compareFaults({ takeover, replaced }, panel, context) {
  const stale = replaced.flatMap(({ id, fate }) => (fate === 'stale' ? id : []));
  expect(stale, context).toEqual(expect.arrayContaining(panel.match(/nn\d(?= still acts as the active)/g) ?? []));
  const isPast = /Failover nn\d → |became active again|Outage /.test(panel);
  if (takeover === undefined) expect(panel, context).not.toMatch(/Held up by|held up|Outage /);
  // The panel keeps the last failover after a fault that has cost no write.
  if (takeover === undefined || (takeover.state === 'withdrawn' && !panel.includes('Outage '))) return [];
  const own = inPanelWords(takeover.causes);
  const others = (text) => text.split(' and ').filter((fault) => !own.includes(fault));
  const obstructions = inPanelWords(takeover.obstructions);
  // Before a failover is under way, the panel has findings in place of this line.
  if (takeover.steps.some(({ state }) => state === 'current'))
    expect(obstructions, context).toEqual(/Held up by: (.*)\.$/m.exec(panel)?.[1].split(' and ') ?? []);
  const costs = takeover.holdups.flatMap(({ causes, phase, ms }) =>
    inPanelWords(causes).map((fault) => [fault, PHASE_WORDS[phase]?.name, durationText(ms, 0)]),
  );
  const sentences = panel.matchAll(COST);
  const stated = [...sentences].flatMap(([, faults, phase, time]) => others(faults).map((each) => [each, phase, time]));
  expect(costs.toSorted(), context).toEqual(stated.toSorted());
  if (isPast && !own.some((text) => text.includes('undefined')))
    expect(panel, context).toContain(`cause: ${own.join(' and ')}`);
  return [obstructions.length > 0 && 'obstruction', costs.length > 0 && 'holdup', ...replaced.map(({ fate }) => fate)];
}

/** Returns the kinds of statement that it compared. */
function compare(source) {
  const picture = pictureOf(source);
  const { takeover, wait, frozenActive } = picture.failover;
  const { title, length, steps, wait: { countdown } = {} } = narrationOf(picture, NARRATION_WORDS.en);
  const panel = failoverPanel(source.scene('Overview'), 300, []).draw(14).map(plainText).join('\n');
  const context = `${JSON.stringify(source.actions)} at ${source.time.atMs}:\n${panel}`;
  const heading = HEADINGS[takeover?.state]?.(takeover);
  if (heading !== undefined) expect(panel, context).toContain(heading);
  else expect(panel, context).not.toMatch(/so far|▶/);
  const finished = /Failover (nn\d → nn\d) +([\d.]+ m?s)/.exec(panel);
  if (finished !== null && takeover.state !== 'withdrawn')
    expect([title, length], context).toEqual([expect.stringContaining(finished[1]), finished[2]]);
  if (picture.failover.problem !== undefined) expect(panel, context).not.toMatch(/Failover nn\d → |active again/);
  expect(title, context).not.toMatch(/(nn\d) → \1/);
  if (/^ +[a-z]+ {2,}\d/m.test(panel) && takeover.state !== 'withdrawn')
    for (const { sentence } of steps) expect(panel, context).toContain(sentence);
  if (/No failover can|cannot complete|is stuck/.test(title))
    expect(isWorthWaiting(picture.failover), context).toBe(false);
  const current = steps.find(({ state }) => state === 'current');
  expect(PHASE_WORDS[current?.step]?.name, context).toBe(/▶ (\D+?) +\d/.exec(panel)?.[1]);
  expect(countdown?.text.match(/.* left|due now|overdue/)?.[0], context).toBe(
    /: ((?:about |at most )?\d[\w ]* left|due now|overdue)$/m.exec(panel)?.[1],
  );
  if (countdown !== undefined) expect(panel, context).toContain(countdown.key);
  expect(frozenActive, context).toBe(/stays blocked on (nn\d)/.exec(panel)?.[1]);
  const chinese = narrationOf(picture, NARRATION_WORDS.zh);
  const sentences = [chinese.title, chinese.cause, chinese.wait?.sentence, chinese.result, ...chinese.warnings];
  for (const sentence of [...sentences, ...chinese.holdups, ...chinese.steps.map((step) => step.sentence)].filter(
    Boolean,
  ))
    expect(sentence, context).toMatch(/^(?!.*(undefined|[a-z]+ [a-z]+ [a-z]+)).*\p{sc=Han}/u);
  const causes = (takeover?.causes ?? []).map(({ kind }) => kind);
  return [takeover?.state, wait?.kind, ...causes, ...compareFaults(picture.failover, panel, context)];
}

/**
 * The NameNode that is being promoted is paused, or killed. A call is slow, or a former active is frozen, while a past
 * outage is shown.
 */
const REGRESSIONS = [957_933, 102_597, 447_249, 363_289];
const seeds = [...new Set([...seedsOf(1, THREATS.length), ...REGRESSIONS])];

const trials = trialsOf(async (seed) => {
  const kinds = [];
  const random = new SeededRandom(seed);
  const pick = (items) => items[random.below(items.length)];
  const source = await open({ drafted: await draftShape(drawShape(seed)), seed, isWriting: true });
  for (const line of [THREATS[seed % THREATS.length], pick(OTHERS), pick([...THREATS, ...OTHERS])]) {
    void source.run(line.split(' '));
    await source.arrived();
    for (const ms of PAUSES_MS.slice(0, 4 + random.below(4))) {
      await wait(source, ms);
      kinds.push(...compare(source));
    }
  }
  await source.stop();
  return kinds;
});

// `compare` has the assertions.
test.for(seeds)('they name the same NameNodes, phase and timer: seed %i', (seed) => trials.of(seed));

test('every kind of statement occurs', async () => {
  const counts = tally((await trials.all(seeds)).flat());
  if (process.env.ORACLE_SEEDS) console.info(counts);
  expect(Object.keys(counts)).toEqual(
    expect.arrayContaining(['proceeding', 'none', 'finished', 'health-check', 'session', 'graceful-fence']),
  );
});

/** Each of these delays a failover, or stops writes, until it is healed. */
const DELAYS = [
  'pause zk-leader',
  'pause standby',
  'pause standby-zkfc',
  'pause jn1 jn2',
  'net isolate standby',
  'net cut standby journalnode',
  'net delay standby journalnode 400ms',
  'kill standby-zkfc',
];
const LOSSES = ['kill active', 'kill active-host --power-loss', 'pause active', 'kill active-zkfc'];
const overlapSeeds = seedsOf(1, DELAYS.length);

const overlaps = trialsOf(async (seed) => {
  const kinds = [];
  const random = new SeededRandom(seed);
  const pick = (items) => items[random.below(items.length)];
  const source = await open({ drafted: await draftShape(drawShape(seed)), seed, isWriting: true });
  const delays = [DELAYS[seed % DELAYS.length], ...(random.below(2) === 0 ? [pick(DELAYS)] : [])];
  for (const [line, pausesMs] of [
    ...delays.map((delay) => [delay, [pick([5, 300, 1500])]]),
    [pick(LOSSES), [300, 2500, pick([2000, 12_000, 30_000])]],
    ['heal', [300, 2500, 10_000]],
  ]) {
    void source.run(line.split(' '));
    await source.arrived();
    for (const ms of pausesMs) {
      await wait(source, ms);
      kinds.push(...compare(source));
    }
  }
  await source.stop();
  return kinds;
});

test.for(overlapSeeds)('they name the same overlapping faults: seed %i', (seed) => overlaps.of(seed));

test('faults hold up both running and finished failovers', async () => {
  const counts = tally((await overlaps.all(overlapSeeds)).flat());
  if (process.env.ORACLE_SEEDS) console.info(counts);
  expect(Object.keys(counts)).toEqual(expect.arrayContaining(['obstruction', 'holdup']));
});
