/** Turns a rule's verdict into a claim: its sentence, evidence, missing logs and advice. */
import { durationText } from '../../base/duration.js';
import { adviceFor, conditionRefOf, isIncidentCause } from '../../logs/problems/advice.js';
import type { Claim, Intervention } from '../incident.js';
import {
  byTime,
  type Daemon,
  evidenceOf,
  firstFrom,
  lastBefore,
  lengthMs,
  type Member,
  messagesOf,
  named,
  type Observation,
} from '../observation.js';
import type { Scene } from '../scene.js';
import { described, listText, type Name as Subject, nameText, ownName } from '../words.js';
import { isStart, oldDaemon, standbyDaemons } from './conditions.js';
import { answersText, journalAnswers } from './journal-answers.js';
import type { Verdict, WantedLog } from './rule.js';

const LOGS: Readonly<Record<WantedLog, { readonly text: string; readonly isPresent?: (scene: Scene) => boolean }>> = {
  'old-namenode': { text: 'the NameNode log of {from}', isPresent: (scene) => !!oldDaemon(scene, 'namenode') },
  'old-zkfc': { text: 'the ZKFC log of {from}', isPresent: (scene) => !!oldDaemon(scene, 'zkfc') },
  'new-namenode': {
    text: 'the NameNode log of {to}',
    isPresent: (scene) => standbyDaemons(scene, 'namenode').length > 0,
  },
  'new-zkfc': { text: 'the ZKFC log of {to}', isPresent: (scene) => standbyDaemons(scene, 'zkfc').length > 0 },
  'journalnode': {
    text: 'the JournalNode logs',
    isPresent: ({ daemons }) => daemons.some(({ kind }) => kind === 'journalnode'),
  },
  'zookeeper': {
    text: 'the ZooKeeper logs',
    isPresent: ({ daemons }) => daemons.some(({ kind }) => kind === 'zookeeper'),
  },
  'gc': { text: 'the garbage collection log of {from}' },
  'system': { text: 'the system log on the host of {from}' },
};

/** Quotes the answer of each JournalNode. */
function withAnswers(seen: Observation): Observation {
  const positions = journalAnswers(seen).flatMap(({ position }) => position ?? []);
  return { ...seen, positions: [...seen.positions, ...positions] };
}

const namesOf = (daemons: readonly Daemon[]): string => listText(daemons.map(({ displayName }) => displayName));
const nameOr = (member: Member | undefined, description: string): Subject =>
  member === undefined ? described(description) : ownName(member.displayName);
const daemonsOf = (records: readonly Observation[]): readonly Daemon[] => [...new Set(records.map((it) => it.daemon))];

/** `endings` has only the first record of each message, but a daemon can have ended again after a restart. */
function restartText(endings: readonly Observation[], { all }: Scene): string {
  const ended = daemonsOf(endings);
  const isEnding = named(...endings.map(({ name }) => name));
  const down = ended.filter((daemon) => {
    const last = all.findLast((seen) => seen.daemon === daemon && isEnding(seen));
    return last === undefined || firstFrom(daemon.observations, last.at + 1, isStart) === undefined;
  });
  const subject = ended.length > 1 ? 'Each' : 'It';
  if (down.length === 0) return `${subject} was started again.`;
  return `${down.length === ended.length ? subject : namesOf(down)} must be restarted.`;
}

export function claimOf<Part extends (Claim | Intervention)['part'], Name extends string>(
  part: Part,
  { rule, evidence }: Verdict<Name>,
  scene: Scene,
): Omit<Claim, 'part' | 'name'> & { readonly part: Part; readonly name: Name } {
  const { name, variant, candidates = [], missing = [] } = rule;
  const waitMs = evidence.map(lengthMs).find((ms) => ms > 0);
  const [first] = evidence;
  const fenced = first && lastBefore(messagesOf(first.daemon, 'should-fence'), first.at + 1)?.target;
  const from = nameOr(scene.from, scene.attempt ? 'old active' : 'NameNode');
  const values: Readonly<Record<string, () => Subject>> = {
    target: () => (fenced === undefined ? from : ownName(fenced.displayName)),
    from: () => from,
    to: () => nameOr(scene.to, 'standby'),
    daemon: () => ownName(first?.daemon.displayName ?? ''),
    daemons: () => ownName(namesOf(daemonsOf(evidence))),
    restart: () => ownName(restartText(evidence, scene)),
    length: () => (waitMs === undefined ? described('timeout') : ownName(durationText(waitMs))),
  };
  const fill = (template: string): string =>
    template.replace(/\{(\w+)\}/g, (field, key: string, at: number) =>
      nameText(values[key]?.() ?? ownName(field), at === 0),
    );
  const wanted = missing.map((log) => LOGS[log]);
  const absent = wanted.filter(({ isPresent }) => !isPresent?.(scene)).map(({ text }) => text);
  const incomplete = name === 'cannot-tell' ? wanted.map(({ text }) => `more of ${text}`) : [];
  const hasAdvice = isIncidentCause(name) && (part !== 'consequence' || name === 'epoch-fenced');
  const answers = part === 'consequence' ? undefined : evidence.map(journalAnswers).find(({ length }) => length > 0);
  return {
    part,
    name,
    variant: variant ?? null,
    summary: fill(rule.summary) + (answers ? ` ${answersText(answers)}` : ''),
    evidence: evidence.toSorted(byTime).map(withAnswers).map(evidenceOf),
    candidates,
    missingLogs: (absent.length > 0 ? absent : incomplete).map(fill),
    ...adviceFor(hasAdvice ? (rule.condition ?? conditionRefOf(name, variant)) : null),
  };
}
