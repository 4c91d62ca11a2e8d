/** What the logs of Apache's daemons cannot show is neither passed nor failed, in any report. */
import { expect, test } from 'vitest';
import { parseDrill } from '../../../src/drill/file/drill.js';
import { runDrill } from '../../../src/drill/runner/run.js';
import { metaOf } from '../../../src/drill/runner/words.js';
import { Tally } from '../../../src/drill/tally.js';
import { htmlReport } from '../../../src/report/html.js';
import { junitXml } from '../../../src/report/junit.js';
import { markdown } from '../../../src/report/markdown.js';
import { plainReport } from '../../../src/report/text.js';
import { phasesOf } from '../../../src/report/words.js';
import { FakeArena, MAP } from './fake-arena.js';

/** nn1 is killed, and nn2 takes over. No server reports the end of the session. */
function run(expectations, { apache = /./, steps = '' } = {}) {
  const hosts = MAP.hosts.map((host) => ({
    ...host,
    roles: host.roles.map((role) => (apache.test(role.id) ? { ...role, runtime: { version: '1' } } : role)),
  }));
  const arena = Object.assign(new FakeArena(), { map: { ...MAP, hosts } });
  arena.onAsked = (text) => {
    if (text !== 'kill nn1') return;
    arena.in(100, () => arena.emit('zkfc1', { type: 'ElectionLeft', reason: 'not responding' }));
    arena.in(400, () => arena.emit('zkfc2', { type: 'LockCreated', session: 2n }));
    arena.in(500, () => arena.emit('nn1', { type: 'BecameStandby', txid: -1n }));
    arena.in(900, () => {
      arena.active = 'nn2';
      arena.emit('nn2', { type: 'BecameActive', txid: 5n });
    });
  };
  const drill = parseDrill(
    `drill: d\ntitle: t\nlesson: l\nworkload: none\nsteps:\n  - {at: 2s, kill: active}\n${steps}` +
      `expect:\n${expectations.map((each) => `  - ${each}\n`).join('')}`,
    'd.yaml',
  );
  const meta = metaOf(drill, MAP, { mode: 'sim', repeat: '' });
  const probeWrite = async () => ({ by: arena.active, errors: [] });
  return arena.clock.until(runDrill(drill, arena, { user: 'hdfs', probeWrite, meta }));
}

function outcomeOf({ expectations: [result], notChecked = [] }) {
  if (notChecked.some(({ of }) => of === 'expectation')) return result === undefined ? 'not checked' : 'both';
  return result.held ? 'passed' : 'failed';
}

test.each([
  ['{event: ReplyLost, never: true}', /./, 'not checked'],
  ['{event: ReplyLost, never: true, for: 2s}', /./, 'not checked'],
  ['{event: ReplyLost, within: 2s}', /./, 'not checked'],
  ['{event: ReplyLost, never: true}', /nn2/, 'not checked'],
  ['{event: ReplyLost, role: nn1, never: true}', /nn2/, 'passed'],
  ['{event: ReplyLost, never: true}', /zk|jn/, 'passed'],
  ['{event: QuorumLost, never: true}', /./, 'passed'],
  ['{event: QuorumLost, within: 2s}', /./, 'failed'],
  ['{event: BecameStandby, within: 2s}', /./, 'passed'],
  ['{event: BecameStandby, where: {txid: /1/}, within: 2s}', /./, 'not checked'],
  ['{event: BecameStandby, where: {txid: 7}, never: true}', /./, 'not checked'],
  ['{event: ElectionLeft, where: {reason: not responding}, never: true}', /./, 'failed'],
  ['{phase: {atMost: 1s}, of: elect}', /./, 'not checked'],
  ['{phase: {atMost: 1s}, of: detect}', /./, 'passed'],
])('%s, with Apache as %s: %s', async (expectation, apache, outcome) => {
  const result = await run([expectation], { apache });
  expect(outcomeOf(result)).toBe(outcome);
  expect(result.verdict).toBe({ 'failed': 'failed', 'not checked': 'inconclusive' }[outcome] ?? 'passed');
});

test("a run of halab's own roles has no new fields", async () => {
  const result = await run(['{event: ReplyLost, never: true}'], { apache: /none/ });
  expect(result).not.toHaveProperty('notChecked');
  expect(result.failovers[0]).not.toHaveProperty('unknownPhases');
});

test('every report shows what was not checked, and the unknown phases', async () => {
  const result = await run(['{event: ReplyLost, never: true}', '{event: BecameActive, within: 2s}']);
  const reason = "Apache's NameNode does not log ReplyLost";
  expect(result.notChecked[0]).toEqual({
    of: 'expectation',
    text: 'ReplyLost does not occur',
    index: 0,
    line: 8,
    reason,
  });
  expect(phasesOf(result.failovers[0]).map(({ phase, beganMs }) => [phase, beganMs])).toEqual([
    ['detect', 2000],
    ['catchUp', 2400],
  ]);
  const text = plainReport(result).replace(/\s+/g, ' ');
  expect([result.verdict, text]).toEqual(['inconclusive', expect.stringMatching(/^INCONCLUSIVE/)]);
  expect(text).toContain(`not checked ReplyLost does not occur: ${reason}`);
  expect(text).toContain('1 of 2 expectations passed, 1 not checked');
  expect(text).toContain('not checked: 6 invariants');
  expect(plainReport(result, [], { verbose: true })).toContain('not checked: invariants AcceptedBeyondFence');
  expect(text).toMatch(/ elect unknown /);
  const xml = junitXml([result]);
  expect(xml).toMatch(/name="line 8: ReplyLost does not occur".*\n\s*<skipped message="not checked: Apache/);
  expect(xml).toMatch(/name="invariant PromiseKept".*\n\s*<skipped /);
  expect(xml).toContain('<error type="inconclusive"');
  expect(xml).not.toContain('electMs');
  expect(markdown(result)).toContain(`## Not checked\n\n- ReplyLost does not occur: ${reason}`);
  expect(markdown(result)).toContain('| unknown | unknown |');
  expect(htmlReport(result, [])).toMatch(/phases are unknown.*<h2>Not checked<\/h2>.*ReplyLost does not occur/s);
  const tally = new Tally('d');
  tally.add(result);
  expect(tally.text).toContain('1 expectation not checked');
});

test('a drill whose step waits for an event that is never logged injects nothing', async () => {
  const steps = '  - {after: {event: EpochAccepted}, start: nn1}\n';
  const result = await run(['{event: BecameActive, within: 2s}'], { steps });
  expect(result).toMatchObject({ verdict: 'broken', error: expect.stringContaining('line 7 waits for EpochAccepted') });
  expect(result.failovers).toEqual([]);
});
