/**
 * A lab with a shape runs from its own copy of the configuration, and its plan records what that was written from. The
 * counts and the kind of failover are fixed when the lab is made. The profile and the settings can change. A lab
 * moves to a copy with its first settings, and back to the original files when it has no shape left.
 */
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { LabError } from '../base/errors.js';
import type { Profile } from '../config/profile.js';
import { locateTopology, readTopology } from '../config/topology.js';
import { originOf, writeClusterFiles, type ClusterSource } from './cluster-files.js';
import { hasChanged, recordDigest, updateCopy } from './copy-digest.js';
import { claimFilesDirectory } from './directory/lab-directory.js';
import { isWithin } from './directory/ownership.js';
import { checkStillThere, mayReplace } from './moved-source.js';
import { citingOriginals, reworded } from './plan/copy-places.js';
import { bookTopology } from './plan/default-topology.js';
import { rolesOfPlan, type Lab, type Plan } from './plan/plan.js';
import { selectionOf, type Selected } from './plan/select-files.js';
import { asText, changesFiles, hasSettings, type Shape, type StoredShape } from './plan/shape.js';
import type { Origin } from './plan/user-places.js';
import { readPidFile } from './process/pid-file.js';
import { keptProfile } from './replan.js';
import { DEFAULT_COUNTS, isDefaultCluster, withShape } from './shape-source.js';
import { secondLabOrWipe } from './state/lab-command.js';
import { drillDir, pidFile, type LabPlace } from './state/state-dir.js';

interface Request {
  readonly topology?: string | undefined;
  readonly selected?: Selected | undefined;
  readonly profile?: Profile | undefined;
  readonly shape?: Shape | undefined;
  readonly reset?: boolean | undefined;
}

export interface ShapedFiles {
  /** The topology to open the lab from. */
  readonly topology: string | undefined;
  readonly name: string;
  readonly shape: StoredShape | undefined;
  /** The profile to apply to the files. A copy has its own written into it. */
  readonly profile: Profile | undefined;
  readonly warnings: readonly string[];
  /** Present if `topology` has just been written. */
  readonly origin?: Origin;
}

/** Writes the files of a new lab and calls `make`. Rejects LabError `USAGE`, `BAD_LAB`, or as `make` does. */
export async function makeShaped<T>(
  place: LabPlace,
  request: Request,
  make: (files: ShapedFiles) => Promise<T>,
): Promise<T> {
  return withFiles(place.dir, storedShape(request), request.selected, [], make);
}

/** Brings the files of a lab up to date and calls `reopen`. Rejects LabError `OTHER_TOPOLOGY`, or as `reopen` does. */
export async function reopenShaped<T>(
  lab: Lab,
  request: Request,
  reopen: (files: ShapedFiles) => Promise<T>,
): Promise<T> {
  const { dir, plan } = lab;
  const { shape: asked = {} } = request;
  const hasCopy = isWithin(drillDir(dir), plan.source);
  const original = { topology: plan.source, profile: plan.profile, declaredProfile: plan.declared?.profile };
  // Earlier releases recorded nothing about a copy, and wrote it again from the caller's options.
  const recorded: StoredShape = plan.shape ?? (hasCopy ? storedShape({ ...request, shape: {} }) : original);
  const isMoved =
    request.topology !== undefined &&
    ![pathOf(recorded), plan.source].includes(pathOf(request)) &&
    mayReplace(pathOf(recorded), pathOf(request));
  const stored = isMoved ? { ...recorded, topology: pathOf(request) } : recorded;
  const difference = differenceOf(stored, request, plan);
  if (difference !== undefined)
    throw new LabError('OTHER_TOPOLOGY', `The lab in ${dir} was created ${difference}.`, {
      remedy: secondLabOrWipe(lab),
    });
  const asIs = { topology: undefined, name: plan.name, shape: undefined, profile: undefined, warnings: [] };
  if (!hasCopy && !hasSettings(asked)) return reopen({ ...asIs, topology: request.topology, profile: request.profile });
  const replaces = hasSettings(asked) || request.reset === true;
  const wanted: StoredShape = {
    ...stored,
    profile: request.profile ?? stored.profile,
    ...(replaces && { config: asText(asked.config), zoo: asText(asked.zoo) }),
  };
  const isSame = isDeepStrictEqual(wanted, stored);
  const runs = rolesOfPlan(plan).some(({ id }) => readPidFile(pidFile(dir, id)).kind === 'alive');
  // The user's own files may have changed, and the bundled ones have not.
  const isBundled = isDefaultCluster(pathOf(stored));
  const isEdited = (): boolean =>
    plan.shape !== undefined &&
    !isBundled &&
    existsSync(pathOf(stored)) &&
    hasChanged(sourceOf(stored, request.selected), drillDir(dir));
  const isCurrent = isSame && (runs ? !isEdited() : isBundled && existsSync(plan.source));
  if (isCurrent && (runs || !isMoved)) return reopen({ ...asIs, shape: plan.shape && stored });
  if (request.topology === undefined) checkStillThere(lab, pathOf(stored));
  if (!changesFiles(wanted) && plan.shape !== undefined)
    return reopen({ ...asIs, topology: pathOf(stored), profile: wanted.profile });
  const kept = { ...wanted.config, ...wanted.zoo };
  const dropped = Object.keys({ ...stored.config, ...stored.zoo }).filter((key) => !Object.hasOwn(kept, key));
  const warnings = (request.reset === true ? [] : dropped).map(
    (key) => `${key} is no longer set: the new settings replace those of the last start`,
  );
  const { profile } = headerOf(pathOf(stored));
  if (![wanted.profile, stored.declaredProfile ?? profile].includes(profile))
    warnings.push(`${pathOf(stored)}: ${keptProfile(profile, wanted.profile)}`);
  return withFiles(dir, wanted, request.selected, warnings, reopen);
}

