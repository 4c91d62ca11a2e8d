/**
 * A vitest pool of one process that outlives a run. Loading the simulator and warming up V8 take far longer than most
 * tests do, and a search makes thousands of runs.
 */
import { fork } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { join } from 'node:path';

const NAME = 'warm';

/** What vitest takes for a worker during one run. It answers the requests to stop, and all but the first to start. */
class Session extends EventEmitter {
  name = NAME;
  #child;
  #isNew;

  constructor(child, isNew) {
    super();
    this.#child = child;
    this.#isNew = isNew;
    for (const event of ['message', 'error', 'exit'])
      child.removeAllListeners(event).on(event, (value) => this.emit(event, value));
  }

  async start() {}

  async stop() {}

  send(message) {
    const replies = { start: this.#isNew ? undefined : 'started', stop: 'stopped' };
    const type = message.__vitest_worker_request__ ? replies[message.type] : undefined;
    if (type === undefined) this.#child.send(message, () => {});
    else queueMicrotask(() => this.emit('message', { __vitest_worker_response__: true, type }));
  }

  deserialize(message) {
    return message;
  }
}

/** `ownEnv` is added to the worker's environment. */
export function warmWorker(ownEnv) {
  let child;

  /** Also ends the processes that tests have started. The next run gets a new worker. */
  function kill() {
    try {
      if (child !== undefined) process.kill(-child.pid, 'SIGKILL');
    } catch (error) {
      if (error.code !== 'ESRCH') throw error;
    }
    child = undefined;
  }

  function createPoolWorker({ distPath, env, execArgv }) {
    if (child?.connected) return new Session(child, false);
    kill();
    const options = {
      env: { ...env, ...ownEnv },
      execArgv,
      stdio: 'ignore',
      serialization: 'advanced',
      detached: true,
    };
    child = fork(join(distPath, 'workers/forks.js'), [], options);
    return new Session(child, true);
  }

  process.on('exit', kill);
  return { pool: { name: NAME, createPoolWorker }, kill };
}
