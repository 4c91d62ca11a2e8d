/**
 * What start-dfs.sh and stop-dfs.sh do: the HDFS daemons of all hosts, in the order and with the lines of Hadoop's
 * scripts. There is no ssh: in a lab every host is this machine, and outside one all must be.
 */
import { hostname } from 'node:os';
import { LabError } from '../../base/errors.js';
import { printableLine } from '../../base/printable.js';
import { workersOn } from '../../cluster/by-hand/workers.js';
import { hdfsLayoutOf } from '../../cluster/plan/layout.js';
import { followHostEdits, whereAmI, withRole, type Here } from '../../cluster/here.js';
import { reread, reviewScripts } from '../../cluster/lab.js';
import { underLabLock } from '../../cluster/process/lab-lock.js';
import { hostOf, rolesToRun } from '../../cluster/plan/plan.js';
import { hadoopCluster, journalNodesOf } from '../../config/hadoop/cluster.js';
import type { LoadedConfiguration } from '../../config/hadoop/load.js';
import { scriptsStartZkfcs } from '../../config/hadoop/start-scripts.js';
import { readWorkers } from '../../config/hadoop/workers.js';
import { daemonEnvironment, daemonOf, start, stop, type Daemon, type DaemonKind } from '../daemon/daemon.js';
import { asScript } from './hdfs.js';
import { BOTH_WORKER_LISTS, ScriptFault, scriptOptions, toldBy } from './hdfs-script.js';
import { enterDefaultLab } from '../shared/default-lab.js';
import { hadoopConfiguration, localNames, roleContext } from '../shared/role-context.js';
import { consentOf } from '../shared/script-consent.js';
import { notice, print } from '../shared/terminal.js';
import { OUTSIDE_MARK } from '../../cluster/process/environment.js';
import { hostsReached, printFrom, unresolved, warningsOf } from './worker-mode.js';

/** Daemons of one kind, with their hosts. */
interface Step {
  readonly kind: DaemonKind;
  /** A name that is not a host of the lab has no daemon. */
  readonly daemons: readonly { readonly host: string; readonly daemon: Daemon | undefined }[];
  readonly warnings?: readonly string[];
  /** hadoop-env.sh names a workers file, so the script refuses the step's own host names. */
  readonly isRefused?: boolean;
}

const LINES: Readonly<Record<DaemonKind, (hosts: string) => string>> = {
  namenode: (hosts) => `namenodes on [${hosts}]`,
  datanode: () => 'datanodes',
  secondarynamenode: (hosts) => `secondary namenodes [${hosts}]`,
  journalnode: (hosts) => `journal nodes [${hosts}]`,
  zkfc: (hosts) => `ZK Failover Controllers on NN hosts [${hosts}]`,
  zookeeper: (hosts) => `ZooKeeper servers [${hosts}]`,
  kdc: () => 'the KDC',
};

const USAGE = {
  start: 'Usage: start-dfs.sh [-upgrade|-rollback] [-clusterId]\n',
  stop: 'Usage: stop-dfs.sh\n',
};

/** The daemon of a kind, in a lab on this host of it. */
type DaemonHere = (kind: DaemonKind, here?: Here) => Daemon;

/** With the options of all Hadoop's scripts in front. What happens on the hosts does not change the exit code. */
export async function dfsScript(what: 'start' | 'stop', argv: readonly string[]): Promise<void> {
  const env = { ...process.env };
  process.exitCode = await asScript(`${what}-dfs.sh`, USAGE[what], env, async () => {
    const options = scriptOptions(argv, roleContext({ env }).confDir, env);
    const [option = '', ...more] = what === 'start' ? options.argv : [];
    if (!['', '-upgrade', '-rollback'].includes(option)) throw new ScriptFault('');
    const words: Partial<Record<DaemonKind, readonly string[]>> = {
      namenode: option === '-upgrade' ? [option, ...more] : more,
      datanode: option === '-rollback' ? [option] : [],
    };
    if (options.confDir === undefined) await enterDefaultLab(env, { product: 'hadoop', scope: 'cluster' });
    if (what === 'start') await followHostEdits(env);
    const found = whereAmI(env);
    const here = found === undefined || what === 'stop' ? found : { ...found, lab: await reread(found.lab) };
    if (here !== undefined && what === 'start') await reviewScripts(here.lab, consentOf());
    const told = toldBy(options);
    const known = await daemonEnvironment(here, env, told);
    const daemonHere: DaemonHere = (kind, on) => daemonOf(kind, words[kind], on, known, told)!;
    const { confDir } = options;
    // This host's own files may be invalid, which must not affect the other hosts.
    const ofLab = { env: { ...env, ...OUTSIDE_MARK } };
    const conf = await hadoopConfiguration(roleContext(confDir === undefined ? ofLab : { ...ofLab, confDir }));
    const inLab = here?.lab.plan.byHand ? stepsByHand : stepsInLab;
    const steps = here === undefined ? await stepsHere(daemonHere, conf) : inLab(daemonHere, here, conf);
    return forAllHosts(what, here, steps);
  });
}

