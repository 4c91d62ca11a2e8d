/**
 * The live arena: a lab's processes on this machine. What is done to them is `cluster`'s affair; here it becomes the
 * verbs of the Arena, over roles as a map has them.
 */
import { mappedRoles, type ClusterMap, type MappedRole } from '../base/cluster-map.js';
import { LabError, messageOf } from '../base/errors.js';
import type { StampedEvent } from '../base/events.js';
import { clientHost } from '../cluster/client-host.js';
import { control, stopRoles } from '../cluster/process/control.js';
import { hadoopDirOf, shellEnvironment } from '../cluster/process/environment.js';
import { healFaults, inflictFault, readFaults } from '../cluster/faults/faults.js';
import { readHadoop } from '../cluster/plan/hadoop-conf.js';
import { underLabLock } from '../cluster/process/lab-lock.js';
import { labSeenBy, mapOfPlan, type Lab, type PlannedRole } from '../cluster/plan/plan.js';
import { healAll, losePower, restorePower } from '../cluster/power.js';
import { createProber } from '../cluster/probe.js';
import { corruptRole, dropSegment, wipeRole } from '../cluster/faults/role-data.js';
import { labScripts } from '../cluster/state/script-choice.js';
import { startRoles } from '../cluster/start.js';
import { TASK_MARK } from '../cluster/process/strays.js';
import { exitCodeOfChild } from '../host/live/index.js';
import { resolveParties, resolveRoles } from '../observe/targets.js';
import type { Arena } from './arena.js';
import { expireSession } from './expire-session.js';
import { LiveWatch } from './live-watch.js';
import { sessionOf } from './session-of.js';

/** The ensemble may be electing. */
const EXPIRE_LIMIT_MS = 10_000;

/**
 * Of a lab with several nameservices, as one of them knows it: what happens to others is not its affair. Rejects
 * LabError of the configuration, `USAGE` where the nameservice has to be said. Nothing is started, and nothing that
 * runs is touched.
 */
export async function openLiveArena(whole: Lab, nameservice?: string): Promise<Arena> {
  const lab = labSeenBy(whole, nameservice);
  const map = mapOfPlan(lab.plan);
  const firstHost = lab.plan.hosts[0]!.name;
  const conf = await readHadoop(hadoopDirOf(lab, firstHost), {
    profile: lab.plan.profile,
    inLab: true,
    env: lab.env,
    scripts: labScripts(lab.dir),
  });
  const prober = createProber(lab);
  const { clock } = clientHost(lab, 'client-arena');
  let watch: LiveWatch | undefined;
  const planned = (roles: readonly MappedRole[]): readonly PlannedRole[] =>
    whole.plan.hosts.flatMap(({ name, roles: all }) => {
      const mine = map.hosts.find((host) => host.name === name)!.roles;
      const met = mine.filter(({ id }) => roles.some((role) => role.id === id));
      // A host that is hit as a whole is hit with what it has for others.
      return met.length === mine.length && met.length > 1
        ? all
        : all.filter(({ id }) => met.some((role) => role.id === id));
    });
  const plannedOne = (role: MappedRole): PlannedRole => {
    const [found] = planned([role]);
    if (found === undefined) throw new LabError('UNKNOWN_TARGET', `role ${role.id} does not exist in lab ${map.name}`);
    return found;
  };
  const observe: Arena['observe'] = ({ timeoutMs = 1000 } = {}) => prober.probe({ timeoutMs, memory: false });
  /** What this process has changed is told at once. */
  const changed = <T>(result: T): T => {
    watch?.lookAtFaults();
    return result;
  };

  return {
    kind: 'live',
    map,
    conf,
    clock,
    client: (id) => clientHost(lab, id),
    observe,
    resolve: (targets) => resolveRoles(map, targets, (timeoutMs) => observe({ timeoutMs })),
    parties: (targets) => resolveParties(map, targets, (timeoutMs) => observe({ timeoutMs })),

    async start(roles) {
      await startRoles(whole, planned(roles));
    },
    async stop(roles) {
      await underLabLock(lab, {}, () => stopRoles(lab, planned(roles)));
    },
    async kill(roles) {
      await control(lab, planned(roles), 'kill');
    },
    async pause(roles) {
      await control(lab, planned(roles), 'pause');
    },
    async resume(roles) {
      await control(lab, planned(roles), 'resume');
    },
    async losePower(hosts) {
      changed(await losePower(whole, hosts));
    },
    async restorePower(hosts) {
      changed(await restorePower(whole, hosts));
    },

    inflict: async (fault, options) => changed(await inflictFault(lab, fault, options)),
    faults: () => readFaults(lab),
    async heal(ids) {
      if (ids === undefined) changed(await healAll(whole));
      else changed(await healFaults(lab, ids));
    },
    async expireSession(role) {
      const session = await sessionOf(lab, role, observe);
      const servers = map.hosts
        .flatMap((host) => host.roles)
        .filter(({ kind }) => kind === 'zookeeper')
        .map(({ address, ports }) => ({ host: address, port: ports[0]! }));
      if (!(await expireSession(clientHost(lab, 'client-arena'), servers, session, EXPIRE_LIMIT_MS)))
        throw new LabError('NO_SUCH_ROLE_NOW', `${role.id} currently has no ZooKeeper session`, {
          remedy: 'Wait until it has joined the election. `halab status` shows its state.',
        });
    },
    async wipe(role) {
      await wipeRole(lab, plannedOne(role));
    },
    async corrupt(role) {
      await corruptRole(lab, plannedOne(role));
    },
    async dropSegment(role) {
      await dropSegment(lab, plannedOne(role));
    },

    command: (argv, { host = firstHost, stdin = '' } = {}) =>
      run(argv, { ...shellEnvironment(lab, host), ...TASK_MARK }, stdin),
    listen(listener) {
      watch ??= new LiveWatch(lab, clock, concernsOnly(whole, map));
      const leave = watch.add(listener);
      return () => {
        leave();
        if (watch?.isUnused !== true) return;
        watch.close();
        watch = undefined;
      };
    },
    async close() {
      watch?.close();
      watch = undefined;
      await prober.close();
    },
  };
}

/** Whether an event is this nameservice's: JournalNodes and DataNodes work for others as well. */
function concernsOnly(whole: Lab, map: ClusterMap): (event: StampedEvent) => boolean {
  const mine = new Set(mappedRoles(map).map(({ id }) => id));
  const strangers = mappedRoles(mapOfPlan(whole.plan)).filter(({ id }) => !mine.has(id));
  const names = new Set(
    strangers.flatMap(({ id, host, address, ports }) => [id, `${host}:${ports[0]}`, `${address}:${ports[0]}`]),
  );
  return (event) => {
    if ('journal' in event && event.journal !== map.journal) return false;
    const others = [event.role, 'target' in event && event.target, 'nameNode' in event && event.nameNode];
    return !others.some((name) => typeof name === 'string' && names.has(name));
  };
}

async function run(argv: readonly string[], env: NodeJS.ProcessEnv, input: string): ReturnType<Arena['command']> {
  const [file, ...args] = argv;
  if (file === undefined) throw new LabError('USAGE', 'the command is empty');
  const { execa } = await import('execa');
  const ended = await execa(file, args, { env, extendEnv: false, input, reject: false });
  if (ended.exitCode === undefined && ended.signal === undefined)
    throw new LabError('EXEC_FAILED', `cannot run ${file}: ${messageOf(ended.cause)}`, {
      remedy: 'Specify a command from lab/bin, or one that is installed on this machine.',
    });
  return { exitCode: exitCodeOfChild(ended), stdout: ended.stdout, stderr: ended.stderr };
}
