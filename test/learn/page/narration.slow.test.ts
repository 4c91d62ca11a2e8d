/** The playground's picture and the dashboard's panel agree, on random clusters under random faults. */
import { expect, test } from 'vitest';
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

/** Returns the kinds of statement that it compared. */
function compare(source) {
  const picture = pictureOf(source);
  const { takeover, wait, frozenActive } = picture.failover;
  const { title, length, steps, wait: { countdown } = {} } = narrationOf(picture, NARRATION_WORDS.en);
  const panel = failoverPanel(source.scene('Overview'), 300, 14, []).map(plainText).join('\n');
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
  for (const sentence of [...sentences, ...chinese.steps.map((step) => step.sentence)].filter(Boolean))
    expect(sentence, context).toMatch(/^(?!.*(undefined|[a-z]+ [a-z]+ [a-z]+)).*\p{sc=Han}/u);
  return [takeover?.state, wait?.kind, ...(takeover?.causes ?? []).map(({ kind }) => kind)];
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
