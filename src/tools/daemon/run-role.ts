/**
 * Runs one role in this process until it is told to stop: from plain configuration, in a lab or alone. Loads the one
 * role it is to be. host/role-signals.ts says what a signal does. An uncaught error is logged and ends it with code 1.
 */
import { existsSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { isatty } from 'node:tty';
import { withTimeout } from '../../base/abort.js';
import { belowRoot } from '../../base/below-root.js';
import { LabError, exitCodeOf } from '../../base/errors.js';
import { withJavaException } from '../../base/java-exception.js';
import { isWildcard } from '../../base/host-port.js';
import { showsOnlySymptoms } from '../../base/symptoms.js';
import { passGate, type GateWord } from '../../cluster/process/gate.js';
import { refuseUnsupported } from '../../config/hadoop/keys-refused.js';
import type { LoadedConfiguration } from '../../config/hadoop/load.js';
import { sameHost } from '../../config/hadoop/nameservice.js';
import { DISK } from '../../config/input-file.js';
import { CANNOT_ASSIGN, faultText } from '../../host/live/errors.js';
import type { LiveHost } from '../../host/live/index.js';
import { releaseAllLocks } from '../../host/live/lock-file.js';
import { endsProcess, receiveSignal, ROLE_SIGNALS, type RoleSignal } from '../../host/role-signals.js';
import type { RunningRole } from '../../host/role.js';
import { confinedTo, type QuorumPeerConfig } from '../../config/quorum-peer-config.js';
import { watchForPauses } from './pause-monitor.js';
import {
  hadoopConfiguration,
  hostFor,
  logDirectory,
  ownNameNode,
  roleContext,
  userName,
  type Invocation,
  type RoleContext,
} from '../shared/role-context.js';
import { notice } from '../shared/terminal.js';
import { filesOnHost, zooOnHost } from '../shared/host-files.js';

/** A signal waits this long for a format to finish. */
const STOP_LIMIT_MS = 5000;

interface Prepared {
  readonly host: LiveHost;
  start(): Promise<RunningRole>;
  /** What a first use needs before; each resolves with an exit code. */
  readonly first?: Partial<Record<GateWord, () => Promise<{ exitCode: number }>>>;
}

const STARTERS: Readonly<Record<string, (context: RoleContext, args: readonly string[]) => Promise<Prepared>>> = {
  async zookeeper(context, [file, confDir]) {
    const [
      { loadZooConfig, systemProperties, zooEnvironment },
      { startQuorumPeer },
      { convertLevelLog },
      { OVERLAYS },
    ] = await Promise.all([
      import('../../config/zoo.js'),
      import('../../zookeeper/quorum-peer.js'),
      import('../../zookeeper/storage/level-log.js'),
      import('../../config/profile.js'),
    ]);
    const path = file ?? zooFileFromEnv(context.env);
    const ofHost = await zooOnHost(context.env, path);
    const env = await zooEnvironment(
      context.env,
      ofHost.envDir ?? confDir ?? context.env['ZOOCFGDIR'] ?? dirname(path),
      context.scripts,
    );
    const options = {
      ...(context.root === undefined ? {} : { root: context.root }),
      overlay: { ...OVERLAYS[context.profile].zoo, ...ofHost.overlay },
      properties: systemProperties(env),
    };
    const { config: loaded, warnings } = sayingSo(() => loadZooConfig(path, options));
    checkPlace(context, loaded, path);
    context.boundary?.addConfiguration(() => loaded.servers.map(({ host: value }) => ({ where: path, value })));
    const config = confinedTo(context.address, loaded);
    const host = hostFor(context, context.id ?? `zk${loaded.sid}`);
    host.log.info(`Reading configuration from: ${ofHost.shownAs}`);
    warn(host, warnings);
    const start = async (): Promise<RunningRole> => {
      await convertLevelLog(host, config, async (store) => {
        const { openLevelStore } = await import('../../host/live/store.js');
        return openLevelStore(belowRoot(context.root, store), store);
      });
      return startQuorumPeer(host, config);
    };
    return { host, start };
  },

  async journalnode(context) {
    const [conf, { liveSite }, { journalNodeConfigFrom }, { startJournalNode }] = await Promise.all([
      roleConfiguration(context),
      import('./live-site.js'),
      import('../../journal/config.js'),
      import('../../journal/journal-node.js'),
    ]);
    const host = hostFor(context, context.id ?? 'journalnode');
    warn(host, conf.warnings);
    const config = journalNodeConfigFrom(conf, {
      user: userName(),
      site: liveSite(host, () => logDirectory(context)),
      ...(context.address === undefined ? {} : { address: context.address }),
    });
    return { host, start: () => startJournalNode(host, config) };
  },

  async namenode(context, [word]) {
    const [conf, { liveSite }, { checkedVolumes, nameNodeConfigFrom }, nameNode] = await Promise.all([
      roleConfiguration(context),
      import('./live-site.js'),
      import('../../namenode/config.js'),
      import('../../namenode/name-node.js'),
    ]);
    const { bootstrapStandby, formatNameNode, initializeSharedEdits, startNameNode, upgradeOlder } = nameNode;
    const { nameserviceId, nameNodeId } = await ownNameNode(context, conf, 'for-shared-edits');
    const host = hostFor(context, context.id ?? (nameNodeId || 'namenode'));
    warn(host, conf.warnings);
    const config = nameNodeConfigFrom(conf, {
      nameserviceId,
      nameNodeId,
      user: userName(),
      reread: () => daemonConfiguration(context),
      site: liveSite(
        host,
        () => logDirectory(context),
        context.env['HALAB_DIR'] === undefined ? '' : `-${host.id}`,
        context.scripts,
      ),
      ...(context.address === undefined ? {} : { address: context.address }),
    });
    return {
      host,
      start: async () => {
        // These exist on the user's real hosts. On a lab's host they must be created, or the NameNode is unhealthy.
        if (context.root !== undefined) for (const path of checkedVolumes(conf)) await host.disk.makeDirectory(path);
        return startNameNode(host, config, word?.toLowerCase() === '-upgrade' ? 'ACTIVE' : undefined);
      },
      first: {
        format: () => {
          const { clusterId } = context;
          return formatNameNode(host, config, {
            interactive: false,
            sharesDirectories: true,
            allowFormat: true,
            ...(clusterId === undefined ? {} : { clusterId }),
          });
        },
        // There is no journal, and so nothing in one to lose.
        adopt: async () => {
          await upgradeOlder(host, config);
          return initializeSharedEdits(host, config, { force: true, interactive: false });
        },
        // Without an image there is nothing to lose: a directory that was half made is made anew.
        bootstrap: () => bootstrapStandby(host, config, { force: true, interactive: false, allowFormat: true }),
      },
    };
  },

  async zkfc(context) {
    const [conf, { liveSite }, { zkfcConfigOn }, { startZkfc }] = await Promise.all([
      roleConfiguration(context),
      import('./live-site.js'),
      import('../../cluster/plan/election-auth.js'),
      import('../../zkfc/zkfc.js'),
    ]);
    const { nameserviceId, nameNodeId } = await ownNameNode(context, conf, 'always');
    const host = hostFor(context, context.id ?? `zkfc-${nameNodeId}`);
    warn(host, conf.warnings);
    const config = zkfcConfigOn(conf, DISK, {
      nameserviceId,
      nameNodeId,
      user: userName(),
      address: context.address,
      readFile: liveSite(host, () => logDirectory(context)).readFile,
    });
    return { host, start: () => startZkfc(host, config) };
  },

  async secondarynamenode(context) {
    const [conf, { secondaryConfig }, { startSecondaryNameNode }] = await Promise.all([
      roleConfiguration(context),
      import('./secondary.js'),
      import('../../namenode/secondary/secondary-name-node.js'),
    ]);
    const host = hostFor(context, 'secondarynamenode');
    warn(host, conf.warnings);
    const config = await secondaryConfig(context, conf);
    return { host, start: () => startSecondaryNameNode(host, config) };
  },

  async datanode(context) {
    const [conf, { liveSite }, { dataNodeConfigFrom }, { startDataNodes }] = await Promise.all([
      roleConfiguration(context),
      import('./live-site.js'),
      import('../../datanode/config.js'),
      import('../../datanode/many.js'),
    ]);
    const host = hostFor(context, context.id ?? 'datanode');
    warn(host, conf.warnings);
    const config = dataNodeConfigFrom(conf, {
      user: userName(),
      hostName: context.hostName ?? hostname(),
      reread: () => daemonConfiguration(context),
      site: liveSite(host, () => logDirectory(context)),
      ...(context.address === undefined ? {} : { address: context.address }),
    });
    return { host, start: () => startDataNodes(host, config, context.dataNodes) };
  },
};

/** What is wrong follows; this is the line that Apache's server is known for. */
function sayingSo<T>(load: () => T): T {
  try {
    return load();
  } catch (error) {
    notice('Invalid config, exiting abnormally');
    throw error;
  }
}

/** As tools read it, and with what only daemons ask for. */
async function daemonConfiguration(context: RoleContext): Promise<LoadedConfiguration> {
  // Not at the top: a server of ZooKeeper reads no XML.
  const { withServicePolicy } = await import('../../config/hadoop/service-policy.js');
  const isInLab = context.env['HALAB_DIR'] !== undefined;
  const conf = await hadoopConfiguration(context);
  const files = conf.getBoolean('hadoop.security.authorization')
    ? await filesOnHost(context.env, context.confDir)
    : DISK;
  return withServicePolicy(conf, files, isInLab ? userName() : undefined);
}

/** What a role cannot do it does not pretend to do. */
async function roleConfiguration(context: RoleContext): Promise<LoadedConfiguration> {
  const conf = await daemonConfiguration(context);
  refuseUnsupported(conf);
  return conf;
}

/**
 * On a host of a lab, another host's number would make it listen at that one's address. Throws LabError `BAD_CONFIG`.
 */
function checkPlace(context: RoleContext, config: QuorumPeerConfig, file: string): void {
  const own = config.servers.find(({ sid }) => sid === config.sid);
  const { hostName, address, hosts } = context;
  if (
    hostName === undefined ||
    own === undefined ||
    // A host's own file may say "here" for its own line.
    isWildcard(own.host) ||
    sameHost(own.host, hostName) ||
    own.host === address ||
    (address !== undefined && hosts?.get(own.host.toLowerCase()) === address)
  )
    return;
  const here = config.servers.find(({ host }) => sameHost(host, hostName) || host === address);
  const error = new LabError(
    'BAD_CONFIG',
    `${config.dataDir}/myid contains ${config.sid}, which is ${own.host} in ${file}, but this host is ${hostName}`,
    {
      remedy:
        here === undefined
          ? `add a line server.N=${hostName}:2888:3888, and write its number into myid`
          : `write ${here.sid} into it`,
    },
  );
  throw withJavaException(error, config.quorumListenOnAllIPs ? undefined : CANNOT_ASSIGN);
}

/** ZOOCFGDIR and ZOOCFG, as zkEnv.sh has them; without them conf/zoo.cfg, which ZooKeeper's guides begin with. */
export function zooFileFromEnv(env: NodeJS.ProcessEnv = process.env): string {
  const name = env['ZOOCFG'] ?? 'zoo.cfg';
  const beside = resolve('conf', name);
  return env['ZOOCFGDIR'] === undefined && existsSync(beside)
    ? beside
    : join(env['ZOOCFGDIR'] ?? '/etc/zookeeper/conf', name);
}

function warn(host: LiveHost, warnings: readonly string[]): void {
  if (!showsOnlySymptoms()) for (const warning of warnings) host.log.warn(warning);
}

/**
 * Resolves once the role serves; the process then lives until it is stopped. Rejects LabError for what is wrong before
 * it starts.
 */
export async function runRole(
  kind: string,
  args: readonly string[],
  invocation: Invocation,
  mode: 'daemon' | 'foreground',
): Promise<void> {
  const starter = STARTERS[kind];
  if (starter === undefined)
    throw new LabError('USAGE', `unknown role ${kind}`, {
      remedy: `the roles are ${Object.keys(STARTERS).join(', ')}`,
    });
  const context = roleContext({ command: kind, ...invocation });
  const { host, start, first } = await starter(context, args);

  const fatal = (error: unknown): void => host.exit(exitCodeOf(error), faultText(error), error);
  process.on('uncaughtException', fatal);
  process.on('unhandledRejection', fatal);

  let running: RunningRole | undefined;
  let preparing: Promise<{ exitCode: number }> | undefined;
  const exit = (): void => {
    host.emit({ type: 'RoleStopped', code: 0, reason: 'stopped' });
    releaseAllLocks();
    process.exit(0);
  };
  // Node resets an ignored SIGHUP when it starts, so only the redirected output shows that this may be `nohup`.
  const ignoresHangup = mode === 'foreground' && !isatty(2);
  const onSignal = (signal: RoleSignal): void => {
    if (signal === 'SIGHUP' && ignoresHangup) return;
    const at = `${context.hostName ?? hostname()}/${context.address ?? '127.0.0.1'}`;
    receiveSignal(host.log, { kind, at, running }, signal);
    // A format that is cut short would leave journals without an image.
    if (endsProcess(signal)) withTimeout(host.clock, STOP_LIMIT_MS, Promise.resolve(preparing)).then(exit, fatal);
  };
  for (const signal of ROLE_SIGNALS) process.on(signal, onSignal);

  try {
    const word = await passGate();
    preparing = first?.[word]?.();
    const outcome = await preparing;
    if (outcome !== undefined && outcome.exitCode !== 0)
      throw new LabError('FORMAT_FAILED', `${word} exited with code ${outcome.exitCode}`, {
        remedy: 'see the lines above',
      });
    running = await start();
    if (kind === 'namenode' || kind === 'datanode') watchForPauses(host);
  } catch (error) {
    fatal(error);
  }
}
