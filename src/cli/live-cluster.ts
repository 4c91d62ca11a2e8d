/** The selected lab, as the shared commands use it. Each part is loaded only by the command that needs it. */
import { openLiveArena, type LiveArena } from '../arena/live.js';
import { reviewScripts } from '../cluster/lab.js';
import { envOf } from '../cluster/plan/plan.js';
import { userName } from '../cluster/plan/surroundings.js';
import { updateChoice } from '../cluster/script-review.js';
import { labCommand } from '../cluster/state/lab-command.js';
import { stateDir } from '../cluster/state/state-dir.js';
import type { Cluster, SharedOptions, Use } from '../commands/context.js';
import { consentOf } from '../tools/shared/script-consent.js';
import { notice } from '../tools/shared/terminal.js';
import { selectedLab } from './selected-lab.js';
import { outputStream } from '../tools/shared/embedding.js';
import { textStyle } from './text-output.js';

export function liveCluster(options: SharedOptions, use: Use = {}): Cluster & { readonly arena: LiveArena } {
  const lab = selectedLab(options, use);
  const arena = openLiveArena(lab, { ...use, notice: (text) => notice(`halab: ${text}`) });
  return {
    arena,
    commandLine: (words) => labCommand(lab, words),
    status: arena.observe,
    probe: (timeoutMs) => arena.observe({ timeoutMs }),
    user: () => userName(envOf(lab)),
    async statusText(status, readiness): Promise<string> {
      const { statusText } = await import('../dashboard/status-text.js');
      return statusText(status, readiness, textStyle().width, {
        height: (outputStream('stdout') as { readonly rows?: number }).rows,
        logsDir: stateDir(status.dir).logsDir,
        commandLine: (words) => labCommand(lab, words),
      });
    },
    reviewScripts: () => reviewScripts(lab, consentOf()),
    chooseScripts: (scripts) => updateChoice(lab.dir, [], consentOf({ scripts })),
    reviewFiles: async () => {
      const review = await (await import('../predict/not-rehearsed.js')).reviewFiles(lab);
      for (const warning of review.strayCharacters ?? []) notice(`warning: ${warning}`);
      return review;
    },
    killActive: async (rounds) =>
      (await import('./commands/kill-active.js')).killActive(lab, { ...rounds, ns: use.nameservice }, options),
    close: arena.close,
  };
}
