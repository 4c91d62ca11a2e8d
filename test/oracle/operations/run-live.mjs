// Starts a lab, performs the operations of one seed, and prints the result. The caller removes the lab.
//   node test/oracle/operations/run-live.mjs SEED [OPTIONS OF halab up] --dir LAB
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { openLiveArena } from '../../../dist/arena/live.js';
import { openLab } from '../../../dist/cluster/lab.js';
import { userName } from '../../../dist/cluster/plan/surroundings.js';
import { performOperations } from './perform.mjs';
import { operationsOf } from './seeds.mjs';

const [seed, ...options] = process.argv.slice(2);
execFileSync(join(import.meta.dirname, '../../../lab/bin/halab'), ['up', ...options]);
const arena = openLiveArena(openLab({ dir: options.at(-1) }));
console.log(JSON.stringify(await performOperations(arena, operationsOf(seed), { user: userName() })));
await arena.close();
