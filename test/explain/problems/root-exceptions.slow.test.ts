/** Wraps every exception of the table in other messages and other daemons' logs. The class must follow the root. */
import { expect, test } from 'vitest';
import { diagnose } from '../../../src/explain/diagnose.js';
import { KNOWN_PROBLEMS } from '../../../src/logs/problems/table.js';
import { CALLS_JOURNAL_NODE } from '../../../src/logs/problems/known-problem.js';
import { isExtended } from '../../extent.js';

const SAMPLES = {
  ...{ peer: 'oak.test:9000', path: '/srv/data', session: '0x17' },
  ...{ _: '', argument: 'x', word: 'abc', name: 'abc' },
};
const filled = (text) =>
  text.replace(/\.Wstx$/, '.WstxParsingException').replace(/\{(\w+)\}/g, (_, name) => SAMPLES[name] ?? '17');

/** Text that satisfies the `requires` of some row. A new row that needs another fails the first test. */
const SUFFIXES = [
  '',
  ' (fencing)',
  ' while binding',
  ': Failed to bind',
  '. Something is broken!',
  ' for qjournal://oak.test',
  ' in a QuorumException',
  '; failing over to edit log b',
  ': Connection refused',
  ' (Mechanism level: Checksum failed)',
  ' (Mechanism level: Connection refused)',
  ' in IPCLoggerChannelMetrics',
  '. There are 0 datanode(s) running',
  '. There are 17 datanode(s) running and 17 node(s) are excluded',
  '. It was turned on manually',
  '. Resources are low on NN',
  '. In safe mode extension',
  '. Name node detected blocks with generation stamps in future',
  ' For input string: "30s"\n\tat org.apache.hadoop.conf.Configuration.getLong(Configuration.java:1)',
  '\n\tat a.SocketTimeoutException.syncWithLeader(Learner.java:1)',
];

const asException = (text) =>
  /^(?:[a-z]\w*\.){2,}[A-Z]/.test(text) ? text : `java.io.${/^\w+Exception/.test(text) ? '' : 'IOException: '}${text}`;

/** A shell's message begins its record, so nothing wraps it. */
const ROWS = KNOWN_PROBLEMS.filter(({ variant }) => variant !== 'script');
const EXCEPTIONS = ROWS.flatMap((row) =>
  row.text.map((wording, index) => ({
    row,
    isFirst: index === 0,
    text: SUFFIXES.map((suffix) => filled(wording) + suffix).find((text) => row.requires?.test(text) !== false),
    // Rows with one wording differ by whose disk or port it is.
    causes: ROWS.filter(({ text }) => text.includes(wording)).map(({ cause }) => cause),
  })),
);

const LOGGERS = {
  namenode: 'org.apache.hadoop.hdfs.server.namenode.NameNode',
  zkfc: 'org.apache.hadoop.hdfs.tools.DFSZKFailoverController',
  journalnode: 'org.apache.hadoop.hdfs.qjournal.server.JournalNode',
  zookeeper: 'org.apache.zookeeper.server.quorum.QuorumPeer',
  datanode: 'org.apache.hadoop.hdfs.server.datanode.DataNode',
  client: 'com.example.Loader',
};
const PROGRAMS = Object.keys(LOGGERS);

/** The gate tests one in so many pairs of rows. */
const GATE_STRIDE = 5;

const FRAME = '\tat a.b.Caller.call(Caller.java:1)';
const FORMS = [
  (message, root) => `${message}\n${asException(message) === message ? 'Caused by: ' : ''}${root}\n${FRAME}`,
  (message, root) => `It failed\n${asException(message)}\n${FRAME}\nCaused by: ${root}\n${FRAME}`,
  (message, root) => `${asException(message).split('\n')[0]}: ${root}`,
];

/** Messages that are not in the table, most of which an incident rule knows. */
const MESSAGES = [
  ['namenode', 'Failed to start namenode.'],
  ['namenode', 'Unknown error encountered while tailing edits. Shutting down standby NN.'],
  ['namenode', 'Error encountered requiring NN shutdown. Shutting down immediately.'],
  ['namenode', 'Error: flush failed for required journal (JournalAndStream(mgr=FileJournalManager(root=/e)))'],
  ['namenode', 'Error encountered requiring NN shutdown. Unable to construct journal'],
  ['zkfc', 'DFSZKFailOverController exiting due to earlier exception'],
  ...PROGRAMS.map((program) => [program, 'The operation failed']),
];

