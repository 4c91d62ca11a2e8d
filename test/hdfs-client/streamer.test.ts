/** How packets get onto DataNodes, and what happens when one of them fails: one `.trace` a story. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { LabError } from '../../src/base/errors.js';
import type { Target } from '../../src/hdfs-client/blocks/options.js';
import { Streamer } from '../../src/hdfs-client/streamer.js';
import type {
  OpenBlock,
  StreamerEffect,
  StreamerInput,
  StreamerOptions,
} from '../../src/hdfs-client/streamer-types.js';
import { OpWriteBlockProto_BlockConstructionStage as Stage } from '../../src/wire/hadoop/gen/data-transfer.js';
import type { DatanodeInfoProto, ExtendedBlockProto } from '../../src/wire/hadoop/gen/hdfs.js';
import { runTrace, type Command } from '../trace.js';
import { traceFiles } from '../namenode/machine-trace.js';

const TOKEN = { identifier: Buffer.alloc(0), password: Buffer.alloc(0), kind: '', service: '' };
const OPTIONS: StreamerOptions = {
  replication: 3,
  blockRetries: 3,
  excludedMs: 600_000,
  nameNodeRetries: 2,
  retryMs: 400,
  heartbeatMs: 30_000,
  replace: { policy: 'DEFAULT', bestEffort: false, minReplication: 0 },
};

function target(name: string): Target {
  const port = Number(name.slice(2));
  const id = { ipAddr: '10.0.0.1', hostName: name, datanodeUuid: name, xferPort: port, infoPort: 0, ipcPort: 0 };
  return { node: { id } as DatanodeInfoProto, storageId: `DS-${port}`, storageType: 1 };
}

function open(names: readonly string[], blockId: number, numBytes = 0): OpenBlock {
  const block = { poolId: 'BP', blockId: BigInt(blockId), generationStamp: 1001n, numBytes: BigInt(numBytes) };
  return { block, targets: names.map(target), token: TOKEN };
}

const name = ({ id }: DatanodeInfoProto): string => id.hostName;
const names = (targets: readonly Target[]): string => targets.map(({ node }) => name(node)).join(',');
const blockText = (block: ExtendedBlockProto | undefined): string =>
  block === undefined ? 'none' : `blk_${block.blockId}_${block.generationStamp}:${block.numBytes}`;

function told(effect: StreamerEffect): string {
  switch (effect.type) {
    case 'allocate':
      return `allocate after ${blockText(effect.previous)} without [${effect.excluded.map(name)}]`;
    case 'abandon':
    case 'renew':
      return `${effect.type} ${blockText(effect.block)}`;
    case 'connect': {
      const stage = Object.entries(Stage).find(([, value]) => value === effect.stage)![0];
      const { acknowledgedBytes, sentBytes, generationStamp } = effect;
      const bytes = `acknowledged=${acknowledgedBytes} sent=${sentBytes}`;
      return `connect ${names(effect.open.targets)} ${stage} ${bytes} stamp=${generationStamp}`;
    }
    case 'send':
      return `send ${effect.packet.seqno}${effect.packet.last ? ', the last of its block' : ''}`;
    case 'progress':
      return `progress ${effect.seqno}`;
    case 'replace':
      return `replace in ${names(effect.open.targets)} without [${effect.excluded.map(name)}]`;
    case 'transfer':
      return `transfer ${blockText(effect.open.block)} from ${names([effect.from])} to ${names([effect.to])}`;
    case 'update':
      return `update ${blockText(effect.old)} to ${blockText(effect.renewed)} on ${names(effect.targets)}`;
    case 'complete':
      return `complete ${blockText(effect.last)}`;
    case 'fail':
      return `fail: ${effect.why ?? effect.error?.message}`;
    case 'setTimer':
      return `timer ${effect.timer} in ${effect.delayMs}`;
    default:
      return effect.type === 'clearTimer' ? `no timer ${effect.timer}` : effect.type;
  }
}

function story(path: string): string {
  let streamer = new Streamer(OPTIONS);
  let seqno = 0;
  let end = 0;
  let blocks = 0;
  const inputOf = ({ name: command, args, options }: Command): StreamerInput => {
    switch (command) {
      case 'write':
        end += Number(args[0]);
        return { type: 'packet', packet: { seqno: seqno++, end, last: false, pieces: [] } };
      case 'endBlock': {
        const packet = { seqno: seqno++, end, last: true, pieces: [] };
        end = 0;
        return { type: 'packet', packet };
      }
      case 'located':
        return { type: 'located', open: open(args, options['same'] === undefined ? ++blocks : blocks) };
      case 'acknowledged':
        return { type: 'acknowledged', seqno: Number(args[0]) };
      case 'broken':
        return { type: 'broken', bad: Number(args[0]) };
      case 'transferred':
        return { type: 'transferred', ok: args[0] === 'yes' };
      case 'renewed':
        return { type: 'renewed', generationStamp: BigInt(args[0]!), token: TOKEN };
      case 'refused':
        return {
          type: 'refused',
          error: new LabError('REMOTE', 'no'),
          later: args[0] === 'later',
          isFull: args[0] === 'full',
        };
      case 'completed':
        return { type: 'completed', done: args[0] === 'yes' };
      case 'timer':
        return { type: 'timer', timer: args[0] as 'again' };
      default:
        return { type: command as 'ready' };
    }
  };
  return runTrace(path, (command) => {
    if (command.name === 'append') {
      end = Number(command.args[0]);
      streamer = new Streamer({ ...OPTIONS, append: open(command.args.slice(1), ++blocks, end) });
      return ['a block with room'];
    }
    const effects = streamer.step(inputOf(command), 0);
    return effects.length === 0 ? ['nothing'] : effects.map(told);
  });
}

test.each(traceFiles(fileURLToPath(new URL('streamer', import.meta.url))))('%s', async (_name, path) => {
  await expect(story(path)).toMatchFileSnapshot(path);
});

test('a DataNode that could not begin a block is given another chance ten minutes later', () => {
  const streamer = new Streamer(OPTIONS);
  const packet = { seqno: 0, end: 1, last: false, pieces: [] };
  const askedAt = (nowMs: number): readonly string[] => {
    streamer.step({ type: 'located', open: open(['dn1', 'dn2'], 1) }, nowMs);
    streamer.step({ type: 'broken', bad: 0 }, nowMs);
    return streamer.step({ type: 'abandoned' }, nowMs).map(told);
  };
  streamer.step({ type: 'packet', packet }, 0);
  expect(askedAt(0)).toEqual(['allocate after none without [dn1]']);
  expect(askedAt(600_000)).toEqual(['allocate after none without [dn1]']);
  streamer.step({ type: 'located', open: open(['dn2', 'dn3'], 1) }, 700_000);
  streamer.step({ type: 'broken', bad: 0 }, 700_000);
  expect(streamer.step({ type: 'abandoned' }, 1_250_000).map(told)).toEqual(['allocate after none without [dn2]']);
});

test('an append to a block of which no DataNode is known fails in words', () => {
  const streamer = new Streamer({ ...OPTIONS, append: open([], 7, 100) });
  expect(streamer.step({ type: 'packet', packet: { seqno: 0, end: 101, last: false, pieces: [] } }, 0)).toEqual([
    { type: 'fail', why: 'Unable to retrieve blocks locations for last block BP:blk_7_1001' },
  ]);
});
