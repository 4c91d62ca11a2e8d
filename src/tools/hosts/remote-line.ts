/** Runs a command line that `ssh` or `docker exec` sends to a host of the lab. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { splitLine } from '../../base/split-line.js';
import type { Here } from '../../cluster/here.js';
import { resolvePaths } from '../../cluster/paths/resolve.js';
import type { PlannedHost } from '../../cluster/plan/plan.js';
import { hostScriptsDir, SERVICE_COMMANDS } from '../../cluster/sandbox/system-links.js';
import { hostHome, hostPath, hostRoot } from '../../cluster/state/state-dir.js';
import { notice } from '../shared/terminal.js';
import { withHostRedirections } from './redirections.js';
import { serviceRequest } from './services/request.js';
import { homeOn, shell } from './shell.js';

const REFUSED = 127;

/** The caller has expanded variables such as `$HADOOP_HOME`, which on a cluster are the same on every host. */
function withPathsOf(host: string, { lab: { dir }, host: caller }: Here, line: string): string {
  const replace = (text: string, place: typeof hostRoot, before: RegExp): string =>
    text
      .split(place(dir, caller.name))
      .reduce((head, tail) => head + place(dir, before.test(tail) ? host : caller.name) + tail);
  return replace(replace(line, hostHome, /^\/(hadoop|zookeeper)/), hostRoot, /^(?![\w.-])/);
}

/** `halab shell` also refuses the programs that manage the machine. */
function adviceOn(word: string, host: string): string {
  const [program = '', ...args] = splitLine(word);
  const request = SERVICE_COMMANDS.includes(program) ? serviceRequest(program, args, host) : undefined;
  if (request?.type === 'refused') return request.advice;
  const test = '. "$0/host/machine.bash" && _halab_manages "$1" --set add';
  return spawnSync('bash', ['-p', '-c', test, hostScriptsDir, word]).status === 0
    ? `The lab has faults instead, such as \`halab net isolate ${host}\`. \`halab help --all\` lists them.`
    : `To run it anyway, use \`halab shell ${host} -c COMMAND\`.`;
}

function refusal(word: string, host: string): string {
  return word.startsWith('> ')
    ? `refusing to run ${word}, because it would write to your own machine\n` +
        `  Use \`| tee FILE\`, which writes to ${host}.`
    : `refusing to run ${word}, because it could affect your own machine\n  ${adviceOn(word, host)}`;
}

/** A shell without a command reads the standard input. If that is a terminal, the result is empty. */
export function lineOrInput(command: string): string {
  const [shellCall, args = ''] = /^(?:\S*\/)?(?:ba)?sh(?: -s(?: --)?(.*))?$/.exec(command) ?? [];
  if (command !== '' && shellCall === undefined) return command;
  return process.stdin.isTTY ? '' : `${args && `set --${args}\n`}${readFileSync(0, 'utf8')}\n`;
}

/** Resolves with its exit code. An empty line opens an interactive shell, which first runs `setup`. */
export async function runOnHost(
  program: string,
  here: Here,
  { name }: PlannedHost,
  line: string,
  setup?: string,
): Promise<number> {
  const { dir } = here.lab;
  const blankHome = here.lab.plan.byHand?.home;
  if (line === '' && blankHome !== undefined) return shell(name, [], { dir, isLogin: true, setup });
  if (line === '') {
    // This is where `scp FILE HOST:` puts a file.
    const home = hostPath(dir, name, homedir());
    mkdirSync(home, { recursive: true });
    process.chdir(home);
    notice(`${program}: this directory and the storage are ${name}'s. Other paths, even ~, are your machine's.`);
    return shell(name, [], { dir, isLogin: true, setup });
  }
  const command = withPathsOf(name, here, blankHome === undefined ? line : withHostRedirections(line));
  const context = { dir, host: name, isRemote: true, env: process.env };
  const locate = (path: string): string => resolvePaths(context, 'read', [path])[0]?.[0] ?? path;
  const foreign = (await import('./foreign-word.js')).foreignWord(command, locate);
  if (foreign !== undefined) {
    notice(`${program}: ${refusal(foreign, name)}`);
    return REFUSED;
  }
  process.chdir(blankHome === undefined ? hostRoot(dir, name) : homeOn(here.lab, name, blankHome));
  return shell(name, [], { dir, command, isRemote: true });
}
