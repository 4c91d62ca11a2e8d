/** Elections of several servers, driven by traces. */
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { QuorumServer } from '../../../src/config/quorum-peer-config.js';
import { NOTIFICATION_VERSION, PeerState } from '../../../src/wire/zookeeper/election/notification.js';
import { FastLeaderElection } from '../../../src/zookeeper/election/fast-leader-election.js';
import type { ElectionEffect, ElectionInput } from '../../../src/zookeeper/election/fast-leader-election.js';
import { Membership } from '../../../src/zookeeper/membership.js';
import { runTrace, TraceGroup } from '../../trace.js';
import type { Command } from '../../trace.js';
import { electionText, notificationText, stateName, voteText } from './votes.js';

const here = fileURLToPath(new URL('.', import.meta.url));

function electionTrace(): (command: Command) => readonly string[] {
  const group = new TraceGroup();

  function add(sid: number, members: Membership, next: Membership | undefined): void {
    const election = new FastLeaderElection(sid, members, next === undefined ? {} : { next });
    const carryOut = (effect: ElectionEffect): void => {
      if (effect.type !== 'send') return;
      const { notification } = effect;
      const input: ElectionInput = { type: 'notification', from: sid, notification };
      group.send(String(sid), String(effect.to), notificationText(notification), input);
    };
    group.add(String(sid), election, {
      text: electionText,
      carryOut: (effect) => carryOut(effect as ElectionEffect),
      state: () => `${stateName(election.state)}, round ${election.vote.round}: ${voteText(election.vote)}`,
    });
  }

  function execute(command: Command): void {
    const { name, args, options } = command;
    const each = (input: ElectionInput): void => {
      for (const arg of args) group.feed(arg, input);
    };
    const sids = (option: string): number[] => (options[option] ?? '').split(',').filter(Boolean).map(Number);
    switch (name) {
      case 'ensemble': {
        const membership = (voters: readonly number[], observers: readonly number[], version = 0n): Membership =>
          new Membership({
            version,
            servers: [...voters, ...observers].map(
              (sid): QuorumServer => ({
                sid,
                host: `m${sid}`,
                quorumPort: 2888,
                electionPort: 3888,
                type: voters.includes(sid) ? 'participant' : 'observer',
                client: undefined,
              }),
            ),
          });
        // `next`: who votes after a change that is not agreed on yet.
        const [voters, observers, nextVoters] = [sids('voters'), sids('observers'), sids('next')];
        const next = nextVoters.length === 0 ? undefined : membership(nextVoters, [], 1n);
        for (const sid of new Set([...voters, ...observers, ...nextVoters]))
          add(sid, membership(voters, observers), next);
        return;
      }
      case 'look':
        each({ type: 'look', lastZxid: BigInt(options['zxid'] ?? 0), currentEpoch: BigInt(options['epoch'] ?? 0) });
        return;
      case 'leave':
        each({ type: 'leave' });
        return;
      case 'established':
        each({ type: 'established', epoch: BigInt(options['epoch']!) });
        return;
      default:
        if (!group.common(command)) throw new Error(`unknown command ${name}`);
    }
  }

  return (command) => {
    execute(command);
    return group.take();
  };
}

test.each(readdirSync(here).filter((name) => name.endsWith('.trace')))('%s', async (name) => {
  await expect(runTrace(here + name, electionTrace())).toMatchFileSnapshot(here + name);
});

test('votes are told again at the intervals that are set', () => {
  const servers = [1, 2].map(
    (sid): QuorumServer => ({
      sid,
      host: `m${sid}`,
      quorumPort: 2888,
      electionPort: 3888,
      type: 'participant',
      client: undefined,
    }),
  );
  const intervals = { minNotificationIntervalMs: 50, maxNotificationIntervalMs: 120 };
  const election = new FastLeaderElection(1, new Membership({ version: 0n, servers }), intervals);
  const again: ElectionInput = { type: 'timer', timer: 'resend' };
  const look: ElectionInput = { type: 'look', lastZxid: 0n, currentEpoch: 0n };
  const delays = [look, again, again, again].flatMap((input) =>
    election.step(input).flatMap((effect) => (effect.type === 'setTimer' ? [effect.delayMs] : [])),
  );
  expect(delays).toEqual([50, 100, 120, 120]);
});

// A vote is sent again on a new connection, however old it is. Who led on it would be alone until initLimit is over.
test.each([1n, 2n])('the vote of a server that follows another by now, since round %i, counts no more', (round) => {
  const members = Membership.parse([1, 2, 3].map((sid) => `server.${sid}=m${sid}:2888:3888`).join('\n'), 'test');
  const election = new FastLeaderElection(1, members);
  const vote = { zxid: 5n, peerEpoch: 1n, version: NOTIFICATION_VERSION, config: '' };
  const fromTwo = (state: PeerState, leader: number, round: bigint) =>
    election.step({ type: 'notification', from: 2, notification: { ...vote, state, leader, round } });
  election.step({ type: 'look', lastZxid: 5n, currentEpoch: 1n });
  expect(fromTwo(PeerState.LOOKING, 1, 2n).at(-1)).toMatchObject({ type: 'setTimer', timer: 'settle' });
  expect(fromTwo(PeerState.FOLLOWING, 3, round)).toMatchObject([
    { type: 'clearTimer', timer: 'settle' },
    { type: 'setTimer', timer: 'resend' },
  ]);
});
