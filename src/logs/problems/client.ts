/** The errors that HDFS clients and commands report. */
import { SAFE_MODE_REASONS } from './safe-mode.js';
import { type KnownProblem, NETWORK_FAILURE, textOf, WRONG_PORT } from './known-problem.js';

const NO_TARGETS = {
  cause: 'no-datanodes',
  text: ['could only be written to {_}There are {count} datanode(s) running', 'could only be replicated to'],
  details: ['There are {count} datanode', 'running and {word} node(s) are excluded'],
  harmless: true,
  until: ['data-node-joined'],
  summary: 'no DataNode could take a block[ ({count} running, {word} excluded)]',
  missingLogs: ["a DataNode's log"],
} as const;
const REFUSED_IN_SAFE_MODE = {
  cause: 'safe-mode',
  text: textOf('safe-mode-refusal'),
  harmless: true,
  frequent: true,
} as const;
const DENIED = {
  cause: 'access-denied',
  client: true,
  frequent: true,
  summary: 'HDFS denied access[ to the user {name}][: {reason}]',
} as const;

export const CLIENT_PROBLEMS: readonly KnownProblem[] = [
  {
    cause: 'client-misconfigured',
    variant: 'proxy-provider',
    text: [
      "Couldn't create proxy provider",
      'Could not load failover proxy provider class',
      'Could not find any configured addresses for URI',
    ],
    roots: /ClassNotFoundException/,
    summary: 'it could not set up failover for the nameservice[: {reason}]',
  },
  {
    cause: 'client-misconfigured',
    variant: 'uri',
    text: ['is a logical (HA) namenode and does not use port information', 'Incomplete HDFS URI, no host'],
    summary: 'its HDFS URI is not valid[: {reason}]',
  },
  {
    cause: 'client-misconfigured',
    variant: 'file-system',
    text: ['Wrong FS: {path}, expected: {argument}', 'No FileSystem for scheme'],
    client: true,
    summary: 'the path does not belong to a file system that it is configured for[: {reason}]',
  },
  {
    cause: 'client-misconfigured',
    variant: 'port',
    text: WRONG_PORT,
    requires: /^(?!.*(?:FSImage|EditLog))|RPC response/s,
    harmless: true,
    summary: 'the reply did not come from the RPC service that it expected, or was too large',
  },
  {
    ...NO_TARGETS,
    variant: 'none-live',
    requires: /There are 0 datanode/,
  },
  {
    ...NO_TARGETS,
    variant: 'excluded',
    requires: /There are (\d+) datanode\(s\) running and \1 node/,
  },
  {
    ...NO_TARGETS,
  },
  {
    cause: 'no-datanodes',
    variant: 'pipeline',
    text: ['Failed to replace a bad datanode on the existing pipeline', 'are bad. Aborting'],
    client: true,
    summary: 'the DataNodes of its write pipeline failed, and none could replace them',
    missingLogs: ["a DataNode's log"],
  },
  {
    cause: 'no-datanodes',
    variant: 'unreported',
    text: ['Unable to close file because the last block'],
    client: true,
    summary: 'it could not close a file, because too few DataNodes had reported its last block to the NameNode',
    missingLogs: ["a DataNode's log"],
  },
  {
    cause: 'missing-blocks',
    text: ['BlockMissingException', 'Could not obtain block:'],
    client: true,
    summary: 'no DataNode delivered a block',
  },
  ...SAFE_MODE_REASONS.map(({ variant, stated, text }) => ({
    ...REFUSED_IN_SAFE_MODE,
    variant,
    requires: stated,
    summary: `the NameNode refused a write: it is in safe mode ${text}`,
  })),
  {
    ...REFUSED_IN_SAFE_MODE,
    details: ['blocks {_} needs additional {count} blocks'],
    summary: 'the NameNode refused a write because it is in safe mode[, with {count} blocks still unreported]',
  },
  {
    ...DENIED,
    text: ['Permission denied: user={name}', 'Access denied for user {name}'],
  },
  {
    ...DENIED,
    variant: 'proxy-user',
    text: ['User: {name} is not allowed to impersonate'],
  },
  {
    ...DENIED,
    variant: 'service-acl',
    text: ['is not authorized for protocol'],
  },
  {
    cause: 'lease-conflict',
    text: ['AlreadyBeingCreatedException', 'LeaseExpiredException', 'Cannot obtain block length for'],
    client: true,
    frequent: true,
    summary: 'the file is open by another writer, or its own lease has ended[: {reason}]',
  },
  {
    cause: 'namenode-unreachable',
    variant: 'datanode',
    text: ['Problem connecting to server: {peer}'],
    roots: NETWORK_FAILURE,
    by: 'DataNode',
    harmless: true,
    until: ['registered', 'service-failed'],
    summary: 'it could not connect to the NameNode at {peer}',
    missingLogs: ["that NameNode's log"],
  },
];

/** Any RPC can fail like this. */
export const CLIENT_SYMPTOMS: readonly KnownProblem[] = [
  {
    cause: 'client-misconfigured',
    variant: 'standby',
    text: ['is not supported in state standby'],
    requires: /^(?!.*(?:Trying to fail ?over|failover attempts))/s,
    client: true,
    frequent: true,
    secondary: true,
    summary: 'its request reached a standby NameNode. Either it names one NameNode, or none was active',
  },
  {
    cause: 'namenode-unreachable',
    text: ['to {peer} failed on connection exception', 'to {peer} failed on socket timeout exception'],
    requires: /^(?!.*(?:Trying to fail ?over|:8485|:80(?:19|3[0-3])\b))/s,
    roots: NETWORK_FAILURE,
    client: true,
    frequent: true,
    secondary: true,
    summary: 'its call to {peer} failed[ ({failure})]',
    missingLogs: ["that NameNode's log"],
  },
];
