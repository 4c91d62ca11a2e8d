/** What one server's election does with each kind of notification. The traces show whole elections. */
import { describe, expect, test } from 'vitest';
import { PeerState } from '../../../src/wire/zookeeper/election/notification.js';
import { FastLeaderElection } from '../../../src/zookeeper/election/fast-leader-election.js';
import { Membership } from '../../../src/zookeeper/membership.js';
import { members, membersNamed } from '../zab/effects.js';
import { electionText, notificationText } from './votes.js';

const textOf = (effect) =>
  effect.type === 'send'
    ? `to ${effect.to}: ${notificationText(effect.notification)}`
    : (electionText(effect) ?? `clears ${effect.timer}`);

/** Server 1, which has begun round 1 with zxid 5 of epoch 1. */
function server(ensemble = members(3), options = {}, lastZxid = 5n) {
  const election = new FastLeaderElection(1, ensemble, options);
  const step = (input) => election.step(input).map(textOf);
  const look = () => step({ type: 'look', lastZxid, currentEpoch: 1n });
  function hear(from: number, state: string, leader: number, more = {}) {
    const vote = { leader, zxid: 5n, round: 1n, peerEpoch: 1n, version: 2, config: '', ...more };
    return step({ type: 'notification', from, notification: { state: PeerState[state], ...vote } });
  }
  look();
  return { election, step, look, hear, timer: (timer: string) => step({ type: 'timer', timer }) };
}

const QUORUM = ['clears resend', 'has a quorum, and waits 200 ms for a better vote'];

describe('votes of servers that look', () => {
  test.each([{ zxid: 4n }, { peerEpoch: 0n }, { round: 0n }])(
    'a vote for the same server with %o is another vote',
    (difference) => {
      expect(server().hear(2, 'LOOKING', 1, difference)).not.toContain(QUORUM[1]);
    },
  );

  test('a later epoch beats a longer history, which beats a larger id', () => {
    const { hear, election } = server(members(5));
    const votes = [
      { leader: 5, zxid: 4n },
      { leader: 2, zxid: 6n },
      { leader: 3, zxid: 1n, peerEpoch: 2n },
      { leader: 4, zxid: 9n },
    ];
    expect(votes.map((vote) => hear(vote.leader, 'LOOKING', vote.leader, vote) && election.vote.leader)).toEqual([
      1, 2, 3, 3,
    ]);
  });

  test('the final wait begins once, and a worse vote does not prolong it', () => {
    const { hear, timer, election } = server(members(5));
    expect([2, 3, 4].map((sid) => hear(sid, 'LOOKING', 1))).toEqual([[], QUORUM, []]);
    expect(hear(5, 'LOOKING', 5, { zxid: 4n })).toEqual([]);
    expect(election.step({ type: 'timer', timer: 'settle' })).toMatchObject([
      { type: 'clearTimer', timer: 'settle' },
      { type: 'elected', state: PeerState.LEADING, supporters: [1, 2, 3, 4] },
    ]);
    expect([timer('settle'), timer('resend')]).toEqual([[], []]);
  });

  test('a later round starts again from our own history, and forgets the earlier votes', () => {
    const { hear, election } = server(members(5));
    hear(2, 'LOOKING', 5);
    hear(3, 'LOOKING', 5);
    expect(hear(4, 'LOOKING', 4, { zxid: 4n, round: 3n })).toContain('to 5: LOOKING, round 3: (1, 0x5) of epoch 1');
    expect([election.vote.round, hear(5, 'LOOKING', 1, { round: 3n })]).toEqual([3n, []]);
  });

  test('a new round of our own cancels the final wait, and a quorum starts another', () => {
    const { hear, look } = server();
    hear(2, 'LOOKING', 1);
    expect(look().slice(0, 3)).toEqual(['clears settle', 'looks for a leader, round 2', 'asks again in 200 ms']);
    expect(hear(2, 'LOOKING', 1, { round: 2n })).toEqual(QUORUM);
  });

  test.each([
    ['for an observer', 2, 4, {}],
    ['of a server that may have lost its history', 2, 2, { zxid: -1n, peerEpoch: 9n }],
  ])('a vote %s is ignored', (_, from, leader, more) => {
    expect(server(members(3, 1)).hear(from, 'LOOKING', leader, { zxid: 9n, ...more })).toEqual([]);
  });

  test('a server without weight is never preferred', () => {
    const weights = new Map([[3, 0]]);
    const ensemble = new Membership({
      servers: members(3).servers,
      groups: { groups: new Map([[1, [1, 2, 3]]]), weights },
    });
    expect(server(ensemble).hear(3, 'LOOKING', 3, { zxid: 9n })).toEqual([]);
  });

  test.each([
    [5n, PeerState.LEADING],
    [-1n, PeerState.LOOKING],
  ])('the only voter with zxid %i is in state %i at once', (lastZxid, state) => {
    expect(server(members(1, 1), {}, lastZxid).election.state).toBe(state);
  });

  test('a server that may have lost its history takes over no vote', () => {
    expect(server(members(3), {}, -1n).hear(2, 'LOOKING', 2)).toEqual([]);
  });

  test('an observer votes for no server, and is not counted with those that it agrees with', () => {
    const { hear, election } = server(membersNamed('1o,2,3,4'));
    expect(election.vote).toMatchObject({ leader: -(2 ** 63), zxid: -(2n ** 63n), peerEpoch: -(2n ** 63n) });
    for (const sid of [2, 3]) hear(sid, 'LOOKING', 4);
    expect(election.state).toBe(PeerState.LOOKING);
    expect(hear(4, 'LOOKING', 4)).toEqual(['clears settle', 'is OBSERVING: server 4 leads']);
  });
});

