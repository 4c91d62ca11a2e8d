/**
 * The log of this lab's first release, a LevelDB in dataLogDir/version-2/txnlog, becomes Apache's files: once, before
 * the server starts. Snapshots and epochs were Apache's already. Who opens a LevelDB is the caller's business.
 *
 * Key    := 'L', zxid long   'M', name
 * Value  := Record+          crc32 int, zxid long
 * Record := crc32 int, length int, transaction bytes
 *
 * The new files are made in a directory beside the old log, and one rename puts that log into it: before this a crash
 * leaves the old log whole, and after it the next start does the rest.
 */
import { crc32 } from 'node:zlib';
import { LabError } from '../../base/errors.js';
import { zxidText } from '../../base/zxid.js';
import type { QuorumPeerConfig } from '../../config/quorum-peer-config.js';
import type { AppendFile, Host } from '../../host/host.js';
import type { Txn } from '../contract.js';
import { DataTree } from '../tree/data-tree.js';
import { SnapshotWriter } from '../tree/snapshot.js';
import { LOG_NAME, filesIn, logPath } from './file-names.js';
import { COPY_FROM_LEADER } from './remedy.js';
import { Snapshots } from './snapshots.js';
import { encodeTxns } from './txn-file.js';
import { txnFromBytes } from './txn.js';

export interface OldStore {
  get(key: Uint8Array): Promise<Buffer | undefined>;
  /** In the order of the keys. */
  entries(range: { gte: Uint8Array; lt: Uint8Array }): AsyncIterable<readonly [Buffer, Buffer]>;
  close(): Promise<void>;
}

const RECORD_HEADER_BYTES = 8;

/** Does nothing where there is no such log. Rejects LabError CORRUPT, FOREIGN_LOG, LOCKED, DISK_FULL. */
export async function convertLevelLog(
  host: Host,
  { dataDir, dataLogDir }: Pick<QuorumPeerConfig, 'dataDir' | 'dataLogDir'>,
  open: (path: string) => Promise<OldStore>,
): Promise<void> {
  const { disk, log } = host;
  const logDir = `${dataLogDir}/version-2`;
  const [old, staging] = [`${logDir}/txnlog`, `${logDir}/converted`];
  const names = (await disk.list(logDir)) ?? [];
  if (!names.includes('txnlog') && !names.includes('converted')) return;
  const lock = await disk.lock(`${logDir}/in_use.lock`);
  try {
    if ((await disk.stat(old)) !== undefined) {
      if (names.some((name) => LOG_NAME.test(name))) throw twoLogs(old);
      const store = await open(old);
      await stage(host, store, { old, staging, snapDir: `${dataDir}/version-2` }).finally(() => store.close());
      await disk.rename(old, `${staging}/txnlog`);
    }
    for (const { zxid, path } of await filesIn(disk, staging, LOG_NAME)) await disk.rename(path, logPath(logDir, zxid));
    await disk.remove(staging);
    log.info(`Converting ${old}, a log from an older halab release`);
  } finally {
    await lock.release();
  }
}

function twoLogs(old: string): LabError {
  return new LabError(
    'FOREIGN_LOG',
    `${old} is a log from an older halab release, but the directory also contains log.* files`,
    {
      remedy: 'move away the one that is not the history of this server',
    },
  );
}

async function stage(host: Host, store: OldStore, paths: Record<'old' | 'staging' | 'snapDir', string>): Promise<void> {
  await host.disk.remove(paths.staging);
  await host.disk.makeDirectory(paths.staging);
  await copyTxns(host, store, paths.old, paths.staging);
  await settleSnapshots(host, store, paths.snapDir);
}

async function copyTxns({ disk }: Host, store: OldStore, path: string, directory: string): Promise<void> {
  let file: AppendFile | undefined;
  try {
    for await (const [key, value] of store.entries({ gte: Buffer.from('L'), lt: Buffer.from('M') })) {
      const zxid = key.readBigUInt64BE(1);
      const first = file === undefined;
      file ??= await disk.openAppend(logPath(directory, zxid));
      file.append(encodeTxns(txnsOf(value, `${path}: the entry of ${zxidText(zxid)}`), { first }));
      await file.settle();
    }
    await file?.sync();
  } finally {
    await file?.close();
  }
}

function txnsOf(value: Buffer, place: string): Txn[] {
  const txns: Txn[] = [];
  for (let at = 0; at < value.length;) {
    const from = at + RECORD_HEADER_BYTES;
    const bytes = value.subarray(from, from > value.length ? from : from + value.readUInt32BE(at + 4));
    if (bytes.length === 0 || value.readUInt32BE(at) !== crc32(bytes))
      throw new LabError('CORRUPT', `${place} is corrupt: checksum mismatch`, { remedy: COPY_FROM_LEADER });
    txns.push(txnFromBytes(bytes));
    at = from + bytes.length;
  }
  return txns;
}

async function settleSnapshots(host: Host, store: OldStore, directory: string): Promise<void> {
  const { disk } = host;
  const noted = async (name: string) => (await store.get(Buffer.from(`M${name}`)))?.readBigUInt64BE(4);
  // History had begun anew with this snapshot from a leader, whose file may not have its name yet.
  const incoming = await noted('incoming');
  const snapshots = new Snapshots(host, directory, 'none');
  await snapshots.clean();
  for (const name of (await disk.list(directory)) ?? []) {
    const path = `${directory}/${name}`;
    if (name === `snapshot.${incoming?.toString(16)}.incoming`)
      await disk.rename(path, path.replace(/\.incoming$/, ''));
    else if (name.endsWith('.incoming')) await disk.remove(path);
  }
  if (incoming !== undefined) await snapshots.remove((zxid) => zxid !== incoming);
  // A log from the very beginning needed no snapshot then.
  if ((await snapshots.files()).length === 0 && ((await noted('base')) ?? 0n) === 0n)
    await snapshots.write(new SnapshotWriter(new DataTree({ extendedTypes: false }), new Map(), 0n));
}
