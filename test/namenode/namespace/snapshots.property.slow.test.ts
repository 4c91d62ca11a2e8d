/**
 * Whatever happens below a directory, each of its snapshots shows what was there when it was made; a block lives as
 * long as a file or a snapshot has it, and not longer; quotas count what is there. All of it also after the edits are
 * replayed, and after an image.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { NO_BLOCK_INDEX } from '../../../src/namenode/namespace/block-index.js';
import { applyAcl } from '../../../src/namenode/namespace/acl.js';
import { setOwner, setPermission } from '../../../src/namenode/namespace/attributes.js';
import { finalizeFile } from '../../../src/namenode/namespace/complete.js';
import { create } from '../../../src/namenode/namespace/create.js';
import { getContentSummary } from '../../../src/namenode/namespace/content-summary.js';
import { deletePath } from '../../../src/namenode/namespace/delete.js';
import { HadoopError } from '../../../src/namenode/namespace/errors.js';
import type { Inode } from '../../../src/namenode/namespace/inode.js';
import { mkdirs } from '../../../src/namenode/namespace/mkdirs.js';
import type { Namespace } from '../../../src/namenode/namespace/namespace.js';
import { lastInode } from '../../../src/namenode/namespace/path.js';
import { usageOf, type Usage } from '../../../src/namenode/namespace/quota.js';
import { setQuota } from '../../../src/namenode/namespace/quotas.js';
import { rename, rename2 } from '../../../src/namenode/namespace/rename.js';
import { mayGrow } from '../../../src/namenode/namespace/shared-blocks.js';
import {
  allowSnapshot,
  createSnapshot,
  deleteSnapshot,
  renameSnapshot,
} from '../../../src/namenode/namespace/snapshots.js';
import { replay } from '../../../src/namenode/edit-log/replay.js';
import { loadImage } from '../../../src/namenode/image/load-image.js';
import { saveImage } from '../../../src/namenode/image/save-image.js';
import { OpBatch } from '../../../src/wire/edits/ops/batch.js';
import { NO_RPC_IDS } from '../../../src/wire/edits/ops/writable.js';
import { hdfs, newNamespace } from './new-namespace.js';
import { picture } from './picture.js';

const ROOTS = ['/s', '/t'] as const;
/** They have a quota. */
const COUNTED = ['/', '/s', '/free'] as const;
const name = fc.constantFrom('a', 'b', 'ü');
const path = fc
  .tuple(fc.constantFrom('/s', '/t', '/free'), fc.array(name, { minLength: 1, maxLength: 3 }))
  .map(([root, parts]) => `${root}/${parts.join('/')}`);
const snapshot = fc.record({ root: fc.constantFrom(...ROOTS), label: fc.constantFrom('x', 'y', 'z') });

const step = fc.oneof(
  fc.record({ kind: fc.constant('mkdirs' as const), path }),
  fc.record({ kind: fc.constant('write' as const), path, blocks: fc.integer({ min: 0, max: 3 }) }),
  fc.record({ kind: fc.constant('append' as const), path, blocks: fc.integer({ min: 0, max: 2 }) }),
  fc.record({ kind: fc.constant('open' as const), path, flushed: fc.boolean() }),
  fc.record({ kind: fc.constant('shorten' as const), path }),
  fc.record({ kind: fc.constant('delete' as const), path }),
  fc.record({ kind: fc.constant('rename' as const), path, to: path }),
  fc.record({ kind: fc.constant('overwrite' as const), path, to: path }),
  fc.record({ kind: fc.constant('attributes' as const), path, mode: fc.integer({ min: 0, max: 0o777 }) }),
  fc.record({ kind: fc.constant('acl' as const), path }),
  fc.record({ kind: fc.constant('snapshot' as const), at: snapshot }),
  fc.record({ kind: fc.constant('snapshot' as const), at: snapshot }),
  fc.record({ kind: fc.constant('forget' as const), at: snapshot }),
  fc.record({ kind: fc.constant('label' as const), at: snapshot, to: fc.constantFrom('x', 'y', 'w') }),
);

/** What a reader sees below an inode. */
function seen(inode: Inode): unknown {
  const { id, user, mode, extra } = inode;
  const common = { id, user, mode, acl: extra?.acl };
  if (inode.kind === 'file') return { ...common, length: inode.length, blocks: inode.blocks.map((b) => b.blockId) };
  return { ...common, children: Object.fromEntries(inode.sortedChildren().map((child) => [child.name, seen(child)])) };
}

function at(ns: Namespace, where: string): Inode | undefined {
  return lastInode(ns.resolveForRead(hdfs, where));
}

function usage(ns: Namespace, directory: string): Usage {
  return at(ns, directory)!.extra!.quota!.usage;
}

