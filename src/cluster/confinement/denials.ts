/**
 * Explains a write that the kernel denies, which the program itself reports only as "Permission denied", and records it
 * for the reports. Each function takes the environment of the confined program, and returns the text to print.
 */
import { statSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { printableLine } from '../../base/printable.js';
import { shellWord } from '../../base/shell-word.js';
import { recordOutside } from '../state/outside-record.js';
import { type Change, existingPart, type Obstacle, obstacleTo, type Trees } from './trees.js';

const HEADLINE = 'halab: the lab shell cannot change';

/** The trees that `confinedEnvironment` has listed. Undefined outside a confined shell. */
function treesIn({ HALAB_WRITABLE, HALAB_SPARED = '' }: NodeJS.ProcessEnv): Trees | undefined {
  const paths = (list: string): readonly string[] => list.split(':').filter((path) => path.startsWith('/'));
  return HALAB_WRITABLE ? { writable: paths(HALAB_WRITABLE), spared: paths(HALAB_SPARED) } : undefined;
}

function adviceOn(path: string, obstacle: Obstacle): readonly string[] {
  const onHost = `For the lab host's file, use "$HALAB_ROOT"${shellWord(path)}`;
  if (obstacle.kind === 'spared')
    return basename(obstacle.spared) === '.ssh' ? ["The lab's ssh needs no keys."] : [onHost];
  if (obstacle.kind === 'beside')
    return [
      `Nothing can be added to ${obstacle.directory} or removed from it, because it contains ${obstacle.spared}.`,
      'Work in one of its other directories, or in a new one from `mktemp -d`.',
    ];
  const existing = existingPart(path);
  const directory = statSync(existing, { throwIfNoEntry: false })?.isDirectory() ? existing : dirname(existing);
  return directory === '/'
    ? [onHost]
    : [onHost, `For your machine's, run halab with --allow-write ${shellWord(directory)}`];
}

/** For the first of these absolute paths that cannot be changed. */
export function explainDenial(
  env: NodeJS.ProcessEnv,
  paths: readonly string[],
  change: Change = 'write',
): string | undefined {
  const trees = treesIn(env);
  for (const path of paths) {
    const obstacle = trees && obstacleTo(trees, path, change);
    if (obstacle === undefined) continue;
    if (env.HALAB_DIR) recordOutside(env.HALAB_DIR, `${change} ${shellWord(path)}`, 'refused');
    return [`${HEADLINE} your machine's ${path}`, ...adviceOn(path, obstacle)].map(printableLine).join('\n  ');
  }
  return undefined;
}

/** The absolute paths in a text, as far as they have no unusual characters. */
const pathsIn = (text: string): readonly string[] => text.match(/(?<![\w.$}:/~-])\/[\p{L}\p{N}_./+@-]+/gu) ?? [];

/** For a command's error output, unless the shell has already explained it. */
export function explainErrors(env: NodeJS.ProcessEnv, errors: string): string | undefined {
  if (errors.includes(HEADLINE)) return undefined;
  // A line may begin with the program's own path.
  const lines = errors.split('\n').filter((line) => /permission denied/i.test(line));
  return explainDenial(
    env,
    lines.flatMap((line) => pathsIn(line).at(-1) ?? []),
  );
}

/** For a command that has failed: the paths in the code that it gives to an interpreter. */
export function explainCode(env: NodeJS.ProcessEnv, command: string, isRunByBash: boolean): string | undefined {
  const [trees, code] = [treesIn(env), /(?:python|perl|ruby|node)[\d."]* (?:-\w+ )*-[ce] (.*)/is.exec(command)?.[1]];
  if (trees === undefined || code === undefined) return undefined;
  // lab/host/denied.bash has explained the spared ones.
  const isExplained = (path: string): boolean => isRunByBash && obstacleTo(trees, path)?.kind === 'spared';
  return explainDenial(
    env,
    pathsIn(code).filter((path) => !isExplained(path)),
  );
}
