/**
 * Turns the log of one of Apache's daemons into the events that halab's own role would report. It takes the log in
 * pieces of whole lines, keeps one record in memory, and starts afresh with each process that the log shows.
 */
import type { MappedRole } from '../../base/cluster-map.js';
import type { LabEvent, StampedEvent } from '../../base/events.js';
import { parseHeader } from '../layouts.js';
import { matcherOf, type Match } from '../messages/match.js';
import type { Wordings } from '../messages/pattern.js';
import { PATTERNS } from '../messages/patterns.js';
import { ROUTINE_MESSAGES } from '../messages/routine.js';
import type { LogRecord } from '../record.js';
import { DATA_NODE } from './data-node.js';
import { JOURNAL_NODE } from './journal-node.js';
import { NAME_NODE } from './name-node.js';
import {
  withoutFrames,
  type Daemon,
  type LaunchSettings,
  type Logged,
  type LoggedName,
  type Translate,
  type Translator,
} from './translator.js';
import { ZKFC } from './zkfc.js';
import { ZOOKEEPER } from './zookeeper.js';

const TRANSLATORS: Readonly<Record<MappedRole['kind'], Translator>> = {
  zookeeper: ZOOKEEPER,
  journalnode: JOURNAL_NODE,
  namenode: NAME_NODE,
  zkfc: ZKFC,
  datanode: DATA_NODE,
  kdc: { loggers: ['Kdc'], start: () => () => [] },
};

/** The classes that log the start and the end of one of Hadoop's processes. */
const PROCESS_LOGGERS = ['NameNode', 'JournalNode', 'DataNode', 'DFSZKFailoverController', 'ExitUtil', 'Server'];

/** A ZKFC that cannot start exits with one of these codes, and logs no status. */
const ZKFC_EXIT_CODES: Readonly<Partial<Record<LoggedName, number>>> = {
  'parent-missing': 3,
  'no-fencer': 4,
  'failover-disabled': 5,
  'zk-unreachable': 6,
};

/** Both layouts begin with log4j's ISO8601 date. A line of an exception can look like the rest of a header. */
export const HEADER = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3} /;
const FIRST_LINE = /STARTUP_MSG: $|Reading configuration from: /;
/** What a killed process left of its last line, in front of its successor's first one. */
const CUT_LINE = /^.*(?=\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3} )/;
/** The values that events need are at the beginning of a record. */
const MAX_RECORD_CHARS = 8192;
const MAX_LINE_CHARS = 2048;

const match = matcherOf<LoggedName, Wordings>({ ...PATTERNS, ...ROUTINE_MESSAGES });

type Matches = readonly Match<LoggedName, Wordings>[];

const mainOf = (matches: Matches): Matches[number] | undefined =>
  matches.find(({ pattern }) => !pattern.nested) ?? matches[0];

type TimedRecord = LogRecord & { readonly time: number };

const cleanLine = (line: string): string =>
  (FIRST_LINE.test(line) ? line.replace(CUT_LINE, '') : line).slice(0, MAX_LINE_CHARS);

/** Undefined if the translator does not read the record that this line begins. */
function recordOf(translator: Translator, line: string, onTime?: (time: number) => void): TimedRecord | undefined {
  const { timestamp, level, logger: name = '', message = '' } = parseHeader(line) ?? {};
  if (timestamp === undefined) return undefined;
  onTime?.(timestamp.time);
  const logger = name.slice(name.lastIndexOf('.') + 1).replace(/\$.*/, '');
  const isRead = translator.loggers.includes(logger) || PROCESS_LOGGERS.includes(logger);
  // ZooKeeper logs why it exits under its main class.
  if (!isRead && level !== 'ERROR') return undefined;
  return { file: '', line: 0, time: timestamp.time, level, logger: isRead ? logger : undefined, message };
}

/** Splits a log into the lines of each record, without those beyond what is translated. */
export function recordsIn(lines: readonly string[]): readonly (readonly string[])[] {
  const records: string[][] = [];
  let chars = 0;
  for (const line of lines.map(cleanLine)) {
    if (HEADER.test(line)) {
      records.push([line]);
      chars = 0;
    } else if (chars < MAX_RECORD_CHARS) {
      records.at(-1)?.push(line);
      chars += line.length + 1;
    }
  }
  return records;
}

/** Names the messages in a record. It is empty if the record has no effect on the events of a daemon of this kind. */
export function subjectOfRecord(kind: MappedRole['kind'], [header = '', ...more]: readonly string[]): string {
  const record = recordOf(TRANSLATORS[kind], header);
  if (record === undefined) return '';
  const matches =
    record.logger === undefined ? [] : match({ ...record, message: [record.message, ...more].join('\n') });
  if (matches.length === 0) return record.level === 'ERROR' ? 'error' : '';
  return matches.map(({ name }) => name).join(' ');
}

