/**
 * What each command of `hdfs dfsadmin` does once its words are counted. Resolve with the exit code, and reject with
 * what goes wrong.
 */
import { OpenFilesTypeProto } from '../../../wire/hadoop/gen/client-namenode-protocol.js';
import { JavaException } from '../../../wire/hadoop/rpc/exceptions.js';
import { LineFault } from '../fs-shell/fault.js';
import { absolute, parsePath } from '../fs-shell/fs-path.js';
import type { Admin } from './admin.js';
import {
  deleteBlockPool,
  evictWriters,
  getBalancerBandwidth,
  getDatanodeInfo,
  getVolumeReport,
  refreshNamenodes,
  shutdownDatanode,
  triggerBlockReport,
} from './data-nodes.js';
import { everywhere } from './everywhere.js';
import { ACCESS_CONTROL, CallFault, together } from './fault.js';
import { fetchImage } from './fetch-image.js';
import { javaLong, NoNumber } from './java-long.js';
import { printTopology } from './node-report.js';
import { clrQuota, clrSpaceQuota, setQuota, setSpaceQuota } from './quota.js';
import {
  genericRefresh,
  refreshCallQueue,
  refreshServiceAcl,
  refreshSuperUserGroupsConfiguration,
  refreshUserToGroupsMappings,
} from './refresh.js';
import { reconfig } from './reconfig.js';
import { report } from './report.js';
import { safemode } from './safemode.js';
import { finalizeUpgrade, rollingUpgrade, upgrade } from './upgrade.js';
import { usageOf } from './usage.js';

type Command = (admin: Admin, words: readonly string[]) => Promise<number>;

const FAILED = 255;

async function saveNamespace(admin: Admin, [option]: readonly string[]): Promise<number> {
  const { conf, out } = admin.world;
  let timeWindow = 0n;
  let txGap = 0n;
  if (option === '-beforeShutdown') {
    const periods = BigInt(conf.getInt('dfs.namenode.missing.checkpoint.periods.before.shutdown'));
    timeWindow = BigInt(Math.floor(conf.getTimeMs('dfs.namenode.checkpoint.period') / 1000)) * periods;
    txGap = BigInt(conf.getLong('dfs.namenode.checkpoint.txns')) * periods;
    out(
      'Do checkpoint if necessary before stopping namenode. ' +
        `The time window is ${timeWindow} seconds, and the transaction gap is ${txGap}`,
    );
  }
  return everywhere(admin, {
    method: 'saveNamespace',
    request: { timeWindow, txGap },
    done: ({ saved }) => (saved === false ? 'No extra checkpoint has been made' : 'Save namespace successful'),
    failed: 'Save namespace failed',
    unwraps: [ACCESS_CONTROL],
  });
}

async function rollEdits(admin: Admin): Promise<number> {
  const { newSegmentTxId } = await admin.ask(await admin.fileSystem(), 'rollEdits', {}, [ACCESS_CONTROL]);
  admin.world.out('Successfully rolled edit logs.');
  admin.world.out(`New segment starts at txid ${newSegmentTxId}`);
  return 0;
}

async function restoreFailedStorage(admin: Admin, [arg = '']: readonly string[]): Promise<number> {
  if (!['check', 'true', 'false'].includes(arg)) {
    admin.world.err('restoreFailedStorage valid args are true|false|check');
    return FAILED;
  }
  return everywhere(admin, {
    method: 'restoreFailedStorage',
    request: { arg },
    done: ({ result }) => `restoreFailedStorage is set to ${result}`,
    failed: 'restoreFailedStorage failed',
    unwraps: [ACCESS_CONTROL],
  });
}

const refreshNodes = (admin: Admin): Promise<number> =>
  everywhere(admin, {
    method: 'refreshNodes',
    request: {},
    done: () => 'Refresh nodes successful',
    failed: 'Refresh nodes failed',
  });

async function setBalancerBandwidth(admin: Admin, [word = '']: readonly string[]): Promise<number> {
  const { out, err } = admin.world;
  let bandwidth: bigint;
  try {
    bandwidth = javaLong(word);
  } catch (error) {
    if (!(error instanceof NoNumber)) throw error;
    err(`NumberFormatException: ${error.message}`);
    err(usageOf('-setBalancerBandwidth'));
    return FAILED;
  }
  if (bandwidth < 0n) {
    err('Bandwidth should be a non-negative integer');
    return FAILED;
  }
  const fs = await admin.fileSystem();
  try {
    await admin.ask(fs, 'setBalancerBandwidth', { bandwidth });
  } catch (error) {
    if (error instanceof CallFault) err('Balancer bandwidth is set failed.');
    throw error;
  }
  out(`Balancer bandwidth is set to ${bandwidth}`);
  return 0;
}

