// Starts a lab of one seed's cluster, injects its failures, and prints the result. The caller removes the lab.
//   node test/oracle/production/run-live.mjs SEED [OPTIONS OF halab up] --dir LAB
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { openLiveArena } from '../../../dist/arena/live.js';
import { openLab } from '../../../dist/cluster/lab.js';
import { userName } from '../../../dist/cluster/plan/surroundings.js';
import { drawProduction } from './draw.mjs';
import { drawFailures } from './failures.mjs';
import { writeProduction } from './files.mjs';
import { performFailures } from './perform.mjs';

/** Longer than any takeover of the drawn timers. */
const LIMIT_MS = 200_000;

const [seed, ...options] = process.argv.slice(2);
const dir = options.at(-1);
const source = writeProduction(drawProduction(Number(seed)), join(dir, '../conf'));
execFileSync(join(import.meta.dirname, '../../../lab/bin/halab'), ['up', source, ...options]);
const arena = openLiveArena(openLab({ dir }));
const outcomes = await performFailures(arena, drawFailures(Number(seed)), { user: userName(), limitMs: LIMIT_MS });
console.log(JSON.stringify({ verdict: 'performed', outcomes }));
await arena.close();