/** Applies edits of the user's files to the lab's copy, without planning the lab again. Throws LabError. */
export function refreshCopy({ dir, plan }: Lab): void {
  if (plan.shape === undefined || plan.byHand) return;
  const path = pathOf(plan.shape);
  if (existsSync(path) && !isDefaultCluster(path)) updateCopy(sourceOf(plan.shape, selectionOf(plan)), drillDir(dir));
}

function pathOf({ topology = bookTopology() }: Pick<Request, 'topology'>): string {
  const located = locateTopology(topology);
  return located.kind === 'file' ? located.file : located.dir;
}

function headerOf(path: string): { readonly name: string; readonly profile: Profile } {
  if (locateTopology(path).kind === 'file') return readTopology(path);
  return { name: /^[A-Za-z0-9][\w.-]{0,62}$/.exec(basename(path))?.[0] ?? 'lab', profile: 'production' };
}

function storedShape({ topology, profile, shape = {} }: Request): StoredShape {
  const { nameNodes, dataNodes, observers, manualFailover, config, zoo } = shape;
  const declaredProfile = headerOf(pathOf({ topology })).profile;
  return {
    topology: topology === undefined ? undefined : resolve(topology),
    profile: profile ?? declaredProfile,
    declaredProfile,
    nameNodes,
    dataNodes,
    observers,
    manualFailover,
    config: asText(config),
    zoo: asText(zoo),
  };
}

/** Completes "The lab was created ...", if the request contradicts it. */
function differenceOf(stored: StoredShape, request: Request, plan: Plan): string | undefined {
  const { topology, shape = {} } = request;
  const path = pathOf(stored);
  if (topology !== undefined && ![path, plan.source].includes(pathOf(request))) return `from ${path}`;
  const defaults = { ...DEFAULT_COUNTS, observers: plan.observers ?? 0 };
  const counts = [
    ['nameNodes', 'NameNodes'],
    ['dataNodes', 'DataNodes'],
    ['observers', 'observers'],
  ] as const;
  for (const [option, what] of counts) {
    const [before, asked] = [stored[option] ?? defaults[option], shape[option]];
    if (asked === undefined) continue;
    if (option !== 'observers' && !isDefaultCluster(path)) return `from ${path}, which determines its ${what}`;
    if (asked !== before) return `with another number of ${what}: ${before}, not ${asked}`;
  }
  const { manualFailover = false } = stored;
  if ((shape.manualFailover ?? manualFailover) === manualFailover) return undefined;
  return `${manualFailover ? 'with' : 'without'} the option for manual failover`;
}

/** What the files of a new lab with this shape would be written from. Throws LabError. */
export const shapedSource = (request: Request): ClusterSource => sourceOf(storedShape(request), request.selected);

function sourceOf(shape: StoredShape, selected: Selected | undefined): ClusterSource {
  const path = pathOf(shape);
  const { name } = headerOf(path);
  const plain: ClusterSource = {
    name,
    file: path,
    profile: shape.profile,
    topology: { kind: 'named', name: path },
    selected,
    overrides: { hadoop: [], zoo: [], unset: [] },
  };
  return withShape(plain, shape);
}

/** Replaces the lab's copy of the configuration, and restores the previous one if `open` rejects. */
async function withFiles<T>(
  dir: string,
  shape: StoredShape,
  selected: Selected | undefined,
  warnings: readonly string[],
  open: (files: ShapedFiles) => Promise<T>,
): Promise<T> {
  const path = pathOf(shape);
  const { name } = headerOf(path);
  const into = drillDir(dir);
  if (isWithin(into, path) || !existsSync(path))
    throw new LabError(
      'CONFIG_MISSING',
      `${path}: ${existsSync(path) ? 'the lab needs this directory for its own files' : 'no such file or directory'}`,
      {
        remedy: 'Specify a topology file, or a directory with core-site.xml and hdfs-site.xml, outside the lab.',
      },
    );
  const source = sourceOf(shape, selected);
  claimFilesDirectory(dir);
  const backup = mkdtempSync(join(tmpdir(), 'halab-files-'));
  const clear = (): void => rmSync(into, { recursive: true, force: true });
  cpSync(into, backup, { recursive: true });
  try {
    clear();
    const topology = writeClusterFiles(source, into);
    recordDigest(source, into);
    return await open({ topology, name, shape, profile: 'production', warnings, origin: originOf(source) });
  } catch (error) {
    const cited = reworded(error, citingOriginals(into));
    clear();
    cpSync(backup, into, { recursive: true });
    throw cited;
  } finally {
    rmSync(backup, { recursive: true, force: true });
  }
}
