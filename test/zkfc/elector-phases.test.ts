/** Rules of the election that apply in many phases. */
import { describe, expect, test } from 'vitest';
import { Election } from './election.js';

const WITH_SESSION = ['creating', 'createLost', 'asking', 'askLost', 'standby', 'active'];
const WITH_TIMER = ['connecting', 'reconnecting', 'pausing'];

/** The effects of the script's last command, without events. */
const effectsOf = (election: Election, script: string) =>
  election
    .run(script)
    .map((line) => line.replace('elector ', ''))
    .filter((line) => !line.startsWith('event') && line !== 'nothing');
const effectsAfter = (script: string) => effectsOf(new Election(), script);

describe('in every phase that is not busy', () => {
  test.each(['out', ...WITH_SESSION, ...WITH_TIMER])('a quit leaves no session and no timer: %s', (situation) => {
    const election = new Election(situation);
    const effects = [...effectsOf(election, 'quit needFence'), ...effectsOf(election, 'closed')];
    expect(effects.at(-1)).toBe('quitDone');
    expect(effects.includes('closeClient client=1')).toBe(!['reconnecting', 'pausing'].includes(situation));
    expect(effectsOf(election, 'pass 60000')).toEqual([]);
    expect(election.elector).toMatchObject({ phase: 'out', state: 'INIT', holdsLock: false, connectedClient: 0 });
  });

  test.each([...WITH_SESSION, ...WITH_TIMER])('a second join has no effect: %s', (situation) => {
    expect(new Election(situation).run('join')).toEqual(['nothing']);
  });

  test.each(WITH_TIMER)('a timer that fires during a hold is ignored after the release: %s', (situation) => {
    const election = new Election(`${situation}; hold; pass 60000; release; closed`);
    expect(election.elector.phase).toBe('out');
  });

  test.each(WITH_SESSION)('an expired session is replaced by a new one: %s', (situation) => {
    expect(effectsAfter(`${situation}; expired; closed`)).toEqual([
      'openClient client=2',
      'setTimer timer=connect delayMs=10000',
    ]);
  });

  test.each(['out', 'connecting', ...WITH_SESSION])('failed authentication is fatal: %s', (situation) => {
    expect(effectsAfter(`${situation}; authFailed`).slice(-2)).toEqual([
      'closeClient client=1',
      'fatal message=Unexpected Zookeeper watch event state: AuthFailed',
    ]);
  });
});

test.each([
  ['reading', 'breadcrumbRead NONODE; breadcrumbWritten OK; becameActive ok'],
  ['fencing', 'fenced ok; breadcrumbWritten OK; becameActive ok'],
  ['writing', 'breadcrumbWritten OK; becameActive ok'],
  ['activating', 'becameActive ok'],
  ['standing', 'becameStandby'],
  ['yieldReading', 'breadcrumbRead NONODE; closed'],
  ['yieldDeleting', 'breadcrumbDeleted OK; closed'],
  ['closing', 'closed'],
  ['held', 'release needFence; closed'],
])('a hold waits until %s has finished', (situation, rest) => {
  const election = new Election(situation);
  expect(effectsOf(election, 'hold')).toEqual([]);
  expect(effectsOf(election, rest).at(-1)).toBe('held');
});

test.each([
  // The reply to the pending request is newer than these.
  ['creating; lockStat OK owner=0x11', []],
  ['creating; lockDeleted', []],
  ['creating; lockChanged', []],
  ['createLost; lockStat OK owner=0x11', []],
  ['createLost; lockDeleted', []],
  ['createLost; lockChanged', []],
  ['asking; lockChanged', []],
  ['asking; lockDeleted', ['createLock client=1 data=nn1']],
  ['askLost; lockDeleted', ['createLock client=1 data=nn1']],
  ['askLost; lockChanged', ['statLock client=1']],
  // A reconnection repeats only a request that was lost.
  ['out; disconnected; connected 0x11', []],
  ['asking; disconnected; connected 0x11', []],
  ['connecting; disconnected', []],
  // The latest join determines the lock's data.
  ['standby; join data=new; lockDeleted', ['createLock client=1 data=new']],
  // Each election and each watch has its own retries.
  ['asking; lockStat CONNECTIONLOSS; lockStat NONODE; lockCreated NODEEXISTS', ['statLock client=1', 'becomeStandby']],
  // Only an active deletes the breadcrumb. A disconnected one cannot know that it is still active.
  ['standby; quit', ['closeClient client=1']],
  ['active; disconnected; quit', ['closeClient client=1']],
  ['held; release needFence', ['closeClient client=1']],
])('%s has the effects %j', (script, effects) => {
  expect(effectsAfter(script)).toEqual(effects);
});

test.each([
  ['out', 1],
  ['active', 1],
  ['connecting', 0],
  ['active; disconnected', 0],
  ['closing', 0],
  ['pausing; timer elector rejoin; connected 0x12 client=2', 2],
])('after %s, the connected client is %i', (script, client) => {
  expect(new Election(script).elector.connectedClient).toBe(client);
});

test('ElectionLeft is reported only by an elector that had joined', () => {
  expect(new Election('out').run('quit')).toEqual(['elector closeClient client=1']);
  expect(new Election('out; hold').run('release')).toEqual(['elector closeClient client=1']);
});
