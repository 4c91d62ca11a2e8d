/** Completes a line for the shells and the live dashboard. It reads files only, and never contacts a process. */
import { basename, dirname } from 'node:path';
import { allBundledDrills } from '../../api/drills.js';
import { openLiveArena } from '../../arena/live.js';
import { bugIds } from '../../bugs/catalogue.js';
import { PLAY_NAMES } from '../../campaign/recipes/plays.js';
import { openLab } from '../../cluster/lab.js';
import { knownLabs, selectLab } from '../../cluster/registry.js';
import { cacheDirectory } from '../../cluster/runtime/apache/release.js';
import { stateHome, type LabPlace } from '../../cluster/state/state-dir.js';
import { namesIn } from '../../cluster/state/storage-files.js';
import { complete, type Completion } from '../../commands/completion/complete.js';
import { candidatesOf, type Candidate, type Values } from '../../commands/completion/values.js';
import { COURSE } from '../../learn/format/course.js';
import { listRuns } from '../../recorder/runs.js';
import { COMMANDS as DFSADMIN_COMMANDS } from '../../tools/hadoop/dfsadmin/usage.js';
import { HELP as DFS_HELP } from '../../tools/hadoop/fs-shell/help-texts.js';
import { CLIENT_COMMANDS } from '../../base/client-commands.js';
import { program } from '../program.js';
import { simOptions } from '../sim/options.js';
import { labRuns } from '../lab-runs.js';

/** Selects the lab, like `--dir` and `--name`. Those options take precedence when they are on the line. */
interface Selection {
  readonly dir?: string | undefined;
  readonly name?: string | undefined;
  /** Default: this process's. */
  readonly env?: NodeJS.ProcessEnv | undefined;
}

export function completion(words: readonly string[], given: Selection = {}): Completion {
  return complete(words, {
    program: program(),
    // `halab sim` passes its words on to a parser of its own.
    parserOf: (command) => (command.name() === 'sim' ? simOptions() : command),
    valuesIn: (place) => valuesIn(Object.keys(place).length === 0 ? given : { env: given.env, ...place }),
  });
}

const DFS_COMMANDS = Object.keys(DFS_HELP).map((name) => `-${name}`);

const valuesIn = (selection: Selection): Values => ({
  cluster: () => openLiveArena(openLab(placeIn(selection))),
  hdfsCommands: CLIENT_COMMANDS,
  subcommandsOf: (command) =>
    command === 'dfs' ? DFS_COMMANDS : command === 'dfsadmin' ? Object.keys(DFSADMIN_COMMANDS) : [],
  lab: () => labs(selection),
  run: () => runs(selection),
  drill: () => candidatesOf(allBundledDrills()),
  bug: () => candidatesOf(bugIds()),
  lesson: () => candidatesOf(COURSE),
  recipe: () => candidatesOf(PLAY_NAMES),
  hadoop: () => cachedVersions('hadoop', selection),
  zookeeper: () => cachedVersions('zookeeper', selection),
});

const cachedVersions = (product: string, { env = process.env }: Selection): readonly Candidate[] =>
  candidatesOf(namesIn(cacheDirectory(env)).flatMap((name) => new RegExp(`^${product}-(.+)`).exec(name)?.[1] ?? []));

const placeIn = (context: Selection): LabPlace => selectLab(context, context.env ?? process.env).place;

function runs(context: Selection): readonly Candidate[] {
  const { dir, includes } = labRuns(context, context.env);
  const found = listRuns(dir).filter(includes);
  if (found.length === 0) return [];
  const readable = found.filter((run) => 'file' in run);
  return [
    { word: 'latest', description: 'the newest run' },
    ...readable.map(({ file }) => ({ word: file.meta.drill, description: 'the newest run of this drill' })),
    ...found.map((run) => ({ word: run.id, description: 'file' in run ? run.file.meta.title : run.state })),
  ];
}

/** The labs that `--name` can select. */
function labs({ env }: Selection): readonly Candidate[] {
  return knownLabs(env)
    .filter(({ dir }) => dirname(dir) === stateHome(env))
    .map(({ dir, processes }) => ({ word: basename(dir), description: processes > 0 ? 'running' : 'stopped' }));
}
