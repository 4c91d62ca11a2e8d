/** The one way in which ssh, scp, rsync, docker and their relatives reach the machine's program of that name. */
import { existsSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { LabError, messageOf } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { shellWord } from '../../base/shell-word.js';
import { shownCommand } from '../../base/shown/command.js';
import type { UserScript } from '../../base/user-script.js';
import { whereAmI, type Here } from '../../cluster/here.js';
import type { Lab } from '../../cluster/plan/plan.js';
import { machinePath } from '../../cluster/sandbox/ssh-path.js';
import { isInfrastructureTool } from '../../cluster/sandbox/system-links.js';
import { runsText, updateChoice } from '../../cluster/script-review.js';
import { labCommand } from '../../cluster/state/lab-command.js';
import { recordOutside } from '../../cluster/state/outside-record.js';
import { hasConsentToLeave, hasDeclined, permits, readScriptChoice } from '../../cluster/state/script-choice.js';
import { consentOf } from '../shared/script-consent.js';
import { notice, report } from '../shared/terminal.js';
import { kubectlReads } from './kubectl-request.js';
import { runOwnScript } from './own-script.js';

const NO_SUCH_COMMAND = 127;
const FAILED = 255;

/** These contact nothing, and profiles and prompts call them. */
const LOCAL = /^(-[vV]|--version|--help|compose version|completion \w+|config current-context|context show)?$/;

/** Captures the host of `[scheme://][user@]host[:path]`. */
const HOST_IN_OPERAND = /^(?:\w+:\/\/)?(?:[^@/]*@)?(\w[\w.-]*)/;

export interface Exit {
  readonly program: string;
  readonly argv: readonly string[];
  /** The hosts that it would contact. Absent if halab does not read this program's arguments. */
  readonly destinations?: readonly string[];
  /** It only reads, builds or pulls, so it needs no consent. */
  readonly onlyReads?: boolean;
}

const lineOf = ({ program, argv }: Exit): string => [program, ...argv].map(shellWord).join(' ');

/** For the programs that have no counterpart in a lab. lab/hosts-bin/sftp calls this with their name in front. */
export async function main([program = '', ...argv]: readonly string[]): Promise<void> {
  process.exitCode = await otherClient({ program, argv }).catch((error: unknown) => report(error, program));
}

async function otherClient(exit: Exit): Promise<number> {
  const { HALAB_DIR: dir, HALAB_HOST: host, HALAB_ID: role, HALAB_FENCE_SCRIPT: isFencing } = process.env;
  if (isInfrastructureTool(exit.program)) return leaveLab(requireLab().lab, exit);
  if (exit.program !== 'kubectl') {
    // Any operand may be the host.
    const destinations = exit.argv.flatMap((word) => HOST_IN_OPERAND.exec(word)?.[1] ?? []);
    return leaveLab(requireLab().lab, { ...exit, destinations });
  }
  const onlyReads = kubectlReads(exit.argv);
  // A fence script may delete a pod, if the user allows that.
  const mayBeFenceScript = Boolean(role || isFencing);
  if (!dir || mayBeFenceScript || onlyReads) return leaveLab(requireLab().lab, { ...exit, onlyReads });
  const advice = 'Use `ssh HOST COMMAND` or `halab kill HOST` instead';
  const lab = orElse(whereAmI, undefined)?.lab;
  const ofOwn = lab && (await runOwnScript(lab, exit.program, exit.argv));
  return ofOwn ?? refuseExit(dir, exit, `it would act on a real cluster, not on ${host}.`, advice);
}

/** For a command that no decision allows. Returns its exit code. */
export function refuseExit(dir: string, exit: Exit, reason: string, advice: string): number {
  notice(`${exit.program}: refused, because ${reason}\n  ${advice}`);
  recordOutside(dir, lineOf(exit), 'refused');
  return 1;
}

/** Throws LabError `NO_LAB`, because nothing could be decided without it. */
export function requireLab(): Here {
  const here = whereAmI();
  if (here !== undefined) return here;
  throw new LabError('NO_LAB', "refused, because the PATH is a lab shell's, but HALAB_DIR or HALAB_HOST is not set", {
    remedy: 'Pass on the variables that begin with HALAB_, or use another shell.',
  });
}

/** An answer covers this program for these hosts, or else exactly this command line. */
function scriptOf(exit: Exit): UserScript {
  const { program, destinations = [] } = exit;
  if (destinations.length === 0) return { kind: 'ssh', command: lineOf(exit) };
  return { kind: 'ssh', command: [program, ...new Set(destinations)].join(' ') };
}

/** A fence agent or virsh without arguments reads commands from its input, and ssh takes any word as a host. */
function contactsNothing({ program, argv, destinations }: Exit): boolean {
  const line = argv.join(' ');
  if (isInfrastructureTool(program)) return line === '--version' || line === '--help';
  return LOCAL.test(line) && !destinations?.some((name) => /^\w/.test(name));
}

/** The path by which a script has called the program (lab/host/calls.bash). */
function calledPath({ program }: Exit): string | undefined {
  const path = process.env.HALAB_PROGRAM ?? '';
  return isInfrastructureTool(program) && basename(path) === program && existsSync(path) ? path : undefined;
}

const isInstalled = (exit: Exit): boolean =>
  calledPath(exit) !== undefined || machinePath(process.env).some((dir) => existsSync(join(dir, exit.program)));

async function mayLeave({ dir }: Lab, exit: Exit): Promise<boolean> {
  if (exit.onlyReads) return !hasDeclined(readScriptChoice(dir));
  const [script, { ask }] = [scriptOf(exit), consentOf()];
  const asked = exit.destinations?.length ? { ...script, source: 'with any arguments' } : script;
  return permits(await updateChoice(dir, [asked], ask && { ask, warn: () => {} }), script);
}

/** The kernel restricts the connections of a shell that was opened without consent, until that shell ends. */
function confinementText(lab: Lab): string {
  const shell = labCommand(lab, 'shell --scripts run');
  return hasConsentToLeave(readScriptChoice(lab.dir))
    ? 'this shell was opened without consent, so it cannot connect outside the lab. Repeat the command in a new one.'
    : `this shell cannot connect outside the lab. \`--scripts run\` allows that, as in \`${shell}\`.`;
}

/** Resolves with the exit code, which is 0 for a stub. */
export async function leaveLab(lab: Lab, exit: Exit): Promise<number> {
  const hasBlankHosts = lab.plan.byHand?.home !== undefined;
  const unknown = hasBlankHosts ? exit.destinations?.[0] : undefined;
  // On a blank host, it is a tutorial's name for one of the hosts.
  if (unknown !== undefined) {
    const names = lab.plan.hosts.map(({ name }) => name).join(', ');
    notice(`${exit.program}: Could not resolve hostname ${unknown}. Type one of ${names}, or add it to /etc/hosts.`);
    return FAILED;
  }
  if (contactsNothing(exit)) return runOnMachine(exit);
  if (!(await mayLeave(lab, exit))) {
    recordOutside(lab.dir, lineOf(exit), 'stubbed');
    notice(`${exit.program}: stubbed, not run: ${shownCommand(lineOf(exit))}`);
    notice(`  It would leave the lab. \`${labCommand(lab, 'shell --scripts run')}\` allows that.`);
    return 0;
  }
  if (!isInstalled(exit)) return runOnMachine(exit);
  notice(`halab: warning: ${runsText(scriptOf(exit))}`);
  recordOutside(lab.dir, lineOf(exit), 'ran');
  const code = await runOnMachine(exit);
  if (code !== 0 && process.env.HALAB_TCP_CONFINED === '1') notice(`halab: ${confinementText(lab)}`);
  return code;
}

/** Without a decision, so only for a command that stays on this machine. */
export async function runOnMachine(exit: Exit): Promise<number> {
  const { program, argv } = exit;
  const { execa } = await import('execa');
  // In a lab's shell, the wrapper applies the host's table to the local paths of a copy.
  const wrapper = join(process.env.HALAB_COMMANDS ?? '/dev/null', program);
  const file =
    (program === 'scp' || program === 'rsync') && existsSync(wrapper) ? wrapper : (calledPath(exit) ?? program);
  // The program may be a script, which BASH_ENV would lead back here.
  const env = { PATH: machinePath(process.env).join(delimiter), BASH_ENV: '', HALAB_PROGRAM: '' };
  const ended = await execa(file, argv, { env, stdio: 'inherit', reject: false });
  if (ended.exitCode !== undefined || ended.signal !== undefined) return ended.exitCode ?? FAILED;
  notice(`${program}: ${messageOf(ended.cause)}`);
  return ended.code === 'ENOENT' ? NO_SUCH_COMMAND : FAILED;
}
