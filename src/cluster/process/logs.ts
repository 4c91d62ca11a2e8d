/**
 * Reads the end of each role's log and follows it. A log may not exist yet, and may be truncated, rotated or replaced
 * at any time. A poll of an unchanged log costs two stat calls.
 */
import { lstatSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import type { OnDamage } from '../../base/file-damage.js';
import { orElse } from '../../base/or-else.js';
import type { LogLevel } from '../../host/live/index.js';
import { LineTail } from '../../host/live/line-tail.js';
import { rotatedFile } from '../../host/live/rotation.js';
import { rolesOfPlan, type Lab, type PlannedRole } from '../plan/plan.js';
import { eventsFile, logFile } from '../state/state-dir.js';
import { hostLogFile } from './installations.js';
import { followEventsOfType } from './lab-events.js';
import { parseLogLine } from './log-lines.js';

export type { LogLevel };

/** One line of a log. The text is raw: escape control characters before printing it. */
export interface LogLine {
  readonly role: string;
  readonly wallMs: number;
  readonly level: LogLevel;
  readonly text: string;
  /** The line has no header, as in a stack trace. It has the time and the level of the record that it continues. */
  readonly continued?: true;
}

export interface LogReaderOptions {
  /** Role ids. The default is all roles of the lab. */
  readonly roles?: readonly string[];
  /** How many existing lines of each log the first read returns. The default is 200. */
  readonly lines?: number;
  readonly onDamage?: OnDamage | undefined;
}

export interface LogReader {
  /** Returns the lines that have not been returned yet, merged in time order. It holds no file open between calls. */
  read(): readonly LogLine[];
}

export function openLogs(lab: Lab, { roles, lines = 200, onDamage }: LogReaderOptions = {}): LogReader {
  const ids = roles ?? rolesOfPlan(lab.plan).map(({ id }) => id);
  if (onDamage !== undefined) reportMissingLogs(lab, ids, onDamage);
  const tails = ids.map((id) => new LogTail(id, logFile(lab.dir, id), lines, onDamage));
  return { read: () => tails.flatMap((tail) => tail.read()).sort((a, b) => a.wallMs - b.wallMs) };
}

/** A role's log is created when the role is first launched. */
export function reportMissingLogs({ dir }: Lab, ids: readonly string[], onDamage: OnDamage): void {
  const isAbsent = (path: string): boolean => orElse(() => !lstatSync(path, { throwIfNoEntry: false }), false);
  const absent = ids.filter((id) => [logFile(dir, id), rotatedFile(logFile(dir, id))].every(isAbsent));
  if (absent.length === 0) return;
  const launches = followEventsOfType(eventsFile(dir, 'lab'), 'RoleLaunched')();
  for (const id of absent)
    if (launches.some((event) => event.type === 'RoleLaunched' && event.target === id))
      onDamage({ path: logFile(dir, id), kind: 'missing', detail: `missing, although ${id} has been started` });
}

export interface LastLaunch {
  /** The log's name on the host. */
  readonly name: string;
  /** 0 if the launch is not recorded. */
  readonly startedMs: number;
  /** The end of what the process has logged. */
  readonly lines: readonly LogLine[];
}

/** On a blank host, a role's id follows the files, so only the log's name tells which role was launched last. */
export function lastLaunchOn(lab: Lab, { kind, host }: Pick<PlannedRole, 'kind' | 'host'>, lines: number): LastLaunch {
  const named = hostLogFile(lab, { id: kind, kind, host, ports: [] });
  const inodeOf = (path: string): number | undefined => statSync(path, { throwIfNoEntry: false })?.ino;
  const events = followEventsOfType(eventsFile(lab.dir, 'lab'), 'RoleLaunched')();
  const { target: id = kind, wallMs: startedMs = 0 } =
    events
      .flatMap((event) => (event.type === 'RoleLaunched' ? event : []))
      .findLast(({ target }) => inodeOf(logFile(lab.dir, target)) === inodeOf(named)) ?? {};
  const all = new LogTail(id, logFile(lab.dir, id), lines).read();
  return { name: basename(named), startedMs, lines: all.filter(({ wallMs }) => wallMs >= startedMs) };
}

/** LogTail follows one log file. */
export class LogTail {
  readonly #role: string;
  readonly #path: string;
  /** How many existing lines to return; undefined after the first read. */
  #history: number | undefined;
  readonly #tail: LineTail;
  #record: Pick<LogLine, 'wallMs' | 'level'> | undefined;

  constructor(role: string, path: string, lines: number, onDamage?: OnDamage) {
    this.#role = role;
    this.#path = path;
    this.#history = lines;
    this.#tail = new LineTail(path, [], onDamage);
  }

  read(): readonly LogLine[] {
    const history = this.#history;
    this.#history = undefined;
    const texts = history === undefined ? this.#tail.read() : this.#tail.readLast(({ length }) => length > history);
    if (texts.length === 0) return [];
    const modifiedMs = statSync(this.#path, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    const lines = this.#parse(texts, Math.floor(modifiedMs));
    return history === undefined ? lines : lines.slice(Math.max(0, lines.length - history));
  }

  #parse(texts: readonly string[], modifiedMs: number): readonly LogLine[] {
    const records = texts.map((text) => parseLogLine(this.#role, text));
    let last: Pick<LogLine, 'wallMs' | 'level'> = this.#record ?? {
      wallMs: records.find((record) => record !== undefined)?.wallMs ?? modifiedMs,
      level: 'info',
    };
    const lines = texts.flatMap((text, index): LogLine[] => {
      const record = records[index];
      if (record !== undefined) {
        last = record;
        return [record];
      }
      const { wallMs, level } = last;
      return /^[\s\0]*$/.test(text) ? [] : [{ role: this.#role, wallMs, level, text, continued: true }];
    });
    this.#record = last;
    return lines;
  }
}
