/** What runs of the simulator came to, in words for a terminal. */
import { shellWord } from '../../base/shell-word.js';
import type { SeedResult } from '../../campaign/campaign.js';
import { SCENARIOS } from '../../campaign/scenarios.js';
import { shrinkSeed, type ShrinkLimits } from '../../campaign/shrink.js';
import { describeBlow, formatStrikes } from '../../campaign/strikes.js';
import type { Summary } from '../../campaign/summary.js';
import { writeFileSync } from 'node:fs';
import { TextPage } from '../../report/text-page.js';
import { print } from '../../tools/shared/terminal.js';
import { printPage, textStyle } from '../text-output.js';

const MOST_SHOWN = 5;

export const repeatLine = ({ seed, scenario }: Pick<SeedResult, 'seed' | 'scenario'>): string =>
  `halab sim --seed ${seed} --scenario ${shellWord(scenario)}`;

export function tellRun(result: SeedResult, more = ''): void {
  const { scenario, seed, verdict, virtualMs, events, faults, eventLogDigest, violations, notes } = result;
  if (verdict === 'held') {
    print(
      `passed: ${scenario}, seed ${seed}: ${faults} faults in ${Math.round(virtualMs / 1000)} s of virtual time, ` +
        `${events} steps; ${notes.at(-1) ?? ''}; event log ${eventLogDigest}`,
    );
    return;
  }
  for (const { check, atMs, message } of violations.slice(0, MOST_SHOWN)) print(`  ${check} at ${atMs} ms: ${message}`);
  if (violations.length > MOST_SHOWN) print(`  and ${violations.length - MOST_SHOWN} more`);
  print(`violated: ${violations[0]!.check}; repeat it: ${repeatLine(result)}${more}`);
}

/** `hadMs`: how long all of it took in real time, where that is known. */
export function tellSummary({ runs, violated, virtualMs, tookMs, slowest }: Summary, hadMs?: number): void {
  const took = hadMs ?? tookMs;
  print(
    `${runs} runs, ${violated.length} violated; ${Math.round(virtualMs / 1000)} s of virtual time in ` +
      `${(took / 1000).toFixed(1)} s${hadMs === undefined ? ' of thread time' : ''}: ` +
      `${Math.round(virtualMs / Math.max(1, took))} times real time`,
  );
  if (runs <= 1) return;
  const page = new TextPage(textStyle());
  page.paragraph('slowest: ', slowest.map((run) => `${run.scenario} ${run.seed} (${run.tookMs} ms)`).join(', '));
  printPage(page.toString());
}

/** Looks for the shortest list of faults that still breaks the promise, writes it to a file, and says how to use it. */
export async function tellShrunk(result: SeedResult, limits: ShrinkLimits): Promise<void> {
  const { scenario, seed } = result;
  const shrunk = await shrinkSeed(SCENARIOS[scenario], seed, limits);
  if (shrunk === undefined) return;
  const { strikes, before, runs, check, limited } = shrunk;
  if (strikes === undefined) {
    print(`not shrunk: its ${before} faults do not violate ${check}`);
    return;
  }
  const file = `halab-sim-${scenario}-${seed}.json`;
  writeFileSync(file, formatStrikes(strikes));
  print(
    `shrunk: ${strikes.length} of ${before} faults are enough for ${check} (${runs} runs` +
      `${limited ? '; stopped at the limit' : ''}):`,
  );
  for (const strike of strikes) print(`  ${strike.atMs.toFixed(3).padStart(10)} ms  ${describeBlow(strike)}`);
  print(`repeat it: ${repeatLine(result)} --faults ${file}`);
}
