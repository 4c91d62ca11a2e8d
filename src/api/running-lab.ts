/** The object that `startLab` returns. */
import { actOn, changedIds, restartOn, type Verb } from '../arena/actions.js';
import { openLiveArena } from '../arena/live.js';
import { expireSessions } from '../arena/sessions.js';
import { assert, LabError } from '../base/errors.js';
import { damageText, type OnDamage } from '../base/file-damage.js';
import { openLab } from '../cluster/lab.js';
import { labSeenBy, nameNodesOfPlan, type Lab } from '../cluster/plan/plan.js';
import { reportMissingLogs } from '../cluster/process/logs.js';
import { tailEvents } from '../cluster/runtime/events.js';
import { logFile } from '../cluster/state/state-dir.js';
import { LineTail } from '../host/live/line-tail.js';
import { waitForWritable } from '../cluster/writable.js';
import { waitForReadiness } from '../readiness/wait.js';
import { stubGaps } from '../base/not-tested.js';
import { CONFIGURED_KINDS } from '../base/user-script.js';
import type { RehearsalGaps } from '../report/not-rehearsed.js';
import { checkArguments, type Signature } from './arguments.js';
import { endpointsOf } from './client-environment.js';
import { diskFaults, hold, inject, millisecondsOf, namesOf, netFaults, staleKeytab, stepClock } from './faults.js';
import type { PrivateLab } from './private-lab.js';
import { DISK_METHODS, LAB_METHODS, NET_METHODS, type LabMethod } from './signatures.js';
import type { Environment, FailoverOptions, RunningLab, Target, WaitOptions } from './types.js';
import { writableLimitMs } from '../config/timer-allowance.js';

/** A test must not pass, or wait, on what is left of a file. */
const onDamage: OnDamage = (damage) => {
  throw new LabError(damage.kind === 'unreadable' ? 'DISK_FAILED' : 'CORRUPT', damageText(damage), {
    data: { ...damage },
  });
};

interface Facts {
  readonly env: Environment;
  readonly warnings: readonly string[];
  readonly gaps: RehearsalGaps;
  readonly signal: AbortSignal | undefined;
}

const nameserviceOf = ({ plan }: Lab, id: string): string | undefined =>
  nameNodesOfPlan(plan).find((role) => role.id === id)?.nameservices?.[0];

