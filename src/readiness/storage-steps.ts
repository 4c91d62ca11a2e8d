/** The commands that format, copy or empty a role's storage, each preceded by whatever it needs. */
import type { RoleState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import { healingOf } from './causes.js';
import type { Cluster } from './cluster.js';
import { act, decision, idsOf, repairOf, runOn, waitFor, withPurpose, type Repair } from './repair.js';

export const lacksEdits = ({ exit, stored }: RoleState): boolean =>
  (exit?.condition === 'edits-gap' && !stored?.hasAllEdits) || stored?.missingTxid !== undefined;

export const restoreEdits = ({ id }: RoleState): Repair =>
  decision(`${id} cannot start until the missing edits are restored`);

interface Needs {
  /** It continues "so that ...". */
  readonly purpose: string;
  readonly stopped?: readonly RoleState[];
  readonly running?: readonly RoleState[];
}

/** `step`, or the first thing that must be done before it. A repair of storage is never advised under a fault. */
export function prepared(cluster: Cluster, { purpose, stopped = [], running = [] }: Needs, step: Repair): Repair {
  const before = (first: Repair): Repair => withPurpose(first, `, so that ${purpose}`);
  const powerless = cluster.roles.find((role) => role.powerless);
  if (powerless !== undefined) return before(repairOf('power', [{ id: powerless.host }]));
  if (cluster.faults.length > 0) return before(healingOf(cluster, cluster.faults));
  const steps = [
    ['stop', stopped.filter((role) => !isDown(role))],
    ['resume', running.filter(({ state }) => state === 'paused')],
    ['start', running.filter(isDown)],
  ] as const;
  for (const [kind, roles] of steps) if (roles.length > 0) return before(repairOf(kind, roles));
  const silent = running.filter(({ answers }) => !answers);
  return silent.length > 0 ? before(waitFor(`for ${idsOf(silent)} to answer`)) : step;
}

/** Without -force, Hadoop's tools refuse to erase a directory that is not empty. */
const mode = (isFormatted: boolean): string => (isFormatted ? '-force' : '-nonInteractive');

const isFormatted = ({ stored }: RoleState): boolean => stored?.namespaceId !== undefined;

/** For a cluster to which nothing was ever written. */
export function formatStep(cluster: Cluster, first: RoleState): Repair {
  const journalNodes = cluster.ofKind('journalnode');
  const isRepeated = [first, ...journalNodes].some(isFormatted);
  return prepared(
    cluster,
    { purpose: `${first.id} can be formatted`, stopped: cluster.ofKind('namenode'), running: journalNodes },
    runOn(
      first,
      `Format ${first.id} and the JournalNodes${isRepeated ? ' again. No directory holds any file or block' : ''}.`,
      `hdfs namenode -format ${mode(isRepeated)}`,
    ),
  );
}

/**
 * For JournalNodes that are all empty. The active NameNode also writes each edit to its own directory, so the one whose
 * edits reach furthest has them all. That is certain only if every NameNode still has its directory.
 */
export function sharedEditsStep(cluster: Cluster): Repair | undefined {
  const nameNodes = cluster.ofKind('namenode');
  const endOf = ({ stored }: RoleState): bigint => BigInt(stored?.localEdits?.txid ?? 0);
  const source = nameNodes.find(
    (it) => it.stored?.localEdits?.isComplete && nameNodes.every((other) => endOf(other) <= endOf(it)),
  );
  if (source === undefined || source.stored?.hasCorruptImage) return undefined;
  const line = 'hdfs namenode -initializeSharedEdits -nonInteractive';
  if (nameNodes.some(({ stored }) => stored?.namespaceId !== source.stored?.namespaceId))
    return decision(
      `if ${source.id} was the only or the last active NameNode, stop it and run \`${line}\` on ${source.host}`,
    );
  return prepared(
    cluster,
    {
      purpose: `the JournalNodes can get the edits of ${source.id}`,
      stopped: nameNodes,
      running: cluster.ofKind('journalnode'),
    },
    runOn(source, `Copy the edits of ${source.id}, which was active last, to the empty JournalNodes.`, line),
  );
}

/** The tool copies the image of the first NameNode that answers, so one with a corrupt image must not run. */
export function bootstrapStep(
  cluster: Cluster,
  standby: RoleState,
  source: RoleState,
  journalNodes: readonly RoleState[],
): Repair {
  const corrupt = cluster.ofKind('namenode').filter((it) => it !== standby && it.stored?.hasCorruptImage);
  if (corrupt.includes(source))
    return decision(`no NameNode has a valid image, so do not restart ${source.id} before it has saved one`);
  if (isDown(source) && lacksEdits(source)) return restoreEdits(source);
  const copy = runOn(
    standby,
    `Copy the namespace of ${source.id} to ${standby.id}.`,
    `hdfs namenode -bootstrapStandby ${mode(isFormatted(standby))}`,
  );
  // Such a NameNode cannot start again, so it is stopped only once the source runs.
  return prepared(
    cluster,
    { purpose: `${standby.id} can be bootstrapped`, stopped: [standby], running: [...journalNodes, source] },
    prepared(cluster, { purpose: `${standby.id} does not copy a corrupt image`, stopped: corrupt }, copy),
  );
}

/** `sources` are a majority. Of those, the one with the newest writer and the most edits has every committed edit. */
export function copyJournalStep(cluster: Cluster, node: RoleState, sources: readonly RoleState[]): Repair {
  const ahead = (a: RoleState, b: RoleState, field: 'writerEpoch' | 'txid' | 'promisedEpoch'): number =>
    Number(BigInt(b[field] ?? 0) - BigInt(a[field] ?? 0));
  const [{ id } = node] = sources.toSorted(
    (a, b) => ahead(a, b, 'writerEpoch') || ahead(a, b, 'txid') || ahead(a, b, 'promisedEpoch'),
  );
  return prepared(
    cluster,
    { purpose: `${node.id} can get a copy of the journal`, stopped: [node], running: sources },
    act(`Copy the journal of ${id} to ${node.id}.`, `disk copy ${id} ${node.id}`),
  );
}

/** `reason` says why nothing is lost. */
export const wipeStep = (
  cluster: Cluster,
  roles: readonly RoleState[],
  reason: string,
  running: readonly RoleState[] = [],
): Repair =>
  prepared(
    cluster,
    { purpose: `${roles.length > 1 ? 'their' : 'its'} directories can be emptied`, stopped: roles, running },
    act(
      `Empty the directories of ${idsOf(roles)}.${reason && ` ${reason}`}`,
      `disk wipe ${roles.map(({ id }) => id).join(' ')}`,
    ),
  );
