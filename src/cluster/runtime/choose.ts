/** Decides the runtime of each role from the options, the topology and what the lab remembers. */
import { existsSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { LabError } from '../../base/errors.js';
import { zooFileFor } from '../../config/ensemble.js';
import { OWN_RUNTIME, type RuntimeChoices } from '../../config/runtimes.js';
import { ROLE_NAMES } from '../../config/topology.js';
import { hadoopStorage, zooKeeperStorage } from '../directory/storage-dirs.js';
import type { Described, Draft } from '../plan/draft.js';
import { rolesOfPlan, type ApacheRuntime, type Lab, type PlannedRole } from '../plan/plan.js';
import { readPidFile } from '../process/pid-file.js';
import { labCommand, secondLabOrWipe } from '../state/lab-command.js';
import { pidFile } from '../state/state-dir.js';
import { checkOlderReleases } from './apache/older-limits.js';
import { checkDirectory, provideReleases } from './apache/provide.js';
import { lineOf, productOf, releaseText } from '../plan/releases.js';
import { ownLineOf, releaseOf, runtimeFrom } from './apache/release.js';
import type { Progress } from './runtime.js';

const isApache = (role: PlannedRole): boolean => role.runtime !== undefined;
const rolesOfDraft = ({ hosts }: Draft): readonly PlannedRole[] => hosts.flatMap(({ roles }) => roles);

/** Each throws LabError `UNSUPPORTED` for a draft that its runtimes cannot run. */
export const RUNTIME_CHECKS: readonly ((draft: Draft) => void)[] = [checkSupported, checkOlderReleases];

/**
 * The draft with a runtime for each role. `options` are `--hadoop` and `--zookeeper`, which replace the topology's
 * entries of those names. Throws LabError `USAGE`, `BAD_TOPOLOGY`, and `UNSUPPORTED` from `checks`.
 */
export function withRuntimes(
  draft: Draft,
  ofTopology: RuntimeChoices,
  options: RuntimeChoices,
  checks = RUNTIME_CHECKS,
): Draft {
  const known = [...new Set(['hadoop', ...ROLE_NAMES, ...rolesOfDraft(draft).map(({ id }) => id)])];
  const unknown = Object.keys(ofTopology).find((key) => !known.includes(key));
  if (unknown !== undefined)
    throw new LabError('BAD_TOPOLOGY', `${draft.source}: runtimes: there is no role ${unknown}`, {
      remedy: `The keys are ${known.join(', ')}.`,
    });
  const choices = new Map(Object.entries({ ...ofTopology, ...options }));
  const resolved = new Map<string, ApacheRuntime>();
  const withRuntime = (role: PlannedRole): PlannedRole => {
    const product = productOf(role);
    const choice = choices.get(role.id) ?? choices.get(role.kind) ?? choices.get(product) ?? OWN_RUNTIME;
    if (choice === OWN_RUNTIME) return role;
    const runtime = resolved.get(`${product} ${choice}`) ?? runtimeFrom(product, choice);
    resolved.set(`${product} ${choice}`, runtime);
    return { ...role, runtime };
  };
  const hosts = draft.hosts.map((host) => ({ ...host, roles: host.roles.map(withRuntime) }));
  if (resolved.size === 0 && Object.keys(ofTopology).length === 0) return draft;
  // An earlier release would start its own roles on this data, so it must refuse the plan.
  const version = resolved.size === 0 ? 1 : 2;
  const chosen: Draft = { ...draft, version, hosts, runtimeOptions: options };
  for (const check of checks) check(chosen);
  return chosen;
}

function checkSupported(draft: Draft): void {
  const roles = rolesOfDraft(draft);
  const many = roles.find((role) => isApache(role) && role.count !== undefined);
  if (many !== undefined)
    throw new LabError('UNSUPPORTED', `${draft.source}: datanodes: a JVM cannot run ${many.count} DataNodes`, {
      remedy: `Keep them on halab with runtimes: {datanode: ${OWN_RUNTIME}}, or list a host for each.`,
    });
  // A JVM does not look an IP address up in its hosts file, and halab's roles would send it the configured one.
  const literal = draft.hosts.find(({ name }) => isIP(name) !== 0);
  const hadoop = roles.filter(({ kind }) => kind !== 'zookeeper');
  if (literal !== undefined && hadoop.some(isApache) && !hadoop.every(isApache))
    throw new LabError(
      'UNSUPPORTED',
      `${draft.source}: the host ${literal.name} is an IP address, so Hadoop's daemons and halab's cannot be mixed`,
      { remedy: 'Use host names in the configuration, or one runtime for all HDFS roles.' },
    );
}

/**
 * Returns whether the runtime of a role changes. Throws LabError `OTHER_TOPOLOGY` if that role is running, or has data
 * in the format of another minor release.
 */
export function checkRuntimeChanges(lab: Lab, draft: Draft, described: Described): boolean {
  let isChanged = false;
  for (const before of rolesOfPlan(lab.plan)) {
    const after = rolesOfDraft(draft).find(({ kind, id }) => kind === before.kind && id === before.id);
    if (after === undefined || isDeepStrictEqual(before.runtime, after.runtime)) continue;
    isChanged = true;
    const [from, to] = [runtimeText(before), runtimeText(after)];
    const stored = storedData(lab, before, described);
    // The first release of halab kept ZooKeeper's log in a format of its own.
    const isConvertible = !stored.some((directory) => existsSync(join(directory, 'txnlog')));
    if (stored.length > 0 && (formatOf(before) !== formatOf(after) || !isConvertible))
      throw new LabError(
        'OTHER_TOPOLOGY',
        `${before.id} has data that ${from} wrote, and the lab does not convert it for ${to}`,
        {
          remedy: secondLabOrWipe(lab),
        },
      );
    if (readPidFile(pidFile(lab.dir, before.id)).kind === 'alive')
      throw new LabError('OTHER_TOPOLOGY', `${before.id} is running on ${from}, so it cannot change to ${to}`, {
        remedy: `Stop the lab with \`${labCommand(lab, 'down')}\` and repeat this command. Its data is kept.`,
      });
  }
  return isChanged;
}

function runtimeText(role: PlannedRole): string {
  const release = releaseOf(role);
  if (release === undefined) return OWN_RUNTIME;
  return `${releaseText(release)}${release.dir === undefined ? '' : ` in ${release.dir}`}`;
}

const formatOf = (role: PlannedRole): string =>
  role.runtime === undefined ? ownLineOf(productOf(role)) : lineOf(role.runtime.version);

function storedData(lab: Lab, role: PlannedRole, { cluster, ensemble }: Described): readonly string[] {
  const zoo = role.kind === 'zookeeper' ? zooFileFor(ensemble, role.host, role.sid) : undefined;
  const directories =
    zoo === undefined
      ? hadoopStorage(lab, role, cluster.conf).map((directory) => join(directory, 'current'))
      : zooKeeperStorage(lab, role, zoo).map((directory) => join(directory, 'version-2'));
  return directories.filter((directory) => existsSync(directory));
}

/** Checks that the draft's runtimes can run in this place, and fetches their releases. */
export async function provideRuntimes(place: Pick<Lab, 'dir' | 'env'>, draft: Draft, how: Progress): Promise<void> {
  const jvms = rolesOfDraft(draft).filter(isApache);
  if (jvms.length === 0) return;
  checkDirectory(place.dir);
  await provideReleases(place, jvms, how);
}