export function runningLab(owned: PrivateLab, { env, warnings, gaps, signal }: Facts): RunningLab {
  // As saved by the start, with its time.
  const lab: Lab = openLab({ dir: owned.lab.dir, name: undefined, env: owned.lab.env });
  const arena = openLiveArena(lab);
  const waitMs = writableLimitMs(owned.described.cluster.conf);
  const stopped = new AbortController();
  const orStopped = (other: AbortSignal | undefined): AbortSignal =>
    other === undefined ? stopped.signal : AbortSignal.any([stopped.signal, other]);

  /** Checks the arguments of each method. A call on a stopped lab could start a process that nothing would stop. */
  const guarded = <Name extends string, Calls extends Record<Name, (...args: never[]) => Promise<unknown>>>(
    owner: string,
    signatures: Readonly<Record<Name, Signature>>,
    calls: Calls,
  ): Calls => {
    const guard =
      (name: Name) =>
      async (...args: never[]): Promise<unknown> => {
        stopped.signal.throwIfAborted();
        for (const each of name === 'heal' ? args.map((fault) => [fault]) : [args])
          checkArguments(`${owner}.${name}`, signatures[name], each);
        return calls[name](...args);
      };
    return Object.fromEntries(Object.keys(calls).map((name) => [name, guard(name as Name)])) as Calls;
  };

  const act = (verb: Verb | 'powerLoss') => async (target: Target) => {
    const { affected } = await actOn(arena, verb, namesOf(target));
    return verb === 'start' ? affected.map(({ id }) => id) : changedIds(affected);
  };
  const waitForActive = async ({ timeout = waitMs, nameservice, signal: other }: WaitOptions = {}): Promise<string> =>
    waitForWritable(labSeenBy(lab, nameservice), millisecondsOf(timeout, 'timeout'), orStopped(other));

  /** A round restarts roles even after an abort, so `stop` waits for it. */
  let rounds: Promise<unknown> | undefined;

  const stop = async (): Promise<void> => {
    signal?.removeEventListener('abort', stopOnAbort);
    stopped.abort(new LabError('CLOSED', `The lab in ${lab.dir} has been stopped.`));
    if (rounds !== undefined) await rounds;
    await owned.stop();
  };
  // A failure shows when the owner calls `stop`.
  const stopOnAbort = (): void => void stop().catch(() => {});
  signal?.addEventListener('abort', stopOnAbort);

  const calls: Pick<RunningLab, LabMethod> = {
    waitForActive,
    failover: async (given = {}) => {
      const options: FailoverOptions =
        typeof given === 'string' ? { to: given, nameservice: nameserviceOf(lab, given) } : given;
      const active = await waitForActive(options);
      if (active === given) return active;
      const { failOver } = await import('./failover.js');
      await failOver(openLiveArena(lab, options), active, {
        to: options.to,
        timeoutMs: millisecondsOf(options.timeout ?? waitMs, 'timeout'),
        signal: orStopped(options.signal),
      });
      return waitForActive(options);
    },
    killActive: (options = {}) => {
      const given = { ...options, signal: orStopped(options.signal) };
      const result = import('./lab-kill-active.js').then(({ killActive }) => killActive(lab, given));
      rounds = Promise.allSettled([rounds, result]);
      return result.then((outcome) => ({ ...outcome, ...gaps }));
    },
    status: () => arena.observe({ memory: true }),
    check: async ({ wait = 0, nameservice, signal: other } = {}) => {
      const limits = { limitMs: millisecondsOf(wait, 'wait'), signal: orStopped(other) };
      const polled = openLiveArena(lab, { nameservice, polls: true });
      const readiness = await waitForReadiness(polled, limits).finally(polled.close);
      return { ...readiness, ...gaps, ...stubGaps((await polled.stubbedScripts?.(CONFIGURED_KINDS)) ?? []) };
    },
    logs: async (target) => {
      const roles = await arena.resolve(namesOf(target));
      reportMissingLogs(
        lab,
        roles.map(({ id }) => id),
        onDamage,
      );
      return roles
        .flatMap(({ id }) =>
          new LineTail(logFile(lab.dir, id), [], onDamage).readLast(() => false).map((line) => `${line}\n`),
        )
        .join('');
    },
    kill: (target, { powerLoss = false } = {}) => act(powerLoss ? 'powerLoss' : 'kill')(target),
    pause: act('pause'),
    resume: act('resume'),
    terminate: act('stop'),
    start: act('start'),
    restart: async (target, releases = {}) =>
      changedIds((await restartOn(arena, namesOf(target), releases, stopped.signal)).affected),
    hold: (state, options) => hold(arena, state, options),
    staleKeytab: (target, options) => staleKeytab(arena, target, options),
    expire: async (target) => (await expireSessions(arena, namesOf([target].flat().map(String)))).map(({ id }) => id),
    stepClock: (target, byMs, options) => stepClock(arena, target, byMs, options),
    inject: (fault, options) => inject(arena, fault, options),
    heal: async (...faults) => {
      const ids = faults.map((fault) => (typeof fault === 'string' ? fault : fault.id));
      await arena.heal(ids.length === 0 ? undefined : ids);
    },
  };
  const confDir = env.HADOOP_CONF_DIR;
  assert(confDir !== undefined, 'the client environment has no configuration directory');
  return {
    dir: lab.dir,
    confDir,
    endpoints: endpointsOf(lab),
    env,
    warnings,
    ...gaps,
    ...guarded<LabMethod, typeof calls>('lab', LAB_METHODS, calls),
    net: guarded('lab.net', NET_METHODS, netFaults(arena)),
    disk: guarded('lab.disk', DISK_METHODS, diskFaults(arena)),
    events: (options) => {
      checkArguments('lab.events', LAB_METHODS.events, [options]);
      const { since = Date.now(), signal: other } = options ?? {};
      return tailEvents(lab.dir, { sinceMs: since, pollMs: 25, settleMs: 25, signal: orStopped(other), onDamage });
    },
    stop,
    [Symbol.asyncDispose]: stop,
  };
}
