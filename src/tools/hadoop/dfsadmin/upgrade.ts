/** `hdfs dfsadmin -finalizeUpgrade`, `-upgrade` and `-rollingUpgrade`. */
import { javaDate } from '../../../base/java-date.js';
import { RollingUpgradeActionProto } from '../../../wire/hadoop/gen/client-namenode-protocol.js';
import { JavaException } from '../../../wire/hadoop/rpc/exceptions.js';
import { CommandFault, LineFault } from '../fs-shell/fault.js';
import type { Admin } from './admin.js';
import { everywhere } from './everywhere.js';
import { CallFault, together } from './fault.js';
import { usageOf } from './usage.js';

const FAILED = 255;

export async function finalizeUpgrade(admin: Admin): Promise<number> {
  const { nameservice } = await admin.fileSystem();
  if (nameservice !== undefined && !(await oneIsActive(admin, nameservice)))
    throw new CommandFault('Cannot finalize with no NameNode active');
  return everywhere(admin, {
    method: 'finalizeUpgrade',
    request: {},
    done: () => 'Finalize upgrade successful',
    failed: 'Finalize upgrade failed',
  });
}

/** The first that serves a read is enough; rejects if none does and something else than being standby is the reason. */
async function oneIsActive(admin: Admin, nameservice: string): Promise<boolean> {
  const faults: CallFault[] = [];
  for (const nameNode of await admin.nameNodes(nameservice)) {
    try {
      await nameNode.call('getFileInfo', { src: '/' });
      return true;
    } catch (error) {
      if (!(error instanceof CallFault)) throw error;
      if (error.className !== JavaException.STANDBY) faults.push(error);
    }
  }
  if (faults.length > 0) throw together(faults);
  return false;
}

export async function upgrade(admin: Admin, [word = '']: readonly string[]): Promise<number> {
  switch (word.toLowerCase()) {
    case 'query':
      return everywhere(admin, {
        method: 'upgradeStatus',
        request: {},
        done: ({ upgradeFinalized }) => `Upgrade ${upgradeFinalized ? '' : 'not '}finalized`,
        failed: 'Getting upgrade status failed',
        failedOn: 'err',
      });
    case 'finalize':
      return finalizeUpgrade(admin);
    default:
      admin.world.err(usageOf('-upgrade'));
      return FAILED;
  }
}

const ROLLING: Readonly<Record<string, RollingUpgradeActionProto>> = {
  QUERY: RollingUpgradeActionProto.QUERY,
  PREPARE: RollingUpgradeActionProto.START,
  FINALIZE: RollingUpgradeActionProto.FINALIZE,
};

export async function rollingUpgrade(admin: Admin, [word = '']: readonly string[]): Promise<number> {
  const fs = await admin.fileSystem();
  const name = word === '' ? 'QUERY' : word.toUpperCase();
  const action = Object.hasOwn(ROLLING, name) ? ROLLING[name] : undefined;
  if (action === undefined) throw new LineFault(`Failed to convert "${word}" to RollingUpgradeAction`);
  const { out } = admin.world;
  out(`${name} rolling upgrade ...`);
  const { rollingUpgradeInfo } = await admin.ask(fs, 'rollingUpgrade', { action });
  if (rollingUpgradeInfo === undefined) {
    out('There is no rolling upgrade in progress or rolling upgrade has already been finalized.');
    return 0;
  }
  const { status, startTime, finalizeTime, createdRollbackImages } = rollingUpgradeInfo;
  if (finalizeTime !== 0n) out('Rolling upgrade is finalized.');
  else if (createdRollbackImages) out('Proceed with rolling upgrade:');
  else
    out(
      'Preparing for upgrade. Data is being saved for rollback.\n' +
        'Run "dfsadmin -rollingUpgrade query" to check the status\nfor proceeding with rolling upgrade',
    );
  const moment = (ms: bigint, none: string): string => (ms === 0n ? none : `${javaDate(Number(ms))} (=${ms})`);
  out(
    `  Block Pool ID: ${status.blockPoolId}\n     Start Time: ${moment(startTime, '<NOT STARTED>')}\n` +
      `  Finalize Time: ${moment(finalizeTime, '<NOT FINALIZED>')}`,
  );
  return 0;
}
