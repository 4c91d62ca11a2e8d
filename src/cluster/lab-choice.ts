/** What the choice of a cluster means for a lab: which files and project it gets, and what an existing one keeps. */
import { existsSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { orElse } from '../base/or-else.js';
import { projectOf, type ProjectFiles } from '../config/compose/find.js';
import type { ComposeProject } from '../config/compose/project.js';
import { isDirectory } from '../config/generators/tree.js';
import { findHadoopDirs } from '../config/hadoop/copies.js';
import { chooseCluster, type Choice } from '../config/repository/choose.js';
import { mountedSource } from '../config/repository/project-sites.js';
import { Projects, type Found } from '../config/repository/projects.js';
import type { VariantChoice } from '../config/repository/rules.js';
import { isPlain, type Selection } from '../config/repository/selection.js';
import { findZooFiles, hasSome, locateTopology } from '../config/topology.js';
import { originOf } from './plan/bundled.js';
import type { Plan } from './plan/plan.js';
import { needsNoChoice, selectionOf, type Selected } from './plan/select-files.js';

/**
 * A project, its files, true to search for them, or false to ignore them. If it is absent, a project selects files, but
 * its services do not become hosts. An existing lab without a project does not search.
 */
export type ComposeOption = ComposeProject | ProjectFiles | boolean;

export interface LabFiles {
  /** The topology to open the lab from. */
  readonly topology: string | undefined;
  readonly selected: Selected;
  /** The plan gets the first of these that runs its NameNodes. */
  readonly projects: readonly ComposeProject[];
}

export interface LabChoice extends LabFiles {
  readonly variant?: VariantChoice | undefined;
  readonly warnings?: readonly string[];
  /** The warning if the lab gets none of the projects. */
  readonly otherwise?: string | undefined;
  /** What to open instead if the lab cannot be planned with a project that the user did not name. */
  readonly fallback?: LabFiles & { readonly outcome: string };
}

interface Request {
  /** What the user typed, or else what the lab was made from. */
  readonly typed: string;
  /** The directory or topology file that this stands for. */
  readonly path: string;
  readonly isTyped: boolean;
  /** The files of `--compose`. */
  readonly given: ProjectFiles | undefined;
  /** Those, or the project of a Compose file that was typed as the path. */
  readonly named: ProjectFiles | undefined;
  /** Whether the lab takes its services from the files now. */
  readonly readsProject: boolean;
  readonly env: NodeJS.ProcessEnv;
}

/** The files of an existing lab's project, with an override file that has been added since. */
function pinnedFiles({ compose, selection }: Plan): ProjectFiles | undefined {
  const files = (typeof selection === 'object' && selection.compose) || compose?.files;
  if (files === undefined || !files.every(existsSync)) return undefined;
  const now = projectOf(files[0] ?? '');
  return files.every((file) => now.includes(file)) ? now : files;
}

/** A lab whose project mounts one of several directories is made from that one, and is named after it. */
function mountedDir({ selection, projects: [project] }: Choice, isNamed: boolean): string | undefined {
  const { path, sites } = selection;
  const [site, second] = sites;
  if (project === undefined || site === undefined || second !== undefined || !isPlain(site)) return undefined;
  const mounted = new Set(project.services.flatMap((service) => mountedSource(service)?.dir ?? []));
  const isOnly = mounted.size === 1 && mounted.has(site.dir) && (isNamed || dirname(project.files[0] ?? '') === path);
  if (!isOnly || !isDirectory(path) || orElse(() => findHadoopDirs(path).length, 0) === 1) return undefined;
  return hasSome(findZooFiles(path)) && !hasSome(findZooFiles(site.dir)) ? undefined : site.dir;
}

const outcomeFor = (before: Plan | undefined, file = 'this Compose file'): string =>
  before?.compose ? 'the lab keeps its earlier services' : `the lab starts without ${file}`;

/** The warning about projects that the user probably meant, if none of them is used. */
function objection(meant: readonly Found[], before: Plan | undefined): string | undefined {
  const unrelated = meant[0] && `${meant[0].files[0]}: no service has the name of a NameNode's host`;
  const problem = meant.find((found) => found.problem)?.problem?.message ?? unrelated;
  return problem && `${problem}; ${outcomeFor(before)}`;
}

/** For a lab whose Hadoop files need no choice. */
function onlyProject(
  files: ProjectFiles | undefined,
  before: Plan | undefined,
  env: NodeJS.ProcessEnv,
): Pick<LabChoice, 'projects' | 'otherwise'> {
  const found = files === undefined ? [] : [new Projects(env, false).read(files)];
  const projects = found.flatMap(({ project, problem }) => (problem === undefined && project) || []);
  return { projects, otherwise: objection(found, before) };
}

/** A lab of a release up to 0.8.0 keeps the files that it had. Only its project is read again. */
function forOlderLab({ typed, path, isTyped, named, readsProject, env }: Request, before: Plan): LabChoice {
  const origin = originOf(before);
  const isMounted = before.compose?.services.some(({ mounts }) =>
    mounts.some(([source]) => source === origin || dirname(source) === origin),
  );
  const isSame = isMounted && dirname((named ?? before.compose?.files)?.[0] ?? '') === path;
  // The repository may have moved.
  const search = (): ProjectFiles | undefined =>
    orElse(() => chooseCluster(typed, { env }).selection.compose, undefined);
  const files = readsProject ? (named ?? pinnedFiles(before) ?? search()) : undefined;
  const topology = isTyped ? (isSame ? origin : path) : undefined;
  return { topology, selected: 'unrecorded', ...onlyProject(files, before, env) };
}

/** If its project is gone or unreadable, a new choice could fall on another variant. */
function keptSelection({ typed, path, isTyped, named, env }: Request, before: Plan): LabChoice | undefined {
  const { selection: stored } = before;
  if (typeof stored !== 'object' || stored.compose === undefined || named !== undefined) return undefined;
  if (![stored.path, dirname(stored.compose[0] ?? '')].includes(path) || !existsSync(stored.path)) return undefined;
  const pinned = pinnedFiles(before);
  const found = pinned && new Projects(env, false).read(pinned);
  // The file may only have been renamed.
  const isReplaced = (): boolean =>
    orElse(() => chooseCluster(typed, { env }).selection.compose, undefined) !== undefined;
  if (found === undefined ? isReplaced() : found.project !== undefined) return undefined;
  const warnings = found?.problem ? [`${found.problem.message}; the lab keeps its earlier services and settings`] : [];
  return { topology: isTyped ? stored.path : undefined, selected: stored, projects: [], warnings };
}

function chooseAnew(request: Request, before: Plan | undefined, ignoresMounts: boolean): LabChoice {
  const { typed, path, isTyped, given, named, readsProject, env } = request;
  const stored = typeof before?.selection === 'object' ? before.selection : undefined;
  const choice = chooseCluster(typed, {
    env,
    compose: given ?? (ignoresMounts && named === undefined ? false : undefined),
    pinned: before && pinnedFiles(before),
    before: before && {
      selection: stored ?? { path, sites: [{ dir: before.hadoopDir }], zoo: findZooFiles(path) },
      nameservice: before.nameservice,
    },
  });
  const { selection, found, zooNear, variant, warnings } = choice;
  const isOfOrigin = before && selection.sites.length === 1 && selection.sites[0]?.dir === originOf(before);
  const used =
    (before === undefined ? mountedDir(choice, named !== undefined) : isOfOrigin && originOf(before)) || path;
  const chosen: Selection = {
    ...selection,
    path: used,
    ...(!isTyped && stored?.compose && !named && { compose: stored.compose }),
  };
  const isFound = !named && !env.COMPOSE_FILE && (before === undefined || before.compose?.isFound === true);
  const projects = (readsProject ? choice.projects : []).map((it) => (isFound ? { ...it, isFound } : it));
  const topology = isTyped ? used : undefined;
  const dir = isDirectory(path) ? path : dirname(path);
  const isMeant = ({ files: [file = ''] }: Found): boolean =>
    named !== undefined || (dirname(file) === dir && basename(file).includes('compose'));
  const otherwise = readsProject ? objection(found.filter(isMeant), before) : undefined;
  const outcome = outcomeFor(before, selection.compose?.[0] ?? projects[0]?.files[0]);
  const fallback = { topology, selected: { ...chosen, zoo: stored?.zoo ?? zooNear }, projects: [], outcome };
  const canFallBack = named === undefined && (projects.length > 0 || selection.zoo !== zooNear);
  const selected = choice.isPlain ? 'plain' : chosen;
  return { topology, selected, projects, variant, warnings, otherwise, ...(canFallBack && { fallback }) };
}

/** A file that the user names is never left out because it is unreadable or past a limit. Throws LabError. */
function checkNamed(files: ProjectFiles, env: NodeJS.ProcessEnv): void {
  const { project, problem } = new Projects(env, false).read(files);
  if (problem !== undefined && (project === undefined || problem.code === 'TOO_LARGE')) throw problem;
}

/** `before` is the plan of an existing lab. Throws as `chooseCluster` does. */
export function chooseForLab(
  option: ComposeOption | undefined,
  argument: string | undefined,
  before: Plan | undefined,
  env: NodeJS.ProcessEnv,
): LabChoice {
  const unchanged = { topology: argument, selected: before === undefined ? 'plain' : selectionOf(before) } as const;
  if (typeof option === 'object' && 'services' in option) return { ...unchanged, projects: [option] };
  const given = typeof option === 'object' ? option.map((file) => resolve(file)) : undefined;
  if (given !== undefined) checkNamed(given, env);
  const topology = argument ?? (given?.[0] && before === undefined ? dirname(given[0]) : undefined);
  const typed = topology ?? (before && originOf(before));
  if (typed === undefined || !existsSync(typed) || needsNoChoice(resolve(typed)))
    return { ...unchanged, ...onlyProject(given, before, env) };
  const located = locateTopology(typed);
  const named = given ?? (located.kind === 'directory' && located.compose ? projectOf(located.compose) : undefined);
  const isTyped = topology !== undefined;
  if (isTyped && given === undefined && named !== undefined) checkNamed(named, env);
  const searches = option === true && isTyped && (before === undefined || before.compose !== undefined);
  const path = located.kind === 'file' ? located.file : located.dir;
  const request = { typed, path, isTyped, given, named, readsProject: named !== undefined || searches, env };
  if (before === undefined) return chooseAnew(request, before, option === false);
  if (before.selection === undefined) return forOlderLab(request, before);
  const { selection } = before;
  const ignoresMounts = selection === 'plain' || !selection.compose || selection.ignoresMounts === true;
  return keptSelection(request, before) ?? chooseAnew(request, before, ignoresMounts);
}
