/** The rounds of `kill-active` on a live lab, each with a recording. */
import { openLiveArena } from '../arena/live.js';
import { mappedServices } from '../base/cluster-map.js';
import { messageOf } from '../base/errors.js';
import { shellWord } from '../base/shell-word.js';
import { shownFenceCommand } from '../base/shown/fencing.js';
import { lossCauseOf } from '../bugs/lost-writes.js';
import { confinementOf } from '../cluster/confinement/confinement.js';
import { chosenProfile, envOf, labSeenBy, type Lab } from '../cluster/plan/plan.js';
import { userName } from '../cluster/plan/surroundings.js';
import { labCommand } from '../cluster/state/lab-command.js';
import { runsDir } from '../cluster/state/state-dir.js';
import { inTurn } from '../cluster/take-turns.js';
import { timeWord } from '../drill/file/words.js';
import { runKillRounds, type Rounds, type RoundsRequest } from '../drill/kill-active/rounds.js';
import { leftOutWarning, refreshPaths } from '../cluster/paths/report.js';
import { openRecording } from '../recorder/recording.js';
import { findCrlf } from './line-ends.js';
import { replacedInLab } from '../cluster/replaced-by-profile.js';

export interface KillActiveOptions
  extends Pick<
    RoundsRequest,
    'target' | 'command' | 'rounds' | 'limitMs' | 'maxOutageMs' | 'say' | 'signal' | 'onInterrupted'
  > {
  /** Required in a federated lab. */
  readonly ns: string | undefined;
  readonly onRecording: (id: string) => void;
}

/** Waits for its turn if another run uses the lab. */
export function killActiveIn(lab: Lab, options: KillActiveOptions): Promise<Rounds> {
  const { say: notice, signal } = options;
  return inTurn(lab, 'kill-active', { notice, signal }, (current) => runRounds(current, options));
}

async function runRounds(lab: Lab, { ns, onRecording, ...options }: KillActiveOptions): Promise<Rounds> {
  const { target, command, maxOutageMs, say } = options;
  const { nameservice, source } = labSeenBy(lab, ns).plan;
  if (command !== undefined) {
    await refreshPaths(lab);
    // A refusal comes before the first write.
    confinementOf(lab);
    const warning = leftOutWarning(lab);
    if (warning !== undefined) say(`warning: ${warning}`);
  }
  const arena = openLiveArena(lab, { nameservice, polls: true, watchesSignals: command !== undefined });
  const others = mappedServices(lab.plan)
    .filter((each) => each.nameservice !== nameservice)
    .map((each) => openLiveArena(lab, { nameservice: each.nameservice }));
  const flags = [
    target !== 'active' && `--target ${target}`,
    command && `--with ${shellWord(shownFenceCommand(command.line))}`,
    command && command.on !== 'active' && `--on ${shellWord(command.on)}`,
    maxOutageMs !== undefined && `--max-outage ${timeWord(maxOutageMs)}`,
    ns !== undefined && `--ns ${shellWord(ns)}`,
  ];
  return runKillRounds(arena, {
    ...options,
    command: command && { ...command, findCrlf: (output) => findCrlf(command.line, output) },
    profile: chosenProfile(lab.plan),
    replacedByProfile: replacedInLab(lab.plan),
    source,
    others,
    lossCauseOf,
    user: userName(envOf(lab)),
    repeat: labCommand(lab, ['kill-active', ...flags].filter(Boolean).join(' ')),
    commandLine: (args) => labCommand(lab, args),
    async openRecording(meta) {
      try {
        const recording = await openRecording(runsDir(lab, envOf(lab)), meta, { lab: lab.dir, onTrouble: say });
        onRecording(recording.id);
        return recording;
      } catch (error) {
        say(`not recorded: ${messageOf(error)}`);
        return undefined;
      }
    },
  }).finally(arena.close);
}
