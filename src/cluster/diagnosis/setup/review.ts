/**
 * Finds what is wrong or missing in the hosts' files. It reports the first mistake only, because a later one may follow
 * from it. readiness/setup.ts turns the result into a finding and the next step.
 */
import { orElse } from '../../../base/or-else.js';
import { clientProblemsOf } from '../../../config/hadoop/client-problems.js';
import type { LoadedConfiguration } from '../../../config/hadoop/load.js';
import { zooKeeperQuorum } from '../../../config/hadoop/nameservice.js';
import { type RoleState, rolesOf, type SetupProblem } from '../../../observe/cluster-state.js';
import { isDown } from '../../../observe/lab-facts.js';
import { type HostFiles, mostCommon, readAllFiles } from '../../by-hand/files.js';
import { readZooOf } from '../../host-conf/describe-host.js';
import { type Lab, type PlannedRole, rolesOfPlan, rolesToRun } from '../../plan/plan.js';
import { isObservedByLog } from '../../plan/runtime-traits.js';
import type { LabStatus } from '../../status.js';
import { disagreements, notCopied, withValuesOfOthers } from './between-hosts.js';
import { collisionFlaws, providerFlaws, startFlaw, uriFlaws } from './daemons.js';
import { addressProblem, type Flaw, fileOfKey, flawOfError, problemsOf } from './flaw.js';
import {
  addressFlaws,
  identityFlaws,
  listedPortFlaws,
  listenerFlaws,
  nameNodeFlaws,
  quorumFlaws,
} from './hdfs-addresses.js';
import { nameFlaws } from './hdfs-names.js';
import { harmlessFlaws, tickFlaws } from './notes.js';
import { dataLeftBehind, outdatedDaemons } from './since-start.js';
import { namingStray } from './strays.js';
import { workersFlaws } from './workers.js';
import { myIdFlaw, zooKeeperFlaws } from './zookeeper.js';

const SITE_FILES = ['core-site.xml', 'hdfs-site.xml'];

const hasSettingsIn = ({ conf }: HostFiles, file: string): boolean =>
  [...(conf?.settings().keys() ?? [])].some((key) => conf?.sourceOf(key).startsWith(`${conf.dir}/${file}:`));

const isWritten = (files: HostFiles): boolean =>
  files.confError !== undefined || SITE_FILES.some((file) => hasSettingsIn(files, file));

const withoutDataNode = (host: string): Flaw => ({
  host,
  file: 'workers',
  text: 'it lists no DataNode, and none has been started',
  fix: 'Start the DataNodes. To let start-dfs.sh do that, list their hosts in workers',
  typed: [{ host, line: 'hdfs --daemon start datanode' }],
  readers: ['datanode'],
  effect: 'pending',
  condition: 'no-datanodes',
});

/** These come first, because the other rules would take the file's settings to be missing. */
const xmlFlaws = (lab: Lab, all: readonly HostFiles[]): readonly Flaw[] =>
  all.flatMap(({ host, confError }) =>
    confError ? flawOfError(lab, host, confError, { readers: ['client'], condition: 'invalid-configuration/xml' }) : [],
  );

/** Each stage may assume that the earlier ones have found nothing that stops a daemon or a client. */
function hdfsStages(lab: Lab, all: readonly HostFiles[]): readonly (() => readonly Flaw[])[] {
  const { plan } = lab;
  const roles = rolesToRun(plan).filter(({ kind }) => kind !== 'zookeeper');
  const needed = all.filter((files) => isWritten(files) || roles.some(({ host }) => host === files.host));
  const sourceOf = (file: string): HostFiles | undefined => needed.find((files) => hasSettingsIn(files, file));
  const lacks = (files: HostFiles): readonly string[] =>
    SITE_FILES.filter((file) => !hasSettingsIn(files, file) && sourceOf(file) !== undefined);
  const complete = needed.filter((files) => isWritten(files) && lacks(files).length === 0);
  const read = needed.some(isWritten) ? complete : all.slice(0, 1);
  const each = (rule: (host: string, conf: LoadedConfiguration, files: HostFiles) => readonly Flaw[]) => () =>
    withValuesOfOthers(
      read.flatMap((files) => (files.conf ? rule(files.host, files.conf, files) : [])),
      read,
    );
  return [
    each((host, conf) => nameFlaws(plan, host, conf)),
    each((host, conf) => [...providerFlaws(host, conf), ...addressFlaws(lab, host, conf), ...uriFlaws(host, conf)]),
    each((host, conf) => [...nameNodeFlaws(plan, host, conf), ...listenerFlaws(plan, host, conf)]),
    () =>
      needed.flatMap((files) => lacks(files).map((file) => notCopied(file, sourceOf(file)?.host ?? '', files.host))),
    () => disagreements(read, (key) => fileOfKey(key) !== 'zoo.cfg'),
    () => read.flatMap(({ host, conf }) => (conf ? identityFlaws(plan, host, conf) : [])),
    each((host, conf) => quorumFlaws(plan, host, conf)),
    () => read.flatMap((files) => listedPortFlaws(plan, files, all)),
    each((_host, _conf, files) => collisionFlaws(lab, files)),
    each((host, conf) => roles.flatMap((role) => (role.host === host && startFlaw(lab, role, conf)) || [])),
    () => workersFlaws(lab, read),
    () => (roles.some(({ kind }) => kind === 'datanode') ? [] : read.map(({ host }) => withoutDataNode(host))),
    () => [...read.flatMap((files) => harmlessFlaws(lab, files)), ...tickFlaws(all)],
  ];
}

