/** What left the lab during a run or was kept from it, in every kind of report. */
import type { LabEvent } from '../base/events.js';
import { STUB_REMEDIES, type NotTested } from '../base/not-tested.js';
import { OUTSIDE_LABELS, type OutsideOutcome } from '../base/user-script.js';

export interface OutsideCommand {
  /** The command line, a configured script, or what rm has moved. */
  readonly command: string;
  readonly outcome: OutsideOutcome;
  readonly count: number;
}

/** Adds up equal commands. */
export function sumOutside(commands: readonly OutsideCommand[]): readonly OutsideCommand[] {
  const sums = new Map<string, OutsideCommand>();
  for (const { command, outcome, count } of commands)
    sums.set(outcome + command, { command, outcome, count: count + (sums.get(outcome + command)?.count ?? 0) });
  return [...sums.values()];
}

export const outsideIn = (events: readonly LabEvent[]): readonly OutsideCommand[] =>
  sumOutside(events.filter((event) => event.type === 'OutsideCommand').map((event) => ({ ...event, count: 1 })));

export const stubbedIn = (commands: readonly OutsideCommand[], mode: 'live' | 'sim'): readonly NotTested[] =>
  commands
    .filter(({ outcome }) => outcome === 'stubbed')
    .map(({ command }) => ({ what: command, remedy: STUB_REMEDIES[mode === 'sim' ? 'simulated' : 'repeat'] }));

export const outsideFacts = (
  commands: readonly OutsideCommand[] = [],
): readonly (readonly [name: string, text: string])[] =>
  sumOutside(commands).map(({ command, outcome, count }) => [
    OUTSIDE_LABELS[outcome],
    count === 1 ? command : `${command} (${count} times)`,
  ]);

export const outsideLines = (commands?: readonly OutsideCommand[]): readonly string[] =>
  outsideFacts(commands).map(([name, text]) => `${name}: ${text}`);
