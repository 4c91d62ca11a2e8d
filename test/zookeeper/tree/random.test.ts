/** Properties of the tree under arbitrary requests, prepared ahead of what is applied, as on a leader. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ByteWriter } from '../../../src/base/bytes.js';
import { writeCreateRequest } from '../../../src/wire/zookeeper/client/create.js';
import { writeDeleteRequest } from '../../../src/wire/zookeeper/client/delete.js';
import { writeMultiRequest } from '../../../src/wire/zookeeper/client/multi.js';
import { writeSetAclRequest } from '../../../src/wire/zookeeper/client/set-acl.js';
import { writeSetDataRequest } from '../../../src/wire/zookeeper/client/set-data.js';
import { writeBuffer, writeUstring } from '../../../src/wire/jute/jute.js';
import { OPEN_ACL_UNSAFE, READ_ACL_UNSAFE } from '../../../src/wire/zookeeper/data/acl.js';
import { STAT_BYTES, putStatPersisted } from '../../../src/wire/zookeeper/data/stat.js';
import { ErrorCode } from '../../../src/wire/zookeeper/error-code.js';
import { Op } from '../../../src/wire/zookeeper/op.js';
import { decodeTxn, encodeTxn } from '../../../src/wire/zookeeper/txn/txn.js';
import type { DecodedTxn } from '../../../src/wire/zookeeper/txn/txn.js';
import { DataTree } from '../../../src/zookeeper/tree/data-tree.js';
import { nodeDigest } from '../../../src/zookeeper/tree/digest.js';
import { RequestPreparer } from '../../../src/zookeeper/tree/prepare.js';
import type { PreparedTxn } from '../../../src/zookeeper/tree/prepared-txn.js';
import { SnapshotWriter } from '../../../src/zookeeper/tree/snapshot.js';
import { nodesOf, readSnapshot } from './whole-snapshot.js';

const path = fc.constantFrom('/', '/a', '/b', '/a/x', '/a/y', '/a/x/z', '/zookeeper', '/zookeeper/quota');
const version = fc.constantFrom(-1, -1, 0, 1, 2);
const create = fc.record({ op: fc.constant(Op.create), path, flags: fc.constantFrom(0, 0, 1, 2, 3) });
const part = fc.oneof(
  create,
  fc.record({ op: fc.constant(Op.delete), path, version }),
  fc.record({ op: fc.constant(Op.setData), path, version }),
  fc.record({ op: fc.constant(Op.check), path, version }),
);
const step = fc.oneof(
  { weight: 6, arbitrary: part },
  { weight: 1, arbitrary: fc.record({ op: fc.constant(Op.setACL), path, version, open: fc.boolean() }) },
  { weight: 2, arbitrary: fc.record({ op: fc.constant(Op.multi), parts: fc.array(part, { maxLength: 4 }) }) },
  { weight: 1, arbitrary: fc.record({ op: fc.constant(Op.closeSession) }) },
  { weight: 3, arbitrary: fc.record({ op: fc.constant('apply' as const), count: fc.integer({ min: 1, max: 5 }) }) },
);

function bodyOf(s: any): Buffer {
  const w = new ByteWriter();
  const acl = OPEN_ACL_UNSAFE;
  const data = Buffer.from('d');
  if (s.op === Op.create) writeCreateRequest(w, { path: s.path, data, acl, flags: s.flags });
  if (s.op === Op.delete || s.op === Op.check) writeDeleteRequest(w, s);
  if (s.op === Op.setData) writeSetDataRequest(w, { ...s, data });
  if (s.op === Op.setACL)
    writeSetAclRequest(w, { path: s.path, version: s.version, acl: s.open ? acl : READ_ACL_UNSAFE });
  if (s.op === Op.multi)
    writeMultiRequest(
      w,
      s.parts.map((one: any) => ({ op: one.op, request: { ...one, acl, data } })),
    );
  return w.take();
}

const shape = (tree: DataTree): unknown =>
  nodesOf(tree)
    .map(([at, node]) => [at, node.data?.toString(), node.stat, node.children.sort(), tree.aclOf(node)])
    .sort(([a], [b]) => ((a as string) < (b as string) ? -1 : 1));

/**
 * As Apache's servers write it while the tree goes on: the ACLs first, then each node as it is when its turn comes.
 * What this makes is fuzzy: it needs the transactions that came meanwhile.
 */
function* fuzzy(tree: DataTree): Generator<Buffer, void, void> {
  const head = new ByteWriter().i32(0);
  tree.acls.write(head);
  yield head.take();
  const waiting = [''];
  const stat = Buffer.alloc(STAT_BYTES);
  while (waiting.length > 0) {
    const at = waiting.pop()!;
    const node = tree.node(at);
    if (node === undefined) continue;
    const w = new ByteWriter();
    writeUstring(w, at);
    writeBuffer(w, node.data);
    putStatPersisted(stat, node.stat, 0);
    w.i64(BigInt(node.acl)).bytes(stat);
    waiting.push(...node.children.map((name) => `${at}/${name}`));
    yield w.take();
  }
  yield new ByteWriter().i32(1).utf8('/').take();
}

