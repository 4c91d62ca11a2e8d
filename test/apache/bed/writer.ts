/** Apache's client on the workstation, which writes for as long as the bed exists (ResidentWriter.java). */
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { createInterface } from 'node:readline';
import { expect } from 'vitest';
import { bedJvmOptions } from './installation.js';
import { bedFile, type Workstation } from './workstation.js';

export class Writer {
  readonly #process: ChildProcessWithoutNullStreams;
  /** The lines that it has printed, by their first word. */
  readonly #lines = { acknowledged: [], failed: [], lost: [], verified: [] };
  readonly #events = new EventEmitter();
  #errors = '';
  #hasExited = false;

  constructor(workstation: Workstation) {
    const words = ['java', ...bedJvmOptions('hadoop', [bedFile('conf')]), bedFile('ResidentWriter.java')];
    this.#process = workstation.spawn(words, { HADOOP_USER_NAME: 'hdfs' });
    createInterface(this.#process.stdout).on('line', (line) => {
      this.#lines[line.split(' ')[0]].push(line);
      this.#events.emit('change');
    });
    this.#process.stderr.on('data', (data) => {
      this.#errors = `${this.#errors}${data}`.slice(-4000);
    });
    this.#process.on('close', () => {
      this.#hasExited = true;
      this.#events.emit('change');
    });
  }

  /** Waits until a write that began after this call is acknowledged. The first one may have begun earlier. */
  async nextWrite(): Promise<void> {
    await this.#waitFor('acknowledged', 2);
  }

  /** Expects that every write that was ever acknowledged can be read back. */
  async expectNoLostWrite(): Promise<void> {
    this.#process.stdin.write('\n');
    await this.#waitFor('verified', 1);
    expect(this.#lines.lost).toEqual([]);
  }

  /** Expects that no write fails during `work`, and that none is lost. A failed write does not end the test. */
  async expectNoFailedWrite<T>(work: () => Promise<T>): Promise<T> {
    await this.nextWrite();
    const earlier = this.#lines.failed.length;
    const result = await work();
    await this.nextWrite();
    expect.soft(this.#lines.failed.slice(earlier), 'failed writes').toEqual([]);
    await this.expectNoLostWrite();
    return result;
  }

  async #waitFor(kind: 'acknowledged' | 'verified', further: number): Promise<void> {
    const count = this.#lines[kind].length + further;
    while (this.#lines[kind].length < count) {
      if (this.#hasExited) throw new Error(`The writer has exited:\n${this.#errors}`);
      await once(this.#events, 'change');
    }
  }
}
