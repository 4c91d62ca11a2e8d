/** The one way in which ssh, scp, rsync, docker and their relatives reach the machine's program of that name. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { LabError, messageOf } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { shellWord } from '../../base/shell-word.js';
import type { UserScript } from '../../base/user-script.js';
import { whereAmI, type Here } from '../../cluster/here.js';
import { unlessInvalid } from '../../cluster/host-conf/describe-host.js';
import type { Lab } from '../../cluster/plan/plan.js';
import { machinePath } from '../../cluster/sandbox/ssh-path.js';
import { runsText, updateChoice, type Consent } from '../../cluster/script-review.js';
import { labCommand } from '../../cluster/state/lab-command.js';
import { recordOutside, withoutSecrets } from '../../cluster/state/outside-record.js';
import { permits } from '../../cluster/state/script-choice.js';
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
  /** It would reach the cluster, although it names none of its hosts. */
  readonly reachesCluster?: boolean;
  /** It changes nothing, so the names in it do not matter. */
  readonly onlyReads?: boolean;
}

const lineOf = ({ program, argv }: Exit): string => [program, ...argv].map(shellWord).join(' ');

/** For the programs that have no counterpart in a lab. lab/hosts-bin/sftp calls this with their name in front. */
export async function main([program = '', ...argv]: readonly string[]): Promise<void> {
  process.exitCode = await otherClient({ program, argv }).catch((error: unknown) => report(error, program));
}

async function otherClient(exit: Exit): Promise<number> {
  const { HALAB_DIR: dir, HALAB_HOST: host, HALAB_ID: role, HALAB_FENCE_SCRIPT: isFencing } = process.env;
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

/** A path in the lab contains its host's name, but does not address that host. */
function withoutLabPaths(word: string, dir: string): string {
  // No argument contains a NUL, so it can mark where such a path begins.
  const marked = word.replaceAll(`${dir}/`, '\0');
  return marked.replace(/\0[^\s:,;]*/g, '');
}

/** An answer covers this program for these hosts, or else exactly this command line. */
async function scriptOf(lab: Lab, exit: Exit): Promise<UserScript> {
  const { namedHosts, wordsNamingHosts } = await import('../../cluster/named-hosts.js');
  const { program, argv, destinations = [] } = exit;
  const known = await namedHosts(lab).catch(unlessInvalid);
  const words = argv.map((word) => withoutLabPaths(word, lab.dir));
  const named = known && wordsNamingHosts(known, words, destinations);
  // If the files are invalid, any word may name one of the cluster's hosts.
  const mayNameClusterHost = named === undefined || named.length > 0;
  const mayChangeCluster = !exit.onlyReads && (mayNameClusterHost || exit.reachesCluster);
  const kind = mayChangeCluster ? 'cluster' : 'ssh';
  if (destinations.length === 0) return { kind, command: withoutSecrets(lineOf(exit)) };
  return { kind, command: [program, ...new Set([...destinations, ...(named ?? [])])].join(' ') };
}

const isInstalled = ({ program }: Exit): boolean =>
  machinePath(process.env).some((dir) => existsSync(join(dir, program)));

/** Obtains the decision, announces a command that leaves, and records it for the reports. */
async function mayLeave(lab: Lab, exit: Exit, consent: Consent): Promise<boolean> {
  const script = await scriptOf(lab, exit);
  const runs = permits(await updateChoice(lab.dir, [script], { ...consent, warn: () => {} }), script);
  if (runs && !isInstalled(exit)) return true;
  if (runs) consent.warn(runsText(script));
  recordOutside(lab.dir, lineOf(exit), runs ? 'ran' : 'stubbed');
  return runs;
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
  const contactsNothing = LOCAL.test(exit.argv.join(' '));
  if (contactsNothing || (await mayLeave(lab, exit, consentOf()))) return runOnMachine(exit);
  notice(`${exit.program}: stubbed, not run: ${withoutSecrets(lineOf(exit))}`);
  notice(`  It would leave the lab. \`${labCommand(lab, 'up --scripts run')}\` allows that.`);
  return 0;
}

/** Without a decision, so only for a command that stays on this machine. */
export async function runOnMachine({ program, argv }: Exit): Promise<number> {
  const { execa } = await import('execa');
  // In a lab's shell, the wrapper applies the host's table to the local paths of a copy.
  const wrapper = join(process.env.HALAB_COMMANDS ?? '/dev/null', program);
  const file = (program === 'scp' || program === 'rsync') && existsSync(wrapper) ? wrapper : program;
  // The program may be a script, which BASH_ENV would lead back here.
  const env = { PATH: machinePath(process.env).join(delimiter), BASH_ENV: '' };
  const ended = await execa(file, argv, { env, stdio: 'inherit', reject: false });
  if (ended.exitCode !== undefined || ended.signal !== undefined) return ended.exitCode ?? FAILED;
  notice(`${program}: ${messageOf(ended.cause)}`);
  return ended.code === 'ENOENT' ? NO_SUCH_COMMAND : FAILED;
}
