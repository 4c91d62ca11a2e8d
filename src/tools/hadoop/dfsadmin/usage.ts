/**
 * The commands of `hdfs dfsadmin`, how many words each takes, and how its usage reads: Hadoop 3.3.6's own lines, which
 * test/apache holds against the original (org.apache.hadoop.hdfs.tools.DFSAdmin). What a command is for is help.ts.
 */
import { GENERIC_USAGE } from '../../shared/generic-options.js';
import { HELP } from './help.js';

export interface CommandWords {
  /** Behind "Usage: hdfs dfsadmin". */
  readonly usage: string;
  /** The words that may follow the command's name, where somebody counts them. */
  readonly least?: number;
  readonly most?: number;
  /** Hadoop looks at the case of most names. */
  readonly anyCase?: true;
}

const exactly = (count: number, usage: string): CommandWords => ({ usage, least: count, most: count });

const QUOTA = '<quota> <dirname>...<dirname>';
const SPACE_QUOTA = '<quota> [-storageType <storagetype>] <dirname>...<dirname>';
const CLEAR_SPACE_QUOTA = '[-storageType <storagetype>] <dirname>...<dirname>';
const BLOCK_REPORT = '[-incremental] <datanode_host:ipc_port> [-namenode <namenode_host:ipc_port>]';
const REPORT = '[-live] [-dead] [-decommissioning] [-enteringmaintenance] [-inmaintenance] [-slownodes]';
const OPEN_FILES = '[-blockingDecommission] [-path <path>]';
const RECONFIG = '<namenode|datanode> <host:ipc_port|livenodes> <start|status|properties>';

export const COMMANDS: Readonly<Record<string, CommandWords>> = Object.freeze({
  '-report': { usage: `[-report] ${REPORT}`, most: 6 },
  '-safemode': exactly(1, '[-safemode enter | leave | get | wait | forceExit]'),
  '-allowSnapshot': { ...exactly(1, '[-allowSnapshot <snapshotDir>]'), anyCase: true },
  '-disallowSnapshot': { ...exactly(1, '[-disallowSnapshot <snapshotDir>]'), anyCase: true },
  '-saveNamespace': { usage: '[-saveNamespace [-beforeShutdown]]', most: 1 },
  '-rollEdits': exactly(0, '[-rollEdits]'),
  '-restoreFailedStorage': exactly(1, '[-restoreFailedStorage true|false|check ]'),
  '-refreshNodes': exactly(0, '[-refreshNodes]'),
  '-finalizeUpgrade': exactly(0, '[-finalizeUpgrade]'),
  '-rollingUpgrade': { usage: '[-rollingUpgrade [<query|prepare|finalize>]]', most: 1 },
  '-upgrade': exactly(1, '[-upgrade query | finalize]'),
  '-metasave': exactly(1, '[-metasave filename]'),
  '-setQuota': { usage: `[-setQuota ${QUOTA}]` },
  '-clrQuota': { usage: '[-clrQuota <dirname>...<dirname>]' },
  '-setSpaceQuota': { usage: `[-setSpaceQuota ${SPACE_QUOTA}]` },
  '-clrSpaceQuota': { usage: `[-clrSpaceQuota ${CLEAR_SPACE_QUOTA}]` },
  '-refreshServiceAcl': exactly(0, '[-refreshServiceAcl]'),
  '-refreshUserToGroupsMappings': exactly(0, '[-refreshUserToGroupsMappings]'),
  '-refreshSuperUserGroupsConfiguration': { usage: '[-refreshSuperUserGroupsConfiguration]' },
  '-refreshCallQueue': { usage: '[-refreshCallQueue]' },
  '-reconfig': exactly(3, `[-reconfig ${RECONFIG}]`),
  '-refresh': { usage: '[-refresh <hostname:ipc_port> <resource_identifier> [arg1..argn]', least: 2 },
  '-printTopology': exactly(0, '[-printTopology]'),
  '-refreshNamenodes': exactly(1, '[-refreshNamenodes datanode-host:ipc_port]'),
  '-getVolumeReport': exactly(1, '[-getVolumeReport datanode-host:ipc_port]'),
  '-deleteBlockPool': { usage: '[-deleteBlockPool datanode-host:ipc_port blockpoolId [force]]', least: 2, most: 3 },
  '-setBalancerBandwidth': exactly(1, '[-setBalancerBandwidth <bandwidth in bytes per second>]'),
  '-getBalancerBandwidth': exactly(1, '[-getBalancerBandwidth <datanode_host:ipc_port>]'),
  '-fetchImage': exactly(1, '[-fetchImage <local directory>]'),
  '-shutdownDatanode': { usage: '[-shutdownDatanode <datanode_host:ipc_port> [upgrade]]', least: 1, most: 2 },
  '-evictWriters': { usage: '[-evictWriters <datanode_host:ipc_port>]' },
  '-getDatanodeInfo': exactly(1, '[-getDatanodeInfo <datanode_host:ipc_port>]'),
  '-triggerBlockReport': { usage: `[-triggerBlockReport ${BLOCK_REPORT}]`, least: 1, most: 4 },
  '-listOpenFiles': { usage: `[-listOpenFiles ${OPEN_FILES}]`, most: 3 },
});

