/** The lab of a live lesson. It outlasts the shell, so that the learner can resume; its processes do not. */
import { cpSync, mkdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { guardKeptLab } from '../../api/private-lab.js';
import { LabError } from '../../base/errors.js';
import { openOrMakeBlank } from '../../cluster/by-hand-lab.js';
import { claimFilesDirectory } from '../../cluster/directory/lab-directory.js';
import { bringDown } from '../../cluster/down.js';
import { type Lab, labExists, openLab, withChangedRoles } from '../../cluster/lab.js';
import { openOrMakeLab } from '../../cluster/open-or-make.js';
import { bookTopology } from '../../cluster/plan/default-topology.js';
import { strayProcesses } from '../../cluster/process/strays.js';
import { drillDir, hostRoot, isUnsolved, type LabPlace } from '../../cluster/state/state-dir.js';
import { namesIn } from '../../cluster/state/storage-files.js';
import { HOSTS, type LiveLesson } from './lesson.js';
import { applySharedFiles, convertToBlankHosts, createSharedFiles } from './shared-files.js';

export const examplesDir = (): string => dirname(bookTopology());
/** On a blank host, sed and editors see only the lab's files. */
const copiedExamplesDir = (dir: string): string => join(drillDir(dir), '.examples');

export class LessonLab {
  lab: Lab;
  /** `$CONF` */
  readonly confDir: string;
  /** Where the shell begins. */
  readonly workDir: string;
  readonly #start: LiveLesson['start'];
  readonly #dismissGuard: () => void;

  private constructor(lab: Lab, start: LiveLesson['start'], dismissGuard: () => void) {
    this.lab = lab;
    this.confDir = drillDir(lab.dir);
    // A running cluster needs no files from the learner, so what they write is their own, and outlasts the lab.
    this.workDir = start === 'running' ? `${lab.dir}.files` : hostRoot(lab.dir, HOSTS[0]);
    this.#start = start;
    this.#dismissGuard = dismissGuard;
    mkdirSync(this.workDir, { recursive: true });
  }

  /** Starts no process of the lab. Rejects LabError `ALREADY_RUNNING` if the lesson is open elsewhere. */
  static async open(dir: string, { configured, start }: LiveLesson, env: NodeJS.ProcessEnv): Promise<LessonLab> {
    if (strayProcesses(dir).length > 0)
      throw new LabError('ALREADY_RUNNING', 'This lesson is already open in another terminal.', {
        remedy: 'Type `quit` there. If you have just closed it, try again in a few seconds.',
      });
    const place: LabPlace = { dir, name: 'lesson', env };
    if (start === 'broken') {
      // Such a lab was either being built or already repaired when its lesson ended.
      if (labExists(place) && !isUnsolved(dir)) await remove(openLab(place));
      return new LessonLab(await openOrMakeBlank(place, { isListed: false }), start, guardKeptLab(dir, env));
    }
    if (configured === false) {
      if (labExists(place)) await convertToBlankHosts(openLab(place));
      createSharedFiles(await openOrMakeBlank(place, { isListed: false }));
      cpSync(examplesDir(), copiedExamplesDir(dir), { recursive: true });
    } else if (!labExists(place)) {
      // The learner may edit this copy, which affects no other lab.
      const topology = claimFilesDirectory(dir);
      cpSync(examplesDir(), topology, { recursive: true });
      await openOrMakeLab(place, { topology, isListed: false });
    }
    return new LessonLab(await applySharedFiles(openLab(place)), start, guardKeptLab(dir, env));
  }

  get variables(): Readonly<Record<string, string>> {
    const { dir, plan } = this.lab;
    if (this.#start === 'broken') return {};
    return { CONF: this.confDir, EXAMPLES: plan.byHand?.home === undefined ? examplesDir() : copiedExamplesDir(dir) };
  }

  get hasOwnFiles(): boolean {
    return this.#start === 'running' && namesIn(this.workDir).length > 0;
  }

  /** Gives the hosts what has changed in `$CONF`, and opens the lab again, because its roles follow their files. */
  async refresh(): Promise<void> {
    this.lab = this.#start === 'broken' ? withChangedRoles(this.lab) : await applySharedFiles(this.lab);
  }

  /** Stops every process. With `wipe`, it also removes the lab. */
  async close(wipe: boolean): Promise<void> {
    await (wipe ? remove(this.lab) : bringDown(withChangedRoles(this.lab)));
    this.#dismissGuard();
  }
}

async function remove(lab: Lab): Promise<void> {
  await bringDown(withChangedRoles(lab), { wipe: true, kill: true });
  rmSync(lab.dir, { recursive: true, force: true, maxRetries: 3 });
}
