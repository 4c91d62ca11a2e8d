/** The narration of a failover: each sentence must name the right processes, and say what happened in that phase. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { PHASE_SENTENCES, phaseFactsOf, phaseSentence } from '../../src/account/sentences.js';
import { stepOf } from '../../src/account/steps.js';
import {
  activating,
  accountAfter,
  attempt,
  became,
  event,
  expired,
  FAILED_OVER,
  fencing,
  gone,
  HANDED_OVER,
  killed,
  left,
  locked,
  mapOf,
  paused,
  probe,
  promotion,
  started,
  takeover,
  unprobed,
  VACANT,
  write,
} from './sequences.js';

function narration(state, ...entries) {
  const account = accountAfter(entries);
  const takeover = account.running ?? account.last;
  const facts = phaseFactsOf(account, takeover);
  return (phase) => phaseSentence(stepOf(takeover, phase, state === 'ended'), state, facts);
}

const KILLED = [VACANT, locked(20), fencing(20), attempt(30, 'transitionToStandby', false)];
const FENCED = [KILLED, attempt(40, 'sshfence', true), activating(50), promotion(50), write(120, 'nn2')];
const GRACEFUL = [HANDED_OVER, takeover(20)];
const FORCED = [became(0, 'nn1', 'STANDBY'), left(10)];
const EXPIRED = [killed(0, 'zkfc1'), expired(11_000), locked(11_020), fencing(11_020)];

test.each([
  ['detect', FENCED, /^zkfc1 has to notice the failure/, /^zkfc1 noticed the failure/],
  ['expire', FENCED, /lock stays with zkfc1/, /session of zkfc1 closed/],
  ['expire', EXPIRED, /lock stays with zkfc1/, /session of zkfc1 expired/],
  ['expire', FORCED, /lock stays with zkfc1/, /session of zkfc1 ended/],
  ['elect', FENCED, /lock is free/, /^zkfc2 took the lock/],
  ['fence', FENCED, /^nn1 must stop serving/, /^nn1 was down .* zkfc2 fenced it with sshfence/],
  ['fence', KILLED, /^nn1 must stop serving/, /attempt was made to fence nn1/],
  ['fence', FAILED_OVER, /^nn1 must stop serving/, /^zkfc2 recorded nn2 .* no need to fence/],
  ['recover', FENCED, /must grant nn2 a new epoch/, /granted nn2 a new epoch/],
  ['catchUp', FENCED, /edits that nn2 has not read/, /^nn2 applied .* became active/],
  ['serve', FENCED, /yet to reach nn2/, /^nn2 acknowledged its first write/],
  ['detect', GRACEFUL, /^zkfc1 asks nn1 to become standby/, /^nn1 became standby, as zkfc1 asked/],
  ['expire', GRACEFUL, /^zkfc1 is giving up the lock/, /^zkfc1 gave up the lock/],
  ['fence', GRACEFUL, /recording nn2 as the next active/, /^zkfc2 recorded nn2/],
  ['detect', FORCED, /^zkfc1 is leaving/, /^zkfc1 left .* without a failed health check/],
])('%s is narrated while it runs and once it has ended (%#)', (phase, entries, current, ended) => {
  expect(narration('current', entries)(phase)).toMatch(current);
  expect(narration('ended', entries)(phase)).toMatch(ended);
});

const bySsh = attempt(11_040, 'sshfence', true);
const federated = (roles) => roles.map((role) => ({ ...role, id: `ns.${role.id}`, nameNodeId: `nn${role.sid}` }));

test.each([
  [/^nn1 became standby, as zkfc2 asked/, EXPIRED, attempt(11_030, 'transitionToStandby', true)],
  [/^nn1 did not confirm standby, so zkfc2 fenced it with sshfence/, EXPIRED, gone(11_030, 'nn1'), bySsh],
  [/^nn1 did not confirm standby/, paused(0, 'nn1'), EXPIRED, bySsh],
  [/^nn1 did not confirm standby/, killed(0, 'nn1'), started(9, 'nn1'), EXPIRED, bySsh],
])('the fence is narrated by the state in which it found the old active: %s (%#)', (sentence, ...entries) => {
  expect(narration('ended', entries)('fence')).toMatch(sentence);
});

test('in a federated lab, a dead NameNode is recognized by its id in the configuration', () => {
  const map = mapOf();
  const hosts = map.hosts.map((host) => ({ ...host, roles: federated(host.roles) }));
  const sentence = narration(
    'ended',
    [unprobed({ ...map, hosts }), probe('ns.nn1'), killed(0, 'ns.nn1'), locked(20, 'ns.zkfc2')],
    [event(20, 'ns.zkfc2', 'FencingStarted', { target: 'nn1' }), attempt(30, 'sshfence', true, 'ns.zkfc2')],
  );
  expect(sentence('fence')).toMatch(/^nn1 was down/);
});

test('processes that are not known yet are described', () => {
  const [first, vacant] = [[unprobed(), locked(0)], VACANT].map((entries) => narration('current', entries));
  expect(first('fence')).toMatch(/^the old active must stop/);
  expect(first('expire')).toMatch(/stays with its ZKFC/);
  expect(vacant('serve')).toMatch(/reach the standby/);
  expect(narration('ended', VACANT)('elect')).toMatch(/^another ZKFC took/);
});

test('the wait for an operator is given with its length and its reason', () => {
  const { repair, transition } = PHASE_SENTENCES.operatorWaits;
  expect(repair('5 s')).toMatch(/5 s .* repair/);
  expect(transition('5 s')).toMatch(/5 s .* manual transition/);
});

test('the manual defines the name of every step', () => {
  const terms = readFileSync('lab/guide/how-failover-works.md', 'utf8')
    .toLowerCase()
    .match(/(?<=\*\*)[a-z ]+(?=\.?\*\*)/g);
  for (const { name } of Object.values(PHASE_SENTENCES.steps)) expect(terms).toContain(name.toLowerCase());
});