async function forAllHosts(what: 'start' | 'stop', here: Here | undefined, steps: readonly Step[]): Promise<number> {
  const locked = <T>(work: () => Promise<T>): Promise<T> =>
    here === undefined ? work() : underLabLock(here.lab, { notice }, work);
  const running: Promise<void>[] = [];
  for (const { kind, daemons, warnings = [], isRefused } of steps) {
    const hosts = [...new Set(daemons.map(({ host }) => printableLine(host)))].join(' ');
    print(`${what === 'start' ? 'Starting' : 'Stopping'} ${LINES[kind](hosts)}`);
    for (const line of isRefused ? [BOTH_WORKER_LISTS] : warnings) notice(line);
    if (isRefused) continue;
    const onAll = async (): Promise<void> => {
      const results = await Promise.all(
        daemons.map(({ daemon }) => daemon && (what === 'start' ? start : stop)(daemon)),
      );
      for (const [index, { host }] of daemons.entries()) printFrom(host, results[index] ?? unresolved(host));
    };
    // A NameNode looks for its JournalNodes at once: those may not wait until it is seen to live.
    if (what === 'start') running.push(onAll());
    else await locked(onAll);
  }
  await Promise.all(running);
  // start-dfs.sh adds up the exit codes of its steps. stop-dfs.sh has that of its last one, for the ZKFCs.
  return steps.filter(({ kind, isRefused }) => isRefused && (what === 'start' || kind === 'zkfc')).length;
}

function stepsInLab(daemonHere: DaemonHere, { lab }: Here, conf: LoadedConfiguration): readonly Step[] {
  const all = rolesToRun(lab.plan);
  const step = (kind: Exclude<DaemonKind, 'secondarynamenode'>): Step => ({
    kind,
    daemons: all
      .filter((role) => role.kind === kind)
      .map((role) => {
        const { host } = role;
        return { host, daemon: daemonHere(kind, { lab, host: { ...hostOf(lab.plan, host), roles: [role] } }) };
      }),
  });
  const optional = [step('journalnode'), ...(scriptsStartZkfcs(conf) ? [step('zkfc')] : [])].filter(
    ({ daemons }) => daemons.length > 0,
  );
  return [step('namenode'), step('datanode'), ...optional];
}

/** As with Apache's script, the files of the host on which it runs say where to go. */
function stepsByHand(daemonHere: DaemonHere, here: Here, conf: LoadedConfiguration): readonly Step[] {
  const { lab, host: own } = here;
  const { nameNodes, journalNodes } = hdfsLayoutOf(conf);
  const nameNodeHosts = nameNodes.length === 0 ? [own.name] : nameNodes.map(({ rpc }) => rpc.host);
  const workers = workersOn(lab, own.name, conf.dir);
  const daemonsOn = (kind: DaemonKind, names: readonly string[]): Step['daemons'] =>
    hostsReached(here, names).map(({ name, host }) => ({
      host: name,
      daemon: host && daemonHere(kind, withRole({ lab, host }, kind)),
    }));
  const step = (kind: DaemonKind, names: readonly string[]): Step | [] =>
    names.length === 0 ? [] : { kind, daemons: daemonsOn(kind, names), isRefused: workers.variable !== undefined };
  return [
    step('namenode', nameNodeHosts),
    { kind: 'datanode', daemons: daemonsOn('datanode', workers.names ?? []), warnings: warningsOf(workers) } as const,
    step(
      'journalnode',
      journalNodes.map(({ host }) => host),
    ),
    step('zkfc', scriptsStartZkfcs(conf) ? nameNodeHosts : []),
  ].flat();
}

/** Outside a lab: what the configuration has on this machine. Rejects LabError `NO_LAB` where it names another. */
async function stepsHere(daemonHere: DaemonHere, conf: LoadedConfiguration): Promise<readonly Step[]> {
  const cluster = hadoopCluster(conf);
  const { nameservices } = cluster;
  const nameNodes = nameservices.flatMap((service) => service.nameNodes.map(({ rpc }) => rpc.host));
  const withHa = nameservices.some((service) => service.nameNodes.length > 1);
  const secondary = (conf.get('dfs.namenode.secondary.http-address') ?? '').replace(/:\d+$/, '');
  const steps: readonly (readonly [DaemonKind, readonly string[]])[] = [
    ['namenode', nameNodes.length === 0 ? [hostname()] : nameNodes],
    ['datanode', readWorkers(cluster.conf.dir)?.hosts ?? ['localhost']],
    ['secondarynamenode', withHa ? [] : [secondary === '0.0.0.0' ? hostname() : secondary]],
    ['journalnode', journalNodesOf(cluster).map(({ host }) => host)],
    ['zkfc', scriptsStartZkfcs(conf) ? nameNodes : []],
  ];
  const hosts = [...new Set(steps.flatMap(([, names]) => names))];
  const local = await localNames(hosts);
  const elsewhere = hosts.filter((host) => host !== hostname() && !local.has(host));
  if (elsewhere.length > 0)
    throw new LabError(
      'NO_LAB',
      `${elsewhere.join(', ')} is not a local host, and halab does not start daemons over ssh`,
      {
        remedy: 'run it in `halab shell`, or start each daemon on its host with `hdfs --daemon start NAME`',
      },
    );
  return steps
    .filter(([, names]) => names.length > 0)
    .map(([kind, names]) => ({
      kind,
      daemons: [...new Set(names)].map((host) => ({ host, daemon: daemonHere(kind) })),
    }));
}
