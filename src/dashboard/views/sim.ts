/** What a simulation adds to the screen: its time and speed, its time keys, and the list of the user's actions. */
import type { LabStatus } from '../../cluster/status.js';
import { commandText } from '../commands.js';
import { hintsFor, timeHintsOf } from '../keys.js';
import { countText, timersText } from '../protocol/format.js';
import { heading, note } from '../protocol/layout.js';
import type { SimTime } from '../scene.js';
import type { DashboardState } from '../state.js';
import { cell, keyHints, lineWidth, span, type Line } from '../text.js';
import type { ViewRow } from './view.js';

/** `1:11.250`, or `1:00:00.000` from the first hour on. */
export const simTimeText = (ms: number): string =>
  new Date(Math.floor(ms))
    .toISOString()
    .slice(11, 23)
    .replace(/^(00:0?|0)/, '');

/** The label, the time and the speed are never dropped. The cluster's state, `right`, gets the remaining columns. */
export function simHeader(sim: SimTime, { name, profile }: LabStatus, right: Line, width: number): Line {
  const speed = sim.speed === Infinity ? 'max' : `${sim.speed}x`;
  const isJumping = sim.isSkipping || sim.seekingMs !== undefined;
  const mode = sim.rewound !== undefined ? ' rewinding' : isJumping ? ' skipping' : sim.paused ? ' paused' : '';
  const clock = [span(` ${simTimeText(sim.atMs)}`, 'strong'), span(` ${speed}`), span(mode, 'wait')];
  const fits = (line: Line): boolean => lineWidth([...line, ...right]) <= width;
  const left = [span('SIMULATED', 'selected'), ...clock];
  if (!fits(left)) left[0] = span('SIM', 'selected');
  for (const part of [
    span(`  ${name}`, 'strong'),
    span(`  ${timersText(profile)}`, 'dim'),
    span(`  seed ${sim.seed}`, 'dim'),
  ]) {
    if (!fits([...left, part])) break;
    left.push(part);
  }
  const gap = span(' '.repeat(Math.max(width - lineWidth([...left, ...right]), 0)));
  return [...left, gap, ...right];
}

function progressLine(state: DashboardState, sim: SimTime): Line {
  const { seekingMs, rewound, notice, actions, atMs } = sim;
  if (seekingMs !== undefined && rewound !== undefined)
    return [span(`Rewinding to ${simTimeText(seekingMs)}: ${Math.floor(rewound * 100)}%`, 'wait')];
  if (notice !== undefined) return [span(notice, 'wait')];
  if (sim.isBusy && sim.paused && !sim.isSkipping) return [span('A command waits for time to pass', 'wait')];
  const ahead = actions.filter((action) => action.atMs > atMs).length;
  if (ahead === 0) return [];
  return [span(`${countText(ahead, 'action')} ahead: `, 'wait'), ...keyHints(hintsFor(['forget'], state), Infinity)];
}

/** `left`, or else what the simulation is doing, and then as many of the time keys as fit. */
export function simStatus(state: DashboardState, left: Line, width: number): Line {
  const { sim } = state.scene;
  const progress = sim === undefined ? [] : progressLine(state, sim);
  const first = left.length === 0 || sim?.rewound !== undefined ? progress : left;
  const used = first.length === 0 ? first : [...first, span('  ')];
  const hints = [...timeHintsOf(state)];
  while (hints.length > 0 && lineWidth([...used, ...keyHints(hints, Infinity)]) > width) hints.pop();
  return hints.length === 0 ? first : [...used, ...keyHints(hints, Infinity)];
}

export function actionRows(sim: SimTime | undefined, width: number): readonly ViewRow[] {
  if (sim === undefined) return [];
  const rows = sim.actions.map(({ atMs, command }) => ({
    line: [cell(simTimeText(atMs), 13, 'dim'), span(commandText(command), atMs > sim.atMs ? 'dim' : 'plain')],
  }));
  return [
    heading(width, 'Your actions', span('S saves them as a drill', 'dim')),
    ...(rows.length === 0 ? note(width, 'None yet.') : rows),
    { line: [] },
  ];
}
