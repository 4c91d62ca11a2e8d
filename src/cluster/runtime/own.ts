/** halab's own roles. Each is a Node process that runs tools/daemon/role.ts and writes its own events. */
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { packageRoot } from '../../config/package-root.js';
import type { Profile } from '../../config/profile.js';
import { chosenProfile, envOf, type PlannedRole } from '../plan/plan.js';
import { OWN_TRAITS } from '../plan/runtime-traits.js';
import { roleEnvironment, zooFileOf } from '../process/environment.js';
import { closeGate, gateEnvironment, openGate } from '../process/gate.js';
import { readEventFile } from '../process/lab-events.js';
import { spawnDetached } from '../process/spawn.js';
import { logFile } from '../state/state-dir.js';
import type { Program, RoleProcess, Runtime } from './runtime.js';

type Kind = PlannedRole['kind'] | 'secondarynamenode';

const ROLE_SCRIPT = join(packageRoot, 'dist', 'bundle', 'role.js');

/** The heaps are small, because thirteen processes share one machine. */
function program(kind: Kind, profile: Profile = 'production'): Program {
  const oldSpaceMb = /namenode$/.test(kind) ? 1024 : kind === 'zookeeper' ? 512 : 256;
  // These two keep almost nothing after a call, so one helper thread is enough for garbage collection.
  const isLight = kind === 'zkfc' || kind === 'journalnode';
  // Node starts four helpers on any machine. Each takes memory, and one without a core of its own gains nothing.
  const helpers = isLight ? 1 : Math.max(1, Math.min(4, availableParallelism() - 1));
  // Labs with the fast profile serve tests and lessons, often many at once: memory matters more than throughput.
  const isLean = profile === 'fast';
  const flags = [
    `--max-old-space-size=${oldSpaceMb}`,
    `--max-semi-space-size=${isLight || isLean ? 1 : 4}`,
    ...(isLean ? ['--no-sparkplug'] : []),
    `--v8-pool-size=${helpers}`,
  ];
  return { executable: process.execPath, flags, entry: [ROLE_SCRIPT, kind] };
}

/** Starts a role, also outside a lab, and returns its pid. Throws LabError `NOT_BUILT`, `LAUNCH_FAILED`. */
export function spawnOwn(
  kind: Kind,
  args: readonly string[],
  options: { readonly env: NodeJS.ProcessEnv; readonly log: string; readonly profile?: Profile },
): number {
  if (!existsSync(ROLE_SCRIPT))
    throw new LabError('NOT_BUILT', `${ROLE_SCRIPT} is missing`, { remedy: 'run `npm ci && npm run build`' });
  const { executable, flags, entry } = program(kind, options.profile);
  // Reading a machine's certificates doubles the start time of a Node that never uses TLS.
  const env = { ...options.env, NODE_EXTRA_CA_CERTS: undefined, UV_THREADPOOL_SIZE: '4' };
  return spawnDetached(executable, [...flags, ...entry, ...args], { env, log: options.log }).pid;
}

export const ownRuntime: Runtime = {
  ...OWN_TRAITS,
  program,
  launch(lab, role, { gated = false, args = [], env: overrides }): RoleProcess {
    const env = {
      // Each of glibc's arenas for other threads costs a megabyte and is hardly used. Hadoop's scripts set this too.
      MALLOC_ARENA_MAX: '2',
      ...envOf(lab),
      ...roleEnvironment(lab, role),
      ...(gated && gateEnvironment(lab.dir, role.id)),
      ...overrides,
    };
    if (gated) closeGate(lab.dir, role.id);
    const words = role.kind === 'zookeeper' ? [zooFileOf(lab, role.host, role.sid), ...args] : args;
    const pid = spawnOwn(role.kind, words, { env, log: logFile(lab.dir, role.id), profile: chosenProfile(lab.plan) });
    return { pid, openGate: (word) => openGate(lab.dir, role.id, word) };
  },
  async formatElection({ host, config }): Promise<number> {
    const { formatZk } = await import('../../zkfc/format-zk.js');
    return formatZk(host, config, { force: false, nonInteractive: true, confirm: async () => false });
  },
  ready: {
    // A NameNode opens its port last.
    serves: async () => true,
    hasWon: async (lab, { id }) => readEventFile(lab.dir, id).some(({ type }) => type === 'LockCreated'),
    hasJoined: (_lab, _zkfc, { inElection }) => inElection !== false,
    mayHaveLostZooKeeper(lab, { id }): boolean {
      const launch = readEventFile(lab.dir, 'lab').findLast((it) => it.type === 'RoleLaunched' && it.target === id);
      const stop = readEventFile(lab.dir, id).findLast((event) => event.type === 'RoleStopped');
      const code = stop !== undefined && stop.wallMs >= (launch?.wallMs ?? 0) ? stop.errorCode : undefined;
      return code === 'NO_ZOOKEEPER' || code === 'ConnectionLoss' || code === 'SessionExpired';
    },
  },
};