const SUMMARY = `\
\t[-report ${REPORT}]
\t[-safemode <enter | leave | get | wait | forceExit>]
\t[-saveNamespace [-beforeShutdown]]
\t[-rollEdits]
\t[-restoreFailedStorage true|false|check]
\t[-refreshNodes]
\t[-setQuota ${QUOTA}]
\t[-clrQuota <dirname>...<dirname>]
\t[-setSpaceQuota ${SPACE_QUOTA}]
\t[-clrSpaceQuota ${CLEAR_SPACE_QUOTA}]
\t[-finalizeUpgrade]
\t[-rollingUpgrade [<query|prepare|finalize>]]
\t[-upgrade <query | finalize>]
\t[-refreshServiceAcl]
\t[-refreshUserToGroupsMappings]
\t[-refreshSuperUserGroupsConfiguration]
\t[-refreshCallQueue]
\t[-refresh <host:ipc_port> <key> [arg1..argn]
\t[-reconfig ${RECONFIG}]
\t[-printTopology]
\t[-refreshNamenodes datanode_host:ipc_port]
\t[-getVolumeReport datanode_host:ipc_port]
\t[-deleteBlockPool datanode_host:ipc_port blockpoolId [force]]
\t[-setBalancerBandwidth <bandwidth in bytes per second>]
\t[-getBalancerBandwidth <datanode_host:ipc_port>]
\t[-fetchImage <local directory>]
\t[-allowSnapshot <snapshotDir>]
\t[-disallowSnapshot <snapshotDir>]
\t[-shutdownDatanode <datanode_host:ipc_port> [upgrade]]
\t[-evictWriters <datanode_host:ipc_port>]
\t[-getDatanodeInfo <datanode_host:ipc_port>]
\t[-metasave filename]
\t[-triggerBlockReport ${BLOCK_REPORT}]
\t[-listOpenFiles ${OPEN_FILES}]
\t[-help [cmd]]
`;

/** Without the last line end, as all of these texts. A command that there is not has the whole usage. */
export function usageOf(name: string): string {
  const command = COMMANDS[knownName(name) ?? ''];
  if (command !== undefined) return `Usage: hdfs dfsadmin ${command.usage}`;
  return (
    'Usage: hdfs dfsadmin\nNote: Administrative commands can only be run as the HDFS superuser.\n' +
    `${SUMMARY}\n${GENERIC_USAGE}`.replace(/\n$/, '')
  );
}

/** As COMMANDS has it; undefined if it has not. */
export function knownName(name: string): string | undefined {
  if (Object.hasOwn(COMMANDS, name)) return name;
  return Object.keys(COMMANDS).find(
    (known) => COMMANDS[known]!.anyCase === true && known.toLowerCase() === name.toLowerCase(),
  );
}

/** Those that DFSAdmin learned later than the others. */
const HELP_IN_ANY_CASE: readonly string[] = [
  'allowSnapshot',
  'disallowSnapshot',
  'shutdownDatanode',
  'evictWriters',
  'getDatanodeInfo',
  'triggerBlockReport',
  'listOpenFiles',
];

/** Of one command, its name without a dash; of all where there is none such. */
export function helpOf(name: string): string {
  if (Object.hasOwn(HELP, name)) return HELP[name]!;
  const meant = HELP_IN_ANY_CASE.find((known) => known.toLowerCase() === name.toLowerCase());
  if (meant !== undefined) return HELP[meant]!;
  // Hadoop has forgotten one of them here.
  const all = Object.entries(HELP).flatMap(([command, text]) => (command === 'getVolumeReport' ? [] : [text]));
  return [
    'hdfs dfsadmin performs DFS administrative commands.',
    'Note: Administrative commands can only be run with superuser permission.',
    'The full syntax is: ',
    '',
    'hdfs dfsadmin',
    SUMMARY,
    ...all,
    '',
    GENERIC_USAGE.replace(/\n$/, ''),
  ].join('\n');
}
