/**
 * The live arena: a lab's processes on this machine. What is done to them is `cluster`'s affair; here it becomes the
 * verbs of the Arena, over roles as a map has them.
 */
import { StringDecoder } from 'node:string_decoder';
import { isClientCommand } from '../base/client-commands.js';
import { mappedRoles, mappedServices, type ClusterMap, type MappedRole } from '../base/cluster-map.js';
import { LabError, messageOf } from '../base/errors.js';
import type { StampedEvent } from '../base/events.js';
import { clientHost } from '../cluster/client-host.js';
import { control, type ControlAction } from '../cluster/process/control.js';
import { signalRoles, stopRoles } from '../cluster/launch.js';
import { whyUnsupported } from '../cluster/plan/runtime-traits.js';
import { CLIENT_STEP_MARK, hadoopDirOf, OUTSIDE_MARK, shellEnvironment } from '../cluster/process/environment.js';
import { isRunning } from '../cluster/faults/fault-store.js';
import { inflictFault, readFaults } from '../cluster/faults/faults.js';
import { underLabLock } from '../cluster/process/lab-lock.js';
import { readPidFile } from '../cluster/process/pid-file.js';
import { clientHostOf, hostOf, labSeenBy, mapOfPlan, type Lab, type PlannedRole } from '../cluster/plan/plan.js';
import type { ProbeOptions, Prober } from '../cluster/probe.js';
import { labScripts } from '../cluster/state/script-choice.js';
import { pidFile } from '../cluster/state/state-dir.js';
import type { LabStatus } from '../cluster/status.js';
import { TASK_MARK } from '../cluster/process/strays.js';
import { exitCodeOfChild } from '../host/live/index.js';
import { resolveParties, resolveRoles } from '../observe/targets.js';
import type { Affected, Arena, OnOutput } from './arena.js';
import { LiveWatch } from './live-watch.js';
import { showsObserver } from './observer-state.js';
import { followValidOriginals } from '../cluster/follow-originals.js';

/** The ensemble may be electing. */
const EXPIRE_LIMIT_MS = 10_000;

export interface LiveArena extends Arena {
  readonly lab: Lab;
  observe(options?: ProbeOptions): Promise<LabStatus>;
}

interface LiveArenaOptions {
  /** Shows a federated lab as this nameservice sees it. Default: the whole lab. */
  readonly nameservice?: string | undefined;
  /** Keeps the connections of `observe` open until `close`. Without it, only a listener needs `close`. */
  readonly polls?: boolean;
  /** Listeners also receive events for signals that halab did not send. This polls every process. */
  readonly watchesSignals?: boolean;
  /** Receives the reason for a long wait. */
  readonly notice?: (text: string) => void;
}

/**
 * Touches nothing, and loads the protocol clients only for the verbs that need them, so that a signal is sent at once.
 * Throws LabError `USAGE` for an unknown nameservice.
 */
