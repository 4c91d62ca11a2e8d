/**
 * A vitest pool of one process that outlives a run. Loading the simulator and warming up V8 take far longer than most
 * tests do, and a search makes thousands of runs.
 */
import { fork } from 'node:child_process';
import { join } from 'node:path';

const REPLIES = { start: 'started', stop: 'stopped' };

export class WarmWorker {
  name = 'warm';
  #env;
  #child;
  #isStarted = false;
  #options;

  /** `env` is added to the worker's environment. */
  constructor(env) {
    this.#env = env;
    process.on('exit', () => this.kill());
  }

  get pool() {
    return {
      name: this.name,
      createPoolWorker: (options) => {
        this.#options = options;
        return this;
      },
    };
  }

  /** Also ends the processes that tests have started. The next run gets a new worker. */
  kill() {
    if (this.#child === undefined) return;
    try {
      process.kill(-this.#child.pid, 'SIGKILL');
    } catch (error) {
      if (error.code !== 'ESRCH') throw error;
    }
    this.#child = undefined;
  }

  async start() {
    if (this.#child !== undefined && !this.#child.connected) this.kill();
    this.#child?.removeAllListeners();
    if (this.#child !== undefined) return;
    const { distPath, env, execArgv } = this.#options;
    this.#isStarted = false;
    this.#child = fork(join(distPath, 'workers/forks.js'), [], {
      env: { ...env, ...this.#env },
      execArgv,
      stdio: 'ignore',
      serialization: 'advanced',
      detached: true,
    });
  }

  async stop() {}

  send(message) {
    const reply = message.__vitest_worker_request__ && this.#isStarted ? REPLIES[message.type] : undefined;
    if (message.type === 'start') this.#isStarted = true;
    if (reply === undefined) this.#child?.send(message, () => {});
    else setImmediate(() => this.#child?.emit('message', { __vitest_worker_response__: true, type: reply }));
  }

  on(event, listener) {
    this.#child?.on(event, listener);
  }

  off(event, listener) {
    this.#child?.off(event, listener);
  }

  deserialize(message) {
    return message;
  }
}
