/** The command line of a role's JVM, and the shell script that runs it (jvm-process.ts starts the script). */
import { delimiter, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { shellWord } from '../../../base/shell-word.js';
import type { Lab, PlannedRole } from '../../plan/plan.js';
import { jvmDir, logFile, setupLogFile, stateDir } from '../../state/state-dir.js';
import type { Program } from '../runtime.js';

const HDFS = 'org.apache.hadoop.hdfs';

/** The heap starts small and grows up to `heapMb` only if the data needs it. */
const DAEMONS: Readonly<Record<PlannedRole['kind'], { readonly main: string; readonly heapMb: number }>> = {
  zookeeper: { main: 'org.apache.zookeeper.server.quorum.QuorumPeerMain', heapMb: 512 },
  journalnode: { main: `${HDFS}.qjournal.server.JournalNode`, heapMb: 256 },
  namenode: { main: `${HDFS}.server.namenode.NameNode`, heapMb: 1024 },
  zkfc: { main: `${HDFS}.tools.DFSZKFailoverController`, heapMb: 128 },
  datanode: { main: `${HDFS}.server.datanode.DataNode`, heapMb: 256 },
  kdc: { main: 'halab.Kdc', heapMb: 128 },
};

/** Many JVMs share a few cores, so they trade peak throughput for a quick start and little memory. */
export const TUNING = [
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-Xms16m',
  // Performance data would go to /tmp/hsperfdata_USER, outside the lab.
  '-XX:-UsePerfData',
  '-Xlog:disable',
];

/** Java takes the encoding of file names from the locale. */
export const JVM_LOCALE = process.platform === 'darwin' ? 'en_US.UTF-8' : 'C.UTF-8';

export const propertyOptions = (properties: Readonly<Record<string, string | number>>): readonly string[] =>
  Object.entries(properties).map(([name, value]) => `-D${name}=${value}`);

/** It needs the release's jars on its class path. A lab replaces the executable with the Java that it has checked. */
export function jvmProgram(kind: PlannedRole['kind']): Program {
  // Hadoop 3.3's WebHDFS needs it.
  const opens = kind === 'zookeeper' ? [] : ['--add-opens=java.base/java.lang=ALL-UNNAMED'];
  return {
    executable: 'java',
    flags: [...TUNING, `-Xmx${DAEMONS[kind].heapMb}m`, ...opens],
    entry: [DAEMONS[kind].main],
  };
}

/** The options of every JVM of a role, apart from its class path and its class data archive. */
export function jvmArguments(lab: Lab, role: PlannedRole): readonly string[] {
  const directory = jvmDir(lab.dir, role.host, role.id);
  const properties = {
    'java.io.tmpdir': join(directory, 'tmp'),
    'user.home': directory,
    'java.net.preferIPv4Stack': 'true',
    'jdk.net.hosts.file': join(directory, 'hosts'),
    'java.security.properties': join(directory, 'java.security'),
    'zookeeper.sasl.client': 'false',
    // Relative, because logback interprets parentheses and percent signs in a path.
    'halab.log': relative(directory, logFile(lab.dir, role.id)),
    'log4j.configuration': pathToFileURL(join(directory, 'log4j.properties')).href,
    ...(role.kind === 'zookeeper'
      ? { 'logback.configurationFile': join(directory, 'logback.xml') }
      : {
          'hadoop.home.dir': directory,
          'hadoop.log.dir': stateDir(lab.dir).logsDir,
        }),
  };
  return [...jvmProgram(role.kind).flags, ...propertyOptions(properties)];
}

export interface JvmCommand {
  readonly java: string;
  readonly jars: readonly string[];
  readonly options: readonly string[];
}

/** A lab formats its own directories even if the user's files forbid formatting. */
const MAY_FORMAT = '-Ddfs.namenode.support.allow.format=true';

/** What a NameNode's script runs before the daemon, for each word of process/gate.ts. */
const SETUP = [
  `format) setup ${MAY_FORMAT} -format -nonInteractive \${HALAB_CLUSTER_ID:+-clusterid "$HALAB_CLUSTER_ID"} ;;`,
  'adopt) setup -initializeSharedEdits -force -nonInteractive ;;',
  `bootstrap) setup ${MAY_FORMAT} -bootstrapStandby -force -nonInteractive ;;`,
];

/** The script becomes the JVM by `exec`, so a role has one pid from its gate to its end. */
export function startScript(lab: Lab, role: PlannedRole, { java, jars, options }: JvmCommand): string {
  const directory = jvmDir(lab.dir, role.host, role.id);
  const log = shellWord(setupLogFile(lab.dir, role.id));
  const config = role.kind === 'zookeeper' ? [join(directory, 'zoo.cfg')] : [];
  const words = [...options, ...jvmProgram(role.kind).entry, ...config].map(shellWord).join(' \\\n    ');
  return `# Starts ${role.id}. halab writes this directory again before each start, so changes are lost.
cd ${shellWord(directory)} || exit
export CLASSPATH=${shellWord([...jars, directory].join(delimiter))}
logging=
run() {
  exec ${shellWord(java)} $logging ${words} "$@"
}
setup() {
  (run "$@") </dev/null >${log} 2>&1 && return
  status=$?
  cat ${log}
  exit $status
}
if [ -n "$HALAB_GATE" ]; then
  read -r word || exit
  exec </dev/null
  case $word in
    ${role.kind === 'namenode' ? SETUP.join('\n    ') : '*) ;;'}
  esac
fi
if [ -n "$HALAB_DAEMON" ]; then logging=-Dhalab.appender=file; fi
run "$@"
`;
}
