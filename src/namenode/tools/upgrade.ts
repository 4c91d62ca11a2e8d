/**
 * `hdfs namenode -upgrade` up to where the NameNode starts, and `-rollback`: the directories, those of the JournalNodes
 * too, keep what there was as `previous`, and go back to it. With HA one NameNode does so; the others are bootstrapped
 * from it. Mirrors FSImage.doUpgrade and doRollback.
 */
import { hasCode, LabError } from '../../base/errors.js';
import type { Host } from '../../host/host.js';
import { rollBackDirectory } from '../../host/previous.js';
import type { QuorumJournal } from '../../journal/writer/api.js';
import { IMAGE_LAYOUT_VERSION } from '../../wire/fsimage/container.js';
import type { NameNodeConfig } from '../config.js';
import { NameNodeCore } from '../core.js';
import { LocalJournal } from '../edit-log/local-journal.js';
import { openSharedJournal } from '../edit-log/shared-edits.js';
import { loadNewestImage } from '../image/load-namespace.js';
import { NameDirectories, previousExists } from '../image/name-directories.js';
import { fillNew } from '../image/new-directories.js';
import { saveImage } from '../image/save-image.js';
import { OLDEST_LAYOUT_VERSION, parseVersionFile, type NamespaceInfo } from '../image/storage-info.js';
import type { ToolOptions } from './outcome.js';
import { refuseBesideActive } from './roll-back.js';

/**
 * `clusterId`: what the user takes it for. Rejects INCONSISTENT where an upgrade is under way, and what a start
 * rejects. Broken off, it has not begun, or `-rollback` undoes what the JournalNodes have done of it.
 */
export async function upgradeNameNode(host: Host, config: NameNodeConfig, clusterId?: string): Promise<void> {
  const directories = new NameDirectories(host, config.imageDirs, config.editsDirs);
  const info = await directories.readInfo(OLDEST_LAYOUT_VERSION);
  if (clusterId !== undefined && clusterId !== info.clusterId)
    host.log.warn(`Clusterid mismatch - current clusterid: ${info.clusterId}, Ignoring given clusterid: ${clusterId}`);
  const core = new NameNodeCore(host, config, directories, info);
  const shared = core.sharedEdits.journal;
  try {
    await directories.lock();
    if (!directories.isUpgradeFinalized) throw new LabError('INCONSISTENT', previousExists(directories));
    await fillNew(host, directories, info);
    await loadNewestImage(core);
    if (shared !== undefined) await refuseSecond(shared, info);
    await core.catchUp(await core.writer.takeOver());
    if (core.rollingUpgrade.isUnderWay)
      throw new LabError('INCONSISTENT', 'Failed to upgrade namenode since a rolling upgrade is already in progress.', {
        remedy: 'Finalize it, or roll it back, first.',
      });
    const next = { ...info, cTime: BigInt(host.clock.wallMs()), layoutVersion: IMAGE_LAYOUT_VERSION };
    host.log.info(
      `Starting upgrade of local storage directories. Old CTime = ${info.cTime}; new CTime = ${next.cTime}`,
    );
    const { txid, bytes, md5 } = saveImage(core.namespace, info.namespaceId);
    const fill = async (): Promise<void> => {
      await directories.writeImage(txid, bytes, md5);
      await directories.writeSeenTxid(txid);
      for (const dir of directories.editsDirs)
        for (const { path } of await new LocalJournal(host, dir).segments())
          await host.disk.link(path, path.replace(`${dir}/current/`, `${dir}/current.new/`));
      // Last of what may fail, and before the directories: whoever finds them upgraded relies on the journal.
      await shared?.upgrade(next);
    };
    await directories.format(next, fill, true);
  } finally {
    await core.sharedEdits.close();
    await directories.unlock();
  }
}

/** For a lab that begins with a copy of an older release's metadata: whoever wants to go back has the original. */
export async function upgradeOlder(host: Host, config: NameNodeConfig): Promise<void> {
  const directories = new NameDirectories(host, config.imageDirs, config.editsDirs);
  const { layoutVersion } = await directories.readInfo(OLDEST_LAYOUT_VERSION);
  if (layoutVersion === IMAGE_LAYOUT_VERSION) return;
  // There is no journal yet.
  await upgradeNameNode(host, { ...config, sharedEdits: undefined });
  await directories.finalizeUpgrade();
}

