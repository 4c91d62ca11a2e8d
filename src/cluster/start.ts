/**
 * Starts single roles of a lab and waits until each answers; what dies while it starts is told with the end of its log.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { hasCode } from '../base/errors.js';
import { checkPortsOf } from './plan/addresses.js';
import { roleEventReader } from './runtime/events.js';
import { readFaults } from './faults/faults.js';
import { releasePorts } from './faults/kept-ports.js';
import { writeMyId } from './first-use.js';
import { withStoredReleases, type Lab } from './lab.js';
import { underLabLock } from './process/lab-lock.js';
import { checkRuntimes, launch, prepareRoles, warnOfOwnKeys } from './launch.js';
import { killUnrecorded } from './process/unrecorded.js';
import { readPidFile } from './process/pid-file.js';
import { removeRolePids } from './process/role-pid-files.js';
import { rolesOfPlan, type PlannedRole } from './plan/plan.js';
import { traitsOf } from './plan/runtime-traits.js';
import { createProber } from './probe.js';
import { waitFor } from './process/ready.js';
import { SshFences } from './ssh-fences.js';
import { pidFile } from './state/state-dir.js';

/** Timeout for a fencing attempt that is under way. */
const FENCING_LIMIT_MS = 30_000;
/** A shorter wait for a fencing attempt is not announced. */
const SILENT_WAIT_MS = 1000;

export interface StartOptions {
  readonly limitMs?: number;
  readonly notice?: (text: string) => void;
  /** Stops them first. It runs under the lab's lock, so that no other command starts one in between. */
  readonly stop?: (() => Promise<unknown>) | undefined;
  /** The roles that `stop` moves to another release, as they are afterwards. */
  readonly moved?: readonly PlannedRole[];
}

interface Started {
  readonly role: PlannedRole;
  readonly pid: number;
  /** It ran already. */
  readonly ran: boolean;
}

/**
 * In the order of their needs, each kind at once. Rejects LabError `ADDRESS_IN_USE`, `ROLE_DIED`, `LOCKED`; the pid
 * file of one that died goes, others stay as they are.
 */
export async function startRoles(
  lab: Lab,
  roles: readonly PlannedRole[],
  options: StartOptions = {},
): Promise<readonly Started[]> {
  const current = [...(options.moved ?? []), ...rolesOfPlan(withStoredReleases(lab).plan)];
  const toLaunch = roles
    .filter(({ id }) => options.stop !== undefined || readPidFile(pidFile(lab.dir, id)).kind !== 'alive')
    .map((role) => current.find(({ id }) => id === role.id) ?? role);
  await checkRuntimes(lab, toLaunch, options);
  const prober = createProber(lab);
  const sinceMs = Date.now();
  let { stop } = options;
  try {
    const out: Started[] = [];
    for (const kinds of [['kdc'], ['zookeeper', 'journalnode'], ['namenode'], ['zkfc', 'datanode']]) {
      const wave = roles.filter((role) => kinds.includes(role.kind));
      if (wave.length === 0) continue;
      const launchedMs = Date.now();
      const launched = await underLabLock(lab, { notice: options.notice }, async () => {
        await stop?.();
        stop = undefined;
        await releasePorts(
          lab.dir,
          wave.map(({ host }) => host),
        );
        // All of them, whatever becomes of one: nothing is launched behind the lock's back.
        return Promise.allSettled(wave.map((role) => launchOne(lab, role, options)));
      });
      const failed = launched.find((result) => result.status === 'rejected');
      if (failed !== undefined) throw failed.reason;
      const wellLaunched = launched.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
      const answering = wellLaunched.map(async (started) => {
        const { role, ran } = started;
        if (ran) return started;
        const answers = (launchedRole = role): Promise<void> =>
          untilItAnswers(lab, launchedRole, prober, {
            sinceMs,
            limitMs: options.limitMs ?? traitsOf(role).limits.startMs,
          });
        const fencer = await fencedWhileStarting(lab, role, answers, { ...options, launchedMs });
        if (fencer === undefined) return started;
        options.notice?.(`${fencer} fenced ${role.id} while it was starting; starting it again`);
        const again = await underLabLock(lab, { notice: options.notice }, () => launchOne(lab, role, options));
        await answers(again.role);
        return again;
      });
      out.push(...(await Promise.all(answering)));
    }
    return out;
  } finally {
    await prober.close();
  }
}

