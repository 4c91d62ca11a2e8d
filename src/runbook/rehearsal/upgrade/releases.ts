/** The two releases of an upgrade's rehearsal, from `--hadoop` and `--to`. */
import { LabError } from '../../../base/errors.js';
import type { ApacheRuntime } from '../../../cluster/plan/plan.js';
import { chosenRelease } from '../../../cluster/upgrade/releases.js';
import { compareVersions, OWN_RUNTIME } from '../../../config/runtimes.js';
import type { RunbookFile } from '../../file.js';
import { selectorOf } from '../../runbook.js';

export interface Releases {
  readonly from: ApacheRuntime;
  readonly to: ApacheRuntime;
}

/** Undefined for a runbook that needs only one release. Throws LabError `USAGE`. */
export function releasesFor(
  { runbook, scenario }: RunbookFile,
  hadoop: string | undefined,
  to: string | undefined,
): Releases | undefined {
  const id = selectorOf(runbook);
  if (scenario.upgrade === undefined) {
    if (to === undefined) return undefined;
    throw new LabError('USAGE', `--to does not apply to ${id}`, {
      remedy: 'Remove it, or rehearse rolling-upgrade or roll-back-upgrade.',
    });
  }
  const refusal = (problem: string): LabError =>
    new LabError('USAGE', problem, {
      remedy:
        'Specify the release before the upgrade with --hadoop and the newer one with --to: ' +
        `halab runbook ${id} --rehearse --hadoop 3.4.3 --to 3.5.0`,
    });
  const release = (flag: string, choice: string | undefined): ApacheRuntime => {
    if (!choice) throw refusal(`the rehearsal of ${id} needs ${flag}`);
    if (choice === OWN_RUNTIME) throw refusal(`${flag} ${choice}: halab's own roles cannot be upgraded`);
    return chosenRelease('hadoop', choice);
  };
  const releases = { from: release('--hadoop', hadoop), to: release('--to', to) };
  const [older, newer] = [releases.from.version, releases.to.version];
  if (compareVersions(older, newer) < 0) return releases;
  throw refusal(
    older === newer ? `--hadoop and --to are both Hadoop ${older}` : `--to ${newer} is older than --hadoop ${older}`,
  );
}
