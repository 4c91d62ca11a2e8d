/** The rounds of `halab kill-active` on a live lab, with their progress and Ctrl-C. */
import { killActiveIn, type KillActiveOptions } from '../../api/kill-active.js';
import type { Lab } from '../../cluster/lab.js';
import type { SharedOptions } from '../../commands/context.js';
import type { Rounds } from '../../drill/kill-active/rounds.js';
import { TextPage } from '../../report/text-page.js';
import { outputStream } from '../../tools/shared/embedding.js';
import { relayingQuestions } from '../../tools/shared/question.js';
import { notice } from '../../tools/shared/terminal.js';
import { applyConfinementOptions, type ConfinementOptions } from '../confinement-options.js';
import { interruptible } from '../interrupt.js';
import { textStyle } from '../text-output.js';

export async function killActive(
  lab: Lab,
  rounds: Omit<KillActiveOptions, 'say' | 'onRecording'>,
  { json, ...options }: SharedOptions & ConfinementOptions,
): Promise<Rounds> {
  applyConfinementOptions(options);
  const recorded: string[] = [];
  const outcome = await interruptible(
    (signal) =>
      relayingQuestions(() => killActiveIn(lab, { ...rounds, say, signal, onRecording: (id) => recorded.push(id) })),
    'interrupted; restoring the lab (press Ctrl-C again to skip this)',
  );
  if (json === true) for (const id of recorded) notice(`recorded: halab show ${id}`);
  return outcome;
}

function say(text: string): void {
  const page = new TextPage(textStyle());
  page.paragraph('', text);
  notice(outputStream('stderr').isTTY ? page.toString() : text);
}
