/** Apache's daemons. Each is a JVM that starts from a prepared directory and whose events come from its log. */
import { existsSync } from 'node:fs';
import { LabError } from '../../../base/errors.js';
import type { StampedEvent } from '../../../base/events.js';
import { exitCodeOfChild } from '../../../host/live/exec.js';
import { stopTokenProcesses } from '../../kerberos/token-process.js';
import type { Lab, PlannedRole } from '../../plan/plan.js';
import { APACHE_TRAITS } from '../../plan/runtime-traits.js';
import { killProcess, send } from '../../process/control.js';
import { hadoopDirOf, zooFileOf } from '../../process/environment.js';
import { writeLabEvent } from '../../process/lab-events.js';
import { readPidFile } from '../../process/pid-file.js';
import { loggedSinceLaunch } from '../../process/ready.js';
import { canonical, isOfLab, labProcesses } from '../../process/strays.js';
import { pidFile } from '../../state/state-dir.js';
import type { Runtime, ToolRequest } from '../runtime.js';
import { jvmProgram } from './command.js';
import { ApacheEvents } from './events.js';
import { jvmEnvironment, spawnJvm, startScriptOf } from './jvm-process.js';
import { ensureRelay, hasLiveJvm, stopRelay } from './relay-process.js';
import { runtimeFrom } from './release.js';
import { prepareHostFiles } from '../../host-conf/before-start.js';

export const apacheRuntime: Runtime = {
  ...APACHE_TRAITS,
  program: jvmProgram,
  check: async (lab, roles, progress) => (await import('./provide.js')).checkJavas(lab, roles, progress),
  prepare: async (lab, roles, options) => (await import('./prepare.js')).prepareJvms(lab, roles, options),
  updateFiles: async (lab, roles, described) => (await import('./prepare.js')).updateSiteFiles(lab, roles, described),
  launch: spawnJvm,
  argumentsFor,
  formatElection: async (request) => (await import('./format-zk.js')).formatZkWithApache(request),
  async runTool(lab, role, request): Promise<number> {
    const script = startScriptOf(lab, role);
    if (readPidFile(pidFile(lab.dir, role.id)).kind !== 'alive' || !existsSync(script)) {
      await prepareHostFiles(lab, [role]);
      await apacheRuntime.prepare?.(lab, [role], { notice: request.notice });
    }
    const { execa } = await import('execa');
    const options = { env: jvmEnvironment(lab, role), extendEnv: false, stdio: 'inherit', reject: false } as const;
    return exitCodeOfChild(await execa('/bin/sh', [script, ...(await argumentsFor(lab, role, request))], options));
  },
  ready: {
    // A NameNode listens before it has started, and refuses calls until then.
    serves: async (probeNameNode) => (await probeNameNode()).haState !== undefined,
    hasWon: async (_lab, _zkfc, probeNameNode) => (await probeNameNode()).haState === 'ACTIVE',
    hasJoined: (lab, zkfc) => loggedSinceLaunch(lab, zkfc).includes(' to standby state'),
    // Its exit does not show the cause.
    mayHaveLostZooKeeper: () => true,
  },
  releases: {
    of: (role) => role.runtime,
    resolve: runtimeFrom,
    provide: async (place, roles, progress) => (await import('./provide.js')).provideReleases(place, roles, progress),
    hasRegistered: (lab, dataNode) => loggedSinceLaunch(lab, dataNode).includes(' successfully registered with NN'),
  },
  followLog(labDir, map, role, sinceMs, onDamage): () => readonly StampedEvent[] {
    const events = new ApacheEvents(labDir, map, role, sinceMs, onDamage);
    return () => events.read();
  },
  afterStop(lab, role, { pid, isOrderly }): void {
    // These two do not log SIGTERM.
    if (isOrderly && (role.kind === 'zookeeper' || role.kind === 'kdc'))
      writeLabEvent(lab, { type: 'RoleStopped', code: 0, reason: 'SIGTERM' }, role.id);
    // The process group may still have a tool that was formatting.
    send(-pid, 'SIGKILL');
  },
  async afterFailedStart(lab, roles): Promise<void> {
    // `zkfc -formatZK` has no pid file.
    const tools = [...labProcesses()].filter(
      ([, env]) => isOfLab(env, lab.dir) && roles.some(({ id }) => id === env.HALAB_ID),
    );
    await Promise.all(tools.map(([pid]) => killProcess(pid)));
    if (!hasLiveJvm(lab)) await apacheRuntime.afterDown?.(lab.dir);
  },
  restoreFaultPath(lab): void {
    if (hasLiveJvm(lab)) ensureRelay(lab);
  },
  async afterDown(dir): Promise<void> {
    await Promise.all([stopRelay(dir), stopTokenProcesses(dir)]);
  },
};

async function argumentsFor(lab: Lab, role: PlannedRole, request: ToolRequest): Promise<readonly string[]> {
  const { args, confDir, commandLine } = request;
  refuseOtherConfiguration(lab, role, role.kind === 'zookeeper' ? args[0] : confDir);
  if (role.kind === 'zookeeper') return [];
  if (Object.keys(commandLine).length === 0) return args;
  return [...(await (await import('./command-options.js')).jvmOptions(lab, role, request)), ...args];
}

/** `asked` is the directory of `--config`, or a zoo.cfg. Throws LabError `UNSUPPORTED` unless it is the lab's. */
function refuseOtherConfiguration(lab: Lab, { id, kind, host, sid }: PlannedRole, asked?: string): void {
  const own = kind === 'zookeeper' ? zooFileOf(lab, host, sid) : hadoopDirOf(lab, host);
  if (asked !== undefined && canonical(asked) !== canonical(own))
    throw new LabError('UNSUPPORTED', `${id} is one of Apache's daemons, so it cannot start from ${asked}`, {
      remedy: `Change the lab's own configuration, ${lab.plan.source}.`,
    });
}