async function refuseSecond(shared: QuorumJournal, { cTime }: NamespaceInfo): Promise<void> {
  if ((await shared.cTimes()).every((theirs) => theirs <= cTime)) return;
  throw new LabError(
    'INCONSISTENT',
    'It looks like the shared log is already being upgraded but this NN has not been upgraded yet. You should ' +
      "restart this NameNode with the '-bootstrapStandby' option to bring this NN in sync with the other.",
    {
      remedy:
        'If no other NameNode was upgraded, the upgrade was interrupted: run "hdfs namenode -rollback", then ' +
        '-upgrade again.',
    },
  );
}

const WARNING =
  '"rollBack" will remove the current state of the file system,\nreturning you to the state prior to initiating your ' +
  'recent.\nupgrade. This action is permanent and cannot be undone. If you\nare performing a rollback in an HA ' +
  'environment, you should be\ncertain that no NameNode process is running on any host.';

/** Resolves with the exit code: 0 done, 1 the user did not want it. Rejects INCONSISTENT where there is no way back. */
export async function rollBackNameNode(
  host: Host,
  config: NameNodeConfig,
  { print, confirm }: ToolOptions,
): Promise<{ exitCode: number }> {
  print?.(WARNING);
  if ((await confirm?.('Roll back file system state?')) !== true) {
    print?.('Rollback aborted.');
    return { exitCode: 1 };
  }
  await refuseBesideActive(host, config);
  const directories = new NameDirectories(host, config.imageDirs, config.editsDirs);
  try {
    await directories.lock();
    const previous = await readPrevious(host, directories);
    const info = previous ?? (await directories.readInfo());
    const shared = config.sharedEdits === undefined ? undefined : await openSharedJournal(host, config, info);
    try {
      const canShared = shared !== undefined && (await canRollBack(shared, info));
      if (previous === undefined && !canShared)
        throw new LabError(
          'INCONSISTENT',
          'Cannot rollback. None of the storage directories contain previous fs state.',
        );
      for (const dir of directories.all) await rollBackDirectory(host, dir);
      await shared?.rollBack();
    } finally {
      await shared?.close();
    }
    host.log.info(`Rolled back to CTime = ${info.cTime}: the other NameNodes have to be bootstrapped from this one`);
    return { exitCode: 0 };
  } finally {
    await directories.unlock();
  }
}

async function readPrevious({ disk }: Host, directories: NameDirectories): Promise<NamespaceInfo | undefined> {
  let found: NamespaceInfo | undefined;
  for (const dir of directories.all) {
    if ((await disk.stat(`${dir}/previous`)) === undefined) continue;
    const path = `${dir}/previous/VERSION`;
    const text = await disk.readFile(path);
    if (text === undefined)
      throw new LabError('INCONSISTENT', `${path} does not exist: this NameNode was added after the upgrade`, {
        remedy: 'Roll back the one that was upgraded, then run "hdfs namenode -bootstrapStandby" here.',
      });
    try {
      found ??= parseVersionFile(text.toString(), path);
    } catch (error) {
      if (!hasCode(error, 'UNSUPPORTED_LAYOUT')) throw error;
      throw new LabError(
        error.code,
        `Cannot rollback to storage version ${String(error.data['layoutVersion'])} using this version of the ` +
          `NameNode, which uses storage version ${IMAGE_LAYOUT_VERSION}. Please use the previous version of HDFS to ` +
          'perform the rollback.',
        { cause: error },
      );
    }
  }
  return found;
}

/** False: no JournalNode was upgraded. Where that was broken off, some were not: their time is still the old one. */
async function canRollBack(shared: QuorumJournal, info: NamespaceInfo): Promise<boolean> {
  const can = await shared.canRollBack(info);
  const cTimes = await shared.cTimes();
  const lost = shared.status().filter((_, node) => can[node] !== true && cTimes[node] !== info.cTime);
  if (lost.length === 0) return can.includes(true);
  throw new LabError(
    'INCONSISTENT',
    `Cannot rollback: ${lost.map(({ address }) => address).join(', ')} cannot go back to CTime = ${info.cTime}`,
    { remedy: 'The upgrade was finalized there, or it is a new disk: nothing is rolled back.' },
  );
}
