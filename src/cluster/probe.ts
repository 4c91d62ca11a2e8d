/**
 * Looks at a lab from outside: an observer's look at its roles, and what this machine knows of their processes by their
 * pid files (status.ts). A role that cannot answer, since its process does not run or it is cut off on purpose, is not
 * asked; a probe itself never fails. `createProber` keeps connections between looks, for whoever looks again and again.
 */
import { mappedRoles } from '../base/cluster-map.js';
import { hasCode, messageOf } from '../base/errors.js';
import type { FaultInForce } from '../base/fault.js';
import { DamageList } from '../base/file-damage.js';
import { rolesOf, type ClusterState, type RoleState } from '../observe/cluster-state.js';
import { observeAll } from '../observe/federation.js';
import { cutOffText, type RoleReports } from '../observe/lab-facts.js';
import { createObserver, unseen, type ObserverOptions } from '../observe/observer.js';
import { clientHost } from './client-host.js';
import { readFaults } from './faults/faults.js';
import { withStoredReleases, type Lab } from './lab.js';
import { readPidFile } from './process/pid-file.js';
import { chosenProfile, envOf, labSeenBy, mapOfPlan, rolesOfPlan, type PlannedRole } from './plan/plan.js';
import { pssKb } from './process/processes.js';
import { followReports } from './diagnosis/role-reports.js';
import { upgradesOf } from './upgrade/progress.js';
import { pidFile } from './state/state-dir.js';
import { userName } from './plan/surroundings.js';
import type { LabStatus, RoleStatus } from './status.js';

export interface ProbeOptions {
  /** How long one role may take to answer. */
  readonly timeoutMs?: number;
  /** Memory is read from /proc, a few ms a process: not for tight loops. Default true. */
  readonly memory?: boolean;
  /** Also read why roles are down or refused (diagnosis.ts). Default false. */
  readonly diagnoses?: boolean;
}

export interface Prober {
  probe(options?: ProbeOptions): Promise<LabStatus>;
  /** One role only. */
  look(role: PlannedRole, timeoutMs?: number): Promise<RoleStatus>;
  close(): Promise<void>;
}

/** One look. */
export async function probeLab(lab: Lab, options: ProbeOptions = {}): Promise<LabStatus> {
  const prober = createProber(lab);
  try {
    return await prober.probe(options);
  } finally {
    await prober.close();
  }
}

export function createProber(lab: Lab): Prober {
  const map = mapOfPlan(lab.plan);
  const options: ObserverOptions = {
    user: userName(envOf(lab)),
    explain: (role, error) => {
      const starting = (processOf(lab, role, []).uptimeMs ?? 0) < STARTING_MS && hasCode(error, 'CONNECT_REFUSED');
      return starting ? 'starting' : messageOf(error);
    },
  };
  const observer = observeAll(map, (each) =>
    createObserver(clientHost(lab, PROBE), each, {
      ...options,
      // Their configuration is read here only, since open nodes need none.
      credentials: async () => (await import('./lab-credentials.js')).electionAuth(labSeenBy(lab, each.nameservice)),
    }),
  );
  const damage = new DamageList();
  const reports = followReports(lab, damage.report);
  let diagnosis: Promise<(status: LabStatus) => Promise<LabStatus>> | undefined;
  return {
    async probe({ timeoutMs = 1000, memory = true, diagnoses = false } = {}) {
      const faults = faultsOf(lab);
      const processes = new Map(rolesOfPlan(lab.plan).map((role) => [role.id, processOf(lab, role, faults)]));
      const silent = new Set([...processes].filter(([, { detail }]) => detail !== '').map(([id]) => id));
      const seen = statusOf(lab, await observer.observe({ timeoutMs, silent }), processes, reports(), memory);
      const status = damage.all.length === 0 ? seen : { ...seen, damage: damage.all };
      if (!diagnoses) return status;
      diagnosis ??= import('./diagnosis/diagnosis.js').then(({ createDiagnosis }) => createDiagnosis(lab));
      return (await diagnosis)(status);
    },
    async look({ id, host }, timeoutMs = 1000) {
      const process = processOf(lab, { id, host }, faultsOf(lab));
      if (process.detail === '') return withProcess(await observer.look(id, timeoutMs), process);
      return withProcess(unseen(mappedRoles(map).find((role) => role.id === id)!), process);
    },
    close: () => observer.close(),
  };
}

/** So long after its start, one that refuses is told to be starting. */
const STARTING_MS = 5000;

/** `detail`: why it will not answer; '' if it may. */
type ProcessStatus = Pick<RoleStatus, 'pid' | 'state' | 'uptimeMs' | 'detail'>;

function processOf(lab: Lab, role: Pick<PlannedRole, 'id' | 'host'>, faults: readonly FaultInForce[]): ProcessStatus {
  const found = readPidFile(pidFile(lab.dir, role.id));
  switch (found.kind) {
    case 'absent':
      return { pid: undefined, state: 'stopped', uptimeMs: undefined, detail: 'not running' };
    case 'stale':
      return {
        pid: undefined,
        state: 'dead',
        uptimeMs: undefined,
        detail: found.pid === undefined ? 'its pid file is damaged' : `process ${found.pid} is gone`,
      };
    case 'alive': {
      const { paused, uptimeMs } = found.facts;
      return {
        pid: found.pid,
        state: paused ? 'paused' : 'running',
        uptimeMs,
        detail: paused ? 'stopped by SIGSTOP' : cutOffText(PROBE, role, faults),
      };
    }
  }
}

const PROBE = 'probe';

function withProcess(seen: RoleState, { detail, ...process }: ProcessStatus): RoleStatus {
  return { ...seen, ...process, pssKb: undefined, detail: detail === '' ? seen.detail : detail };
}

/**
 * The system takes its time to add up a process's memory, and more on a busy machine: it is asked when no answer is
 * awaited any more, or the first role's time would be up before its answer is read.
 */
function statusOf(
  lab: Lab,
  state: ClusterState,
  processes: ReadonlyMap<string, ProcessStatus>,
  reports: RoleReports,
  memory: boolean,
): LabStatus {
  const current = withStoredReleases(lab);
  const upgrades = upgradesOf(current);
  const runtimes = new Map(rolesOfPlan(current.plan).map(({ id, runtime }) => [id, runtime]));
  const hosts = state.hosts.map((host) => ({
    ...host,
    roles: host.roles.map((seen) => {
      const runtime = runtimes.get(seen.id);
      const role = { ...withProcess(reports.addTo(seen), processes.get(seen.id)!), ...(runtime && { runtime }) };
      return memory && role.pid !== undefined ? { ...role, pssKb: pssKb(role.pid) } : role;
    }),
  }));
  const known = rolesOf({ hosts }).flatMap((role) => (role.pssKb === undefined ? [] : [role.pssKb]));
  return {
    name: lab.plan.name,
    dir: lab.dir,
    startedAt: lab.startedAt,
    probedAt: state.observedAtMs,
    profile: chosenProfile(current.plan),
    ...state,
    pssKb: known.length === 0 ? undefined : known.reduce((sum, kb) => sum + kb, 0),
    faults: faultsOf(lab),
    ...(upgrades.length > 0 && { upgrades }),
    ...(lab.plan.byHand && { isByHand: true }),
    hosts,
  };
}

/** None where their file is damaged: a command that changes it says so. */
function faultsOf(lab: Lab): LabStatus['faults'] {
  try {
    return readFaults(lab);
  } catch (error) {
    if (hasCode(error, 'NEWER_FORMAT')) throw error;
    return [];
  }
}