describe('votes of servers that have a leader', () => {
  test.each([
    { difference: { zxid: 9n, round: 7n }, joins: true },
    { difference: { peerEpoch: 2n }, joins: false },
    // Before 3.4.6, a server did not update the epoch in its vote.
    { difference: { peerEpoch: 2n, version: 0 }, joins: true },
    { difference: { peerEpoch: 2n, version: 1 }, joins: false },
  ])('a follower that differs from its leader in $difference: joins is $joins', ({ difference, joins }) => {
    for (const order of [(votes) => votes, (votes) => votes.toReversed()]) {
      const { hear, election } = server();
      for (const vote of order([
        [2, 'FOLLOWING', 3, difference],
        [3, 'LEADING', 3],
      ]))
        hear(...vote);
      expect(election.state).toBe(joins ? PeerState.FOLLOWING : PeerState.LOOKING);
    }
  });

  test('a quorum of followers is not joined until their leader says that it leads', () => {
    const { hear } = server(members(5));
    expect([2, 3, 4].flatMap((sid) => hear(sid, 'FOLLOWING', 5))).toEqual([]);
    expect(hear(5, 'OBSERVING', 5)).toEqual([]);
    expect(hear(5, 'LEADING', 5)).toEqual(['clears resend', 'is FOLLOWING: server 5 leads']);
  });

  test('a server that reports OBSERVING is no part of a quorum', () => {
    const { hear } = server();
    expect([hear(3, 'LEADING', 3), hear(2, 'OBSERVING', 3)]).toEqual([[], []]);
  });

  test('followers of this server from another round do not make it the leader', () => {
    const { hear } = server();
    expect([2, 3].flatMap((sid) => hear(sid, 'FOLLOWING', 1, { round: 4n }))).toEqual([]);
  });

  test.each([
    [7n, 'looks for a leader, round 8'],
    [0n, 'looks for a leader, round 2'],
  ])('after joining an ensemble of round %i, it %s', (round, next) => {
    const { hear, look } = server();
    hear(2, 'FOLLOWING', 3, { round });
    hear(3, 'LEADING', 3, { round });
    expect(hear(2, 'LOOKING', 2)).toEqual([`to 2: FOLLOWING, round ${round}: (3, 0x5) of epoch 1`]);
    expect([hear(2, 'FOLLOWING', 3), hear(9, 'LOOKING', 2)]).toEqual([[], [expect.stringContaining(`round ${round}`)]]);
    expect(look()[0]).toBe(next);
  });

  test('what they reported in an earlier round of ours is forgotten', () => {
    const { hear, look } = server();
    hear(3, 'LEADING', 3, { round: 7n });
    look();
    expect(hear(2, 'FOLLOWING', 3, { round: 7n })).toEqual([]);
  });

  test('the final wait goes on if a quorum remains, or if the other server follows our candidate', () => {
    const { hear } = server(members(5));
    for (const sid of [2, 3, 4]) hear(sid, 'LOOKING', 1);
    expect([hear(4, 'FOLLOWING', 5, { round: 3n }), hear(3, 'FOLLOWING', 1, { round: 3n })]).toEqual([[], []]);
    expect(hear(2, 'FOLLOWING', 5, { round: 3n })).toEqual(['clears settle', 'asks again in 200 ms']);
  });
});

