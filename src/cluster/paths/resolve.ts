/** Asks lab/host/paths.bash what paths mean on a host, so that halab's own tools follow the shell's rule. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { hostScriptsDir } from '../sandbox/system-links.js';
import { hostRoot } from '../state/state-dir.js';

/** `_halab_path` describes them. */
export type Access = 'read' | 'list' | 'write' | 'unlink' | 'store';

export interface PathContext {
  readonly dir: string;
  readonly host: string;
  /** The paths were given to ssh or scp. */
  readonly isRemote: boolean;
  readonly env: NodeJS.ProcessEnv;
  /** Receives a message if a file will be written to the lab at a path outside the table. */
  readonly notice?: (text: string) => void;
}

/** For each path or pattern, at least one path on this machine. Throws LabError `SHELL_FAILED`. */
export function resolvePaths(
  { dir, host, isRemote, env, notice }: PathContext,
  access: Access,
  paths: readonly string[],
): readonly (readonly [string, ...string[]])[] {
  const { status, stdout, stderr, error } = spawnSync(
    'bash',
    ['-p', join(hostScriptsDir, 'host/resolve.bash'), access],
    {
      env: {
        ...env,
        HALAB_DIR: dir,
        HALAB_HOST: host,
        HALAB_ROOT: hostRoot(dir, host),
        HALAB_SCRIPTS: hostScriptsDir,
        HALAB_REMOTE: isRemote ? host : '',
      },
      input: paths.map((path) => `${path || '.'}\0`).join(''),
      encoding: 'utf8',
      maxBuffer: Infinity,
    },
  );
  if (status !== 0)
    throw new LabError('SHELL_FAILED', `cannot resolve paths on ${host}: ${error?.message ?? stderr.trim()}`, {
      remedy: '`halab shell --paths` shows whether the lab still opens.',
    });
  if (stderr.startsWith('halab: ')) notice?.(stderr.trim());
  return stdout
    .split('\0\0')
    .slice(0, -1)
    .map((answer) => answer.split('\0') as [string, ...string[]]);
}