export interface DaemonLogOptions extends Pick<Daemon, 'role' | 'map' | 'isExcerpt' | 'onJournal'> {
  /** Called for each process. */
  settings(): LaunchSettings;
}

interface Process {
  readonly settings: LaunchSettings;
  readonly translate: Translate;
  state: 'starting' | 'listening' | 'ended';
  /** The last error, and the exit code that it leads to, if that is known. */
  error?: { readonly text: string; readonly code: number | undefined };
}

export class DaemonLog {
  readonly #options: DaemonLogOptions;
  readonly #translator: Translator;
  #process: Process | undefined;
  /** The last record, until it has been translated. More of its lines can follow. */
  #open: TimedRecord | undefined;
  /** The time of the last record. */
  lastMs: number | undefined;

  constructor(options: DaemonLogOptions) {
    this.#options = options;
    this.#translator = TRANSLATORS[options.role.kind];
  }

  /**
   * Returns the events of the records that these lines complete. Their times are those of the log, read as UTC.
   * `isComplete` means that the daemon has written nothing further, so the last record is translated too.
   */
  add(lines: readonly string[], isComplete: boolean): readonly StampedEvent[] {
    const events: StampedEvent[] = [];
    for (const whole of lines) {
      const line = cleanLine(whole);
      if (HEADER.test(line)) {
        events.push(...this.#close(true));
        this.#open = recordOf(this.#translator, line, (time) => (this.lastMs = time));
      } else if (this.#open !== undefined && this.#open.message.length < MAX_RECORD_CHARS) {
        this.#open = { ...this.#open, message: `${this.#open.message}\n${line}` };
      }
    }
    return isComplete ? [...events, ...this.#close(false)] : events;
  }

  /** A record without an event stays open unless `isOver`, because the line that gives it one may still follow. */
  #close(isOver: boolean): readonly StampedEvent[] {
    const record = this.#open;
    if (record === undefined) return [];
    const matches = record.logger === undefined ? [] : match(record);
    if (matches.length > 0 || isOver) this.#open = undefined;
    if (record.level === 'ERROR' && this.#process !== undefined) {
      const main = mainOf(matches);
      const code = main && this.#options.role.kind === 'zkfc' ? ZKFC_EXIT_CODES[main.name] : undefined;
      this.#process.error = { text: withoutFrames(record.message), code };
    }
    return this.addRecord(matches, record.time);
  }

  /** Returns the events of a record that the caller has parsed and matched. */
  addRecord(matches: Matches, atMs: number): readonly StampedEvent[] {
    const main = mainOf(matches);
    if (main === undefined) return [];
    const { id: role } = this.#options.role;
    // Spreading the match is several times slower.
    const { name, pattern, record, values, failure, positions } = main;
    const others = matches.filter((other) => other !== main);
    const logged = { name, pattern, record, values, failure, positions, others, atMs };
    return this.#translate(logged).map((event) => ({ wallMs: atMs, role, ...event }));
  }

  #translate(logged: Logged): readonly LabEvent[] {
    const { name, values, record } = logged;
    const { role, isExcerpt } = this.#options;
    // Any failed call is logged here, with the client's arguments.
    if (record.logger === 'Server' && name !== 'rpc-listening' && name !== 'journal-call-failed') return [];
    if (this.#process === undefined || ['started', 'zk-starting', 'kdc-starting'].includes(name)) {
      const settings = this.#options.settings();
      const translate = this.#translator.start({ ...this.#options, ...settings });
      this.#process = { settings, translate, state: 'starting' };
    }
    const process = this.#process;
    if (process.state === 'ended' && !isExcerpt) return [];
    const end = (code: number, reason: string): readonly LabEvent[] => {
      process.state = 'ended';
      const hasNoZooKeeper = role.kind === 'zkfc' && code === ZKFC_EXIT_CODES['zk-unreachable'];
      return [{ type: 'RoleStopped', code, reason, ...(hasNoZooKeeper && { errorCode: 'NO_ZOOKEEPER' }) }];
    };
    switch (name) {
      case 'rpc-listening':
      case 'kdc-listening':
      case 'zk-listening': {
        if (process.state !== 'starting') return [];
        process.state = 'listening';
        const { kind, address, ports } = role;
        return [{ type: 'RoleStarted', kind, address, port: ports[0] ?? 0, config: process.settings.config }];
      }
      case 'signal':
        return end(0, record.message);
      case 'exited':
      case 'zk-exited': {
        const [, reason = process.error?.text] = /^Exiting with status -?\d+: (.*)/s.exec(record.message) ?? [];
        return [...process.translate(logged), ...end(Number(values.status), withoutFrames(reason ?? record.message))];
      }
      case 'shut-down':
        if (process.error?.code !== undefined) return end(process.error.code, process.error.text);
        // A DataNode logs every exit status but 0, which it has after `dfsadmin -shutdownDatanode`.
        return role.kind === 'datanode' && process.state !== 'ended' ? end(0, 'shut down') : [];
      default:
        return process.translate(logged);
    }
  }
}
