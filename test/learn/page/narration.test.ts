/** What the playground's picture says about a failover, and the lines that it emphasizes. */
import { expect, test } from 'vitest';
import { FAULT_TYPES } from '../../../src/base/fault-kinds/kinds.js';
import { failoverPictureOf } from '../../../src/dashboard/sim/picture-failover.js';
import { pictureOf } from '../../../src/dashboard/sim/picture.js';
import { linkUseOf } from '../../../src/learn/page/link-use.js';
import { NARRATION_WORDS } from '../../../src/learn/page/narration-words.js';
import { isWorthWaiting, narrationOf } from '../../../src/learn/page/narration.js';
import { PHASE_WORDS } from '../../../src/report/words.js';
import { open, perform, play } from '../../dashboard/sim/session.js';
import { DEFAULT_SHAPE, draftShape } from '../../oracle/cases.js';

const { en, zh } = NARRATION_WORDS;

async function after(steps, options = {}) {
  const source = await open({ isWriting: true, messages: true, ...options });
  await perform(source, steps);
  return source;
}

function shown(source) {
  const picture = pictureOf(source);
  const narration = narrationOf(picture, en);
  const passed = narration.steps.filter(({ state }) => state !== 'ahead').map(({ step }) => step);
  return { ...narration, passed: passed.join(' '), contacts: picture.writer?.contacts };
}

const usesOf = (source, ...links) => links.map((link) => linkUseOf(pictureOf(source), link.split('-')));

