/**
 * Reads epochs, segments and checkpoints from the roles' storage directories. Files can be read while their role is
 * dead, frozen or isolated, which is when they matter most.
 */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { mappedServices, serves } from '../../base/cluster-map.js';
import { assert } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import type { LoadedConfiguration } from '../../config/hadoop/load.js';
import type { Host } from '../../host/host.js';
import { readBean } from '../../observe/jmx.js';
import { hadoopStorage, zooKeeperStorage } from '../directory/storage-dirs.js';
import { readHadoop } from '../plan/hadoop-conf.js';
import { hostOf, rolesOfPlan, type Lab, type PlannedRole } from '../plan/plan.js';
import { hadoopDirOf } from '../process/environment.js';
import { labScripts } from '../state/script-choice.js';
import { namesIn } from '../state/storage-files.js';
import type { Checkpoint, StoredEpochs, StoredJournal } from './inspection.js';
import { segmentsAmong, wholeNumber } from './stored-values.js';
import { readOwnHadoop, readZooOf } from '../host-conf/describe-host.js';

export class StoredState {
  readonly #lab: Lab;
  readonly #host: Host;
  /** By configuration directory. */
  readonly #configurations = new Map<string, Promise<LoadedConfiguration>>();
  /** By role. */
  readonly #directories = new Map<string, readonly string[]>();

  constructor(lab: Lab, host: Host) {
    this.#lab = lab;
    this.#host = host;
  }

  async epochs(): Promise<ReadonlyMap<string, StoredEpochs>> {
    const epochs = new Map<string, StoredEpochs>();
    for (const role of this.#roles('zookeeper')) {
      const dataDir = await this.#directoryOf(role);
      const read = (name: string): bigint | undefined => numberIn(join(dataDir, 'version-2', name));
      epochs.set(role.id, { accepted: read('acceptedEpoch'), current: read('currentEpoch') });
    }
    return epochs;
  }

  /** `timeoutMs` limits the wait for each JournalNode's txids, which come from its JMX page. */
  async journals(timeoutMs: number): Promise<readonly StoredJournal[]> {
    const { plan } = this.#lab;
    const reads = this.#roles('journalnode').flatMap((role) =>
      mappedServices(plan)
        .filter(({ nameservice }) => serves(role, nameservice))
        .map(async ({ nameservice, journal }, index): Promise<StoredJournal> => {
          const current = join(await this.#directoryOf(role, index), 'current');
          const endpoint = { host: hostOf(plan, role.host).address, port: role.httpPort ?? 0 };
          const name = `Hadoop:service=JournalNode,name=Journal-${journal}`;
          const bean = await readBean(this.#host, endpoint, name, timeoutMs).catch(() => undefined);
          return {
            role: role.id,
            nameservice,
            journal,
            promisedEpoch: numberIn(join(current, 'last-promised-epoch')),
            writerEpoch: numberIn(join(current, 'last-writer-epoch')),
            lastTxid: wholeNumber(bean?.LastWrittenTxId),
            committedTxid: wholeNumber(bean?.CommittedTxId),
            segments: segmentsAmong(namesIn(current)),
          };
        }),
    );
    return Promise.all(reads);
  }

  async checkpoints(): Promise<ReadonlyMap<string, Checkpoint>> {
    const checkpoints = new Map<string, Checkpoint>();
    for (const role of this.#roles('namenode')) {
      const current = join(await this.#directoryOf(role), 'current');
      const name = namesIn(current).findLast((each) => /^fsimage_\d+$/.test(each));
      const stats = name === undefined ? undefined : statSync(join(current, name), { throwIfNoEntry: false });
      if (name !== undefined && stats !== undefined)
        checkpoints.set(role.id, { txid: BigInt(name.slice('fsimage_'.length)), wallMs: stats.mtimeMs });
    }
    return checkpoints;
  }

  #roles(kind: PlannedRole['kind']): readonly PlannedRole[] {
    return rolesOfPlan(this.#lab.plan).filter((role) => role.kind === kind);
  }

  /** A JournalNode has one directory for each nameservice that it serves. */
  async #directoryOf(role: PlannedRole, index = 0): Promise<string> {
    const lab = this.#lab;
    const directories =
      this.#directories.get(role.id) ??
      (role.kind === 'zookeeper'
        ? zooKeeperStorage(lab, role, readZooOf(lab, role))
        : hadoopStorage(lab, role, await this.#configuration(role.host)));
    this.#directories.set(role.id, directories);
    const directory = directories[index];
    assert(directory !== undefined, `${role.id} has a storage directory`);
    return directory;
  }

  async #configuration(host: string): Promise<LoadedConfiguration> {
    const { plan, env, dir } = this.#lab;
    const own = await readOwnHadoop(this.#lab, host, labScripts(dir));
    if (own !== undefined) return own;
    const directory = hadoopDirOf(this.#lab, host);
    const configuration =
      this.#configurations.get(directory) ??
      readHadoop(directory, { profile: plan.profile, inLab: true, env, scripts: labScripts(dir) });
    this.#configurations.set(directory, configuration);
    return configuration;
  }
}

/** Undefined if the file is missing or damaged, as it may be after a fault. */
function numberIn(path: string): bigint | undefined {
  return orElse(() => wholeNumber(readFileSync(path, 'latin1').trim()), undefined);
}
