/** What docker and the service managers use of their process and of the lab's hosts. */
import type { Here } from '../../cluster/here.js';
import type { Lab } from '../../cluster/plan/plan.js';
import { requireLab } from './lab-exit.js';
import { copy } from './lab-scp.js';
import { ssh } from './lab-ssh.js';
import { runOnHost } from './remote-line.js';
import { Supervisor } from './supervisor.js';

export interface Surroundings {
  readonly here: Here;
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
  readonly supervise: (lab: Lab) => Supervisor;
  readonly runOnHost: typeof runOnHost;
  readonly copy: typeof copy;
  readonly ssh: typeof ssh;
}

/** Reading `here` throws LabError `NO_LAB`. */
export const ownSurroundings = (): Surroundings => ({
  get here(): Here {
    return requireLab();
  },
  cwd: process.cwd(),
  env: process.env,
  supervise: (lab) => new Supervisor(lab),
  runOnHost,
  copy,
  ssh,
});