export function openLiveArena(
  whole: Lab,
  { nameservice, polls, watchesSignals, notice = () => {} }: LiveArenaOptions = {},
): LiveArena {
  const lab = nameservice === undefined ? whole : labSeenBy(whole, nameservice);
  const map = mapOfPlan(lab.plan);
  const firstHost = clientHostOf(lab.plan);
  let prober: Promise<Prober> | undefined;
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
  const observe: LiveArena['observe'] = async (options) => {
    const probing = import('../cluster/probe.js');
    if (polls !== true) return (await probing).probeLab(lab, { memory: false, diagnoses: true, ...options });
    prober ??= probing.then(({ createProber }) => createProber(lab));
    return (await prober).probe({ memory: false, diagnoses: true, ...options });
  };
  /** What this process has changed is told at once. */
  const changed = <T>(result: T): T => {
    watch?.lookAtFaults();
    return result;
  };
  const start = (restart: boolean) => async (roles: readonly MappedRole[]) => {
    const { startRoles } = await import('../cluster/start.js');
    const stop = restart ? (): Promise<unknown> => stopRoles(whole, planned(roles)) : undefined;
    const started = await startRoles(whole, planned(roles), { notice, stop });
    return started.map(({ role, pid, ran }): Affected => ({ id: role.id, changed: !ran, pid }));
  };
  const signal = (action: ControlAction) => async (roles: readonly MappedRole[]) =>
    (await control(lab, planned(roles), action)).map(({ role, pid }) => signalled(role, pid));
  const onData = (change: 'wipeRole' | 'corruptRole' | 'dropSegment') => async (role: MappedRole) => {
    const [found] = planned([role]);
    if (found === undefined) throw new LabError('UNKNOWN_TARGET', `role ${role.id} does not exist in lab ${map.name}`);
    return (await import('../cluster/faults/role-data.js'))[change](lab, found, notice);
  };
  const power = (): Promise<typeof import('../cluster/power.js')> => import('../cluster/power.js');
  const own = clientHost(lab, 'client-arena');

  return {
    kind: 'live',
    lab,
    map,
    clock: own.clock,
    async configuration() {
      const current = (await import('../cluster/lab.js')).withStoredSettings(lab);
      await followValidOriginals(current);
      const options = { profile: current.plan.profile, inLab: true, env: lab.env, scripts: labScripts(lab.dir) };
      return (await import('../cluster/plan/hadoop-conf.js')).readHadoop(hadoopDirOf(current, firstHost), options);
    },
    stubbedScripts: async (kinds) => (await import('../cluster/stubbed-scripts.js')).stubbedScripts(whole, kinds),
    client: (id) => clientHost(lab, id),
    observe,
    isRunning: (id) => isRunning(lab, id),
    async wasObserver(id): Promise<boolean> {
      const { roleEventReader } = await import('../cluster/runtime/events.js');
      const last = roleEventReader(lab.dir, lab.plan, id)().findLast((event) => event.type === 'HaStateChanged');
      return last !== undefined && showsObserver(last);
    },
    resolve: (targets) => resolveRoles(map, targets, (timeoutMs) => observe({ timeoutMs, diagnoses: false })),
    parties: (targets) => resolveParties(map, targets, (timeoutMs) => observe({ timeoutMs, diagnoses: false })),

    start: start(false),
    restart: start(true),
    async move(roles, releases, signal) {
      const { moveRoles } = await import('../cluster/upgrade/move.js');
      return (await moveRoles(whole, planned(roles), releases, { notice, signal })).map(({ role, pid, change }) => ({
        id: role.id,
        changed: true,
        pid,
        ...(change && { moved: { from: change.from.version, to: change.to.version } }),
      }));
    },
    stop: (roles) =>
      underLabLock(lab, { notice }, async () => {
        const affected = roles.map(({ id }) => ({ id, changed: readPidFile(pidFile(lab.dir, id)).kind === 'alive' }));
        await stopRoles(lab, planned(roles));
        return affected;
      }),
    kill: signal('kill'),
    signal: async (roles, name) =>
      (await signalRoles(lab, planned(roles), name)).map(({ role, pid }) => signalled(role, pid)),
    pause: signal('pause'),
    resume: signal('resume'),
    async losePower(hosts) {
      const roles = hosts.flatMap((name) => hostOf(whole.plan, name).roles);
      const affected = roles.map((role) => {
        const found = readPidFile(pidFile(lab.dir, role.id));
        return signalled(role, found.kind === 'alive' ? found.pid : undefined);
      });
      await (await power()).losePower(whole, hosts);
      const keeping = hosts.filter((name) => whyUnsupported('unsyncedLost', hostOf(whole.plan, name).roles));
      if (keeping.length > 0)
        notice(`unsynced data is not discarded on hosts with Apache's daemons (${keeping.join(', ')})`);
      return changed(affected);
    },
    restorePower: async (hosts) => changed(await (await power()).restorePower(whole, hosts, { notice })),

    inflict: async (fault, options) => changed(await inflictFault(lab, fault, options)),
    faults: () => readFaults(lab),
    keepOutages: async (outages) => (await import('../cluster/state/outage-log.js')).keepOutages(lab, outages),
    async heal(ids) {
      const { endFaults, healAll } = await power();
      if (ids !== undefined) return changed({ faults: await endFaults(lab, ids), resumed: [], started: [] });
      const { faults, resumed, started } = await healAll(whole, { notice });
      return changed({ faults, resumed: resumed.map(({ id }) => id), started: started.map(({ id }) => id) });
    },
    async expireSession(role) {
      const [{ expireSession, serversOf }, { sessionOf }] = await Promise.all([
        import('../cluster/expire-session.js'),
        import('./session-of.js'),
      ]);
      const session = await sessionOf(lab, role, observe);
      if (!(await expireSession(own, serversOf(map), session, EXPIRE_LIMIT_MS)))
        throw new LabError('NO_SUCH_ROLE_NOW', `${role.id} currently has no ZooKeeper session`, {
          remedy: 'Wait until it has joined the election. `halab status` shows its state.',
        });
    },
    expireSessionById: async (session) =>
      (await import('../cluster/expire-session.js')).expireConnectedSession(own, map, session, EXPIRE_LIMIT_MS),
    sessions: async () =>
      (await import('./live-sessions.js')).liveSessions(whole, own, await observe({ diagnoses: false })),
    wipe: onData('wipeRole'),
    corrupt: onData('corruptRole'),
    dropSegment: onData('dropSegment'),
    async copyData(from, to) {
      const [[source], [target]] = [planned([from]), planned([to])];
      return (await import('../cluster/faults/role-data.js')).copyRole(whole, source!, target!, notice);
    },

    async command(argv, options = {}): ReturnType<Arena['command']> {
      const { host, stdin = '', onOutput, isOutside = isClientCommand(argv), signal } = options;
      const outside = host === undefined && isOutside ? OUTSIDE_MARK : {};
      const step = host === undefined ? CLIENT_STEP_MARK : {};
      const env = { ...shellEnvironment(lab, host ?? firstHost), ...options.env, ...outside, ...step, ...TASK_MARK };
      const launch = (words: readonly string[], variables: NodeJS.ProcessEnv): ReturnType<Arena['command']> =>
        signal === undefined
          ? run(words, variables, stdin, onOutput)
          : import('./abortable-command.js').then((it) => it.runAbortable(words, variables, { ...options, signal }));
      if (!options.isConfined) return launch(argv, env);
      return (await import('./confined-command.js')).runConfined(whole, argv, env, launch, onOutput);
    },
    listen(listener) {
      watch ??= new LiveWatch(lab, own.clock, concernsOnly(whole, map), watchesSignals);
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
      await (await prober)?.close();
    },
  };
}

