/**
 * Edits in one local directory: `edits_inprogress_<first>`, renamed to `edits_<first>-<last>` when the segment is
 * closed. With shared edits they are a copy for people and tools; without, they are the log. Mirrors
 * FileJournalManager.
 */
import { LabError } from '../../base/errors.js';
import { removeIfThere, trimFile } from '../../host/files.js';
import type { AppendFile, Host } from '../../host/host.js';
import { OP_INVALID } from '../../wire/edits/segment/frame.js';
import { SEGMENT_HEADER } from '../../wire/edits/segment/header.js';
import { scanSegment } from '../../wire/edits/segment/scan.js';

const INPROGRESS = /^edits_inprogress_(\d{19})$/;
const LEFT_OPEN = /^edits_inprogress_(\d{19})(\..+)?$/;
const FINALIZED = /^edits_(\d{19})-(\d{19})$/;

function padded(txid: bigint): string {
  return txid.toString().padStart(19, '0');
}

export interface LocalSegment {
  readonly firstTxid: bigint;
  readonly lastTxid: bigint;
  readonly path: string;
}

export class LocalJournal {
  readonly #host: Host;
  /** The storage directory; files are in its `current`. */
  readonly dir: string;
  #file: AppendFile | undefined = undefined;
  #firstTxid = 0n;

  constructor(host: Host, dir: string) {
    this.#host = host;
    this.dir = dir;
  }

  #path(name: string): string {
    return `${this.dir}/current/${name}`;
  }

  /** Closes what a crash left open, up to its last whole operation; a segment without any is moved aside. */
  async recoverUnfinalized(): Promise<void> {
    for (const name of (await this.#host.disk.list(`${this.dir}/current`)) ?? []) {
      const match = INPROGRESS.exec(name);
      if (match === null) continue;
      const path = this.#path(name);
      const scan = scanSegment((await this.#host.disk.readFile(path)) ?? Buffer.alloc(0));
      if (scan.lastTxid === undefined) {
        await this.#host.disk.rename(path, `${path}.empty`);
        continue;
      }
      await trimFile(this.#host.disk, path, scan.validLength);
      await this.#host.disk.rename(path, this.#path(`edits_${match[1]}-${padded(scan.lastTxid)}`));
    }
  }

  async startSegment(firstTxid: bigint): Promise<void> {
    const path = this.#path(`edits_inprogress_${padded(firstTxid)}`);
    await removeIfThere(this.#host.disk, path);
    // One that failed is tried again: what it had open is of no use.
    await this.abandon().catch(() => undefined);
    this.#file = await this.#host.disk.openAppend(path, { synced: true, padding: OP_INVALID });
    this.#firstTxid = firstTxid;
    this.#file.append(SEGMENT_HEADER);
  }

  /** Whole operations; durable after `sync`. */
  write(bytes: Uint8Array): void {
    this.#open().append(bytes);
  }

  sync(): Promise<void> {
    return this.#open().sync();
  }

  async finalizeSegment(lastTxid: bigint): Promise<void> {
    const file = this.#open();
    this.#file = undefined;
    await file.sync();
    await file.close();
    const first = padded(this.#firstTxid);
    await this.#host.disk.rename(
      this.#path(`edits_inprogress_${first}`),
      this.#path(`edits_${first}-${padded(lastTxid)}`),
    );
  }

  /** Lets go of the open segment as it is: the next start recovers it. */
  async abandon(): Promise<void> {
    const file = this.#file;
    this.#file = undefined;
    await file?.close();
  }

  #open(): AppendFile {
    if (this.#file === undefined) throw new LabError('ASSERTION', `no segment is open in ${this.dir}`);
    return this.#file;
  }

  /** Closed segments, in order. */
  async segments(): Promise<readonly LocalSegment[]> {
    const found: LocalSegment[] = [];
    for (const name of (await this.#host.disk.list(`${this.dir}/current`)) ?? []) {
      const match = FINALIZED.exec(name);
      if (match !== null)
        found.push({ firstTxid: BigInt(match[1]!), lastTxid: BigInt(match[2]!), path: this.#path(name) });
    }
    return found;
  }

  /** The one that is written to. */
  openSegment(lastTxid: bigint): LocalSegment | undefined {
    if (this.#file === undefined) return undefined;
    return { firstTxid: this.#firstTxid, lastTxid, path: this.#path(`edits_inprogress_${padded(this.#firstTxid)}`) };
  }

  /** Puts closed segments from `startTxid` on aside: the namespace goes back to before it. */
  async discard(startTxid: bigint): Promise<void> {
    for (const { firstTxid, lastTxid, path } of await this.segments()) {
      if (firstTxid >= startTxid) await this.#host.disk.rename(path, `${path}.trash`);
      else if (lastTxid >= startTxid)
        throw new LabError('INCONSISTENT', `${path} holds transactions from before ${startTxid}, too`);
    }
  }

  /** The namespace went back to before `startTxid`, and has no newer image yet. */
  async hasDiscarded(startTxid: bigint): Promise<boolean> {
    const names = (await this.#host.disk.list(`${this.dir}/current`)) ?? [];
    return names.some((name) => name.startsWith(`edits_${padded(startTxid)}-`) && name.endsWith('.trash'));
  }

  /** Drops segments that end before `minTxid`, and what else began before: left open by a failure, or moved aside. */
  async purge(minTxid: bigint): Promise<void> {
    for (const { lastTxid, path } of await this.segments()) if (lastTxid < minTxid) await this.#host.disk.remove(path);
    for (const name of (await this.#host.disk.list(`${this.dir}/current`)) ?? []) {
      const firstTxid = LEFT_OPEN.exec(name)?.[1];
      if (firstTxid !== undefined && BigInt(firstTxid) < minTxid) await this.#host.disk.remove(this.#path(name));
    }
  }
}
