// Preloaded into the worker that runs the tests, and into every process and thread that they start.
// The file MUTATION_RUN lists the active mutants. Each watched mutant that a test reaches is appended to a log beside
// it at once, so that the log is complete even if the process hangs.
'use strict';
const { appendFileSync, readFileSync } = require('node:fs');

const path = process.env.MUTATION_RUN;
const [ACTIVE, WATCHED, LOGGED] = [1, 2, 4];
const flags = new Uint8Array(2 ** 17);
let isWorker = false;
/** A step is a call of any switch. Counting them ends an endless loop much sooner than a timeout does. */
let steps = 0;
let maxSteps = Number.POSITIVE_INFINITY;

const log = (line) => appendFileSync(`${path}.log`, `${line}\n`);

function load() {
  const { active, watched, stepLimit } = JSON.parse(readFileSync(path, 'utf8'));
  if (isWorker) maxSteps = stepLimit ?? Number.POSITIVE_INFINITY;
  flags.fill(0);
  for (const id of active) flags[id] |= ACTIVE;
  for (const id of watched) flags[id] |= WATCHED;
}

globalThis.mutation = {
  isActive(id) {
    if (++steps > maxSteps) throw new Error('endless loop');
    const state = flags[id];
    if (state === 0) return false;
    if ((state & (WATCHED | LOGGED)) === WATCHED) {
      flags[id] |= LOGGED;
      log(`${isWorker ? 'reached' : 'shared'} ${id}`);
    }
    return (state & ACTIVE) !== 0;
  },
  beginFile() {
    isWorker = true;
    steps = 0;
    load();
  },
  /** `test` is a test's id, or empty between tests. */
  begin(test) {
    for (let id = 0; id < flags.length; id++) flags[id] &= ~LOGGED;
    log(`steps ${steps}\nbegin ${test}`);
    steps = 0;
  },
};

load();
