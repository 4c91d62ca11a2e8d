/**
 * What `ssh HOST COMMAND` does between the hosts of a lab, which have no sshd. Keys are not looked at; any other host
 * is left to lab-exit.ts. A line is run as `halab shell HOST -c` runs it, so that scripts with a loop over all hosts
 * do what they do on the cluster they come from, save for what would be done to this machine. So does sshfence: a real
 * `fuser -k` would kill the NameNodes of all hosts, which share a port, so the two commands of SshFenceByTcpPort are
 * done to the lab's own processes. To a fencing method a host whose roles were all killed or paused is one that does
 * not answer; who types may go there and start them. One that a fault keeps from here lets ssh wait for its time-out.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { holdsOn, isUnresolved, type Place } from '../../base/fault-policy.js';
import { isAddress } from '../../base/host-port.js';
import { reachOf } from '../../base/reachability.js';
import { isHostOff } from '../../cluster/container-state.js';
import { accepts } from '../../cluster/plan/addresses.js';
import { readFaults } from '../../cluster/faults/faults.js';
import type { Here } from '../../cluster/here.js';
import type { Lab } from '../../cluster/lab.js';
import { writeLabEvent } from '../../cluster/process/lab-events.js';
import { listensOn, portsByName } from '../../cluster/plan/shared-address.js';
import { readPidFile } from '../../cluster/process/pid-file.js';
import { findHost, type PlannedHost } from '../../cluster/plan/plan.js';
import { pidFile } from '../../cluster/state/state-dir.js';
import { sendsAnsibleModule } from './ansible.js';
import { leaveLab, requireLab } from './lab-exit.js';
import { runOwnScript } from './own-script.js';
import { lineOrInput, runOnHost } from './remote-line.js';
import { notice, print, report } from '../shared/terminal.js';

const SSH_FAILED = 255;

export async function main(argv: readonly string[]): Promise<void> {
  try {
    process.exitCode = await ssh(argv);
  } catch (error) {
    report(error, 'ssh');
    process.exitCode = SSH_FAILED;
  }
}

export async function ssh(argv: readonly string[]): Promise<number> {
  const { name, command } = wordsOf(argv);
  const here = requireLab();
  const kill = /\bfuser -v -k -n tcp (\d+)$/.exec(command);
  const look = /^nc -z \S+ (\d+)$/.exec(command);
  const asked = Number((kill ?? look)?.[1]);
  // Apache's ZKFC knows a host that shares its address only by that address and the port.
  const host = ownerOf(here.lab, name, asked) ?? hostCalled(here, name);
  if (host === undefined && process.env['HALAB_SSHFENCE'] !== undefined) {
    notice(`ssh: ${name} is not a host of this lab, so sshfence does not connect to it`);
    return SSH_FAILED;
  }
  if (host === undefined) return leaveLab(here.lab, { program: 'ssh', argv, destinations: [name] });
  const { lab } = here;
  const ofOwn = await runOwnScript(lab, 'ssh', argv);
  if (ofOwn !== undefined) return ofOwn;
  if (!resolves(lab, name, host)) {
    notice(`ssh: Could not resolve hostname ${name}: Name or service not known`);
    return SSH_FAILED;
  }
  if (!(await isReached(lab, host, argv))) {
    notice(`ssh: connect to host ${name} port 22: Connection timed out`);
    return SSH_FAILED;
  }
  const fences = kill !== null || look !== null || process.env['HALAB_ID'] !== undefined;
  if (isHostOff(lab, host.name) || (fences && !answers(lab, host))) {
    notice(`ssh: connect to host ${name} port 22: No route to host`);
    if (!fences) notice(`  A command has stopped or paused this host.`);
    return SSH_FAILED;
  }
  if (kill !== null || look !== null) {
    const port = host.portShift === 0 ? asked : portsByName(lab.dir, host).get(asked);
    if (port === undefined) return 1;
    return kill !== null ? killListener(lab, host, port) : (await accepts(host.address, port)) ? 0 : 1;
  }
  if (sendsAnsibleModule(command)) {
    // Ansible prints the message of ssh only after this exit code.
    notice("ssh: a lab host does not run Ansible's modules. Use `raw`, as in `ansible HOST -m raw -a COMMAND`.");
    return SSH_FAILED;
  }
  return runOnHost('ssh', here, host, lineOrInput(command));
}

/** False if a fault hides this name of the host from the caller. */
export function resolves(lab: Lab, name: string, host: PlannedHost): boolean {
  const places = ['sshd', ...host.roles.map(({ id }) => id)].map((role): Place => ({ role, host: host.name }));
  return isAddress(name) || !isUnresolved(readFaults(lab), ownPlace(), places);
}

