/** Compares what happened on halab with Apache's result, and what `check` says with the mistake that was made. */
import { HOSTS } from '../../../src/learn/live/lesson.js';

const PHRASE_WORDS = 6;

/** The words of a text, without the numbers, paths, names and punctuation that differ between two runs. */
const wordsOf = (text) =>
  text
    .split(/\s+/)
    .filter((word) => !/[\d/*=<]/.test(word))
    .flatMap((word) => word.toLowerCase().match(/[a-z]+/g) ?? [])
    .join(' ');

/** What a student would search for: the beginning of the root cause's message, or else its class. */
export function phraseOf({ line, causes: [cause] = [] }) {
  const message = cause ? cause.message || cause.class.split('.').at(-1) : line;
  const text = message
    .replace(/^(ERROR|FATAL|WARN) \w+: |^-?\w+: (line \d+: )?/, '')
    .replace(/.*earlier exception \S+ /, '');
  return wordsOf(text).split(' ').slice(0, PHRASE_WORDS).join(' ');
}

/** Apache's start script reports success before a daemon exits, and exit codes other than 0 are not compared. */
const outcomeOf = (exit) => (exit === 0 || exit === 'timed out' ? exit : 'failed');

function* ofCommand(name, apache, ours) {
  if (outcomeOf(apache.exit) !== outcomeOf(ours.exit)) yield `${name}: exit ${ours.exit}, but ${apache.exit} on Apache`;
  else if (
    outcomeOf(apache.exit) === 'failed' &&
    apache.error &&
    !wordsOf(ours.output).includes(phraseOf(apache.error))
  )
    yield `${name}: no "${phraseOf(apache.error)}"`;
}

/** Returns a line for each daemon, error or command that differs. */
export function* differences({ steps }, apache, ours) {
  for (const [index, { name, host, run }] of steps.entries())
    if (run && !name.startsWith('start-'))
      yield* ofCommand(`${name} on ${host}`, apache.steps[index], ours.steps[index]);
  for (const host of HOSTS) {
    const [theirs, own] = [apache.hosts[host], ours.hosts[host]];
    if (`${theirs.running}` !== `${own.running}`) yield `${host} runs ${own.running}, but ${theirs.running} on Apache`;
    for (const [kind, { running, error }] of Object.entries(theirs.daemons))
      if (!running && error && !own.running.includes(kind) && !wordsOf(own.logs[kind]).includes(phraseOf(error)))
        yield `${kind} on ${host}: no "${phraseOf(error)}"`;
    yield* ofCommand(`the last put on ${host}`, theirs.client, own.client);
  }
}

/** What `check` must say about a step that was omitted, repeated or taken too early. */
const OF_STEPS = {
  'myid': /myid/,
  'mkdir': /myid/,
  'start-zookeeper': /zk\d(, \w+)* (is|are) down/,
  'start-journalnode': /jn\d(, \w+)* (is|are) down/,
  'format': /not formatted|another namespace|earlier format|formatted while running|no valid fsimage/,
  'start-first-namenode': /(is|are) down/,
  'bootstrap-standby': /not formatted/,
  'start-second-namenode': /no standby/,
  'format-zk': /ZooKeeper is not formatted/,
  'start-zkfc': /zkfc\S*(, \S+)* (is|are) down/,
  'start-datanode': /DataNode|dn\d/,
};

/** Whether Apache's cluster ended complete and accepted a write from every host. */
export const isHarmless = ({ hosts }) =>
  HOSTS.flatMap((host) => hosts[host].running).length === 13 && HOSTS.every((host) => hosts[host].client.writes);

const isAbout = ({ file, key, hosts }, problem) =>
  problem.file === file &&
  problem.hosts.every((host) => hosts.includes(host)) &&
  (!key || problem.summary.includes(key));

/** A daemon that was started before its file was written. */
const isUnread = ({ before }, { file, effect }) => effect === 'outdated' && file === before;

/** Whether the first result of `check` names the mistake: its host, file and key, or the step that is left to take. */
export function namesMistake({ truth }, { findings, setupProblems = [] }) {
  if (truth.file !== undefined) return setupProblems.some((problem) => isAbout(truth, problem));
  if (setupProblems.some((problem) => isUnread(truth, problem))) return true;
  const summaries = findings.map(({ summary, rootCauses }) =>
    [summary, ...rootCauses.map((it) => it.summary)].join('; '),
  );
  return summaries.some((summary) => OF_STEPS[truth.step].test(summary));
}

/** The problems in files that have no mistake. A step that comes too early can leave myid or a file unused. */
export const falseCauses = ({ truth }, { setupProblems = [] }) =>
  setupProblems
    .filter((problem) => !isAbout(truth, problem))
    .filter(({ file }) => !(file === 'myid' && [truth.step, truth.before].includes('mkdir')))
    .filter((problem) => !isUnread(truth, problem))
    .map(({ summary }) => summary);
