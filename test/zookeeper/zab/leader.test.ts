/** A leader alone, driven by traces: what learners and the disk do, and what it does about it. */
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { makeZxid } from '../../../src/base/zxid.js';
import { Op } from '../../../src/wire/zookeeper/op.js';
import { packet } from '../../../src/wire/zookeeper/quorum/packet.js';
import { PacketType } from '../../../src/wire/zookeeper/quorum/packet-type.js';
import {
  encodeAckEpoch,
  encodeLearnerInfo,
  encodeRequest,
  encodeRevalidate,
  encodeTouches,
} from '../../../src/wire/zookeeper/quorum/payloads.js';
import type { Txn } from '../../../src/zookeeper/contract.js';
import { Leader } from '../../../src/zookeeper/zab/leader.js';
import type { LeaderEffect, LeaderInput } from '../../../src/zookeeper/zab/leader-io.js';
import { runTrace, TraceGroup } from '../../trace.js';
import type { Command } from '../../trace.js';
import { effectText, members, membersNamed, reconfigTxn, request, txn } from './effects.js';

const here = fileURLToPath(new URL('.', import.meta.url));

const HANDSHAKE = ['connect', 'info', 'ackepoch', 'found'];

function leaderTrace(): (command: Command) => readonly string[] {
  const group = new TraceGroup();
  const feed = (input: LeaderInput): void => group.feed('leader', input);
  let toCome = members(1);
  /** While it is set, the end of a turn waits for the command `turn`. */
  let isHeld = false;
  const txnOf = (op: number, zxid: bigint): Txn => (op === Op.reconfig ? reconfigTxn(zxid, toCome) : txn(zxid));

  /** What the shell would answer. What is in history, the trace itself says (`found`). */
  function carryOut(effect: LeaderEffect): LeaderInput | void {
    switch (effect.type) {
      case 'turn':
        return isHeld ? undefined : { type: 'turn' };
      case 'prepare':
        return { type: 'prepared', txns: effect.requests.map(({ op }, at) => txnOf(op, effect.zxid + BigInt(at))) };
      case 'acknowledge':
        return { type: 'durable', zxid: effect.zxid };
      case 'adoptSession':
        return { type: 'adopted', learner: effect.learner, sessionId: effect.sessionId, valid: true };
      default:
    }
  }

  function execute(command: Command): void {
    const { name, args, options } = command;
    const learner = Number(args[0]);
    const number = (option: string, otherwise = 0): number => Number(options[option] ?? otherwise);
    const receive = (type: number, zxid: bigint, data: Buffer | null = null): void =>
      feed({ type: 'packet', learner, packet: packet(type, zxid, data) });
    switch (name) {
      case 'leader': {
        const leader = new Leader({
          sid: number('sid'),
          members: members(number('voters'), number('observers')).withVersion(BigInt(number('version'))),
          next: options.next === undefined ? undefined : membersNamed(options.next, makeZxid(1, 1)),
          reconfigEnabled: options.reconfig !== undefined,
          concurrentSyncs: options.syncs && { snapSyncs: number('syncs'), diffSyncs: number('syncs') },
          tickTimeMs: 2000,
          initLimit: 5,
          syncLimit: 2,
          initialCounter: BigInt(number('counter')),
        });
        group.add('leader', leader, { text: effectText, carryOut: (effect) => carryOut(effect as LeaderEffect) });
        const lastZxid = makeZxid(options['txns'] === undefined ? 0 : 1, number('txns'));
        const [acceptedEpoch, currentEpoch] = [BigInt(number('accepted')), BigInt(number('current'))];
        feed({ type: 'start', lastZxid, acceptedEpoch, currentEpoch });
        return;
      }
      case 'hold':
        isHeld = true;
        return;
      case 'turn':
        isHeld = false;
        feed({ type: 'turn' });
        return;
      case 'register':
      case 'join':
        // Empty servers go through the handshake, up to or including the ACK of NEWLEADER. `3o` is an observer.
        for (const step of [...HANDSHAKE, ...(name === 'join' ? ['ack'] : [])])
          for (const each of args) {
            const sid = `${Number.parseInt(each, 10)}`;
            const zxid = step === 'ack' ? `${makeZxid(1, 0)}` : '0';
            const observer = each.endsWith('o') ? 'yes' : undefined;
            execute({ name: step, args: [sid], options: { sid, zxid, observer, current: '0' } });
            group.common({ name: 'sync', args: ['leader'] });
          }
        for (const line of group.take().filter((line) => /leads|hangs up|ensemble/.test(line))) group.say(line);
        return;
      case 'connect':
        feed({ type: 'connected', learner });
        return;
      case 'disconnect':
        feed({ type: 'disconnected', learner });
        return;
      case 'receives':
        feed({ type: 'receiving', learner });
        return;
      case 'info':
        receive(
          options['observer'] === undefined ? PacketType.FOLLOWERINFO : PacketType.OBSERVERINFO,
          makeZxid(number('accepted'), 0),
          encodeLearnerInfo({
            sid: number('sid'),
            protocolVersion: number('protocol', 0x10000),
            configVersion: BigInt(number('version')),
          }),
        );
        return;
      case 'ackepoch':
        receive(PacketType.ACKEPOCH, BigInt(options['zxid']!), encodeAckEpoch(BigInt(options['current']!)));
        return;
      case 'found':
        feed({ type: 'commonPoint', learner, zxid: options.zxid && BigInt(options.zxid) });
        return;
      case 'ack':
        receive(PacketType.ACK, BigInt(options['zxid']!));
        return;
      case 'request':
        receive(PacketType.REQUEST, -1n, encodeRequest(request(number('op', 5), 0)));
        return;
      case 'revalidate':
        receive(PacketType.REVALIDATE, -1n, encodeRevalidate(7n, 4000));
        return;
      case 'touched':
        receive(PacketType.PING, 0n, encodeTouches(new Map([[7n, 4000]])));
        return;
      case 'malformed':
        receive(PacketType.REQUEST, -1n, Buffer.alloc(3));
        return;
      case 'reconfig':
        toCome = options.to === undefined ? members(number('voters')) : membersNamed(options.to);
        feed({ type: 'request', request: request(Op.reconfig, 1) });
        return;
      case 'submit':
        feed({ type: 'request', request: request(number('op', 5), 1) });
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

test.each(readdirSync(here).filter((name) => /^leader-.*\.trace$/.test(name)))('%s', async (name) => {
  await expect(runTrace(here + name, leaderTrace())).toMatchFileSnapshot(here + name);
});

test('pings so that the answers come in just before a tick, whenever it began and however late its timer is', () => {
  for (const startMs of [5, 640, 905, 995.5, 1999]) {
    const leader = new Leader({
      sid: 3,
      members: members(3),
      tickTimeMs: 2000,
      initLimit: 1000,
      syncLimit: 2,
      initialCounter: 0n,
    });
    const delayOf = (effects: readonly LeaderEffect[]): number =>
      effects.find((effect) => effect.type === 'setTimer')!.delayMs;
    let atMs = startMs;
    let delayMs = delayOf(leader.step({ type: 'start', lastZxid: 0n, acceptedEpoch: 0n, currentEpoch: 0n }, atMs));
    for (const lateMs of [0, 3, 0, 120, -0.4, 0]) {
      expect((atMs + delayMs) % 1000).toBeCloseTo(900, 5);
      expect(delayMs).toBeGreaterThanOrEqual(500);
      expect(delayMs).toBeLessThan(1500);
      atMs += delayMs + lateMs;
      delayMs = delayOf(leader.step({ type: 'timer', timer: 'tick' }, atMs));
    }
  }
});
