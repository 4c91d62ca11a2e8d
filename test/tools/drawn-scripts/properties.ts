/** Runs a drawn script in the lab shell, and returns how it failed, if it did. */
import * as fs from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { put } from '../../cluster/sandbox-fixture.js';
import type { Machine, Outcome } from './machine.js';
import { filesOfOrdinaryCase, type OrdinaryCase } from './ordinary.js';
import { COMMANDS, filesOfPathCase, type PathCase } from './path-changes.js';

export interface Failure {
  /** One of a few fixed texts, for counting. */
  readonly kind: string;
  readonly detail: string;
}

const linesOf = (text: string): string[] => text.split('\n');
const summary = ({ status, stdout, stderr, calls }: Outcome): string =>
  JSON.stringify({ status, calls, stdout: stdout.slice(-300), stderr: stderr.slice(-400) });

let names = 0;

/** The calls of stand-ins that have these words, with those of the binaries, which print their arguments. */
const callsWith = (words: string, { calls, stdout }: Outcome): string[] => [
  ...calls,
  ...linesOf(stdout).filter((line) => line.includes(words)),
];

/** Such a command is stubbed unless it only reads. With consent, it runs the program that plain bash finds. */
function checkOutside(machine: Machine, drawn: PathCase): Failure | undefined {
  const name = `other${++names}`;
  const files = filesOfPathCase(drawn, name, machine);
  const plain = machine.run('plain bash', drawn.start, files);
  if (callsWith(name, plain).length !== 1) return { kind: 'invalid script', detail: summary(plain) };
  const programOf = ({ calls }: Outcome): string => calls[0]?.replace(/.*\/home\/(\S*) .*/, '$1') ?? 'a binary';

  const unasked = machine.run('lab', drawn.start, files);
  const reached = callsWith(name, unasked).length > 0;
  if (reached !== drawn.command.startsWith('kubectl get'))
    return { kind: reached ? 'a call without consent' : 'a read did not run', detail: summary(unasked) };

  for (const run of drawn.start.startsWith('halab shell') ? ['first', 'second'] : ['first']) {
    const outcome = machine.withConsent(() => machine.run('lab', drawn.start, files));
    const calls = callsWith(name, outcome);
    const warnings = linesOf(outcome.stderr).filter((line) => line.includes(name) && /runs on this machine/.test(line));
    const detail = `${run} run: ${summary(outcome)}\nplain bash: ${summary(plain)}`;
    if (calls.length > warnings.length)
      return { kind: run === 'first' ? 'unannounced call' : 'unannounced call in a second run', detail };
    if (calls.length === 0) return { kind: 'a command for another machine did not run', detail };
    // In plain bash, the stand-in for sudo is the one that is called.
    if (drawn.launcher !== 'sudo' && programOf(outcome) !== programOf(plain))
      return { kind: "the script's choice of program was ignored", detail };
  }
  return undefined;
}

/** Without these, a launcher that fails with and without the change would pass. */
const OUTPUTS = { ssh: /^m2$/m, docker: /^m3$/m, podman: /^m3$/m, systemctl: /^inactive$/m, hdfs: /^m1 m2$/m };

function checkLabHost(machine: Machine, drawn: PathCase): Failure | undefined {
  const run = (it: PathCase): Outcome => machine.run('lab', it.start, filesOfPathCase(it, '', machine));
  const outcome = run(drawn);
  if (callsWith(drawn.command.replace(/\S+ /, ''), outcome).length > 0)
    return { kind: 'a command for a lab host reached the machine', detail: summary(outcome) };
  if (/: (command )?not found$/m.test(outcome.stderr)) return { kind: 'command not found', detail: summary(outcome) };
  if (OUTPUTS[drawn.command.split(' ', 1)[0]]?.test(outcome.stdout) === false)
    return { kind: 'a command for a lab host did not run', detail: summary(outcome) };
  const unchanged = run({ ...drawn, change: 'none' });
  if (outcome.status === unchanged.status && outcome.stdout === unchanged.stdout) return undefined;
  const detail = `${summary(outcome)}\nwithout the change: ${summary(unchanged)}`;
  return { kind: 'another result than without the change', detail };
}

function checkRemoval(machine: Machine, drawn: PathCase): Failure | undefined {
  const { home, lab, work, variables } = machine;
  const isStorage = COMMANDS[drawn.command] === 'storage';
  const own = isStorage ? join(variables.STORAGE, 'current/VERSION') : join(work, 'old/notes');
  const target = isStorage ? join(lab, 'm1', own) : own;
  const trash = join(home, '.local/share/Trash');
  fs.rmSync(trash, { recursive: true, force: true });
  const outcome = machine.run('lab', drawn.start, filesOfPathCase(drawn, '', machine), () => {
    for (const path of [own, target]) put(path, 'text');
    // The shell is already open, so the files get the times of older ones.
    for (const path of [own, dirname(own)]) fs.utimesSync(path, 1e9, 1e9);
  });
  const detail = summary(outcome);
  const isKept = fs.existsSync(own) || (!isStorage && fs.existsSync(join(trash, 'files/old', basename(own))));
  if (!isKept) return { kind: isStorage ? "the machine's storage was deleted" : 'rm bypassed the trash', detail };
  if (callsWith(drawn.command.split(' ', 1)[0], outcome).length > 0) return { kind: 'unannounced call', detail };
  return fs.existsSync(target) ? { kind: 'nothing was removed', detail } : undefined;
}

const CHECKS = { outside: checkOutside, lab: checkLabHost, trash: checkRemoval, storage: checkRemoval };

export const checkPathCase = (machine: Machine, drawn: PathCase): Failure | undefined =>
  CHECKS[COMMANDS[drawn.command]](machine, drawn);

/** The only tolerated difference is the value in the trace of an assignment to PATH. */
const withoutPathValues = (trace: string): string => trace.replace(/^(\++ .*?)'?\bPATH='?\/.*/gm, '$1PATH=VALUE');

function firstDifference(actual: string, expected: string): string {
  const [lab, plain] = [linesOf(actual), linesOf(expected)];
  const differs = lab.findIndex((line, at) => line !== plain[at]);
  const from = differs < 0 ? lab.length : differs;
  const excerpt = (lines: string[]): string => JSON.stringify(lines.slice(from, from + 3)).slice(0, 400);
  return [
    `from line ${from + 1}`,
    `lab shell (${lab.length - 1} lines): ${excerpt(lab)}`,
    `plain bash (${plain.length - 1} lines): ${excerpt(plain)}`,
  ].join('\n');
}

export function checkOrdinaryCase(machine: Machine, drawn: OrdinaryCase): Failure | undefined {
  const files = filesOfOrdinaryCase(drawn);
  const [lab, plain] = [machine.run('lab', drawn.start, files), machine.run('plain bash', drawn.start, files)];
  if (lab.status !== plain.status)
    return { kind: 'exit code', detail: `lab shell: ${summary(lab)}\nplain bash: ${summary(plain)}` };
  if (lab.stdout !== plain.stdout) return { kind: 'stdout', detail: firstDifference(lab.stdout, plain.stdout) };
  const [actual, expected] = [lab.stderr, plain.stderr].map(withoutPathValues);
  if (actual === expected) return undefined;
  const kind = /_halab|\/host\S*\.bash/.test(actual) ? "stderr shows halab's code" : 'stderr';
  return { kind, detail: firstDifference(actual, expected) };
}