/** The causes of incidents that stand for a class of problems. Only low space puts a NameNode out of the election. */
const IN_INCIDENTS = {
  'edits-corrupt': 'journal-storage',
  'zk-unreachable': 'zk-session-lost',
  'safe-mode': 'disk-full',
};

function diagnosed(program, message) {
  const logger = LOGGERS[program];
  const file = `${program}.log`;
  const record = { file, line: 1, time: 1.7e12, level: 'ERROR', logger: logger.replace(/.*\./, ''), message };
  const log = {
    file,
    records: [record],
    first: record,
    last: record,
    resolutionMs: 1,
    loggers: new Map([[logger, 1]]),
  };
  const { problems, incidents, daemons } = diagnose([log]);
  // A claim that leaves the reason to its exception is not a diagnosis of it.
  const claims = incidents
    .flatMap((incident) => incident.claims)
    .filter(({ part, variant }) => part !== 'consequence' && variant !== 'aborted')
    .filter(({ name }) => name !== 'cannot-tell' && name !== 'promotion-failed');
  return {
    problems,
    isIncident: claims.length > 0,
    isClient: program === 'client' && daemons.length === 0 && !CALLS_JOURNAL_NODE.test(message),
    causes: [...new Set([...problems.flatMap(({ cause }) => cause ?? []), ...claims.map(({ name }) => name)])],
    remedies: [...problems, ...claims].flatMap(({ remedies }) => remedies),
  };
}

function failureOf(program, message, exception, form) {
  const text = form(message, asException(exception.text));
  const { causes, remedies, isIncident, isClient } = diagnosed(program, text);
  const expected = [...exception.causes, isIncident && IN_INCIDENTS[exception.row.cause]];
  // Advice for a client does not apply to a daemon, which then gets none.
  const isRight =
    (causes.length === 1 && expected.includes(causes[0])) ||
    (exception.row.client && !isClient && remedies.length === 0);
  return isRight ? [] : `${program}: ${JSON.stringify(text.replaceAll(`\n${FRAME}`, ''))} is ${causes.join('+')}`;
}

test('every wording has an example', () => {
  expect(EXCEPTIONS.filter(({ text }) => text === undefined).map(({ row }) => row.summary)).toEqual([]);
});

test('every exception keeps its class under the fatal messages of daemons, and in every log', () => {
  const failures = EXCEPTIONS.flatMap((exception, index) =>
    MESSAGES.flatMap(([program, message], other) =>
      failureOf(program, message, exception, FORMS[(index + other) % FORMS.length]),
    ),
  );
  expect(failures.join('\n')).toBe('');
});

test("every row keeps its class under every other row's message", () => {
  const firsts = EXCEPTIONS.filter(({ isFirst }) => isFirst);
  const pairs = firsts.flatMap((inner) => firsts.flatMap((outer) => (outer === inner ? [] : { inner, outer })));
  // A row can declare a root exception as its own, such as the missing class of a configured fencing method.
  const tested = pairs.filter(({ inner, outer }) => !outer.row.roots?.test(asException(inner.text)));
  const failures = tested.flatMap(({ inner, outer }, index) => {
    if (!isExtended && index % GATE_STRIDE !== 0) return [];
    const program = inner.row.client ? 'client' : PROGRAMS[index % PROGRAMS.length];
    return failureOf(program, outer.text, inner, FORMS[Math.floor(index / PROGRAMS.length) % FORMS.length]);
  });
  expect(failures.join('\n')).toBe('');
});

test('an unknown root exception is quoted whole, and gets no remedy under any message', () => {
  const root = `a.b.WidgetException: ${'the widget broke '.repeat(50)}at ash.test:7001`;
  const failures = EXCEPTIONS.filter(({ isFirst }) => isFirst).flatMap(({ row, text }) =>
    FORMS.flatMap((form) => {
      const { problems, remedies } = diagnosed(row.client ? 'client' : (row.only ?? 'namenode'), form(text, root));
      const isQuoted = problems.some(({ evidence }) => evidence[0].text.includes(root));
      return isQuoted && remedies.length === 0 ? [] : `${form(text, 'ROOT')}: ${isQuoted} ${remedies}`;
    }),
  );
  expect(failures.join('\n')).toBe('');
});
