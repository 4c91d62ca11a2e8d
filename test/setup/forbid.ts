/** Makes the functions that start a process or open a socket throw, for the rest of this worker's life. */
import childProcess from 'node:child_process';
import dgram from 'node:dgram';
import dns from 'node:dns';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import { afterAll, afterEach } from 'vitest';

/** Every other function of these modules, and `fetch`, ends in one of these. */
const ENTRY_POINTS = {
  'start a process': [
    [childProcess.ChildProcess.prototype, 'spawn'],
    [childProcess, 'spawnSync', 'execSync', 'execFileSync'],
  ],
  'open a socket': [
    [net.Socket.prototype, 'connect'],
    [net.Server.prototype, 'listen'],
    [dgram.Socket.prototype, 'bind'],
    [dns, 'lookup', 'lookupService'],
    [dns.promises, 'lookup', 'lookupService'],
  ],
};

/** Where there is no /proc, these programs supply what a test reads there on Linux. */
const PROCESS_READERS = /^\/(bin\/ps|usr\/sbin\/lsof)$/;
/** This module is loaded again for each file, after the function has been replaced. */
globalThis.unrestrictedSpawnSync ??= childProcess.spawnSync;
const spawnSync = globalThis.unrestrictedSpawnSync;

const attempts: Error[] = [];

/** Fails for an attempt that has not been reported yet. The code under test may have caught its error. */
export function rejectAttempts() {
  const [first] = attempts.splice(0);
  if (first !== undefined) throw first;
}

export function forbid(...actions: (keyof typeof ENTRY_POINTS)[]) {
  // A file that failed to load has reported its attempt, but its hooks have not run.
  attempts.length = 0;
  for (const action of actions) {
    const refuse = () => {
      const error = new Error(
        `A test of this tier may not ${action}. Use the simulator, or move the test to a *.live.test.ts file.`,
      );
      attempts.push(error);
      throw error;
    };
    for (const [owner, ...names] of ENTRY_POINTS[action]) for (const name of names) owner[name] = refuse;
    if (action === 'start a process' && process.platform !== 'linux')
      childProcess.spawnSync = (file, ...rest) => (PROCESS_READERS.test(file) ? spawnSync(file, ...rest) : refuse());
  }
  syncBuiltinESMExports();
  afterEach(rejectAttempts);
  afterAll(rejectAttempts);
}