test('a kill: the client is refused until the standby has taken over, and the links follow', async () => {
  const source = await after([]);
  expect(shown(source)).toMatchObject({ cause: undefined, warnings: [], contacts: { nn1: 'acknowledged' } });
  expect(usesOf(source, 'nn1-jn2', 'nn2-jn2')).toEqual(['writes', 'idle']);
  expect(usesOf(source, 'zk1-zkfc1', 'zk2-zkfc1', 'zk3-zkfc1').sort()).toEqual(['idle', 'idle', 'session']);
  await perform(source, ['kill active', 600]);
  expect(shown(source)).toMatchObject({
    title: 'Failing over nn1 → nn2',
    cause: 'nn1 was killed.',
    passed: 'detect expire elect fence',
    contacts: { nn1: 'refused', nn2: 'standby' },
  });
  await perform(source, [1000]);
  expect(shown(source).result).toMatch(/^nn2 took over. This page's client waited 1.0\d s.$/);
  expect(shown(source).contacts).toEqual({ nn2: 'acknowledged' });
  expect(shown(source).warnings).toEqual([en.obstacles['no-standby']]);
  expect(usesOf(source, 'nn1-jn2', 'nn2-jn2', 'zkfc1-nn1')).toEqual(['idle', 'writes', 'idle']);
});

test('the cause of a failover does not depend on how the account words its disturbances', async () => {
  const source = await after(['kill jn1', 'kill jn2', 25_000]);
  const scene = source.scene('Overview');
  const [service] = scene.history.services.values();
  const disturbances = service.account.disturbances.map((each) => ({ ...each, text: 'reworded' }));
  const { takeover } = failoverPictureOf(scene, { ...service, account: { ...service.account, disturbances } });
  expect(takeover.causes).toEqual(['jn1', 'jn2'].map((subject) => ({ kind: 'killed', subject })));
});

test('a freeze: a countdown, and a default client stays blocked after the failover', async () => {
  const source = await after(['pause active', 10_000]);
  expect(shown(source)).toMatchObject({
    cause: 'nn1 was frozen.',
    passed: 'detect',
    wait: { countdown: { text: expect.stringMatching(/^3[56] s left$/), key: 'ha.health-monitor.rpc-timeout.ms' } },
    warnings: [en.frozen('nn1')],
    contacts: { nn1: 'silent', nn2: 'standby' },
  });
  await play(source, 'skip');
  expect(shown(source).title).toBe('Failover nn1 → nn2');
  expect(shown(source).steps[0].keys).toEqual(['ha.health-monitor.rpc-timeout.ms', 'dfs.ha.zkfc.nn.http.timeout.ms']);
  expect(shown(source).warnings).toContain(en.frozen('nn1'));
});

test('a frozen ZooKeeper leader is named while it holds up the failover, and with its cost afterwards', async () => {
  const source = await after(['pause zk-leader', 'kill active', 3000]);
  const cause = 'nn1 was killed.';
  expect(shown(source)).toMatchObject({ cause, holdups: ['zk3 was frozen. That holds up the failover.'] });
  expect(narrationOf(pictureOf(source), zh).holdups).toEqual(['zk3 被冻结。故障转移因此受阻。']);
  await perform(source, [40_000]);
  expect(shown(source)).toMatchObject({
    title: 'Failover nn1 → nn2',
    cause,
    holdups: [expect.stringMatching(/^zk3 was frozen\. That held up the \w+ phase for about \d+ s\.$/)],
  });
});

test.each([
  ['it is resumed', ['pause nn1', 80_000, 'resume nn1', 3000], en.replaced.rejected('nn1', 1, 2)],
  ['its host is resumed', ['pause m1', 45_000, 'resume nn1', 3000], en.replaced.rejected('nn1', 1, 2)],
  ['it is cut off', ['net cut nn1 journalnode', 2000, 'expire zkfc1', 30_000], en.replaced.unanswered('nn1')],
])('the page says why a replaced active aborts if %s', async (_, steps, sentence) => {
  const source = await after(steps);
  expect(pictureOf(source).hosts[0].roles.find(({ id }) => id === 'nn1').process).toBe('dead');
  expect(shown(source).warnings[0]).toEqual(sentence);
  await perform(source, ['heal', 'start nn1', 3000]);
  expect(pictureOf(source).failover.replaced).toEqual([]);
});

test('a replaced active that is killed, aborted first or becomes standby is not said to be rejected', async () => {
  for (const steps of [
    ['pause nn1', 80_000, 'kill nn1', 3000],
    ['net cut nn1 journalnode', 40_000, 'heal', 5000],
    ['net isolate m1', 60_000, 'heal', 5000],
  ])
    expect(pictureOf(await after(steps)).failover.replaced).toEqual([]);
});

test("a graceful failover detects and fences nothing, and the writer's pause is not a wait", async () => {
  const source = await after([3000, 'haadmin -failover nn1 nn2', 1000]);
  expect(shown(source)).toMatchObject({
    title: 'Graceful failover nn1 → nn2',
    passed: 'demote release elect announce recover catchUp serve',
  });
  const { waitedMs, lengthMs } = pictureOf(source).failover.takeover;
  expect(waitedMs).toBeUndefined();
  expect(lengthMs).toBeLessThan(100);
});

test.each([
  [['net isolate m1', 3000], { cause: 'm1 was isolated from the network.', passed: 'expire' }],
  [['kill m1 --power-loss', 3000], { cause: 'Host m1 lost power.', passed: 'expire' }],
  [['kill jn1', 'kill jn2', 25_000], { cause: 'jn1 was killed. jn2 was killed.' }],
  [['kill zk1 zk2', 8000], { cause: 'zk1 was killed. zk2 was killed.', title: 'No failover can happen' }],
  [['kill nn2', 'kill nn1', 2000], { title: 'No failover can happen', warnings: [en.obstacles['no-standby']] }],
  [
    ['pause nn1', 3000, 'resume nn1', 1000],
    { cause: 'nn1 was frozen.', title: 'No failover was needed', warnings: [] },
  ],
  [['kill m1', 3000], { cause: 'm1 was killed.', passed: 'expire' }],
  [
    ['kill zk-leader', 50],
    { title: 'No failover is needed', result: expect.stringMatching(/must elect a new leader/) },
  ],
  [
    ['kill zk-leader', 2000],
    { cause: 'zk3 was killed.', result: expect.stringMatching(/elected zk\d .* nn1 is still/) },
  ],
  [['kill zk-follower', 1000], { result: 'nn1 is still active.', warnings: [en.risks['zookeeper-degraded']] }],
  [['kill dn3', 1000], { title: 'No failover is needed', cause: 'dn3 was killed.' }],
  [['kill nn1', 2000, 'kill jn3', 1000], { cause: 'nn1 was killed. jn3 was killed.', passed: '' }],
  [['kill jn1', 1000, 'start jn1', 1000], { cause: undefined }],
  [['kill jn3', 'kill nn1', 3000], { cause: 'nn1 was killed.', holdups: [] }],
  [
    ['kill nn1', 2000, 'start nn1', 40_000, 'pause jn1 jn2', 5000, 'heal', 3000],
    { title: 'No failover was needed', cause: 'jn1 was frozen. jn2 was frozen.', holdups: [] },
  ],
])('after %j', async (steps, expected) => {
  expect(shown(await after(steps))).toMatchObject(expected);
});

test('with both NameNodes killed, the page asks for a repair, and does not count it as a phase', async () => {
  const source = await after(['kill nn1', 500]);
  expect(isWorthWaiting(pictureOf(source).failover)).toBe(true);
  await perform(source, [1500]);
  expect(shown(source).steps[3].sentence).toMatch(/^nn1 was down and could not answer, so zkfc2 fenced it/);
  await perform(source, ['kill nn2', 5000]);
  expect(isWorthWaiting(pictureOf(source).failover)).toBe(false);
  await perform(source, ['start nn2', 3000]);
  expect(shown(source).title).toBe('nn2 became active again');
  expect(narrationOf(pictureOf(source), zh).title).toBe('nn2 重新成为 active');
  expect(shown(source).warnings[0]).toMatch(/^Of the total, 5(\.\d+)? s was spent waiting for a repair/);
});

test('a failover whose fencing fails is stuck', async () => {
  const drafted = await draftShape({ ...DEFAULT_SHAPE, settings: { 'dfs.ha.fencing.methods': 'shell(/bin/false)' } });
  expect(shown(await after(['kill active', 4000], { drafted }))).toMatchObject({
    title: 'The failover is stuck',
    result: expect.stringMatching(/^Fencing of nn1 has failed 2 times/),
  });
});

/** Every text of `words`, by its path. The compiler checks that the tables have every key of their types. */
function textsOf(words, path = '') {
  const names = {
    from: 'nn1',
    to: 'nn2',
    fromZkfc: 'zkfc1',
    toZkfc: 'zkfc2',
    role: 'zkfc1',
    target: 'nn1',
    by: 'zkfc2',
    method: 'sshfence',
  };
  if (typeof words === 'function') return [[path, words(Object.assign(['x'], names), 'y', 'z')]];
  if (typeof words === 'string') return [[path, words]];
  return Object.entries(words).flatMap(([key, value]) => textsOf(value, `${path}.${key}`));
}

const TABLES =
  'causes|faults|waits|results|setbacks|obstacles|risks|fenced|ensemble|unaffected|operatorWaits|' +
  'holdsUp|heldUp|stoppedWrites|replaced';
const SENTENCES = new RegExp(String.raw`^\.(steps\..*\.(current|ended)|${TABLES})`);

test('every step, wait and cause has a sentence in both languages', () => {
  expect(Object.keys(en.steps).sort()).toEqual(Object.keys(PHASE_WORDS).sort());
  expect(Object.keys(en.faults)).toEqual(expect.arrayContaining([...FAULT_TYPES]));
  const [english, chinese] = [new Map(textsOf(en)), new Map(textsOf(zh))];
  expect([...chinese.keys()].sort()).toEqual([...english.keys()].sort());
  for (const [path, text] of english) {
    if (!SENTENCES.test(path)) continue;
    expect(text, path).toMatch(/^(?!.*undefined)[ -~]+\.$/);
    expect(chinese.get(path), path).toMatch(/^(?!.*(undefined|[a-z]+ [a-z]+ [a-z]+)).*\p{sc=Han}.*。$/u);
  }
});