/** For a lab that is built by hand: the first problem that stops something, or else those that do not. */
export function reviewFiles(lab: Lab, all: readonly HostFiles[] = readAllFiles(lab)): readonly SetupProblem[] {
  const quorums = all.map(({ conf }) => orElse(() => conf && zooKeeperQuorum(conf), undefined)).filter(Boolean);
  // Tutorials that begin with manual failover set ZooKeeper up last.
  const needsZooKeeper = lab.plan.automaticFailover || !all.some(isWritten) || all.some((it) => it.zoo ?? it.zooError);
  const quorum = mostCommon(quorums) ?? [];
  const ofZooKeeper = (): readonly Flaw[] => (needsZooKeeper ? zooKeeperFlaws(lab, all, quorum) : []);
  // Without server.N lines, only the quorum shows whether one server is meant. A mistake that hides it comes first.
  const isQuorumKnown = quorum.length > 0 && addressProblem(lab.plan, quorum) === undefined;
  const isStandalone = all.some(({ zoo }) => zoo) && all.every(({ zoo }) => !zoo?.servers.length);
  const ofHdfs = hdfsStages(lab, all);
  const stages =
    isStandalone && !isQuorumKnown && all.some(isWritten) ? [...ofHdfs, ofZooKeeper] : [ofZooKeeper, ...ofHdfs];
  const others: SetupProblem[] = [];
  for (const stage of [() => xmlFlaws(lab, all), ...stages]) {
    const flaws = stage().map((flaw) => namingStray(flaw, all));
    const problems = problemsOf(lab.plan, flaws);
    const first = problems.find(({ effect }) => effect === 'stops');
    if (first !== undefined) return [withItsLikes(first, problems)];
    others.push(...problems);
  }
  return others;
}

/** The commands that repair the same file on other hosts belong to the same step. */
function withItsLikes(first: SetupProblem, problems: readonly SetupProblem[]): SetupProblem {
  const likes = problems.filter(({ typed, nextStep }) => typed && nextStep === first.nextStep);
  return likes.length < 2 ? first : { ...first, typed: likes.flatMap(({ typed = [] }) => typed) };
}

export function reviewHandBuilt(lab: Lab, status: LabStatus): readonly SetupProblem[] {
  const all = readAllFiles(lab);
  const problems = reviewFiles(lab, all);
  if (problems.some(({ effect }) => effect === 'stops')) return problems;
  const running = rolesOfPlan(lab.plan).filter(({ id }) => rolesOf(status).some((it) => it.id === id && !isDown(it)));
  const moved = dataLeftBehind(lab, all);
  return [...(moved.length > 0 ? moved : outdatedDaemons(lab, all, running)), ...problems];
}

/** For any other lab: why a role that is down would not start, and why clients fail on a host with its own files. */
export function reviewDownRoles(
  lab: Lab,
  status: LabStatus,
  configurationOn: (host: string) => LoadedConfiguration | undefined,
): readonly SetupProblem[] {
  const flawOf = (role: PlannedRole, state: RoleState): Flaw | undefined => {
    const conf = configurationOn(role.host);
    // Apache's daemons accept settings that ours do not, and their logs give the reason for an exit.
    if (role.kind !== 'zookeeper') return isObservedByLog(role) ? undefined : conf && startFlaw(lab, role, conf);
    const zoo = orElse(() => readZooOf(lab, role), undefined);
    const flaw = zoo && zoo.servers.length > 1 ? myIdFlaw(lab, role.host, role.sid ?? 1, zoo) : undefined;
    // `halab start` writes a missing myid, which is the step unless the server has failed for it.
    return flaw?.key === 'dataDir' && state.state !== 'stopped' ? undefined : flaw;
  };
  const ofRoles = rolesToRun(lab.plan).flatMap((role) => {
    const state = rolesOf(status).find(({ id }) => id === role.id);
    return (state && isDown(state) && flawOf(role, state)) || [];
  });
  const known = (status.clientProblems ?? []).length > 0;
  const ofClients = (known ? [] : (status.differingHosts ?? [])).flatMap(({ host }) => {
    const conf = configurationOn(host);
    if (conf === undefined || clientProblemsOf(conf, [lab.plan.nameservice]).length === 0) return [];
    return [...nameFlaws(lab.plan, host, conf), ...providerFlaws(host, conf)].filter(({ condition }) =>
      condition.startsWith('client-'),
    );
  });
  return problemsOf(lab.plan, [...ofRoles, ...ofClients]).slice(0, 1);
}