async function launchOne(opened: Lab, planned: PlannedRole, options: StartOptions): Promise<Started> {
  const lab = withStoredReleases(opened);
  const role = rolesOfPlan(lab.plan).find(({ id }) => id === planned.id) ?? planned;
  const found = readPidFile(pidFile(lab.dir, role.id));
  if (found.kind === 'alive') return { role, pid: found.pid, ran: true };
  await killUnrecorded(lab, [role]);
  await checkPortsOf(lab.plan, role);
  if (role.kind === 'zookeeper') writeMyId(lab, role);
  const [prepared] = await prepareRoles(lab, [role], options);
  warnOfOwnKeys(lab, role, prepared, options.notice);
  return { role, pid: launch(lab, role, {}, options.notice).pid, ran: false };
}

/**
 * Waits until a launched role answers and has outlived the sshfence attempt under way, if any. Later attempts reach
 * the NameNode and only ask it to become standby. Returns the ZKFC that killed it.
 */
async function fencedWhileStarting(
  lab: Lab,
  role: PlannedRole,
  answers: () => Promise<void>,
  { launchedMs, limitMs = FENCING_LIMIT_MS, notice }: StartOptions & { readonly launchedMs: number },
): Promise<string | undefined> {
  if (role.kind !== 'namenode') return answers().then(() => undefined);
  const death = (): Promise<unknown> =>
    answers().catch((error: unknown) => (hasCode(error, 'ROLE_DIED') ? error : Promise.reject(error)));
  let died = await death();
  const fences = new SshFences(lab, role);
  const answeredMs = Date.now();
  const pendingAfter = async (ms: number): Promise<string | undefined> => {
    while (fences.pendingFrom(answeredMs) !== undefined && Date.now() < answeredMs + ms) await sleep(20);
    return fences.pendingFrom(answeredMs);
  };
  const slow = await pendingAfter(SILENT_WAIT_MS);
  if (slow !== undefined) notice?.(`waiting for ${slow} to finish fencing ${role.id}`);
  if ((await pendingAfter(limitMs)) !== undefined) notice?.(`${slow} is still fencing ${role.id}, and may kill it`);
  const fencer = fences.succeededSince(launchedMs);
  if (fencer !== undefined) died ??= await death();
  if (died === undefined) return undefined;
  if (fencer === undefined) throw died;
  return fencer;
}

async function untilItAnswers(
  lab: Lab,
  role: PlannedRole,
  prober: ReturnType<typeof createProber>,
  { sinceMs, limitMs }: { readonly sinceMs: number; readonly limitMs: number },
): Promise<void> {
  const deadline = Date.now() + limitMs;
  const ownEvents = roleEventReader(lab.dir, lab.plan, role.id, sinceMs);
  const saysSo = (): boolean => ownEvents().some(({ type, wallMs }) => type === 'RoleStarted' && wallMs >= sinceMs);
  for (;;) {
    try {
      await waitFor(
        lab,
        {
          what: `${role.id} to respond`,
          limitMs: Math.max(0, deadline - Date.now()),
          roles: [role],
          pollMs: traitsOf(role).limits.probeMs,
        },
        async () => {
          const { answers, detail } = await prober.look(role);
          // Where the network is broken on purpose, its answer may never come through.
          if (!answers && readFaults(lab).length > 0 && saysSo()) return true;
          if (!answers && detail !== '') throw new Error(detail); // why, should it never answer
          return answers ? true : undefined;
        },
      );
      return;
    } catch (error) {
      // It may be gone because another command is restarting it: then that one's process is the one to wait for.
      const runs = await underLabLock(lab, {}, async () => {
        const alive = readPidFile(pidFile(lab.dir, role.id)).kind === 'alive';
        if (!alive) removeRolePids(lab, role);
        return alive;
      });
      if (!runs || !hasCode(error, 'ROLE_DIED')) throw error;
    }
  }
}
