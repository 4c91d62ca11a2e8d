/** Rows for the timers that roles are waiting for: what is awaited, how long it has taken, and the governing key. */
import { durationText } from '../../base/duration.js';
import { awaitedText } from '../../base/event-text.js';
import type { RoleStatus } from '../../cluster/status.js';
import { isDown } from '../../observe/lab-facts.js';
import { lineWidth, span, wrap, type Line } from '../text.js';
import type { ViewRow } from '../views/view.js';
import { runningTimers } from './facts.js';
import { secondsText } from './format.js';
import { bar } from './layout.js';
import { localId } from './roles.js';
import type { ViewInput } from './view-input.js';

/** One row per timer if it fits, and otherwise several. */
export function timerRows({ facts, nowMs, width }: ViewInput, roles: readonly RoleStatus[]): readonly ViewRow[] {
  const timers = runningTimers(facts).filter((timer) => roles.some((role) => role.id === timer.role && !isDown(role)));
  return timers.flatMap((timer) => {
    const { role, startedMs, timeoutMs, key } = timer;
    const elapsedMs = nowMs - startedMs;
    const what: Line = [span(`▶ ${localId(role)} is waiting for ${awaitedText(timer)}`, 'wait')];
    const progress: Line =
      timeoutMs === 0
        ? [span(`  ${secondsText(elapsedMs)}, no timeout`)]
        : [
            span('  '),
            ...bar(elapsedMs / timeoutMs, width < 120 ? 10 : 20, 'wait'),
            span(` ${secondsText(elapsedMs)} of ${durationText(timeoutMs)}`),
          ];
    const setting: Line = key === undefined ? [] : [span(`  ${key}`, 'dim')];
    const layouts = [[[...what, ...progress, ...setting]], [...wrap(what, width), [...progress, ...setting]]];
    const fitting = layouts.find((layout) => layout.every((line) => lineWidth(line) <= width));
    const lines = fitting ?? [...wrap(what, width), progress, setting];
    return lines.map((line) => ({ line }));
  });
}
