// Gives a lab thousands of outages by copying the events of a few real ones.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The commands for two failovers, a freeze and a cut. Afterwards the same NameNode is active again. */
export const SHORT_OUTAGES = [
  ...['kill-active', 'check --wait 60', 'kill-active', 'check --wait 60'],
  ...['pause active', 'heal', 'net cut active journalnode', 'heal'],
];

const shifted = (text, byMs) => text.replace(/(?<="(?:wall|since|start)Ms":)[\d.]+/g, (ms) => ms - byMs);

/** Moves the lab's start back, and fills the time with copies of what has happened since `sinceMs`. */
export function repeatEvents(eventsDir, sinceMs, copies, everyMs) {
  for (const name of readdirSync(eventsDir).filter((each) => /\.(ndjson|jsonl)$/.test(each))) {
    const lines = readFileSync(join(eventsDir, name), 'utf8').match(/.*\n/g) ?? [];
    const isLater = ({ wallMs, startMs }) => (wallMs ?? startMs) >= sinceMs;
    const [earlier, later] = [false, true].map((side) =>
      lines.filter((line) => isLater(JSON.parse(line)) === side).join(''),
    );
    const repeated = Array.from({ length: copies }, (_, at) => shifted(later, (copies - 1 - at) * everyMs));
    writeFileSync(join(eventsDir, name), shifted(earlier, copies * everyMs) + repeated.join(''));
  }
}