describe('between two rounds', () => {
  function left() {
    const self = server(members(3), { reconfigEnabled: true });
    self.step({ type: 'leave' });
    const config = members(4).withVersion(9n).text;
    const effects = [
      self.hear(3, 'LOOKING', 3, { config }),
      self.hear(3, 'LOOKING', 3),
      self.timer('resend'),
      self.timer('settle'),
    ];
    expect(effects.flat()).toEqual([]);
    return self;
  }

  test('the latest notification of each server waits for the next round', () => {
    expect(left().look().at(-1)).toBe('to 3: LOOKING, round 2: (1, 0x5) of epoch 1');
  });

  test('an appointed leader is followed without a vote, and reported to those who asked', () => {
    expect(left().step({ type: 'appointed', leader: 2, lastZxid: 6n, currentEpoch: 2n })).toEqual([
      'clears resend',
      'is FOLLOWING: server 2 leads',
      'to 3: FOLLOWING, round 1: (2, 0x6) of epoch 2',
    ]);
  });
});

describe('the members in a notification', () => {
  const ours = members(3).withVersion(0x1an);
  const later = members(4).withVersion(0x1bn).text;

  test('are adopted if they are later, and a new round begins with our history', () => {
    const effects = server(ours, { reconfigEnabled: true }).hear(2, 'LOOKING', 2, { config: later });
    expect(effects.slice(0, 2)).toEqual(['hears of an ensemble of 1, 2, 3, 4', 'looks for a leader, round 2']);
    expect(effects).toContain('to 4: LOOKING, round 2: (1, 0x5) of epoch 1');
  });

  test.each([
    ['they have our version', members(4).withVersion(0x1an).text, true],
    ['they are malformed', 'server.4=nonsense\nversion=1b', true],
    ['their version is malformed', `${later}z`, true],
    ['reconfiguration is disabled', later, undefined],
  ])('are ignored if %s', (_, config, reconfigEnabled) => {
    expect(server(ours, { reconfigEnabled }).hear(2, 'LOOKING', 1, { config })).toEqual(QUORUM);
  });

  test('are ignored by a server that has a leader', () => {
    const { hear } = server(ours, { reconfigEnabled: true });
    for (const sid of [2, 3]) hear(sid, 'LOOKING', 1);
    expect(hear(2, 'FOLLOWING', 1, { config: later })).toEqual([]);
  });

  test('a proposed ensemble must agree too', () => {
    const { hear, step } = server();
    step({ type: 'members', active: members(3), next: membersNamed('1,4', 9n) });
    expect([hear(2, 'LOOKING', 1), hear(4, 'LOOKING', 1)]).toEqual([[], QUORUM]);
  });
});
