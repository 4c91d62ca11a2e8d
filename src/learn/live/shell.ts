/** The learner's bash. Before each prompt, lab/lesson.bash reports on descriptor 3 and waits for the answer. */
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { LabError } from '../../base/errors.js';
import { shellWord } from '../../base/shell-word.js';
import { envOf, type Lab } from '../../cluster/plan/plan.js';
import { confinedLaunch } from '../../cluster/confinement/launch.js';
import { shellEnvironment } from '../../cluster/process/environment.js';
import { TASK_MARK } from '../../cluster/process/strays.js';
import { hostHome } from '../../cluster/state/state-dir.js';
import { packageRoot } from '../../config/package-root.js';
import type { Typed } from './coach.js';
import type { LessonLab } from './lesson-lab.js';

const FIRST_HOST = 'm1';
const REQUESTS = ['check', 'hint', 'task', 'answer', 'verify', 'restart', 'exit'] as const;

export interface Prompt {
  /** `exit` is a command that the shell has declined to run. */
  readonly request: (typeof REQUESTS)[number];
  /** The word after `answer`. */
  readonly argument: string;
  /** Absent after an empty line. */
  readonly typed: Typed | undefined;
  readonly columns: number;
  /** Aborts when the shell no longer waits for the answer, as after Ctrl-C. */
  readonly signal: AbortSignal;
}

/** Runs the shell on this process's terminal until it exits. Calls to `answer` do not overlap. */
export async function runShell(
  { lab, variables, workDir }: LessonLab,
  answer: (prompt: Prompt) => Promise<void>,
  signal: AbortSignal | undefined,
): Promise<void> {
  for (const { name } of lab.plan.hosts) writeHostVariables(lab, name);
  const rcFile = join(packageRoot, 'lab', 'lesson.bash');
  // The mark makes the shell, and everything started from it, stop with the lab.
  const env = { ...shellEnvironment(lab, FIRST_HOST), ...variables, ...TASK_MARK, HALAB_LESSON_CHANNEL: '1' };
  const launch = confinedLaunch(lab, ['bash', '--rcfile', rcFile, '-i'], env);
  const [file = '', ...args] = launch.argv;
  const bash = spawn(file, args, {
    cwd: workDir,
    env: launch.env,
    stdio: ['inherit', 'inherit', 'inherit', 'pipe'],
    killSignal: 'SIGHUP',
    signal,
  });
  const channel = bash.stdio[3] as Socket;
  let waiting = new AbortController();
  let answered = Promise.resolve();
  const lines = createInterface({ input: channel });
  // The shell may exit before it reads an answer.
  for (const source of [channel, lines]) source.on('error', () => {});
  lines.on('line', (report) => {
    const [id, asked = '', columns, status, host = '', ...words] = report.split(' ');
    const [word, argument = ''] = asked.split('=');
    // On a blank host, the history has a redirection as lab/host/blank.bash has rewritten it.
    const line = words.join(' ').replace(/"\$\((?:hostfile|_halab_redirect read) (.+?)\)"/g, '$1');
    waiting.abort();
    waiting = new AbortController();
    const prompt: Prompt = {
      request: REQUESTS.find((each) => each === word) ?? 'check',
      argument,
      typed: line === '' ? undefined : { host, line, failed: status !== '0' },
      columns: Number(columns) || 80,
      signal: waiting.signal,
    };
    answered = answered.then(() => answer(prompt)).then(() => void channel.write(`${id}\n`));
    answered.catch(() => bash.kill('SIGHUP'));
  });
  await new Promise((resolve, reject) => {
    bash.on('exit', resolve);
    bash.on('error', (cause) => {
      if (bash.pid !== undefined) return resolve(undefined);
      reject(new LabError('SHELL_FAILED', `Cannot run bash: ${cause.message}`, { remedy: 'Install bash.', cause }));
    });
  }).finally(launch.release);
  waiting.abort();
  channel.destroy();
  await answered;
}

/** The shell reads this file to move to the host, and again before each prompt. */
function writeHostVariables(lab: Lab, host: string): void {
  const lines = Object.entries(shellEnvironment(lab, host))
    .filter(([name, value]) => value !== envOf(lab)[name] || /^(HALAB_\w+|HOSTNAME|PATH)$/.test(name))
    .map(([name, value = '']) => `export ${name}=${shellWord(value)}\n`);
  writeFileSync(join(hostHome(lab.dir, host), 'variables'), lines.join(''));
}
