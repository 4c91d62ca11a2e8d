/**
 * The file of the faults in force: read, changed by one command at a time, and waited for until every running role says
 * that it carries the change. A role that is paused reads it when it goes on.
 */
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { hasCode, LabError } from '../../base/errors.js';
import { faultFileText, NO_FAULTS, parseFaultFile, type FaultFile, type FaultPlace } from '../../base/fault-file.js';
import { inForceAt } from '../../base/fault-policy.js';
import type { FaultInForce } from '../../base/fault.js';
import { diskError, systemCode } from '../../host/live/errors.js';
import { LineTail } from '../../host/live/line-tail.js';
import { takeLock } from '../../host/live/lock-file.js';
import { parseEvents } from '../process/lab-events.js';
import { readPidFile } from '../process/pid-file.js';
import { rolesOfPlan, type Lab } from '../plan/plan.js';
import { eventsFile, faultsFile, pidFile } from '../state/state-dir.js';
import { recordFaultChange } from '../state/fault-history.js';

/** So long a role may take to carry a change. */
const CARRY_LIMIT_MS = 5000;
const LOCK_WAIT_MS = 5000;
const POLL_MS = 5;

/** What the file holds, ended faults included. Throws LabError `NEWER_FORMAT`, `MALFORMED`, `DISK_FAILED`. */
export function readFaultFile(lab: Lab): FaultFile {
  const path = faultsFile(lab.dir);
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (error) {
    if (systemCode(error) === 'ENOENT') return NO_FAULTS;
    throw diskError(error, path);
  }
  return parseFaultFile(text, path);
}

/** No fault outlives the processes that carry it. */
export function forgetFaults(lab: Lab): void {
  rmSync(faultsFile(lab.dir), { force: true });
}

export interface Change {
  readonly faults: readonly FaultInForce[];
  readonly lastFault: number;
}

/**
 * Replaces the faults in force by what `edit` makes of them, and resolves with the file when all running roles carry
 * it. Rejects LabError `NOT_READY` naming those that do not (the change stands all the same), and as `edit` throws.
 */
export async function changeFaults(lab: Lab, edit: (before: Change) => Change): Promise<FaultFile> {
  const path = faultsFile(lab.dir);
  mkdirSync(dirname(path), { recursive: true });
  const lock = await takeFaultLock(join(dirname(path), 'lock'));
  let file: FaultFile;
  let waiting: Waiting[];
  try {
    const before = soundFile(lab);
    const inForce = inForceAt(before.faults, Date.now());
    const { faults, lastFault } = edit({ faults: inForce, lastFault: before.lastFault });
    file = { version: before.version + 1, lastFault, faults, places: placesOf(lab) };
    waiting = running(lab);
    writeFileSync(`${path}.new`, faultFileText(file));
    recordFaultChange(lab, inForce, faults);
    renameSync(`${path}.new`, path);
  } catch (error) {
    throw diskError(error, path);
  } finally {
    await lock.release();
  }
  const late = await untilCarried(lab, waiting, file.version);
  if (late.length > 0) {
    throw new LabError('NOT_READY', `the faults were saved, but ${late.join(', ')} did not apply them in time`, {
      remedy: "Check the role's log. It may be hung, from another halab release, or an Apache process without a relay.",
      data: { roles: late },
    });
  }
  return file;
}

/** A damaged file is replaced; roles went on with what they had. */
function soundFile(lab: Lab): FaultFile {
  try {
    return readFaultFile(lab);
  } catch (error) {
    if (!hasCode(error, 'MALFORMED')) throw error;
    // Above whatever they may have read.
    return { ...NO_FAULTS, version: Date.now() };
  }
}

async function takeFaultLock(path: string): Promise<{ release(): Promise<void> }> {
  const deadline = Date.now() + LOCK_WAIT_MS;
  for (;;) {
    try {
      return await takeLock(path, path);
    } catch (error) {
      if (!hasCode(error, 'LOCKED') || Date.now() > deadline) throw diskError(error, path);
      await sleep(POLL_MS);
    }
  }
}

function placesOf({ plan }: Lab): readonly FaultPlace[] {
  return plan.hosts.flatMap(({ name, aliases, address, roles }) =>
    roles.map(({ id, kind, ports, httpPort }) => ({
      role: id,
      kind,
      host: name,
      aliases,
      address,
      ports: [...new Set([...ports, ...(httpPort === undefined ? [] : [httpPort])])],
    })),
  );
}

/** A role whose word is awaited, and its new events. */
interface Waiting {
  readonly id: string;
  readonly tail: LineTail;
}

/** Whether the role's process is alive and not paused. */
export function isRunning(lab: Lab, id: string): boolean {
  const found = readPidFile(pidFile(lab.dir, id));
  return found.kind === 'alive' && !found.facts.paused;
}

function running(lab: Lab): Waiting[] {
  return rolesOfPlan(lab.plan)
    .filter(({ id }) => isRunning(lab, id))
    .map(({ id }) => ({ id, tail: LineTail.atEnd(eventsFile(lab.dir, id)) }));
}

/** Ids of those that have not said so in time; what has ended or was paused meanwhile is not waited for. */
async function untilCarried(lab: Lab, waiting: readonly Waiting[], version: number): Promise<readonly string[]> {
  const deadline = Date.now() + CARRY_LIMIT_MS;
  let left = waiting;
  while (left.length > 0) {
    left = left.filter(
      ({ tail }) => !parseEvents(tail.read()).some((it) => it.type === 'FaultsApplied' && it.version >= version),
    );
    if (left.length === 0) break;
    const late = Date.now() >= deadline;
    if (late) left = left.filter(({ id }) => isRunning(lab, id));
    if (late) break;
    await sleep(POLL_MS);
  }
  return left.map(({ id }) => id);
}
