/** ProcessStates reads whether processes run. It is polled many times a second, so it keeps their /proc files open. */
import { closeSync, openSync, readSync } from 'node:fs';
import { orElse } from '../base/or-else.js';
import { parseStat } from '../base/stat-fields.js';
import { processFacts } from '../cluster/process/processes.js';

export type State = 'gone' | 'paused' | 'running';

/** Without /proc, only `ps` shows a paused process or a zombie, and it is too slow for every poll. */
const PS_EVERY_POLLS = 50;

/** Enough for the pid, the name and the state. */
const head = Buffer.alloc(64);

export class ProcessStates {
  readonly #files = new Map<number, number>();

  /** Undefined if the process exists, and this poll does not show its state. Poll 0 always shows it. */
  of(pid: number, poll: number): State | undefined {
    if (process.platform === 'linux') {
      const letter = orElse(() => this.#letterOf(pid), 'X');
      return letter === 'Z' || letter === 'X' ? 'gone' : letter === 'T' ? 'paused' : 'running';
    }
    if (poll % PS_EVERY_POLLS !== 0) return orElse(() => process.kill(pid, 0), false) ? undefined : 'gone';
    const facts = processFacts(pid);
    return facts === undefined ? 'gone' : facts.paused ? 'paused' : 'running';
  }

  forget(pid: number): void {
    const fd = this.#files.get(pid);
    this.#files.delete(pid);
    if (fd !== undefined) closeSync(fd);
  }

  #letterOf(pid: number): string | undefined {
    const fd = this.#files.get(pid) ?? openSync(`/proc/${pid}/stat`, 'r');
    this.#files.set(pid, fd);
    return parseStat(head.toString('latin1', 0, readSync(fd, head, 0, head.length, 0))).state;
  }
}
