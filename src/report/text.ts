/** A run as plain text, for a terminal. */
import type { RunResult } from './result.js';
import { handoverText, lengthText, momentText, phasesOf, PHASE_WORDS } from './words.js';

export function plainReport(result: RunResult, notes: readonly string[] = []): string {
  const { client, seed } = result;
  const how = result.mode === 'sim' ? `simulated${seed === undefined ? '' : `, seed ${seed}`}` : 'live';
  const blocks: string[][] = [
    [
      `${result.verdict.toUpperCase()}  ${result.title}`,
      `run ${result.id}: drill ${result.drill}, ${how}, profile ${result.profile}, ${lengthText(result.durationMs)}`,
      ...(result.error === undefined ? [] : [result.error]),
      ...notes.map((note) => `note: ${note}`),
    ],
    [...result.explanation],
    client === undefined
      ? []
      : [
          `client    longest outage ${lengthText(client.longestOutageMs)}; ${client.acknowledged} acknowledged, ` +
            `${client.retried} tried again, ${client.failed} failed, ${client.lost.length} lost`,
          ...client.lost.slice(0, 10).map((lost) => `  LOST    ${lost}`),
        ],
    result.failovers.flatMap((failover) => [
      `failover  ${handoverText(failover)} at ${momentText(failover.beganMs)} s: ` +
        `${lengthText(failover.times.totalMs)}`,
      `          ${phasesOf(failover)
        .map(({ phase, lengthMs }) => `${PHASE_WORDS[phase].name} ${lengthText(lengthMs)}`)
        .join(', ')}`,
    ]),
    result.expectations.map(
      ({ held, text, detail }) => `${held ? 'held      ' : 'NOT HELD  '}${text}${detail === '' ? '' : `: ${detail}`}`,
    ),
    result.violations.map(({ check, atMs, message }) => `BROKEN    ${check} at ${momentText(atMs)} s: ${message}`),
    result.steps.map(
      ({ text, begunMs, doneMs, error }) =>
        `${`${momentText(begunMs)} s`.padStart(10)}  ${text}` +
        (error !== undefined ? `: FAILED: ${error}` : doneMs === undefined ? ': not done' : ''),
    ),
    result.lesson === '' ? [] : [result.lesson.trim()],
    [`repeat: ${result.repeat}`],
  ];
  return blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}
