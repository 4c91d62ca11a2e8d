/** `halab kill-active`: rounds of breaking a lab under load, with a verdict. What lab/kill-active.sh runs. */
import { openLiveArena } from '../../arena/live.js';
import { mappedServices } from '../../base/cluster-map.js';
import { LabError, messageOf } from '../../base/errors.js';
import { checkOptionLimit } from '../../base/limits.js';
import { shellWord } from '../../base/shell-word.js';
import { openLab } from '../../cluster/lab.js';
import { mapOfPlan } from '../../cluster/plan/plan.js';
import { userName } from '../../cluster/plan/surroundings.js';
import { labCommand } from '../../cluster/state/lab-command.js';
import { placeOf, runsDir } from '../../cluster/state/state-dir.js';
import type { KillTarget } from '../../drill/kill-active/plan.js';
import { runKillRounds, type RoundsOptions } from '../../drill/kill-active/rounds.js';
import { openRecording } from '../../recorder/recording.js';
import { TextPage } from '../../report/text-page.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { Exit, notice, printJson } from '../../tools/shared/terminal.js';
import { interruptible } from '../interrupt.js';
import { roundsJson, roundsText } from '../kill-active-text.js';
import { printPage, textStyle } from '../text-output.js';
import { secondsOf } from './up.js';

export interface KillOptions extends PlaceOptions {
  readonly target: KillTarget;
  readonly rounds: string;
  readonly timeout: string;
  /** Of several nameservices, the one whose takeover is measured. */
  readonly ns?: string;
  readonly json?: boolean;
  readonly verbose?: boolean;
}

/** Resolves with 0 if every round passed. */
export async function killActive(options: KillOptions): Promise<number> {
  const { target, ns, json = false, verbose = false } = options;
  const rounds = Number(options.rounds);
  if (!Number.isInteger(rounds) || rounds < 1)
    throw new LabError('USAGE', `--rounds ${options.rounds}: expected a whole number of at least 1`);
  checkOptionLimit('runs', rounds, `--rounds ${options.rounds}`);
  const limitMs = secondsOf(options.timeout);
  const place = placeOf(options);
  const lab = openLab(place);
  const { name, profile, source } = lab.plan;
  const nameservice = ns === undefined ? '' : ` --ns ${shellWord(ns)}`;
  const recorded: string[] = [];
  const settings: RoundsOptions = {
    ...{ target, rounds, limitMs, profile, source, say },
    user: userName(),
    repeat: labCommand(lab, `kill-active${target === 'active' ? '' : ` --target ${target}`}${nameservice}`),
    commandLine: (args) => labCommand(lab, args),
    async openRecording(meta) {
      try {
        const recording = await openRecording(runsDir(place), meta, { lab: lab.dir, onTrouble: notice });
        recorded.push(recording.id);
        return recording;
      } catch (error) {
        notice(`not recorded: ${messageOf(error)}`);
        return undefined;
      }
    },
  };
  const arena = await openLiveArena(lab, ns);
  const otherServices = mappedServices(mapOfPlan(lab.plan)).filter(
    (each) => each.nameservice !== arena.map.nameservice,
  );
  const others = await Promise.all(otherServices.map((each) => openLiveArena(lab, each.nameservice)));
  const close = (): Promise<unknown> => Promise.all([arena, ...others].map((each) => each.close()));
  const outcome = await interruptible(
    (signal) => runKillRounds(arena, { ...settings, others, signal }).finally(close),
    'interrupted; restoring the lab (press Ctrl-C again to skip this)',
  );
  if (json) {
    for (const id of recorded) notice(`recorded: halab show ${id}`);
    printJson({ name, target, ...roundsJson(outcome) });
  } else printPage(roundsText(outcome, textStyle(), verbose));
  if (outcome.error !== undefined) throw outcome.error;
  return outcome.passed ? Exit.OK : Exit.FAILED;
}

function say(text: string): void {
  const page = new TextPage(textStyle());
  page.paragraph('', text);
  notice(process.stderr.isTTY ? page.toString() : text);
}
