/** ClientProtocol's calls about snapshots. */
import type {
  SnapshotDiffReportListingEntryProto,
  SnapshotDiffReportListingProto,
} from '../../wire/hadoop/gen/hdfs.js';
import type { clientNamenodeProtocol } from '../../wire/hadoop/protocols/client-namenode.js';
import type { Handlers } from '../../wire/hadoop/rpc/spec.js';
import type { NameNodeCore } from '../core.js';
import { HadoopError } from '../namespace/errors.js';
import { statusOf } from '../namespace/file-status.js';
import { reportEntries, snapshotDiff } from '../namespace/snapshot-diff.js';
import type { SnapshotDiff } from '../namespace/snapshot-diff.js';
import {
  allowSnapshot,
  createSnapshot,
  deleteSnapshot,
  disallowSnapshot,
  renameSnapshot,
  snapshottableDirectories,
} from '../namespace/snapshots.js';
import { fileStatusMessage, rpcIdsOf } from './convert.js';
import type { Gate } from './gate.js';
import { isLocal } from './local-calls.js';
import { mutation } from './mutation.js';

type ClientHandlers = Handlers<typeof clientNamenodeProtocol>;

function pathBytes(path: readonly string[]): Buffer {
  return Buffer.from(path.join('/'));
}

/** The cursor is the client's to give back: how many entries it has had; -1 after the last. */
function diffPage(
  { changes, fromEarlier }: SnapshotDiff,
  start: number,
  limit: number,
): SnapshotDiffReportListingProto {
  const page: SnapshotDiffReportListingProto = {
    modifiedEntries: [],
    createdEntries: [],
    deletedEntries: [],
    isFromEarlier: fromEarlier,
  };
  let count = 0;
  const add = (list: SnapshotDiffReportListingEntryProto[], entry: SnapshotDiffReportListingEntryProto): void => {
    if (count >= start && count < start + limit) list.push(entry);
    count++;
  };
  for (const { inode, path, created, deleted } of changes) {
    const dirId = BigInt(inode.id);
    const modified = { dirId, fileId: dirId, fullpath: pathBytes(path), isReference: inode.kind === 'directory' };
    add(page.modifiedEntries, { ...modified, targetPath: NOWHERE });
    for (const each of created) {
      const entry = { dirId, fileId: BigInt(each.inode.id), fullpath: pathBytes([...path, each.name]) };
      add(page.createdEntries, { ...entry, isReference: each.target !== undefined, targetPath: NOWHERE });
    }
    for (const { inode: gone, name, target } of deleted) {
      const entry = { dirId, fileId: BigInt(gone.id), fullpath: pathBytes([...path, name]) };
      const targetPath = target === undefined ? NOWHERE : pathBytes(target);
      add(page.deletedEntries, { ...entry, isReference: target !== undefined, targetPath });
    }
  }
  page.cursor = { startPath: NOWHERE, index: count > start + limit ? start + limit : -1 };
  return page;
}

const NOWHERE = Buffer.alloc(0);

