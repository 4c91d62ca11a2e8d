/**
 * The faults in force, as one process carries them: read from the lab's one file at the start and whenever it is
 * replaced, ended by a timer of this process where they have an end. Streams, disk and clock of its Host follow; what a
 * fault means is base/fault-policy.ts. The connecting side knows both parties and carries everything; the accepting
 * side knows an address only, and carries what it can tell by it: cuts, silence and refusals. For a third-party client,
 * which carries nothing (client-address.ts), the accepting side carries everything.
 */
import { readFileSync, watch, watchFile, type FSWatcher } from 'node:fs';
import { basename, dirname } from 'node:path';
import { messageOf } from '../../base/errors.js';
import { nextEndMs, NO_FAULTS, parseFaultFile, type FaultFile } from '../../base/fault-file.js';
import { CLIENT } from '../../base/fault-parties.js';
import {
  clockOffsetMs,
  diskState,
  holdsOn,
  inForceAt,
  inForceSince,
  isRefused,
  isUnresolved,
  latenessMs,
  linkState,
  silencing,
  SOUND_DISK,
  SOUND_LINK,
  type DiskState,
  type LinkState,
  type Place,
} from '../../base/fault-policy.js';
import type { FaultInForce, OldAddressMode } from '../../base/fault.js';
import { movesBetween, plannedAddress, staleAnswer } from '../../base/moved-hosts.js';
import type { Random } from '../../base/prng.js';
import type { Holds, Log } from '../host.js';
import { MACHINE } from './client-address.js';
import { systemCode } from './errors.js';
import { KeptSockets } from './powered-off.js';
import type { LiveStream } from './stream.js';

export interface FaultSource {
  /** The file; its directory is watched. */
  readonly file: string;
  /** The lab's host that this process is on; a client may be on none. */
  readonly host: string | undefined;
}

interface Options extends FaultSource {
  readonly role: string;
  readonly log: Log;
  readonly random: Random;
  readonly env: NodeJS.ProcessEnv;
  /** Set by the relay: a JVM is subject to `readdress` faults. */
  readonly isJvm?: boolean;
  /** All of this version is carried. */
  applied(version: number): void;
}

/** A connection, by its other end. */
interface Followed {
  readonly address: string;
  /** Of one that was made from here. */
  readonly port: number | undefined;
  /** The faults that made it silent. */
  readonly silencedBy: Set<string>;
}

const CUT: LinkState = Object.freeze({ ...SOUND_LINK, cut: true });
/** Where a directory cannot be watched. */
const POLL_MS = 500;
/** The longest that a timer of Node's waits. */
const LONGEST_WAIT_MS = 2 ** 31 - 1;

