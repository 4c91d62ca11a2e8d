/**
 * The volumes as a whole: which can be used, which have failed, and when too many have. Mirrors
 * StorageLocationChecker, FsVolumeList and DataNode.handleVolumeFailures.
 */
import { hasCode, LabError, messageOf } from '../../base/errors.js';
import type { Host } from '../../host/host.js';
import type { VolumeFailureSummaryProto } from '../../wire/hadoop/gen/datanode-protocol.js';
import type { DataNodeConfig } from '../config.js';
import type { BlockStore } from './block-store.js';
import { Volume } from './volume.js';

interface Failure {
  readonly path: string;
  readonly capacityLost: number;
}

export interface OpenedVolumes {
  readonly volumes: readonly Volume[];
  readonly failures: readonly Failure[];
}

/** Rejects with what is wrong if more volumes cannot be used than are tolerated. */
export async function openVolumes(host: Host, config: DataNodeConfig): Promise<OpenedVolumes> {
  const volumes: Volume[] = [];
  const failures: Failure[] = [];
  let first: unknown;
  for (const location of config.dataDirs) {
    try {
      volumes.push(await Volume.open(host, location, config.reserved));
    } catch (error) {
      first ??= error;
      failures.push({ path: location.path, capacityLost: 0 });
      host.log.warn(`Exception checking StorageLocation ${location.path}: ${messageOf(error)}`);
    }
  }
  if (isEnough(config, volumes.length, failures.length)) return { volumes, failures };
  for (const volume of volumes) await volume.close();
  // One directory that another DataNode has, or that is not ours: say just that.
  if (hasCode(first, 'LOCKED', 'CORRUPT', 'UNSUPPORTED_LAYOUT')) throw first;
  throw new LabError('DISK_FAILED', `${tooMany(config, volumes.length, failures.length)}: ${messageOf(first)}`, {
    remedy: 'Repair the directories of dfs.datanode.data.dir, or raise dfs.datanode.failed.volumes.tolerated.',
  });
}

function isEnough({ failedVolumesTolerated: tolerated }: DataNodeConfig, left: number, failed: number): boolean {
  return left > 0 && (tolerated < 0 || failed <= tolerated);
}

function tooMany(config: DataNodeConfig, left: number, failed: number): string {
  return (
    `Too many failed volumes - current valid volumes: ${left}, volumes configured: ${config.dataDirs.length}, ` +
    `volumes failed: ${failed}, volume failures tolerated: ${config.failedVolumesTolerated}`
  );
}

export class VolumeWatch {
  readonly #host: Host;
  readonly #config: DataNodeConfig;
  readonly #store: BlockStore;
  #failures: readonly Failure[];
  readonly #checking = new Set<Volume>();
  readonly #tell: (message: string, isFatal: boolean) => void;
  #lastFailureMs = 0;

  /** `tell`: a volume has failed; `isFatal`: one too many. */
  constructor(
    host: Host,
    config: DataNodeConfig,
    store: BlockStore,
    failures: readonly Failure[],
    tell: (message: string, isFatal: boolean) => void,
  ) {
    this.#host = host;
    this.#config = config;
    this.#store = store;
    this.#failures = failures;
    this.#tell = tell;
    if (failures.length > 0) this.#lastFailureMs = host.clock.wallMs();
  }

  get failed(): number {
    return this.#failures.length;
  }

  get summary(): VolumeFailureSummaryProto | undefined {
    if (this.#failures.length === 0) return undefined;
    return {
      failedStorageLocations: this.#failures.map(({ path }) => path),
      lastVolumeFailureDate: BigInt(this.#lastFailureMs),
      estimatedCapacityLostTotal: BigInt(this.#failures.reduce((sum, { capacityLost }) => sum + capacityLost, 0)),
    };
  }

  /** Disks were changed: one that works again, or that nobody wants any more, has not failed. */
  forgive(): void {
    const isMissing = ({ path }: Failure): boolean =>
      this.#config.dataDirs.some((wanted) => wanted.path === path) &&
      !this.#store.volumes.some((volume) => volume.path === path);
    this.#failures = this.#failures.filter(isMissing);
  }

  /** Something on it went wrong: it is taken out if it takes no file any more. */
  async check(volume: Volume): Promise<void> {
    if (this.#checking.has(volume) || !this.#store.volumes.includes(volume)) return;
    this.#checking.add(volume);
    const trouble = await volume.trouble();
    this.#checking.delete(volume);
    if (trouble === undefined || !this.#store.volumes.includes(volume)) return;
    this.#host.log.error(`Removing failed volume ${volume}: ${trouble}`);
    this.#failures = [...this.#failures, { path: volume.path, capacityLost: volume.capacity }];
    this.#lastFailureMs = this.#host.clock.wallMs();
    await this.#store.drop(volume);
    const left = this.#store.volumes.length;
    const isFatal = !isEnough(this.#config, left, this.#failures.length);
    this.#tell(
      isFatal ? tooMany(this.#config, left, this.#failures.length) : `DataNode failed volumes:${volume.path};`,
      isFatal,
    );
  }
}
