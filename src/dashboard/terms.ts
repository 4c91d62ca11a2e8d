/** The one table of the dashboard's terms. It drives the help page, and the glossary has each meaning. */
import type { Screen } from './state.js';

export interface Term {
  /** As a screen writes it. */
  readonly label: string;
  /** Finds it, in all its forms, in the text of a screen. */
  readonly pattern: RegExp;
  readonly screens: readonly Screen[];
  /** One sentence. Up to 65 characters take one row of 80 columns. */
  readonly meaning: string;
}

/** `words` is a regular expression for whole words, in any case. */
const term = (label: string, words: string, screens: readonly Screen[], meaning: string): Term => ({
  label,
  pattern: new RegExp(`(?<![a-z\\d])(?:${words})(?![a-z\\d])`, 'i'),
  screens,
  meaning,
});

/** In the order of the help page: a term comes after those that its meaning uses, where that is possible. */
export const TERMS: readonly Term[] = [
  term(
    'm1',
    'm\\d+|hosts?',
    ['Overview', 'ZooKeeper', 'Journal', 'ZKFC', 'Znodes'],
    'A host is one machine of the cluster.',
  ),
  term(
    'nn1',
    'nn\\d*|NameNodes?',
    ['Overview', 'Journal', 'ZKFC', 'Znodes', 'Logs', 'Outages', 'Endpoints', 'Readiness'],
    "A NameNode keeps the file system's directories and file names.",
  ),
  term(
    'active',
    'active',
    ['Overview', 'Journal', 'ZKFC', 'Readiness', 'Outages'],
    'The active NameNode is the one that serves clients.',
  ),
  term(
    'standby',
    'standbys?',
    ['Overview', 'Journal', 'ZKFC', 'Readiness', 'Outages'],
    'A standby NameNode follows the active, ready to take over.',
  ),
  term(
    'failover',
    'failovers?|failing over|take over',
    ['Overview', 'ZKFC', 'Readiness', 'Outages'],
    'In a failover, a standby becomes the active NameNode.',
  ),
  term('Readiness', 'readiness', ['Overview'], 'Readiness says whether a failover would work now.'),
  term(
    'zkfc1',
    'zkfc\\d*|controllers',
    ['Overview', 'ZooKeeper', 'ZKFC', 'Znodes', 'Logs', 'Endpoints', 'Readiness', 'Outages'],
    "A ZKFC checks one NameNode's health and competes for the lock.",
  ),
  term(
    'lock',
    'lock|ActiveStandbyElectorLock',
    ['Overview', 'ZooKeeper', 'ZKFC', 'Znodes', 'Readiness', 'Outages'],
    'The ZKFC that holds the lock makes its NameNode the active one.',
  ),
  term(
    'breadcrumb',
    'breadcrumb|ActiveBreadCrumb',
    ['Overview', 'ZKFC', 'Znodes', 'Readiness'],
    'The breadcrumb names the last active, which the next must stop.',
  ),
  term(
    'edit',
    'edits?',
    ['Overview', 'Readiness', 'Outages', 'Journal'],
    'An edit is one change to the file system, such as a new file.',
  ),
  term(
    'tx, txid',
    'tx|txids?',
    ['Overview', 'Journal'],
    'Txids number the edits, and a role shows the last one it has.',
  ),
  term(
    'jn1',
    'jn\\d*|Journal(Nodes?)?',
    ['Overview', 'Journal', 'Logs', 'Endpoints', 'Readiness', 'Outages'],
    'JournalNodes store the edits; a majority must have each one.',
  ),
  term(
    'segment',
    'segments?',
    ['Overview', 'Journal', 'Readiness'],
    'A segment is a file of edits, finalized when the next one begins.',
  ),
  term(
    'JN epoch',
    'JN ep(och)?|epochs?',
    ['Overview', 'Journal'],
    'Each new active gets a higher epoch, which locks out the old one.',
  ),
  term(
    'zk1',
    'zk\\d*|ZooKeeper',
    ['Overview', 'ZooKeeper', 'Znodes', 'Logs', 'Endpoints', 'Readiness', 'Outages', 'ZKFC'],
    'ZooKeeper servers store the lock and the breadcrumb.',
  ),
  term(
    'leader',
    'leader|leads|followers?|follows',
    ['Overview', 'ZooKeeper', 'Readiness', 'Znodes'],
    'ZooKeeper servers elect one leader, and the others are followers.',
  ),
  term(
    'ZK epoch',
    'ZK ep(och)?|epoch',
    ['Overview', 'ZooKeeper'],
    'ZooKeeper numbers its leaders by epochs, unrelated to JN epochs.',
  ),
  term(
    'dn1',
    'dn\\d*|DataNodes?',
    ['Overview', 'Logs', 'Readiness'],
    'A DataNode stores the contents of files, in blocks.',
  ),
  term('in service', 'in service', ['Overview'], 'A DataNode is in service if it is live and not being retired.'),
  term('looking', 'looking', ['Overview', 'ZooKeeper'], 'A ZooKeeper server is looking while it has no leader.'),
  term('timers', 'timers', ['Overview'], 'Timers are normal (the profile production) or shortened (fast).'),
  term(
    'lag',
    'lags?|(?<=\\d )ok',
    ['Overview', 'Journal'],
    'A role lags if it lacks edits; ok or ✓ marks a normal lag.',
  ),
  term('writer', 'writer|writes', ['Overview', 'Outages'], "The dashboard's writer is a client that measures outages."),
  term('seed', 'seed', ['Overview'], 'The seed determines every delay, so a simulation can be repeated.'),
  term(
    'fault',
    'faults?',
    ['Overview', 'Outages', 'Readiness'],
    'A fault is a failure that you inject, and heal ends it.',
  ),
  term('outage', 'outages?', ['Overview', 'Outages'], 'An outage is a time in which no write was acknowledged.'),
  term(
    'quorum',
    'quorum|majority',
    ['Overview', 'Journal', 'Readiness', 'ZooKeeper'],
    'A quorum is enough servers to decide, normally a majority.',
  ),
  term('safe mode', 'safe( mode)?', ['Overview', 'Readiness', 'Outages'], 'A NameNode in safe mode refuses writes.'),
  term('stale', 'stale', ['Overview'], 'A stale NameNode was replaced, but still claims to be active.'),
  term(
    'observer',
    'observers?',
    ['Overview', 'Journal', 'ZKFC'],
    'An observer is a standby that serves reads, or a ZooKeeper server that does not vote.',
  ),
  term(
    'detect',
    'detect',
    ['Overview', 'Readiness', 'Outages'],
    'In the phase detect, a ZKFC notices that its NameNode has failed.',
  ),
  term(
    'expire',
    'expire',
    ['Overview', 'Outages', 'Readiness'],
    "In the phase expire, ZooKeeper deletes the old active's lock.",
  ),
  term('elect', 'elect', ['Overview', 'Readiness', 'Outages'], "In the phase elect, a standby's ZKFC takes the lock."),
  term(
    'fence',
    'fenced?|fencing',
    ['Overview', 'ZKFC', 'Readiness', 'Outages'],
    'Fencing makes sure that the old active no longer serves.',
  ),
  term(
    'recover',
    'recover|recovery',
    ['Overview', 'Journal', 'Readiness', 'Outages'],
    "In a recovery, the JournalNodes agree on the old active's last edit.",
  ),
  term(
    'catch up',
    'catch up',
    ['Overview', 'Readiness', 'Outages'],
    'To catch up, the new active applies the edits that it lacks.',
  ),
  term(
    'serve',
    'serve',
    ['Overview', 'Readiness', 'Outages'],
    'The phase serve ends with the first write that is acknowledged.',
  ),
  term(
    'demote',
    'demote',
    ['Overview', 'Outages', 'Readiness'],
    'In the phase demote, the active becomes a standby on request.',
  ),
  term(
    'release',
    'release',
    ['Overview', 'Outages', 'Readiness'],
    "In the phase release, the old active's ZKFC gives up the lock.",
  ),
  term(
    'announce',
    'announce',
    ['Overview', 'Outages', 'Readiness'],
    "In the phase announce, the new active's ZKFC writes its breadcrumb.",
  ),
  term(
    'leave',
    'leave',
    ['Overview', 'Outages', 'Readiness'],
    'In the phase leave, a ZKFC leaves the election although no check failed.',
  ),

  term(
    'nameservice',
    'nameservices?|hdfs-cluster',
    ['Journal', 'ZKFC', 'Znodes'],
    'A nameservice, such as hdfs-cluster, is one file system with its NameNodes.',
  ),
  term('ACCEPTED', 'accepted', ['ZooKeeper'], 'The accepted epoch is the highest that a server has agreed to.'),
  term('CURRENT', 'current', ['ZooKeeper'], 'The current epoch is that of the leader it last synchronized with.'),
  term('zxid', 'zxid|counter', ['ZooKeeper'], "A zxid numbers a ZooKeeper change: the leader's epoch and a counter."),
  term(
    'SYNC',
    'sync|synchronized|DIFF|TRUNC|SNAP',
    ['ZooKeeper'],
    'A leader synchronizes a follower by sending missing changes (DIFF), removing extra ones (TRUNC) or sending a ' +
      'snapshot (SNAP).',
  ),
  term(
    'ROUND, VOTES',
    'election|round|votes',
    ['ZooKeeper'],
    'In each round of a leader election, the servers move their votes to the one with the newest data, and then the ' +
      'highest id.',
  ),
  term(
    'session',
    'sessions?|timeout|time left',
    ['ZooKeeper', 'ZKFC', 'Readiness'],
    "A session is a client's registration with ZooKeeper, which expires if the client is silent for its timeout.",
  ),
  term('znode', 'znodes?', ['ZKFC', 'Znodes'], "A znode is a node in ZooKeeper's tree of small data items."),
  term(
    'ephemeral',
    'ephemeral|persistent|owner',
    ['ZooKeeper', 'ZKFC', 'Znodes'],
    "An ephemeral znode ends with its owner's session, and a persistent one stays.",
  ),
  term('VER', 'ver', ['Znodes'], "A znode's version counts the changes to its data."),
  term(
    'CZXID, MZXID',
    '[cm]zxid',
    ['Znodes'],
    "A znode's czxid is the change that created it, and its mzxid the last that modified it.",
  ),
  term('hadoop-ha', 'hadoop-ha', ['Znodes'], 'The znode hadoop-ha has a child for each nameservice.'),
  term(
    'config, quota',
    'config|quota',
    ['Znodes'],
    "The znodes config and quota hold ZooKeeper's own list of servers and its limits.",
  ),

  term('PROMISED', 'promised', ['Journal'], 'A JournalNode rejects a NameNode whose epoch is below its promised one.'),
  term(
    'WRITER',
    'writers?',
    ['Journal'],
    "A JournalNode's writer epoch is that of the last NameNode to start a segment.",
  ),
  term('COMMITTED', 'committed', ['Journal'], 'An edit is committed once a quorum of JournalNodes has it on disk.'),
  term(
    'finalized',
    'finalized|in progress',
    ['Journal'],
    'A segment is in progress while the active writes it, and then finalized.',
  ),
  term('tails', 'tails|applied', ['Journal'], 'A standby tails the journal: it reads new edits and applies them.'),
  term('checkpoint', 'checkpoint', ['Journal'], 'A checkpoint is a new image of the namespace, which a standby saves.'),

  term(
    'HEALTH',
    'health|healthy|unhealthy',
    ['ZKFC', 'Readiness'],
    "Health is the result of a ZKFC's latest check of its NameNode.",
  ),
  term(
    'ELECTOR',
    'elector|election',
    ['ZKFC', 'Readiness'],
    "A ZKFC's elector competes for the lock while its NameNode is healthy.",
  ),
  term('NEUTRAL', 'neutral', ['ZKFC'], 'A neutral ZKFC has lost ZooKeeper, and leaves its NameNode as it is.'),

  term('role', 'roles?', ['Logs', 'Endpoints'], 'A role is one process of the cluster, such as nn1.'),
  term(
    'level',
    'level|DEBUG|INFO|WARN|ERROR',
    ['Logs'],
    "A log line's level is DEBUG, INFO, WARN or ERROR, the most severe.",
  ),
  term('following', 'following', ['Logs'], 'While the Logs view is following, it scrolls to each new line.'),
  term('drill', 'drills?', ['Drills'], 'A drill injects faults into a cluster and checks the outcome.'),
  term('recording', 'recordings?', ['Drills'], 'A recording holds the events of a run, so that it can be replayed.'),
  term('lab', 'lab', ['Drills'], 'A lab is one cluster on this machine: a directory and its processes.'),
  term('TRANSITION', 'transition', ['Outages'], 'A transition names the active NameNode before and after an outage.'),
  term('CAUSES', 'causes?', ['Outages'], 'The causes are what stopped the writes, and then what prolonged that.'),
  term('~', '(?<=\\s)~[\\d.]+', ['Outages'], 'A duration with ~ was derived from events, not measured by a writer.'),
  term('READS', 'reads', ['Endpoints'], 'An endpoint is an address of a real cluster, which halab only reads.'),
  term('finding', 'findings?', ['Readiness'], 'A finding is a problem that would stop or delay a failover.'),
  term(
    'requirement',
    'requirements?',
    ['Readiness'],
    'A requirement is a condition of a failover, and is met if its indented parts are.',
  ),
];

const isOfOverview = ({ screens }: Term): number => Number(screens.includes('Overview'));

/** Those that the overview lacks come first, because the user has seen the overview already. */
export const termsOf = (screen: Screen): readonly Term[] =>
  TERMS.filter(({ screens }) => screens.includes(screen)).sort((a, b) => isOfOverview(a) - isOfOverview(b));