export class LiveFaults {
  readonly #options: Options;
  readonly #self: Place;
  #file: FaultFile = NO_FAULTS;
  #faults: readonly FaultInForce[] = [];
  readonly #faultsAtStart: readonly FaultInForce[];
  readonly #streams = new Map<LiveStream, Followed>();
  /** Connects that cannot get through, or are late: told whenever the faults change. */
  readonly #waiting = new Set<() => void>();
  readonly #listeners: (() => Promise<void>)[] = [];
  #timer: NodeJS.Timeout | undefined;
  #disk: DiskState | undefined;
  #clockOffsetMs = 0;
  #holdListener: (() => Promise<void>) | undefined;
  /** Undefined for a process on no host. */
  readonly kept: KeptSockets | undefined;
  readonly holds: Holds = {
    current: () => holdsOn(this.#faults, this.#self),
    onChange: (listener) => {
      this.#holdListener = listener;
    },
  };

  constructor(options: Options) {
    this.#options = options;
    this.#self = { role: options.role, host: options.host };
    const { host, file: faultsFile, env } = options;
    this.kept = host === undefined ? undefined : new KeptSockets({ host, faultsFile, env });
    // Watched before it is read: what changes in between is seen.
    this.#watch();
    this.#read();
    this.#faultsAtStart = this.#faults;
  }

  get inForce(): readonly FaultInForce[] {
    return this.#faults;
  }

  /** Undefined while it is sound. */
  get disk(): DiskState | undefined {
    return this.#disk;
  }

  get clockOffsetMs(): number {
    return this.#clockOffsetMs;
  }

  get random(): Random {
    return this.#options.random;
  }

  /** The listener resolves when what depends on the faults has followed. */
  onChange(listener: () => Promise<void>): void {
    this.#listeners.push(listener);
  }

  /** Whether a fault keeps this process from resolving a name. `cached`: it resolved the name at its start. */
  hidesName(name: string, cached: boolean): boolean {
    if (this.#faults.length === 0) return false;
    const wanted = name.toLowerCase();
    const places = this.#file.places.filter(({ host, aliases = [] }) =>
      [host, ...aliases].some((each) => each.toLowerCase() === wanted),
    );
    return isUnresolved(cached ? inForceSince(this.#faults, this.#faultsAtStart) : this.#faults, this.#self, places);
  }

  // --- connections ---

  /** Where the host with this address listens. It differs only for an address that a `readdress` fault gave out. */
  listenerOf(address: string): string {
    return this.#options.isJvm === true ? plannedAddress(this.#file.places, address) : address;
  }

  #staleAnswer(host: string, port: number): OldAddressMode | undefined {
    if (this.#options.isJvm !== true) return undefined;
    return staleAnswer({ faults: this.#faults, places: this.#file.places }, this.#self, { host, port });
  }

  /** Who listens there; an address alone names a host, unless several share it, or a third-party client. */
  placeAt(address: string, port?: number): Place | undefined {
    const { places } = this.#file;
    const listener = this.listenerOf(address);
    const there = places.filter((place) => place.address === listener);
    const role = port === undefined ? undefined : there.find(({ ports }) => ports.includes(port));
    if (role !== undefined) return { role: role.role, host: role.host };
    if (address === MACHINE && port === undefined && there.length === 0) return CLIENT;
    const hosts = new Set(there.map(({ host }) => host));
    return hosts.size > 1 ? undefined : { role: '', host: [...hosts][0] };
  }

  /**
   * Calls once a SYN and its answer have got through, or the refusal: perhaps at once, perhaps never. Returns how to
   * give up.
   */
  reach(address: string, port: number, skipsLatency: boolean, then: (refused: boolean) => void): () => void {
    let timer: NodeJS.Timeout | undefined;
    const attempt = (lateMs?: number): void => {
      clearTimeout(timer);
      this.#waiting.delete(attempt);
      const peer = this.#faults.length === 0 ? undefined : this.placeAt(address, port);
      if (peer === undefined) {
        then(false);
        return;
      }
      if (peer.host === this.#self.host && this.kept?.hidesOwnPorts === true) {
        then(true);
        return;
      }
      const there = linkState(this.#faults, this.#self, peer);
      const back = linkState(this.#faults, peer, this.#self);
      const stale = this.#staleAnswer(address, port);
      if (there.cut || back.cut || stale === 'silent') {
        this.#waiting.add(attempt);
        return;
      }
      const waitMs = lateMs ?? latenessMs(there, this.random) + latenessMs(back, this.random);
      if (waitMs > 0) {
        timer = setTimeout(() => attempt(0), waitMs);
        // When the faults change it is late by what they are then, as what is under way on a stream is.
        this.#waiting.add(attempt);
      } else then(stale === 'refusing' || isRefused(this.#faults, this.#self, peer, port));
    };
    attempt(skipsLatency ? 0 : undefined);
    return () => {
      clearTimeout(timer);
      this.#waiting.delete(attempt);
    };
  }

  /** Whether a SYN or its answer cannot get through now. */
  isCut(address: string, port: number): boolean {
    const peer = this.#faults.length === 0 ? undefined : this.placeAt(address, port);
    if (peer === undefined) return false;
    if (this.#staleAnswer(address, port) === 'silent') return true;
    return linkState(this.#faults, this.#self, peer).cut || linkState(this.#faults, peer, this.#self).cut;
  }

  /** A client that knows nothing of faults connects to this port. */
  refuses(address: string, port: number): boolean {
    const peer = this.#faults.length === 0 ? undefined : this.placeAt(address);
    return peer !== undefined && isRefused(this.#faults, peer, this.#self, port);
  }

  /** From now until it is closed it follows the faults. `port`: of a connection made from here. */
  follow(stream: LiveStream, address: string, port?: number): void {
    const followed: Followed = { address, port, silencedBy: new Set() };
    this.#streams.set(stream, followed);
    stream.watched(() => this.#streams.delete(stream));
    if (this.#faults.length > 0) this.#carry(stream, followed);
  }

  #carry(stream: LiveStream, { address, port, silencedBy }: Followed): void {
    const peer = this.placeAt(address, port);
    let there = SOUND_LINK;
    let back = SOUND_LINK;
    if (silencedBy.size > 0) there = back = CUT;
    else if (peer !== undefined) {
      there = linkState(this.#faults, this.#self, peer);
      back = linkState(this.#faults, peer, this.#self);
      if (port === undefined && peer !== CLIENT) {
        // The other end does the rest.
        there = there.cut ? CUT : SOUND_LINK;
        back = back.cut ? CUT : SOUND_LINK;
      }
    }
    if (there !== SOUND_LINK || back !== SOUND_LINK || stream.isCarrying) stream.carry(there, back, this.random);
  }

  /** What was open when one of these began is silent; when it ends, it is reset. */
  #silence(begun: readonly FaultInForce[], ended: ReadonlySet<string>): void {
    for (const [stream, { address, port, silencedBy }] of [...this.#streams]) {
      const peer = begun.length === 0 ? undefined : this.placeAt(address, port);
      const moves =
        peer !== undefined && this.#options.isJvm === true
          ? movesBetween({ faults: begun, places: this.#file.places }, this.#self, peer)
          : [];
      if ([...silencedBy].some((id) => ended.has(id)) || moves.some(({ old }) => old === 'refusing')) {
        this.#streams.delete(stream);
        stream.reset();
        continue;
      }
      if (peer !== undefined)
        for (const { id } of [...silencing(begun, this.#self, peer), ...moves]) silencedBy.add(id);
    }
  }

  // --- the file ---

  #watch(): void {
    const { file, log } = this.#options;
    const failed = (error: unknown): void => {
      log.warn(`${dirname(file)} cannot be watched (${messageOf(error)}); polling it for faults every ${POLL_MS} ms`);
      watchFile(file, { interval: POLL_MS, persistent: false }, () => this.#read());
    };
    let watcher: FSWatcher;
    try {
      watcher = watch(dirname(file), { persistent: false });
    } catch (error) {
      failed(error);
      return;
    }
    watcher.on('change', (_type, name) => {
      if (name === null || name === basename(file)) this.#read();
    });
    watcher.on('error', (error) => {
      watcher.close();
      failed(error);
    });
  }

  #read(): void {
    const { file, log } = this.#options;
    let read: FaultFile;
    try {
      read = parseFaultFile(readFileSync(file, 'utf8'), file);
    } catch (error) {
      if (systemCode(error) !== 'ENOENT') {
        log.warn(`${messageOf(error)}; the active faults are unchanged`);
        return;
      }
      read = NO_FAULTS;
    }
    if (read.version === this.#file.version) return;
    this.#file = read;
    const followed = this.#change();
    if (read.version > 0) void followed.then(() => this.#options.applied(read.version));
  }

  /** Resolves when all of it is carried. */
  #change(): Promise<unknown> {
    const wallMs = Date.now();
    const before = this.#faults;
    const faults = inForceAt(this.#file.faults, wallMs);
    this.#faults = faults;
    clearTimeout(this.#timer);
    const endMs = nextEndMs(faults, wallMs);
    if (endMs !== undefined)
      this.#timer = setTimeout(() => void this.#change(), Math.min(endMs + 1, LONGEST_WAIT_MS)).unref();

    const had = new Set(before.map(({ id }) => id));
    const has = new Set(faults.map(({ id }) => id));
    this.#silence(
      faults.filter(({ id }) => !had.has(id)),
      new Set([...had].filter((id) => !has.has(id))),
    );
    for (const [stream, followed] of [...this.#streams]) this.#carry(stream, followed);
    for (const attempt of [...this.#waiting]) attempt();
    this.#clockOffsetMs = clockOffsetMs(faults, this.#self);
    const disk = diskState(faults, this.#self);
    this.#disk = disk === SOUND_DISK ? undefined : disk;
    this.kept?.update();
    return Promise.all([...this.#listeners.map((listener) => listener()), this.#holdListener?.()]);
  }
}
