/** The outages of a run in the words that all of its reports use. */
import { durationText } from '../base/duration.js';
import type { ObservedOutage } from '../base/observed-outage.js';
import type { RunResult } from './result.js';
import { momentText, plural } from './words.js';

const LISTED = 10;

function outageLine({ startMs, durationMs, durationFrom, isOver, cause }: ObservedOutage, runStartMs: number): string {
  const at = `${momentText(Math.max(0, startMs - runStartMs))} s`;
  const length = `${durationFrom === 'writer' ? '' : '~'}${durationText(durationMs)}`;
  return `${isOver ? `${length} at ${at}` : `since ${at}`}: ${cause}`;
}

/** One line for each of the longest outages, in the order of time, such as `337 ms at 0.512 s: nn1 killed`. */
export function outageLines({ outages = [], startedAtMs }: RunResult): readonly string[] {
  const longest = outages.toSorted((a, b) => b.durationMs - a.durationMs).slice(0, LISTED);
  const lines = outages.filter((each) => longest.includes(each)).map((each) => outageLine(each, startedAtMs));
  const more = outages.length - lines.length;
  return more === 0 ? lines : [...lines, `${plural(more, 'shorter outage')}, listed by --json`];
}
