/** One run of a runbook's script on a lab's host, with the lines that `--porcelain` prints. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import { orElse } from '../../base/or-else.js';
import { shellWord } from '../../base/shell-word.js';
import type { Lab } from '../../cluster/plan/plan.js';
import { shellEnvironment } from '../../cluster/process/environment.js';
import { TASK_MARK } from '../../cluster/process/strays.js';
import { preferredDirectories } from '../../cluster/sandbox/system-links.js';
import { hostPath } from '../../cluster/state/state-dir.js';

const DIRECTORY = '/halab-runbook';

export interface ScriptProcess {
  /** Each is a kind and its fields, such as `begin 7 2`. A line for the operator has an empty kind. */
  readonly records: AsyncIterable<readonly string[]>;
  answer(line: string): void;
  /** By default it also reaches the script's commands, as from a terminal. False if the script has ended. */
  signal(name: NodeJS.Signals, receiver?: 'script' | 'all'): boolean;
  /** `output` is what an operator would have seen. */
  ended(): Promise<{ readonly exitCode: number | undefined; readonly output: string }>;
}

const decoded = (field: string): string =>
  Buffer.from(
    field.replace(/%(\w\w)/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16))),
    'latin1',
  ).toString('utf8');

function writeOn(lab: Lab, host: string, name: string, text: string): string {
  const directory = hostPath(lab.dir, host, DIRECTORY);
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, name), text, { mode: 0o755 });
  return join(directory, name);
}

/** A lab's `hdfs` is halab's in every release, so this one reports the release that the rehearsal has installed. */
export function reportVersion(lab: Lab, host: string, version: string): void {
  const lines = [
    '#!/bin/sh',
    `[ "$1" = version ] && exec echo ${shellWord(`Hadoop ${version}`)}`,
    `PATH=\${PATH#*:} exec hdfs "$@"`,
  ];
  writeOn(lab, host, 'hdfs', `${lines.join('\n')}\n`);
}

interface Launch {
  readonly name: string;
  readonly text: string;
  readonly args: readonly string[];
  /** A directory of programs that replace the lab's. */
  readonly programs?: string | undefined;
}

export function launchScript(lab: Lab, host: string, { name, text, args, programs }: Launch): ScriptProcess {
  const env = shellEnvironment(lab, host);
  const [file, directory] = [writeOn(lab, host, name, text), hostPath(lab.dir, host, DIRECTORY)];
  const preferred = preferredDirectories(directory, [directory, programs ?? []].flat(), env.PATH);
  const child = execa('bash', [file, '--porcelain', '--pause', ...args], {
    env: { ...env, ...TASK_MARK, ...preferred },
    extendEnv: false,
    detached: true,
    reject: false,
  });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  async function* records(): AsyncGenerator<readonly string[]> {
    for await (const line of lines) yield line.startsWith('@') ? line.slice(1).split(' ').map(decoded) : ['', line];
  }
  return {
    records: records(),
    answer: (line) => void child.stdin.write(`${line}\n`),
    signal(signal, receiver = 'all'): boolean {
      const { pid, exitCode, signalCode } = child.nodeChildProcess;
      if (pid === undefined || exitCode !== null || signalCode !== null) return false;
      return orElse(() => process.kill(receiver === 'all' ? -pid : pid, signal), false);
    },
    async ended(): ReturnType<ScriptProcess['ended']> {
      const { exitCode, stdout, stderr } = await child;
      return { exitCode, output: `${stdout.replace(/^@.*\n?/gm, '')}\n${stderr}`.trim() };
    },
  };
}
