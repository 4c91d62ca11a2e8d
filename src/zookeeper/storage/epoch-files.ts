/**
 * acceptedEpoch and currentEpoch, each a file with a decimal number, as Apache keeps them beside its snapshots. Mirrors
 * org.apache.zookeeper.server.quorum.QuorumPeer (readLongFromFile, writeLongToFile).
 */
import { LabError } from '../../base/errors.js';
import type { Disk } from '../../host/host.js';
import { COPY_FROM_LEADER } from './remedy.js';

type EpochName = 'acceptedEpoch' | 'currentEpoch';

/** Undefined if the file is not there. Rejects LabError CORRUPT. */
async function readEpoch(disk: Disk, directory: string, name: EpochName): Promise<bigint | undefined> {
  const path = `${directory}/${name}`;
  const bytes = await disk.readFile(path);
  const text = bytes?.toString('latin1').trim();
  // Apache's server writes -1 while it has no history and db.autocreate=false.
  if (text === undefined || text === '-1') return undefined;
  if (!/^\d{1,19}$/.test(text)) {
    throw new LabError('CORRUPT', `${path} does not hold a number: ${JSON.stringify(text.slice(0, 40))}`, {
      remedy:
        `move ${directory} away and start the server again: it copies its history from the leader, as long as ` +
        `the other servers are a majority`,
    });
  }
  return BigInt(text);
}

/** Where a file is missing, the end of the log tells. Rejects LabError CORRUPT. */
export async function readEpochs(
  disk: Disk,
  directory: string,
  fromLog: bigint,
): Promise<{ readonly acceptedEpoch: bigint; readonly currentEpoch: bigint }> {
  const currentEpoch = (await readEpoch(disk, directory, 'currentEpoch')) ?? fromLog;
  const acceptedEpoch =
    (await readEpoch(disk, directory, 'acceptedEpoch')) ?? (currentEpoch > fromLog ? currentEpoch : fromLog);
  if (acceptedEpoch >= currentEpoch) return { acceptedEpoch, currentEpoch };
  throw new LabError(
    'CORRUPT',
    `${directory}: acceptedEpoch ${acceptedEpoch} is less than currentEpoch ${currentEpoch}`,
    { remedy: COPY_FROM_LEADER },
  );
}

export function writeEpoch(disk: Disk, directory: string, name: EpochName, epoch: bigint): Promise<void> {
  return disk.writeFile(`${directory}/${name}`, Buffer.from(epoch.toString()));
}
