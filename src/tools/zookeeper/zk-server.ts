/**
 * `zkServer.sh [--config DIR] start|start-foreground|stop|restart|status|version|print-cmd [zoo.cfg]`, with the lines
 * and exit codes of ZooKeeper's script. It reads zookeeper-env.sh and java.env beside zoo.cfg as that one does; what
 * they say to the server, the server's own process reads again. Mirrors bin/zkServer.sh and bin/zkEnv.sh of 3.8.4.
 */
import { existsSync, mkdirSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { LabError, exitCodeOf } from '../../base/errors.js';
import { ZOOKEEPER_VERSION } from '../../base/versions.js';
import { followHostEdits, roleHere, whereAmI, whereAmIWith, withRole } from '../../cluster/here.js';
import { ownRuntime } from '../../cluster/runtime/own.js';
import { removeRolePids, writeRolePids } from '../../cluster/process/role-pid-files.js';
import { userName } from '../../cluster/plan/surroundings.js';
import { isJmxDisabled, readLines, systemProperties, zooEnvironment } from '../../config/zoo.js';
import { daemonOf, locked, runningPid, scriptPid, start, stop, type Daemon } from '../daemon/daemon.js';
import { enterDefaultLab } from '../shared/default-lab.js';
import { enterLab } from '../shared/enter-lab.js';
import { roleContext } from '../shared/role-context.js';
import { runRole, zooFileFromEnv } from '../daemon/run-role.js';
import { Exit, notice, print, report } from '../shared/terminal.js';
import { tellStatus } from './zk-server-status.js';
import { prepareHosts } from '../../cluster/launch.js';
import { reviewHostScripts } from '../../cluster/host-scripts.js';
import { followedZooFile, hostFiles } from '../shared/host-files.js';
import { consentOf } from '../shared/script-consent.js';

const VERBS = ['start', 'start-foreground', 'stop', 'restart', 'status', 'print-cmd', 'version'] as const;
type Verb = (typeof VERBS)[number];

/** Where a server's settings come from. */
interface Place {
  /** As it was given. */
  readonly config: string;
  readonly file: string;
  /** Where zookeeper-env.sh and java.env are looked for. */
  readonly confDir: string;
  /** The environment, and what those two set. */
  readonly env: NodeJS.ProcessEnv;
}

export async function main(argv: readonly string[]): Promise<void> {
  try {
    await enterLab();
    process.exitCode = await zkServer([...argv]);
  } catch (error) {
    const code = report(error, 'zkServer.sh');
    // In the foreground this process is the server, with the server's exit codes.
    process.exitCode = argv.includes('start-foreground') && code === Exit.FAILED ? exitCodeOf(error) : code;
  }
}

async function zkServer(argv: string[]): Promise<number> {
  let confDir = process.env['ZOOCFGDIR'];
  // A bare file name is looked for in ZOOCFGDIR.
  const isNamed = argv[0] === '--config' || (argv[1] !== undefined && (argv[1].includes('/') || confDir === undefined));
  if (!isNamed && isVerb(argv[0] ?? '') && argv[0] !== 'version')
    await enterDefaultLab(process.env, { product: 'zookeeper', scope: 'host' });
  // As there, a --config behind which nothing stands is a verb that does not exist.
  if (argv[0] === '--config' && argv.length > 1) {
    const dir = argv[1]!;
    if (!existsSync(dir))
      throw new LabError('CONFIG_MISSING', `--config ${dir}: no such directory`, {
        remedy: 'Specify the directory that contains zoo.cfg.',
      });
    confDir = resolve(dir);
    argv.splice(0, 2);
  }
  const [verb = '', file] = argv;
  if (verb.includes('start')) await followHostEdits();
  await whereAmIWith('zookeeper');
  // The server applies its host's own files. This script must be able to stop it when they are invalid.
  const followed = confDir === undefined ? undefined : (await hostFiles(process.env, 'zookeeper', confDir)).dir;
  const place = await placeOf(file, confDir, followed);
  greet(place);
  if (!isVerb(verb)) {
    notice(`Usage: zkServer.sh [--config <conf-dir>] {start|start-foreground|stop|version|restart|status|print-cmd}`);
    return 0;
  }
  return run(verb, place);
}

function isVerb(word: string): word is Verb {
  return (VERBS as readonly string[]).includes(word);
}

async function run(verb: Verb, place: Place): Promise<number> {
  if (verb === 'version') {
    print(`Apache ZooKeeper, version ${ZOOKEEPER_VERSION} (the lab's own server)`);
    return 0;
  }
  if (verb === 'status') return tellStatus(place.file, place.env);
  // Apache's script starts the server without a file too, and the server logs the error.
  const isLeftToServer = verb === 'start' && !existsSync(place.file) && whereAmI()?.lab.plan.byHand;
  const directories = isLeftToServer ? { dataDir: '', dataLogDir: undefined } : directoriesOf(place.file);
  if (mayNotMake(place.env) && whereAmI() === undefined) {
    const missing = missingOf(directories);
    if (missing !== undefined) {
      print(missing);
      return 1;
    }
  }
  const daemon = zooDaemon(place, directories.dataDir);
  switch (verb) {
    case 'start':
      return begin(daemon);
    case 'stop':
      return end(daemon);
    case 'restart':
      // The script calls itself twice.
      greet(place);
      await end(daemon);
      greet(place);
      // A lab that is built by hand takes a server's ports from its file once it has stopped.
      return begin(zooDaemon(place, directories.dataDir));
    case 'print-cmd': {
      const { executable, flags, entry } = ownRuntime.program('zookeeper');
      const words = [executable, ...flags, ...entry, ...daemon.args].map((word) => `"${word}"`);
      print(`${words.join(' ')} > "${daemon.logFile}" 2>&1 < /dev/null`);
      return 0;
    }
    case 'start-foreground':
      return foreground(daemon);
  }
}

/** A bare name lies in ZOOCFGDIR; a path is one. */
async function placeOf(file: string | undefined, given: string | undefined, envDir = given): Promise<Place> {
  const { scripts } = roleContext();
  const env = envDir === undefined ? process.env : await zooEnvironment(process.env, envDir, scripts);
  const isPath = file !== undefined && (isAbsolute(file) || file.includes('/') || given === undefined);
  const config = isPath
    ? file
    : zooFileFromEnv({ ...env, ZOOCFGDIR: given, ...(file === undefined ? {} : { ZOOCFG: file }) });
  const followed = await followedZooFile(process.env, config);
  const confDir = envDir ?? dirname(followed.file);
  return {
    config: followed.shownAs,
    file: followed.file,
    confDir,
    env: given === undefined ? await zooEnvironment(process.env, confDir, scripts) : env,
  };
}

function greet({ config, env }: Place): void {
  notice(isJmxDisabled(env) ? 'JMX disabled by user request' : 'ZooKeeper JMX enabled by default');
  // The line above is the script's own, for those who compare. Who really asks for JMX is told.
  const port = systemProperties(env).get('com.sun.management.jmxremote.port');
  if (port !== undefined)
    notice(`${port.from}: JMX is not supported, so port ${port.value} is not opened; use the AdminServer's /commands`);
  notice(`Using config: ${config}`);
}

/** The script looks for two lines and minds no other: a server that cannot start can still be stopped. */
function directoriesOf(file: string): { readonly dataDir: string; readonly dataLogDir: string | undefined } {
  const lines = readLines(file);
  return { dataDir: lines.get('dataDir')?.value ?? '', dataLogDir: lines.get('dataLogDir')?.value };
}

function mayNotMake(env: NodeJS.ProcessEnv): boolean {
  return (env['ZOO_DATADIR_AUTOCREATE_DISABLE'] ?? '') !== '';
}

function missingOf({ dataDir, dataLogDir }: ReturnType<typeof directoriesOf>): string | undefined {
  if (!existsSync(join(dataDir, 'version-2')))
    return `ZooKeeper data directory is missing at ${dataDir} fix the path or run initialize`;
  if (dataLogDir !== undefined && !existsSync(join(dataLogDir, 'version-2')))
    return `ZooKeeper txnlog directory is missing at ${dataLogDir} fix the path or run initialize`;
  return undefined;
}

function zooDaemon({ file, confDir, env }: Place, dataDir: string): Daemon {
  const found = whereAmI();
  if (found !== undefined) {
    const here = withRole(found, 'zookeeper');
    const role = roleHere(here, 'zookeeper', { zooFile: file });
    const host = { ...here.host, roles: role === undefined ? [] : [role] };
    const daemon = daemonOf('zookeeper', [], { ...here, host });
    if (daemon === undefined)
      throw new LabError('UNKNOWN_TARGET', `${here.host.name} has no ZooKeeper server in lab ${here.lab.plan.name}`);
    return { ...daemon, args: [file, confDir] };
  }
  const pidFile = env['ZOOPIDFILE'] ?? join(dataDir, 'zookeeper_server.pid');
  mkdirSync(dirname(pidFile), { recursive: true });
  const logs = env['ZOO_LOG_DIR'] ?? tmpdir();
  return {
    name: 'zookeeper',
    kind: 'zookeeper',
    pidFile,
    logFile: join(logs, `zookeeper-${userName()}-server-${hostname()}.out`),
    place: undefined,
    args: [file, confDir],
  };
}

async function begin(daemon: Daemon): Promise<number> {
  if (daemon.place !== undefined) await reviewHostScripts(daemon.place.here.lab, consentOf());
  process.stdout.write('Starting zookeeper ... ');
  const before = scriptPid(daemon);
  if (before.kind === 'alive') {
    print(`already running as process ${before.pid}.`);
    return 1;
  }
  const spoken = await start(daemon);
  print(spoken.code === 0 ? 'STARTED' : 'FAILED TO START');
  for (const line of spoken.error) notice(line);
  return spoken.code;
}

async function end(daemon: Daemon): Promise<number> {
  process.stdout.write('Stopping zookeeper ... ');
  const before = scriptPid(daemon);
  if (before.kind === 'absent') {
    print(`no zookeeper to stop (could not find file ${daemon.pidFile})`);
    return 0;
  }
  await locked(daemon, () => stop(daemon));
  print('STOPPED');
  if (before.kind === 'stale' && runningPid(daemon) === undefined)
    notice(`it was not running: process ${before.pid ?? '?'} left the stale pid file ${daemon.pidFile}`);
  return 0;
}

async function foreground(daemon: Daemon): Promise<number> {
  const { place } = daemon;
  let env: NodeJS.ProcessEnv = process.env;
  if (place !== undefined) {
    (await import('../daemon/runtime-tool.js')).refuseForeground(place.role);
    const { roleEnvironment } = await import('../../cluster/process/environment.js');
    env = { ...env, ...roleEnvironment(place.here.lab, place.role) };
    await locked(daemon, async () => {
      const pid = runningPid(daemon);
      if (pid !== undefined)
        throw new LabError('ALREADY_RUNNING', `already running as process ${pid}.`, {
          remedy: 'zkServer.sh stop',
        });
      await prepareHosts(place.here.lab, [place.role]);
      writeRolePids(place.here.lab, place.role, process.pid);
    });
    process.once('exit', () => removeRolePids(place.here.lab, place.role));
  }
  await runRole('zookeeper', daemon.args, { env }, 'foreground');
  return new Promise<number>(() => {});
}