/** Blocks as DataNodes would have to keep them, with their stamps. */
function withBlockIndex(ns: Namespace): Map<bigint, number> {
  const live = new Map<bigint, number>();
  ns.blockIndex = {
    ...NO_BLOCK_INDEX,
    added(_file, { blockId, generationStamp }) {
      expect(live.has(blockId), `${blockId} added twice`).toBe(false);
      live.set(blockId, generationStamp);
    },
    changed(_file, { blockId, generationStamp }) {
      expect(live.get(blockId), `${blockId} changed`).toBeLessThanOrEqual(generationStamp);
      live.set(blockId, generationStamp);
    },
    removed({ blockId }) {
      expect(live.delete(blockId), `${blockId} removed`).toBe(true);
    },
    cleared() {
      live.clear();
    },
  };
  return live;
}

function blocksIn(inode: Inode): string[] {
  if (inode.kind === 'file') return inode.blocks.map(({ blockId, generationStamp }) => `${blockId}_${generationStamp}`);
  return [...inode.children()].flatMap(blocksIn);
}

/** A deleted file has again the block that it had lost, and a snapshot had kept. */
const LOST_AND_FOUND = [
  { kind: 'write' as const, path: '/s/b', blocks: 2 },
  { kind: 'snapshot' as const, at: { root: '/s' as const, label: 'x' as const } },
  { kind: 'shorten' as const, path: '/s/b' },
  { kind: 'delete' as const, path: '/s/b' },
];

/** The block that a snapshot saw grows under a new stamp, and then only the snapshot has it. */
const GROWN_AND_LEFT = (['delete', 'shorten'] as const).map((kind) => [
  ...LOST_AND_FOUND.slice(0, 2),
  { kind: 'append' as const, path: '/s/b', blocks: 0 },
  { kind, path: '/s/b' },
]);

/** The file ends in a short block, after which the snapshot has another. */
const SHORTENED_AND_APPENDED = [...LOST_AND_FOUND.slice(0, 3), { kind: 'append' as const, path: '/s/b', blocks: 1 }];