export function snapshotCalls(core: NameNodeCore, gate: Gate): ClientHandlers {
  const ns = core.namespace;
  const refusal = (what: string, root: string): string => `Cannot ${what} snapshot for ${root}`;
  const nothing = (): object => ({});
  return {
    allowSnapshot: mutation(core, gate, {
      name: 'allowSnapshot',
      refusal: ({ snapshotRoot }) => refusal('allow', snapshotRoot),
      path: ({ snapshotRoot }) => snapshotRoot,
      adminOnly: true,
      apply: ({ snapshotRoot }, caller) => allowSnapshot(ns, caller, snapshotRoot),
      response: nothing,
    }),
    disallowSnapshot: mutation(core, gate, {
      name: 'disallowSnapshot',
      refusal: ({ snapshotRoot }) => refusal('disallow', snapshotRoot),
      path: ({ snapshotRoot }) => snapshotRoot,
      adminOnly: true,
      apply: ({ snapshotRoot }, caller) => disallowSnapshot(ns, caller, snapshotRoot),
      response: nothing,
    }),
    createSnapshot: mutation(core, gate, {
      name: 'createSnapshot',
      refusal: ({ snapshotRoot }) => refusal('create', snapshotRoot),
      path: ({ snapshotRoot }) => snapshotRoot,
      retried: (payload) => ({ snapshotPath: typeof payload === 'string' ? payload : '' }),
      apply: ({ snapshotRoot, snapshotName = '' }, caller, call) =>
        createSnapshot(ns, caller, snapshotRoot, snapshotName, rpcIdsOf(call)),
      response: (snapshotPath) => ({ snapshotPath }),
    }),
    deleteSnapshot: mutation(core, gate, {
      name: 'deleteSnapshot',
      refusal: ({ snapshotRoot }) => refusal('delete', snapshotRoot),
      path: ({ snapshotRoot }) => snapshotRoot,
      retried: nothing,
      apply({ snapshotRoot, snapshotName }, caller, call) {
        if (snapshotName === '') throw new HadoopError('IOException', 'The snapshot name is null or empty.');
        return deleteSnapshot(ns, caller, snapshotRoot, snapshotName, rpcIdsOf(call));
      },
      response: nothing,
    }),
    renameSnapshot: mutation(core, gate, {
      name: 'renameSnapshot',
      refusal: ({ snapshotRoot }) => refusal('rename', snapshotRoot),
      path: ({ snapshotRoot }) => snapshotRoot,
      retried: nothing,
      apply({ snapshotRoot, snapshotOldName, snapshotNewName }, caller, call) {
        if (snapshotNewName === '') throw new HadoopError('IOException', 'The new snapshot name is null or empty.');
        return renameSnapshot(ns, caller, snapshotRoot, snapshotOldName, snapshotNewName, rpcIdsOf(call));
      },
      response: nothing,
    }),
    getSnapshotDiffReport: gate.operation('READ', ({ snapshotRoot, fromSnapshot, toSnapshot }, call, caller) => {
      // WebHDFS can leave a name out, which the message has no word for.
      const [from, to] = [fromSnapshot, toSnapshot].map((name) => (name === '' && isLocal(call) ? undefined : name));
      const diff = snapshotDiff(ns, caller, snapshotRoot, from, to);
      call.reply({
        diffReport: {
          snapshotRoot: diff.root,
          fromSnapshot,
          toSnapshot,
          diffReportEntries: reportEntries(diff).map(({ label, path, target }) => ({
            fullpath: pathBytes(path),
            modificationLabel: label,
            ...(target === undefined ? {} : { targetPath: pathBytes(target) }),
          })),
        },
      });
    }),
    getSnapshotDiffReportListing: gate.operation('READ', (request, call, caller) => {
      const diff = snapshotDiff(ns, caller, request.snapshotRoot, request.fromSnapshot, request.toSnapshot);
      call.reply({ diffReport: diffPage(diff, Math.max(0, request.cursor?.index ?? 0), ns.limits.diffListingLimit) });
    }),
    getSnapshottableDirListing: gate.operation('READ', (_request, call, caller) => {
      const listed = snapshottableDirectories(ns, caller);
      // Null, where there is none at all.
      if (ns.snapshots.directories.size === 0) {
        call.reply({});
        return;
      }
      call.reply({
        snapshottableDirList: {
          snapshottableDirListing: listed.map(({ directory, snapshotCount, snapshotQuota, parentPath }) => ({
            dirStatus: fileStatusMessage({
              ...statusOf(ns, directory, directory.name, 0),
              flags: 0,
              ecPolicy: undefined,
            }),
            snapshot_quota: snapshotQuota,
            snapshot_number: snapshotCount,
            parent_fullpath: Buffer.from(parentPath),
          })),
        },
      });
    }),
  };
}
