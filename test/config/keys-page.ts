/**
 * src/KEYS.md, made of the tables of keys. `npx vitest run test/config -u` writes it.
 */
import { ID_KEYS, keysTried } from '../../src/config/hadoop/key-scopes.js';
import { keyTypeOf } from '../../src/config/hadoop/key-types.js';
import { HADOOP_KEYS } from '../../src/config/hadoop/keys.js';
import { KEY_STATES, ZOOKEEPER_KEYS, type KeyState } from '../../src/config/zookeeper/keys.js';

interface Row {
  readonly key: string;
  readonly state: KeyState;
  readonly note: string;
  /** How it is set; without it, in the file of its kind. */
  readonly set?: string;
}

interface Section {
  readonly title: string;
  readonly prose: string;
  readonly column?: string;
  readonly rows: readonly Row[];
}

const SECTIONS: readonly Section[] = [
  {
    title: 'ZooKeeper 3.8.4',
    prose: `zoo.cfg contains the keys of QuorumPeerConfig. Any other key in it becomes the system property
\`zookeeper.KEY\`. System properties can also be set with \`-D\` in \`SERVER_JVMFLAGS\` and \`JVMFLAGS\`, in the
environment or in \`zookeeper-env.sh\` and \`java.env\` next to zoo.cfg; zoo.cfg takes precedence. A few
properties have no \`zookeeper.\` prefix and can be set only with \`-D\`.`,
    rows: ZOOKEEPER_KEYS.map(({ key, where, state, note }) => ({
      key,
      state,
      note,
      set: where === 'both' ? 'zoo.cfg or -Dzookeeper.KEY' : where === 'property' ? '-DKEY' : 'zoo.cfg',
    })),
  },
  {
    title: 'Hadoop 3.3.6',
    prose: `Keys are read from core-site.xml, hdfs-site.xml, the command line (\`-D\`, \`-conf\`, \`-fs\`) and
hadoop-env.sh. The tables list every \`ha.\`, \`dfs.ha.\`, \`dfs.namenode.\`, \`dfs.journalnode.\`, \`dfs.qjournal.\`,
\`dfs.datanode.\`, \`dfs.blockreport.\` and \`ipc.\` key that the release declares, and other keys that are rejected.
\`halab up\` lists the ignored keys of your files in one line.

Variables that hadoop-env.sh exports are available as \`\${env.NAME}\`. Every \`-D\` in HADOOP_OPTS, HADOOP_CLIENT_OPTS
and the command's own HDFS_NAMENODE_OPTS, HDFS_DATANODE_OPTS, HDFS_ZKFC_OPTS or HDFS_JOURNALNODE_OPTS becomes a
system property. hadoop-metrics2.properties is ignored: metrics are served at /jmx and /prom, and are not sent to
sinks such as FileSink or GraphiteSink.`,
    column: 'Read as',
    rows: HADOOP_KEYS.map((row) => (row.state === 'works' ? { ...row, set: readingOf(row.key) } : row)),
  },
];

const INTRODUCTION = `# Configuration keys

This page lists the keys that ZooKeeper and Hadoop read, and how halab treats each. It is generated from the tables in
the source code.

- **Supported** keys behave as they do in ZooKeeper or Hadoop.
- **Rejected** keys enable a feature that halab lacks. A program that is given one reports it and does not start.
  Values that disable the feature (\`false\`, 0) are accepted. A lab (\`halab up\`) ignores rejected Hadoop keys with a
  warning, so the files of a Kerberos cluster work unchanged.
- **Ignored** keys are accepted but have no effect. A warning is logged if the value would change the behavior.

A key that is not listed is either unknown to Apache's programs too, or unrelated to high availability.

## How values are read

halab reads each Hadoop key with the suffixes, the type and the trimming of Apache's call for it. The column "Read as"
shows them. Suffixes are tried from left to right, and any other suffix has no effect.

| Type | Accepts |
|---|---|
| int, long | Decimal or \`0x\` hexadecimal digits, without a unit |
| size | Bytes, or a number with k, m, g, t, p or e |
| milliseconds, seconds | A number in that unit, or with ns, us, ms, s, m, h or d |
| whole-seconds | The same, truncated to seconds: \`1500ms\` is one second |
| boolean | \`true\` or \`false\` in any case. Any other value means the default |
| set | A comma-separated list, in which repeated items count once |
| untrimmed | Text that Hadoop takes with the white space around it |

halab keeps that white space too, except in ZooKeeper's quorum, ACLs and credentials, a JournalNode's addresses and
directory, and the topology script and table.

To fence another NameNode or call its ZKFC, a ZKFC looks for \`dfs.ha.fencing.methods\` and \`dfs.ha.zkfc.port\` under
\`.NS.OTHER\`, \`.NS\`, \`.NS.OWN\` and then the plain key. \`hdfs haadmin\` skips the third.

Java trims only ASCII white space and control characters. A no-break, full-width or zero-width character therefore stays
in a name or value, also in zoo.cfg. \`halab up\`, \`predict\` and \`check\` name it, with its file and line.
`;

const HEADINGS: Readonly<Record<KeyState, string>> = {
  works: 'Supported',
  refused: 'Rejected',
  'no meaning here': 'Ignored',
};

export function keysPage(): string {
  return [INTRODUCTION, ...SECTIONS.map(section)].join('\n');
}

function readingOf(key: string): string {
  const type = keyTypeOf(key);
  const suffixes = keysTried(key, 'NS', 'NN').map((each) => (each === key ? 'plain' : `\`${each.slice(key.length)}\``));
  const parts = [type === 'text' || type === 'number' ? undefined : type, ID_KEYS.includes(key) && suffixes.join(', ')];
  return parts.filter(Boolean).join('; ');
}

function section({ title, prose, column = 'Set in', rows }: Section): string {
  const parts = KEY_STATES.map((state) => {
    const sorted = rows.filter((row) => row.state === state).sort((a, b) => (a.key < b.key ? -1 : 1));
    const table = `| Key | ${column} | Notes |\n|---|---|---|\n${sorted.map(line).join('')}`;
    return `### ${HEADINGS[state]} (${sorted.length})\n\n${table}`;
  });
  return `## ${title}\n\n${prose}\n\n${parts.join('\n')}`;
}

function line({ key, set = '', note }: Row): string {
  const text = note.replace(/^[a-z]+(?= )/, (word) => word.charAt(0).toUpperCase() + word.slice(1));
  return `| \`${key}\` | ${set} | ${text.replaceAll('|', '\\|')} |\n`;
}
