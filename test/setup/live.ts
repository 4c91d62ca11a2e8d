/** Runs before each live test file: gives it a directory of its own, and prints logs and errors if a test fails. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeEach } from 'vitest';
import { failedCommands } from './failed-commands.js';
import './fixed-seed.js';
import { LabLogs } from './lab-logs.js';

// A worker runs many files, and each would otherwise get a directory inside that of the file before it.
process.env.TESTS_TMPDIR ??= tmpdir();
const directory = mkdtempSync(join(process.env.TESTS_TMPDIR, 'f'));
process.env.TMPDIR = directory;
process.env.XDG_STATE_HOME = join(directory, 'state');
// It has the trash.
process.env.XDG_DATA_HOME = join(directory, 'data');

const logs = new LabLogs(directory);
const collecting = setInterval(() => logs.collect(), 500).unref();

function printLogs() {
  const tails = logs.tails();
  if (tails !== '') console.error(tails);
  for (const output of failedCommands.slice(-3)) console.error(output);
  if (!process.env.CI_LOGS) return;
  const copies = join(process.env.CI_LOGS, basename(directory));
  logs.copyTo(copies);
  if (tails !== '') console.error(`The whole logs are in ${copies}`);
}

beforeEach(({ onTestFailed }) => {
  logs.close('removed');
  failedCommands.length = 0;
  onTestFailed(printLogs);
});

const hasFailedHook = (suite) =>
  suite.type === 'suite' && (suite.result?.errors?.length > 0 || suite.tasks.some(hasFailedHook));

// biome-ignore lint/correctness/noEmptyPattern: vitest requires a pattern for the fixtures that a hook uses.
afterAll(({}, file) => {
  clearInterval(collecting);
  if (hasFailedHook(file)) printLogs();
  logs.close('all');
});