/** While the tree goes on, a snapshot of ours and one of Apache's kind are written, a few bytes at a time. */
class Snapshots {
  readonly #exact: SnapshotWriter;
  readonly #fuzzy: Generator<Buffer, void, void>;
  readonly #pieces: { readonly exact: Buffer[]; readonly fuzzy: Buffer[] } = { exact: [], fuzzy: [] };
  readonly #then: unknown;

  constructor(tree: DataTree) {
    this.#then = shape(tree);
    this.#exact = new SnapshotWriter(tree, new Map(), 0n);
    this.#fuzzy = fuzzy(tree);
    this.write();
  }

  /** False when there is nothing left to write. */
  write(): boolean {
    const exact = this.#exact.take(1);
    if (exact !== undefined) this.#pieces.exact.push(exact);
    const next = this.#fuzzy.next();
    if (next.done !== true) this.#pieces.fuzzy.push(next.value);
    return exact !== undefined || next.done !== true;
  }

  /** `later`: what was applied since the beginning. */
  check(tree: DataTree, later: readonly DecodedTxn[]): void {
    while (this.write());
    const exact = new DataTree({ extendedTypes: false });
    readSnapshot(exact, Buffer.concat(this.#pieces.exact));
    expect(shape(exact)).toEqual(this.#then);
    const played = new DataTree({ extendedTypes: false });
    readSnapshot(played, Buffer.concat(this.#pieces.fuzzy));
    for (const { header, record } of later) played.apply(header, record);
    expect(shape(played)).toEqual(shape(tree));
    expect(played.digest).toBe(tree.digest);
    expect(played.nodeCount).toBe(tree.nodeCount);
  }
}

/** `/b` takes the row that another has left. */
const few = fc.constantFrom('/a', '/a/x', '/a/x/z', '/b');
/** Few nodes that come and go all the time, so that one of a snapshot is often a later one of its name. */
const churn = fc.oneof(
  fc.record({ op: fc.constant(Op.create), path: few, flags: fc.constant(0) }),
  fc.record({ op: fc.constant(Op.delete), path: few, version: fc.constant(-1) }),
);

test.each([
  ['of all kinds', step],
  ['that make and delete the same nodes', churn as typeof step],
])('requests %s: what is foretold comes true, on every server, and a snapshot tells all of it', async (_, step) => {
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(step, fc.constantFrom(1n, 2n)), { maxLength: 60, size: 'max' }),
      fc.nat(),
      (steps, cut) => {
        const leader = new DataTree({ extendedTypes: false });
        const follower = new DataTree({ extendedTypes: false });
        const preparer = new RequestPreparer(leader, {
          check: () => ErrorCode.OK,
          open: () => undefined,
          closing: () => undefined,
        });
        const waiting: PreparedTxn[] = [];
        let zxid = 0n;
        let snapshots: Snapshots | undefined;
        let snapshotAt = 0;
        const log: DecodedTxn[] = [];
        const apply = (count: number): void => {
          for (const txn of waiting.splice(0, count)) {
            const mine = leader.apply(txn.header, txn.record);
            preparer.applied(txn.header.zxid);
            const sent = decodeTxn(encodeTxn(txn.header, txn.record, txn.digest));
            expect(follower.apply(sent.header, sent.record)).toEqual(mine);
            if (txn.record.kind !== 'error' && txn.record.kind !== 'multi') expect(mine.err).toBe(ErrorCode.OK);
            if (txn.digest !== undefined) expect(BigInt(leader.digest)).toBe(txn.digest.treeDigest);
            log.push(sent);
            if (log.length % (1 + (cut % 23)) === 0) snapshots?.write();
            if (txn.header.zxid === BigInt(cut % 12)) {
              snapshots = new Snapshots(leader);
              snapshotAt = log.length;
            }
          }
        };
        for (const [s, sessionId] of steps) {
          if (s.op === 'apply') apply(s.count);
          else
            waiting.push(
              preparer.prepare(
                { sessionId, cxid: 0, op: s.op, body: bodyOf(s), authInfo: [], origin: 1 },
                ++zxid,
                zxid * 10n,
              ),
            );
        }
        apply(waiting.length);
        expect(preparer.outstanding).toBe(0);
        expect(shape(follower)).toEqual(shape(leader));
        snapshots?.check(leader, log.slice(snapshotAt));

        // The sums kept along the way are those of the nodes that are there.
        let digest = 0;
        let size = 1;
        for (const [at, node] of nodesOf(leader)) {
          digest += nodeDigest(at, node.data, node.stat);
          size += at.length + (node.data?.length ?? 0);
        }
        expect(leader.digest).toBe(digest);
        expect(leader.approximateDataSize).toBe(size + (leader.node('')!.data?.length ?? 0));
        const owned = nodesOf(leader)
          .filter(([, node]) => node.stat.ephemeralOwner !== 0n)
          .map(([at]) => at)
          .sort();
        expect([...leader.ephemerals.values()].flatMap((paths) => [...paths]).sort()).toEqual(owned);
      },
    ),
    { numRuns: 150 },
  );
});