test('snapshots keep what they saw, and blocks no longer than that', async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 10, maxLength: 60 }), (steps) => {
      const { ns, clock } = newNamespace();
      const live = withBlockIndex(ns);
      const batch = new OpBatch();
      ns.openForWrite({
        append(op) {
          batch.append(op, BigInt(batch.count) + 1n);
          return BigInt(batch.count);
        },
      });
      for (const root of [...ROOTS, '/free']) mkdirs(ns, hdfs, root, 0o755, true);
      for (const root of ROOTS) allowSnapshot(ns, hdfs, root);
      for (const directory of COUNTED) setQuota(ns, hdfs, directory, 1000n, -1n);
      const then = new Map<string, unknown>();
      let nextBlock = 1073741825n;
      const fill = (where: string, count: number): void => {
        const file = at(ns, where);
        if (file?.kind !== 'file') return;
        const more = Array.from({ length: count }, () => ({
          blockId: nextBlock++,
          numBytes: 100,
          generationStamp: 1001,
        }));
        ns.setBlocks(file, [...file.blocks, ...more]);
        finalizeFile(ns, file, where);
      };
      for (const each of steps) {
        clock.ms += 17;
        try {
          switch (each.kind) {
            case 'mkdirs':
              mkdirs(ns, hdfs, each.path, 0o755, true);
              break;
            case 'write':
              create(ns, hdfs, {
                path: each.path,
                mode: 0o644,
                clientName: 'c',
                clientMachine: 'm',
                flags: 3,
                createParent: true,
                replication: 3,
                blockSize: 1 << 27,
                rpcIds: NO_RPC_IDS,
              });
              fill(each.path, each.blocks);
              break;
            case 'append': {
              const file = at(ns, each.path);
              if (file?.kind !== 'file' || file.underConstruction !== undefined) break;
              const clientMachine = 'm';
              ns.beginWriting(file, { clientName: 'c', clientMachine });
              ns.log({
                type: 'OP_APPEND',
                path: each.path,
                clientName: 'c',
                clientMachine,
                newBlock: true,
                rpcIds: NO_RPC_IDS,
              });
              const last = file.blocks.at(-1);
              if (last !== undefined && mayGrow(file, last)) {
                const grown = { ...last, numBytes: last.numBytes + 10, generationStamp: last.generationStamp + 1 };
                ns.setBlocks(file, file.blocks.with(-1, grown));
              }
              fill(each.path, each.blocks);
              break;
            }
            case 'open': {
              create(ns, hdfs, {
                path: each.path,
                mode: 0o644,
                clientName: 'c',
                clientMachine: 'm',
                flags: 3,
                createParent: true,
                replication: 3,
                blockSize: 1 << 27,
                rpcIds: NO_RPC_IDS,
              });
              const file = at(ns, each.path);
              if (file?.kind !== 'file') break;
              const blocks = [{ blockId: nextBlock++, numBytes: 100, generationStamp: 1001 }];
              blocks.push({ blockId: nextBlock++, numBytes: each.flushed ? 7 : 0, generationStamp: 1001 });
              ns.setBlocks(file, blocks);
              ns.log({ type: 'OP_UPDATE_BLOCKS', path: each.path, blocks, rpcIds: NO_RPC_IDS });
              break;
            }
            case 'shorten': {
              const file = at(ns, each.path);
              if (file?.kind !== 'file') break;
              ns.setBlocks(file, file.blocks.slice(0, 1));
              finalizeFile(ns, file, each.path);
              break;
            }
            case 'delete':
              deletePath(ns, hdfs, each.path, true, NO_RPC_IDS);
              break;
            case 'rename':
              rename(ns, hdfs, each.path, each.to, NO_RPC_IDS);
              break;
            case 'overwrite':
              rename2(ns, hdfs, each.path, each.to, [1], NO_RPC_IDS);
              break;
            case 'attributes':
              setPermission(ns, hdfs, each.path, each.mode);
              setOwner(ns, hdfs, each.path, `u${each.mode % 3}`, '');
              break;
            case 'acl': {
              const inode = at(ns, each.path);
              if (inode === undefined) break;
              const entries = [
                { scope: 0, type: 0, permissions: 7 },
                { scope: 0, type: 0, permissions: 4, name: 'bob' },
                { scope: 0, type: 1, permissions: 5 },
                { scope: 0, type: 2, permissions: 5 },
                { scope: 0, type: 3, permissions: 0 },
              ] as const;
              applyAcl(ns, inode, entries);
              ns.log({ type: 'OP_SET_ACL', src: each.path, entries });
              break;
            }
            case 'snapshot': {
              const where = createSnapshot(ns, hdfs, each.at.root, each.at.label, NO_RPC_IDS).value;
              then.set(where, seen(at(ns, where)!));
              break;
            }
            case 'forget':
              deleteSnapshot(ns, hdfs, each.at.root, each.at.label, NO_RPC_IDS);
              then.delete(`${each.at.root}/.snapshot/${each.at.label}`);
              break;
            case 'label': {
              const { root, label } = each.at;
              renameSnapshot(ns, hdfs, root, label, each.to, NO_RPC_IDS);
              const was = then.get(`${root}/.snapshot/${label}`);
              then.delete(`${root}/.snapshot/${label}`);
              then.set(`${root}/.snapshot/${each.to}`, was);
            }
          }
        } catch (error) {
          if (!(error instanceof HadoopError)) throw error;
        }
      }
      const check = (of: Namespace, kept: Map<bigint, number>): void => {
        for (const [where, was] of then) expect(seen(at(of, where)!), where).toEqual(was);
        const wanted = new Set([of.root, ...[...then.keys()].map((where) => at(of, where)!)].flatMap(blocksIn));
        expect([...kept].map((block) => block.join('_')).sort()).toEqual([...wanted].sort());
        expect(of.blockCount).toBe(wanted.size);
        for (const directory of COUNTED) {
          const { fileCount, directoryCount } = getContentSummary(of, hdfs, directory);
          expect(usage(of, directory).names, directory).toBe(fileCount + directoryCount);
        }
      };
      check(ns, live);

      const again = newNamespace().ns;
      const replayed = withBlockIndex(again);
      replay(again, batch.take().bytes, 'test');
      check(again, replayed);
      expect(picture(again)).toEqual(picture(ns));

      const loaded = newNamespace().ns;
      const kept = withBlockIndex(loaded);
      loadImage(loaded, saveImage(ns, 1).bytes);
      check(loaded, kept);
      // There everything was counted anew.
      for (const directory of COUNTED) expect(usage(ns, directory), directory).toEqual(usage(loaded, directory));
      // What the image tells, it tells again.
      const twice = newNamespace().ns;
      loadImage(twice, saveImage(loaded, 1).bytes);
      expect(picture(twice)).toEqual(picture(loaded));
      for (const root of ROOTS) {
        for (const { name: label } of [...(at(loaded, root)!.extra!.history!.snapshots ?? [])]) {
          loaded.openForWrite({ append: () => 1n });
          deleteSnapshot(loaded, hdfs, root, label, NO_RPC_IDS);
          then.delete(`${root}/.snapshot/${label}`);
          check(loaded, kept);
        }
      }
      expect(loaded.inodeCount).toBe(usageOf(loaded.root).names);
    }),
    {
      numRuns: 200,
      examples: [LOST_AND_FOUND, SHORTENED_AND_APPENDED, ...GROWN_AND_LEFT].map((steps): [typeof steps] => [steps]),
    },
  );
});
