/** Starts a confined program from a process that stays unconfined. */
import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { packageRoot } from '../../config/package-root.js';
import type { Lab } from '../plan/plan.js';
import { startInspector } from '../process/inspector.js';
import { confinedEnvironment, confinementOf } from './confinement.js';

export interface Launch {
  readonly argv: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** Call it once the program has exited. */
  release(): void;
}

function isExecutable(path: string): boolean {
  accessSync(path, constants.X_OK);
  return statSync(path).isFile();
}

/** The command that runs `argv` in its confinement (tools/hosts/lab-confine.ts). Throws as `confinementOf`. */
export function confinedLaunch(lab: Lab, argv: readonly string[], env: NodeJS.ProcessEnv): Launch {
  const confinement = confinementOf(lab);
  const [name = ''] = argv;
  const directories = name.includes('/') ? [''] : (env.PATH ?? '').split(delimiter);
  const file = directories.map((each) => resolve(each, name)).find((path) => orElse(() => isExecutable(path), false));
  // A missing program fails in the caller, with its usual error.
  if (confinement === undefined || file === undefined) return { argv, env, release: () => {} };
  const inspector = startInspector(lab.dir, env);
  return {
    argv: [
      process.execPath,
      '--',
      join(packageRoot, 'dist', 'bundle', 'lab-confine.js'),
      JSON.stringify(confinement),
      file,
      ...argv,
    ],
    env: { ...env, ...confinedEnvironment(lab, confinement), ...inspector.env },
    release: inspector.release,
  };
}