const signalled = ({ id }: PlannedRole, pid: number | undefined): Affected => ({ id, changed: pid !== undefined, pid });

/** Whether an event is this nameservice's: JournalNodes and DataNodes work for others as well. */
function concernsOnly(whole: Lab, map: ClusterMap): (event: StampedEvent) => boolean {
  const mine = new Set(mappedRoles(map).map(({ id }) => id));
  const strangers = mappedRoles(mapOfPlan(whole.plan)).filter(({ id }) => !mine.has(id));
  const names = new Set(
    strangers.flatMap(({ id, host, address, ports }) => [id, `${host}:${ports[0]}`, `${address}:${ports[0]}`]),
  );
  return (event) => {
    if ('journal' in event && !mappedServices(map).some(({ journal }) => journal === event.journal)) return false;
    const others = [event.role, 'target' in event && event.target, 'nameNode' in event && event.nameNode];
    return !others.some((name) => typeof name === 'string' && names.has(name));
  };
}

async function run(
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
  input: string,
  onOutput?: OnOutput,
): ReturnType<Arena['command']> {
  const [file, ...args] = argv;
  if (file === undefined) throw new LabError('USAGE', 'the command is empty');
  const { execa } = await import('execa');
  const child = execa(file, args, { env, extendEnv: false, input, reject: false });
  if (onOutput !== undefined)
    for (const stream of [child.stdout, child.stderr]) {
      const decoder = new StringDecoder();
      stream?.on('data', (chunk: Buffer) => onOutput(decoder.write(chunk)));
    }
  const ended = await child;
  if (ended.exitCode === undefined && ended.signal === undefined)
    throw new LabError('EXEC_FAILED', `cannot run ${file}: ${messageOf(ended.cause)}`, {
      remedy: 'Specify a command from lab/bin, or one that is installed on this machine.',
    });
  return { exitCode: exitCodeOfChild(ended), stdout: ended.stdout, stderr: ended.stderr };
}
