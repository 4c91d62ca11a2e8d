/** Which Compose projects a lab may get. The plan then takes the first one that runs the lab's NameNodes. */
import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { LabError } from '../base/errors.js';
import { candidateFiles } from '../config/compose/find.js';
import type { ComposeProject } from '../config/compose/project.js';
import { findHadoopDirs } from '../config/hadoop/copies.js';
import { findZooFiles, hasSome, locateTopology } from '../config/topology.js';
import { bundledPath } from './plan/bundled.js';
import type { Plan } from './plan/plan.js';

/** A project, its files, true to search for them, or false for none. An existing lab without one does not search. */
export type ComposeOption = ComposeProject | readonly string[] | boolean;

export interface ComposeChoice {
  readonly projects: readonly ComposeProject[];
  /** The topology to open the lab from. */
  readonly topology: string | undefined;
  /** The warning if the lab gets none of the projects. */
  readonly otherwise?: string | undefined;
}

/** A repository can have several configurations, or keep its only one elsewhere. The mounts show which is in use. */
async function mountedDir(project: ComposeProject, dir: string): Promise<string | undefined> {
  const { siteDirsOf } = await import('../config/compose/service.js');
  const [only, second] = new Set(project.services.flatMap(siteDirsOf));
  if (only === undefined || second !== undefined || findHadoopDirs(dir).length === 1) return undefined;
  return hasSome(findZooFiles(dir)) && !hasSome(findZooFiles(only)) ? undefined : only;
}

export async function chooseCompose(
  option: ComposeOption,
  topology: string | undefined,
  before: Plan | undefined,
  env: NodeJS.ProcessEnv,
): Promise<ComposeChoice> {
  if (typeof option === 'object' && 'services' in option) return { projects: [option], topology };
  const given = typeof option === 'boolean' ? undefined : option.map((file) => resolve(file));
  const path = topology ?? (given?.[0] && before === undefined ? dirname(given[0]) : undefined);
  const located = path === undefined ? undefined : locateTopology(path);
  const dir = located?.kind === 'file' ? dirname(located.file) : located?.dir;
  const searched = (): readonly (readonly string[])[] => {
    if (option === false || dir === undefined || bundledPath(dir) !== undefined) return [];
    if (before === undefined) return candidateFiles(dir, process.cwd(), env);
    if (before.compose === undefined) return [];
    const { files } = before.compose;
    // An override file may have been added, or the repository may have moved.
    const [found, isThere] = [candidateFiles(dir, process.cwd(), env), files.every(existsSync)];
    return isThere ? [found.find((each) => files.every((file) => each.includes(file))) ?? files] : found;
  };
  const projects: ComposeProject[] = [];
  const outcome = before?.compose ? 'the lab keeps its earlier services' : 'the lab starts without this Compose file';
  const isMeant = ({ files: [file = ''] }: ComposeProject): boolean => given !== undefined || dirname(file) === dir;
  let otherwise: string | undefined;
  try {
    for (const files of given ? [given] : searched()) {
      const project = (await import('../config/compose/read.js')).readCompose(files, env);
      projects.push(project);
      if (isMeant(project)) otherwise ??= `${files[0]}: no service has the name of a NameNode's host; ${outcome}`;
    }
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    otherwise = `${error.message}; ${outcome}`;
  }
  const [first = before?.compose] = projects;
  const canSelect = first !== undefined && located?.kind === 'directory' && (before !== undefined || isMeant(first));
  const mounted = canSelect ? await mountedDir(first, located.dir) : undefined;
  const isUsed = before === undefined || mounted === (before.shape?.topology ?? before.source);
  return { projects, topology: (isUsed && mounted) || path, otherwise };
}