async function metasave(admin: Admin, [filename = '']: readonly string[]): Promise<number> {
  const { out } = admin.world;
  const fs = await admin.fileSystem();
  const created = `Created metasave file ${filename} in the log directory of namenode`;
  if (fs.nameservice === undefined) {
    await admin.ask(fs, 'metaSave', { filename });
    out(`${created} ${fs.uri}`);
    return 0;
  }
  const faults: CallFault[] = [];
  for (const nameNode of await admin.nameNodes(fs.nameservice)) {
    try {
      await nameNode.call('metaSave', { filename });
      out(`${created} ${nameNode.text}`);
    } catch (error) {
      if (!(error instanceof CallFault)) throw error;
      if (error.className === JavaException.STANDBY) {
        out('Skip Standby NameNode, since it cannot perform metasave operation');
        continue;
      }
      if (error.remote) throw error;
      out(`${created} ${nameNode.text} failed`);
      faults.push(error);
    }
  }
  if (faults.length > 0) throw together(faults);
  return 0;
}

async function listOpenFiles(admin: Admin, words: readonly string[]): Promise<number> {
  const { out } = admin.world;
  const rest = words.filter((word) => word !== '-blockingDecommission');
  const type =
    rest.length < words.length ? OpenFilesTypeProto.BLOCKING_DECOMMISSION : OpenFilesTypeProto.ALL_OPEN_FILES;
  const at = rest.indexOf('-path');
  if (at >= 0 && rest[at + 1] === undefined) throw new LineFault('option -path requires 1 argument.');
  const typed = (at < 0 ? '' : rest[at + 1]!).trim() || '/';
  const fs = await admin.fileSystem();
  const path = absolute(parsePath(typed), admin.home);
  const row = (host: string, client: string): string => `${host.padEnd(20)}\t${client.padEnd(20)}\t`;
  out(`${row('Client Host', 'Client Name')}Open File Path`);
  try {
    for (let [id, more] = [0n, true]; more;) {
      const { entries, hasMore } = await admin.ask(fs, 'listOpenFiles', { id, types: [type], path });
      for (const { clientMachine, clientName, path: file } of entries)
        out(`${row(clientMachine, clientName)}${file.padStart(20)}`);
      [id, more] = [entries.at(-1)?.id ?? id, hasMore && entries.length > 0];
    }
  } catch (error) {
    if (error instanceof CallFault) out('List open files failed.');
    throw error;
  }
  return 0;
}

const SNAPSHOT_UNWRAPS = [
  ACCESS_CONTROL,
  'java.io.FileNotFoundException',
  'org.apache.hadoop.fs.PathIsNotDirectoryException',
  'org.apache.hadoop.hdfs.server.namenode.SafeModeException',
];

function snapshots(method: 'allowSnapshot' | 'disallowSnapshot', done: string): Command {
  return async (admin, [typed = '']) => {
    const snapshotRoot = admin.pathOf(typed);
    await admin.ask(await admin.fileSystemOf(typed), method, { snapshotRoot }, SNAPSHOT_UNWRAPS);
    admin.world.out(`${done} snapshot on ${typed} succeeded`);
    return 0;
  };
}

export const RUN: Readonly<Record<string, Command>> = Object.freeze({
  '-report': report,
  '-safemode': safemode,
  '-saveNamespace': saveNamespace,
  '-rollEdits': rollEdits,
  '-restoreFailedStorage': restoreFailedStorage,
  '-refreshNodes': refreshNodes,
  '-refreshServiceAcl': refreshServiceAcl,
  '-refreshUserToGroupsMappings': refreshUserToGroupsMappings,
  '-refreshSuperUserGroupsConfiguration': refreshSuperUserGroupsConfiguration,
  '-refreshCallQueue': refreshCallQueue,
  '-refresh': genericRefresh,
  '-finalizeUpgrade': finalizeUpgrade,
  '-rollingUpgrade': rollingUpgrade,
  '-upgrade': upgrade,
  '-metasave': metasave,
  '-setQuota': setQuota,
  '-clrQuota': clrQuota,
  '-setSpaceQuota': setSpaceQuota,
  '-clrSpaceQuota': clrSpaceQuota,
  '-reconfig': reconfig,
  '-printTopology': printTopology,
  '-setBalancerBandwidth': setBalancerBandwidth,
  '-listOpenFiles': listOpenFiles,
  '-allowSnapshot': snapshots('allowSnapshot', 'Allowing'),
  '-disallowSnapshot': snapshots('disallowSnapshot', 'Disallowing'),
  '-fetchImage': fetchImage,
  '-getVolumeReport': getVolumeReport,
  '-getBalancerBandwidth': getBalancerBandwidth,
  '-getDatanodeInfo': getDatanodeInfo,
  '-triggerBlockReport': triggerBlockReport,
  '-evictWriters': evictWriters,
  '-shutdownDatanode': shutdownDatanode,
  '-refreshNamenodes': refreshNamenodes,
  '-deleteBlockPool': deleteBlockPool,
});
