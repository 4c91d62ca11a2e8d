/**
 * Landlock hides the environment and the open files of every process outside a confined shell, such as the lab's roles.
 * The inspector, lab/host/inspector.bash, is started before the confinement, and runs the programs that read them.
 */
import { spawn } from 'node:child_process';
import * as fs from 'node:fs';
import { basename, join } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { packageRoot } from '../../config/package-root.js';
import { libc } from '../../host/live/libc.js';
import { temporaryDir } from '../state/state-dir.js';

const { O_NONBLOCK, O_RDONLY, O_RDWR, O_WRONLY } = fs.constants;
const REQUESTS = 'requests';
const POLL_MS = 1;

export interface Inspector {
  /** For the confined programs. */
  readonly env: Readonly<Record<string, string>>;
  /** The inspector exits when neither this process nor a daemon that the shell has started needs it. */
  release(): void;
}

export interface Inspection {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A shell in another one keeps the outer inspector, because a new one would be confined. */
export function startInspector(labDir: string, { HALAB_INSPECTOR: outer, LANG, LC_ALL }: NodeJS.ProcessEnv): Inspector {
  const held = holdInspector(outer);
  if (held !== undefined) return { env: {}, release: () => fs.closeSync(held) };
  const directory = fs.mkdtempSync(join(temporaryDir(labDir), 'inspector-'));
  const requests = join(directory, REQUESTS);
  libc({ mkfifo: { arguments: ['string', 'u32'], return: 'i32' } }).mkfifo(requests, 0o600);
  // The inspector's input ends when its last writer closes.
  const [writer, input] = [fs.openSync(requests, O_RDWR), fs.openSync(requests, O_RDONLY)];
  spawn('/bin/bash', ['-p', join(packageRoot, 'lab', 'host', 'inspector.bash'), directory], {
    detached: true,
    stdio: [input, 'ignore', 'ignore'],
    env: { PATH: '/usr/bin:/bin', LANG, LC_ALL },
    cwd: '/',
  })
    .on('error', () => {})
    .unref();
  fs.closeSync(input);
  return { env: { HALAB_INSPECTOR: directory }, release: () => fs.closeSync(writer) };
}

/** Keeps the inspector running for as long as the descriptor is open. Undefined if none is listening. */
export const holdInspector = (directory: string | undefined): number | undefined =>
  directory ? orElse(() => fs.openSync(join(directory, REQUESTS), O_WRONLY | O_NONBLOCK), undefined) : undefined;

/** Runs fuser, grep, lsof, netstat or ss outside the confinement. Undefined if this process has no inspector. */
export function inspect(file: string, args: readonly string[]): Inspection | undefined {
  const { HALAB_INSPECTOR: directory = '' } = process.env;
  const requests = holdInspector(directory);
  if (requests === undefined) return undefined;
  const inspection = orElse(() => request(directory, requests, [process.cwd(), file, ...args]), undefined);
  fs.closeSync(requests);
  return inspection;
}

function request(directory: string, requests: number, words: readonly string[]): Inspection {
  const box = fs.mkdtempSync(join(directory, 'request-'));
  const read = (name: string): string => fs.readFileSync(join(box, name), 'utf8');
  try {
    fs.writeFileSync(join(box, 'words'), words.map((word) => `${word}\0`).join(''));
    fs.writeFileSync(join(box, 'status'), '');
    fs.writeSync(requests, `${basename(box)}\n`);
    while (read('status') === '') {
      // This throws if the inspector has been killed.
      fs.closeSync(fs.openSync(join(directory, REQUESTS), O_WRONLY | O_NONBLOCK));
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, POLL_MS);
    }
    return { status: Number(read('status')), stdout: read('out'), stderr: read('err') };
  } finally {
    fs.rmSync(box, { recursive: true, force: true });
  }
}
