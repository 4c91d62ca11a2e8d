/** The commit pipeline of a server without an ensemble. */
import { expect, test, vi } from 'vitest';
import { ErrorCode } from '../../../src/wire/zookeeper/error-code.js';
import { Op } from '../../../src/wire/zookeeper/op.js';
import { Standalone } from '../../../src/zookeeper/zab/standalone.js';
import { ScriptedHost } from '../scripted-host.js';
import { request } from './effects.js';
import { LAST, serverOf, storageOf } from './scripted-peer.js';

function started(...ops: number[]) {
  const host = new ScriptedHost();
  const [storage, server, done] = [storageOf(host), serverOf(), []];
  const snapshots = { agreed: vi.fn(), applied: vi.fn() };
  storage.whenDurable.mockImplementation(() => {});
  server.apply.mockImplementation(({ zxid }) => done.push(zxid));
  server.syncDone.mockImplementation(({ op }) => done.push(op));
  const alone = new Standalone(host, 1, storage);
  alone.start(server, snapshots);
  for (const op of ops) alone.submit(request(op, 1));
  return { host, storage, server, snapshots, alone, done, sync: () => storage.whenDurable.mock.lastCall[0]() };
}

test('requests of one turn share a sync, and none is answered before it', async () => {
  const { host, storage, snapshots, alone, done, sync } = started(Op.setData, Op.sync, Op.getData, Op.create);
  await host.pass();
  expect([done, alone.isBusy, storage.whenDurable.mock.calls.length]).toEqual([[], true, 1]);
  expect(alone.status()).toMatchObject({ lastLoggedZxid: LAST + 2n, lastCommittedZxid: LAST, observers: [] });
  sync();
  expect([done, alone.isBusy]).toEqual([[LAST + 1n, Op.sync, Op.getData, LAST + 2n], false]);
  expect(snapshots.applied).toHaveBeenCalledOnce();
});

test('after a stop nothing is logged or answered', async () => {
  const { host, storage, alone, done, sync } = started(Op.setData);
  await host.pass();
  alone.submit(request(Op.setData, 1));
  alone.stop();
  await host.pass();
  sync();
  expect([done, storage.history.lastZxid]).toEqual([[], LAST + 1n]);
});

test('it serves at once, in the epoch of its log, and cannot be reconfigured', () => {
  const { server, snapshots, alone } = started();
  expect([server.setServing.mock.calls, alone.mode, alone.epoch]).toEqual([[['standalone']], 'standalone', 1n]);
  expect(snapshots.agreed).toHaveBeenCalledOnce();
  expect(alone.reconfigured()).toBe(ErrorCode.UNIMPLEMENTED);
  expect(alone.status().counts.looking_count).toBe(0);
});
