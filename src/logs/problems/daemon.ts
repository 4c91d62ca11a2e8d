/** Why any Hadoop daemon, or a DataNode in particular, does not start or keep running. */
import type { KnownProblem } from './known-problem.js';

const BIND_DETAILS = ['binding to [{peer}', 'Port in use: {peer}', 'bind to {peer}', 'to address {peer}'];
const REJECTED = { cause: 'datanode-rejected', by: 'DataNode', until: ['registered', 'data-node-joined'] } as const;
const INVALID_VALUE = {
  cause: 'invalid-configuration',
  variant: 'value',
  text: ['Invalid value configured for {name}', 'NumberFormatException: For input string'],
  summary: '[{name}|a configuration key] has a value that this release does not accept[: {reason}]',
} as const;

export const DAEMON_PROBLEMS: readonly KnownProblem[] = [
  // Ports
  {
    cause: 'address-not-local',
    text: ['Cannot assign requested address', "Can't assign requested address", '无法指定被请求的地址'],
    details: BIND_DETAILS,
    requires: /bind|Port in use/i,
    summary: 'the address[ {peer}] that it is configured to listen on does not belong to this host',
  },
  {
    cause: 'port-in-use',
    variant: 'admin-server',
    text: ['Unable to start AdminServer', 'Problem starting AdminServer on address'],
    details: [', port {port}'],
    requires: /BindException|already in use|Failed to bind/,
    roots: /already in use|Failed to bind|地址已在使用/,
    by: 'ZooKeeper server',
    summary: 'the port[ {port}] of its AdminServer is already in use',
  },
  {
    cause: 'port-in-use',
    text: ['Address already in use', ': 地址已在使用'],
    details: BIND_DETAILS,
    summary: 'a port that it needs[ ({peer})] is already in use',
  },
  {
    cause: 'port-in-use',
    variant: 'or-not-local',
    text: ['BindException: Port in use', 'Problem binding to ['],
    details: BIND_DETAILS,
    roots: /BindException(?!.*(?:already in use|assign requested|地址))/,
    secondary: true,
    summary: 'it could not listen on [{peer}|its address]. Hadoop says "Port in use" also if the address is not local',
  },
  {
    cause: 'already-running',
    text: ['running as process {count}'],
    summary: 'the start script found process {count} in its pid file, and started nothing',
  },

  // Directories
  {
    cause: 'storage-unusable',
    variant: 'locked',
    text: ['Cannot lock storage {path}', 'has already locked the storage directory'],
    roots: /OverlappingFileLockException/,
    summary: 'another process has locked its storage directory[ {path}]',
  },
  {
    cause: 'invalid-configuration',
    variant: 'journal-directory',
    text: ["Journal dir '{path}' should be an absolute path"],
    by: 'JournalNode',
    summary: 'dfs.journalnode.edits.dir is {path}, but must be an absolute path without a scheme',
  },
  {
    cause: 'storage-unusable',
    variant: 'permission',
    text: [
      'FileNotFoundException: {path} (Permission denied)',
      'FileNotFoundException: {path} (权限不够)',
      'AccessDeniedException: {path}',
      'Cannot remove current directory: {path}',
      'Cannot create directory {path}',
      'Cannot create directory: {path}',
      'DiskErrorException: Not a directory: {path}',
      'Directory is not readable: {path}',
      'Directory is not writable: {path}',
      'Directory is not executable: {path}',
      'Cannot access storage directory {path}',
      'EPERM: Operation not permitted',
      'changing permissions of',
    ],
    // HDFS itself refuses a mkdir in safe mode with one of these texts.
    requires: /^(?!.*Cannot create directory[^\n]*\n?[^\n]*safe ?mode)/is,
    summary: 'it could not create or access [{path}|a local file]',
    relayed: true,
  },
  {
    cause: 'storage-unusable',
    variant: 'missing',
    text: [
      'Directory {path} is in an inconsistent state: storage directory does not exist',
      'is in an inconsistent state: storage directory does not exist',
      'All specified directories are not accessible or do not exist',
    ],
    details: ['Directory {path} is in'],
    by: 'NameNode',
    summary: 'its storage directory[ {path}] does not exist or is not accessible',
    relayed: true,
  },
  {
    cause: 'storage-unusable',
    variant: 'failed',
    text: ['Error reported on storage directory', 'Error during write properties to the VERSION file'],
    details: ['root= {path}'],
    by: 'NameNode',
    roots: /Read-only file system|Input\/output error/,
    secondary: true,
    summary: 'a write to a storage directory[ ({path})] failed[: {reason}]',
  },

  // DataNodes
  {
    ...REJECTED,
    variant: 'cluster-id',
    text: [
      'Incompatible clusterIDs',
      'Incompatible namespaceIDs',
      'Incompatible blockpoolIDs',
      'Cluster IDs not matched: dn cid={ours} but ns cid={theirs}',
    ],
    details: ['namenode {word} = {theirs}; datanode {name} = {ours}'],
    summary: 'its data directory has a different id[ ({ours})] than the NameNode[ ({theirs})]',
  },
  {
    cause: 'config-drift',
    variant: 'namespace',
    text: ['mismatch: previously connected to {_}ID {ours} but now connected to {_}ID {theirs}'],
    by: 'DataNode',
    summary: 'the NameNodes of one nameservice have different ids ({ours} and {theirs}), so each was formatted',
  },
  {
    ...REJECTED,
    variant: 'reverse-dns',
    text: ['denied communication with namenode because hostname cannot be resolved'],
    details: ['(ip={host}'],
    summary: 'the NameNode rejected a DataNode because its address[ {host}] has no host name',
  },
  {
    ...REJECTED,
    variant: 'copied',
    text: ['is attempting to report storage ID'],
    summary: 'the NameNode rejected a DataNode because another one has registered with its storage id',
  },
  {
    ...REJECTED,
    variant: 'not-included',
    text: ['Datanode denied communication with namenode'],
    summary: 'the NameNode did not allow a DataNode to register',
  },
  {
    cause: 'storage-unusable',
    variant: 'volumes',
    text: [
      'Too many failed volumes',
      'All specified directories are failed to load',
      'All specified directories have failed to load',
      'All directories in dfs.datanode.data.dir are invalid',
    ],
    by: 'DataNode',
    secondary: true,
    summary: 'too many of its data directories could not be used',
  },
  {
    cause: 'storage-unusable',
    variant: 'inconsistent',
    text: ['Directory {path} is in an inconsistent state: {argument}'],
    summary: 'its storage directory {path} is inconsistent: {argument}',
    relayed: true,
  },

  // Configuration files
  {
    cause: 'invalid-configuration',
    variant: 'xml',
    text: ['error parsing conf {path}', 'com.ctc.wstx.exc.Wstx', 'org.xml.sax.SAXParseException'],
    roots: /CharConversionException|MalformedByteSequence/,
    summary: '[{path}|a configuration file] could not be parsed as XML[: {reason}]',
  },
  {
    cause: 'invalid-configuration',
    variant: 'default-fs',
    text: ['Invalid URI for NameNode address'],
    summary: 'fs.defaultFS is not an hdfs:// URI with a host or nameservice',
  },
  {
    cause: 'invalid-configuration',
    variant: 'address',
    text: ['Does not contain a valid host:port authority: {argument}'],
    summary: 'an address in its configuration is not valid: {argument}',
  },
  {
    cause: 'invalid-configuration',
    variant: 'uri',
    text: ['URI has an authority component', 'URI has no authority', 'Syntax error in URI', 'Undefined scheme for'],
    roots: /URISyntaxException/,
    harmless: true,
    summary: 'a URI in its configuration is malformed[: {reason}]',
  },
  {
    cause: 'invalid-configuration',
    variant: 'cache-fraction',
    text: ['Cache config dfs.journalnode.edit-cache-size.fraction is set at'],
    by: 'JournalNode',
    summary: "a JournalNode's dfs.journalnode.edit-cache-size.fraction is not between 0 and 1",
  },
  {
    cause: 'invalid-configuration',
    variant: 'zkfc-tls',
    text: ['parameter is empty for the ZooKeeper client connection'],
    by: 'ZKFC',
    summary: 'it is configured to use TLS with ZooKeeper, but its key store or trust store is incomplete',
  },
  {
    ...INVALID_VALUE,
    requires: /For input string: "\d+(?:[nmu]?s|[mhd])".*conf\.Configuration\.get/s,
    condition: 'invalid-configuration/time-unit',
  },
  { ...INVALID_VALUE, requires: /Invalid value|conf\.Configuration\.get/ },

  // The host
  {
    cause: 'resource-limit',
    variant: 'process',
    text: ['Too many open files', 'unable to create new native thread', 'unable to create native thread'],
    summary: 'it reached a limit on open files or threads[: {reason}]',
    relayed: true,
  },
  {
    cause: 'resource-limit',
    variant: 'rpc-size',
    text: ['Requested data length {count} is longer than maximum configured RPC length'],
    summary: 'it rejected an RPC of {count} bytes as too long',
    relayed: true,
  },
  {
    cause: 'out-of-memory',
    variant: 'host',
    text: ['insufficient memory for the Java Runtime Environment', 'Could not reserve enough space for'],
    summary: 'the host could not provide the memory that the JVM asked for',
  },
  {
    cause: 'version-mismatch',
    variant: 'software',
    text: ['IncorrectVersionException', 'Server IPC version {count} cannot communicate with client version'],
    summary: 'the two sides run incompatible Hadoop releases',
  },
  {
    cause: 'installation',
    variant: 'classes',
    text: [
      'java.lang.NoClassDefFoundError',
      'java.lang.ClassNotFoundException',
      'java.lang.NoSuchMethodError',
      'java.lang.UnsupportedClassVersionError',
      'InaccessibleObjectException',
      'Could not find or load main class {argument}',
      '找不到或无法加载主类',
    ],
    harmless: true,
    summary: 'its class path or Java release does not match its code[: {reason}][: {argument} was not found]',
    relayed: true,
  },
  {
    cause: 'installation',
    variant: 'native-library',
    text: ['java.lang.UnsatisfiedLinkError'],
    harmless: true,
    summary: 'a native library is missing or does not match its code[: {reason}]',
  },
  {
    cause: 'installation',
    variant: 'script',
    text: ['{path}: No such file or directory', '{path}: command not found'],
    requires: /^(?:[\w./-]+: line \d+|-?bash|sed): /,
    frequent: true,
    summary: 'a script did not find {path}',
  },
  {
    cause: 'installation',
    variant: 'environment',
    text: ['JAVA_HOME is not set', 'but there is no {name} defined. Aborting operation'],
    summary: '[{name}|JAVA_HOME] is not set',
  },
];
