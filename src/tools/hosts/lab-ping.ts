/** `ping` for a lab host. It sends nothing: the answer follows from the host's state and the faults. */
import { setTimeout as sleep } from 'node:timers/promises';
import { LabError } from '../../base/errors.js';
import { linkState } from '../../base/fault-policy.js';
import { placeOf, reachOf } from '../../base/reachability.js';
import { isHostOff, stateOf } from '../../cluster/container-state.js';
import { readFaults } from '../../cluster/faults/faults.js';
import { containerOfHost } from '../../cluster/plan/containers.js';
import type { Lab, PlannedHost } from '../../cluster/plan/plan.js';
import { print, report } from '../shared/terminal.js';
import { requireLab } from './lab-exit.js';
import { hostCalled, ownPlace, resolves } from './lab-ssh.js';
import { ping, pingRequest } from './ping.js';

const ERROR = 2;
/** The time that is shown for a link without faults. */
const BASE_TRIP_MS = 0.05;
const MAX_TIMER_MS = 2 ** 31 - 1;

export async function main(argv: readonly string[]): Promise<void> {
  process.exitCode = await pingHost(argv).catch((error: unknown) => {
    report(error, 'ping');
    return ERROR;
  });
}

async function pingHost(argv: readonly string[]): Promise<number> {
  const [request, here] = [pingRequest(argv), requireLab()];
  const host = hostCalled(here, request.name.replace(/\.$/, ''));
  if (host === undefined || !resolves(here.lab, request.name, host))
    throw new LabError('UNKNOWN_TARGET', `${request.name}: Name or service not known`);
  const interrupt = new AbortController();
  process.once('SIGINT', () => interrupt.abort());
  const wait = (ms: number): Promise<boolean> =>
    sleep(Math.min(ms, MAX_TIMER_MS), true, { signal: interrupt.signal }).catch(() => false);
  return ping(request, { address: host.address, echo: () => echo(here.lab, host), wait, print });
}

function echo(lab: Lab, { name }: PlannedHost): number | undefined {
  const container = containerOfHost(lab.plan, name);
  // The kernel answers for a paused container.
  if (isHostOff(lab, name) && container !== undefined && stateOf(lab, container).status !== 'paused') return undefined;
  const [faults, from, to] = [readFaults(lab), ownPlace(), { id: 'sshd', host: name }];
  if (reachOf(faults, { id: from.role, host: from.host }, to) === 'no') return undefined;
  const directions = [linkState(faults, from, placeOf(to)), linkState(faults, placeOf(to), from)];
  if (directions.some(({ loss }) => Math.random() < loss)) return undefined;
  return directions.reduce((sum, { delayMs, jitterMs }) => sum + delayMs + jitterMs * Math.random(), BASE_TRIP_MS);
}
