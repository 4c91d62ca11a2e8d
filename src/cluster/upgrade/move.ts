/** `halab restart ROLE --hadoop VERSION`: restarts roles on another release, if the rules of an upgrade allow it. */
import { LabError } from '../../base/errors.js';
import { shellWord } from '../../base/shell-word.js';
import { saveReleases, withStoredReleases } from '../lab.js';
import type { Lab, Moves, PlannedRole } from '../plan/plan.js';
import type { RuntimeOptions } from '../plan/shape.js';
import { stopRoles } from '../launch.js';
import type { Progress } from '../runtime/runtime.js';
import { withRelease } from '../plan/releases.js';
import { changesOf, fetchFor, readNameDirs, withChanges, type Change } from './changes.js';
import { disksFor } from './progress.js';
import { refusalOf, type Refusal } from './rules.js';
import { startRoles } from '../start.js';
import { labCommand } from '../state/lab-command.js';
import { shutDownForUpgrade, untilRegistered } from './data-node.js';

interface Moved {
  readonly role: PlannedRole;
  readonly pid: number;
  /** Undefined if the role kept its release. */
  readonly change: Change | undefined;
}

/**
 * Restarts all of these roles, and moves those that `choices` applies to. Rejects LabError `UPGRADE_REFUSED` or as
 * `installRelease` does, before anything has stopped; or as `startRoles` does, and the roles keep the new release.
 */
export async function moveRoles(
  opened: Lab,
  roles: readonly PlannedRole[],
  choices: RuntimeOptions,
  progress: Progress = {},
): Promise<readonly Moved[]> {
  const ids = roles.map(({ id }) => id);
  const before = withStoredReleases(opened);
  const wanted = changesOf(before, ids, choices);
  const nameDirs = await readNameDirs(before);
  checkChanges(before, wanted, nameDirs);
  await fetchFor(before, wanted, progress);
  let done: readonly Change[] = [];
  const stop = async (): Promise<void> => {
    progress.signal?.throwIfAborted();
    // A fetch can take minutes, in which the upgrade may have been finalized.
    const lab = withStoredReleases(opened);
    const changes = changesOf(lab, ids, choices);
    checkChanges(lab, changes, nameDirs);
    const dataNodes = changes.filter(({ role }) => role.kind === 'datanode');
    await Promise.all(dataNodes.map(({ role }) => shutDownForUpgrade(lab, role, progress)));
    await stopRoles(lab, roles);
    if (changes.length > 0) saveReleases(withChanges(lab, changes, nameDirs));
    done = changes;
  };
  try {
    const started = await startRoles(before, roles, {
      notice: (text) => progress.notice?.(text),
      stop,
      moved: wanted.map(({ role, to }) => withRelease(role, to)),
    });
    const moved = started.map(({ role, pid }) => ({ role, pid, change: done.find((it) => it.role.id === role.id) }));
    const dataNodes = moved.filter(({ role, change }) => role.kind === 'datanode' && change !== undefined);
    await Promise.all(dataNodes.map(({ role }) => untilRegistered(before, role, progress)));
    return moved;
  } catch (error) {
    if (!(error instanceof LabError) || done.length === 0) throw error;
    const remedy = [error.remedy ?? [], ...waysBack(withStoredReleases(opened), done, nameDirs)].flat().join('\n  ');
    throw new LabError(error.code, error.message, { remedy, data: error.data, cause: error });
  }
}

const refusalIn = (lab: Lab, change: Change, nameDirs: Moves['nameDirs']): Refusal | undefined =>
  refusalOf(lab.plan, change, disksFor(lab, change.role, nameDirs));

/** Throws LabError `UPGRADE_REFUSED`, with the `reason` in its data. */
export function checkChanges(lab: Lab, changes: readonly Change[], nameDirs: Moves['nameDirs']): void {
  for (const change of changes) {
    const refusal = refusalIn(lab, change, nameDirs);
    if (refusal === undefined) continue;
    const { role, from, to } = change;
    const [why, remedy] = explained(lab, change, refusal);
    throw new LabError(
      'UPGRADE_REFUSED',
      `${role.id} cannot move from Hadoop ${from.version} to ${to.version}: ${why}`,
      {
        remedy,
        data: { role: role.id, reason: refusal.reason },
      },
    );
  }
}

function explained(lab: Lab, { to }: Change, { reason, nameservice, nameNode }: Refusal): readonly [string, string] {
  const evidence = nameNode === undefined ? 'no NameNode is formatted' : `${nameNode} has no rollback image`;
  const anew = `To run Hadoop ${to.version}, start another lab with --name or --dir.`;
  if (reason === 'older') return ['a downgrade can only return to the release from which the upgrade began', anew];
  if (reason === 'finalized') return ['the rolling upgrade is no longer in progress, so a downgrade is not safe', anew];
  const fs = lab.plan.others?.length ? ` -fs ${shellWord(`hdfs://${nameservice}`)}` : '';
  const command = (action: string): string => labCommand(lab, `hdfs dfsadmin${fs} -rollingUpgrade ${action}`);
  return [
    `no rolling upgrade is prepared (${evidence})`,
    `Prepare one: ${command('prepare')}\n  Wait for "Proceed with rolling upgrade" from: ${command('query')}`,
  ];
}

/** The commands that return the roles to their releases, where a downgrade is allowed. */
function waysBack(lab: Lab, changes: readonly Change[], nameDirs: Moves['nameDirs']): readonly string[] {
  const option = ({ product, from }: Change): string => `--${product} ${shellWord(from.dir ?? from.version)}`;
  return [...new Set(changes.map(option))].map((back) => {
    const group = changes.filter((change) => option(change) === back);
    const ids = group.map(({ role }) => role.id);
    const isAllowed = group.every((it) => refusalIn(lab, { ...it, from: it.to, to: it.from }, nameDirs) === undefined);
    return isAllowed
      ? `To go back: ${labCommand(lab, `restart ${ids.map(shellWord).join(' ')} ${back}`)}`
      : `${ids.join(', ')} cannot go back, because no rolling upgrade is in progress.`;
  });
}