const ownerOf = ({ plan }: Lab, address: string, port: number): PlannedHost | undefined =>
  plan.hosts.find((host) => host.address === address && listensOn(host, port));

/** `localhost` is the host that somebody is on. */
export function hostCalled({ lab: { plan }, host: own }: Here, name: string): PlannedHost | undefined {
  const called = findHost(plan, name) ?? plan.hosts.find((host) => host.portShift === 0 && host.address === name);
  return called ?? (['localhost', '127.0.0.1'].includes(name) ? own : undefined);
}

/** Letters of options that take a value. */
const WITH_VALUE = /^-[46AaCfGgKkMNnqsTtVvXxYy]*[BbcDEeFIiJLlmOoPpQRSWw]$/;

function wordsOf(argv: readonly string[]): { readonly name: string; readonly command: string } {
  let at = 0;
  for (; at < argv.length && argv[at]!.startsWith('-'); at++) if (WITH_VALUE.test(argv[at]!)) at++;
  const name = (argv[at] ?? '').replace(/^.*@/, '');
  // Options may stand behind the host as well.
  for (at++; at < argv.length && /^-\w/.test(argv[at]!); at++) if (WITH_VALUE.test(argv[at]!)) at++;
  return { name, command: argv.slice(at).join(' ') };
}

/** Without a ConnectTimeout, TCP gives up after its last SYN. */
const TCP_PATIENCE_MS = 127_000;
const POLL_MS = 50;

export const ownPlace = ({ HALAB_ID = 'client-ssh', HALAB_HOST, HALAB_OUTSIDE } = process.env): Place => ({
  role: HALAB_ID,
  host: HALAB_OUTSIDE ? undefined : HALAB_HOST,
});

/** False when the time to connect is up. Somebody who asks from a ZKFC's process is that ZKFC to the faults. */
async function isReached(lab: Lab, host: PlannedHost, argv: readonly string[]): Promise<boolean> {
  const { role: id, host: from } = ownPlace();
  const seconds = argv.map((word) => /^ConnectTimeout=(\d+)$/.exec(word)?.[1]).find((found) => found !== undefined);
  const deadline = Date.now() + (seconds === undefined ? TCP_PATIENCE_MS : Number(seconds) * 1000);
  for (;;) {
    if (reachOf(readFaults(lab), { id, host: from }, { id: 'sshd', host: host.name }) !== 'no') return true;
    if (Date.now() >= deadline) return false;
    await sleep(POLL_MS);
  }
}

/** A host on which nothing has been started yet, or all was stopped in order, has nothing against it. */
function answers(lab: Lab, host: PlannedHost): boolean {
  const found = host.roles.map(({ id }) => readPidFile(pidFile(lab.dir, id)));
  return (
    found.every(({ kind }) => kind === 'absent') || found.some((file) => file.kind === 'alive' && !file.facts.paused)
  );
}

/** As fuser: 0 if something was killed, 1 if nothing listens there. */
async function killListener(lab: Lab, host: PlannedHost, port: number): Promise<number> {
  let killed = 1;
  for (const { id, ports } of host.roles) {
    const found = readPidFile(pidFile(lab.dir, id));
    if (!ports.includes(port) || found.kind !== 'alive') continue;
    // A NameNode that is held in startup is alive, but has closed its RPC ports.
    const isStarting = holdsOn(readFaults(lab), { role: id, host: host.name }).some(({ state }) => state === 'startup');
    if (isStarting && !(await accepts(host.address, port))) continue;
    process.kill(found.pid, 'SIGKILL');
    writeLabEvent(lab, { type: 'RoleKilled', target: id, pid: found.pid });
    print(`${port}/tcp: ${found.pid} (${id})`);
    killed = 0;
  }
  return killed;
}
