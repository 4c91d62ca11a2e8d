/**
 * Draws a student's procedure for building an HA cluster by hand, with exactly one mistake. A step is
 * `{ name, host, write, text }` or `{ name, host, run, input? }`. The student carries on after a failure.
 */
import { createHash } from 'node:crypto';
import { ON_ALL_HOSTS, ON_ONE_HOST } from '../../../src/learn/mistakes/file-mistakes.js';
import { drawValues, procedureOf } from '../../../src/learn/mistakes/procedure.js';
import { randomOf } from './random.mjs';
import { OMITTED, REORDERED, REPEATED } from './step-mistakes.mjs';

const RULES = {
  'omitted': OMITTED,
  'repeated': REPEATED,
  'out-of-order': REORDERED,
  'wrong-value': ON_ALL_HOSTS,
  'one-host': ON_ONE_HOST,
};
const KINDS = Object.keys(RULES);

/** The pool of each of twelve consecutive cases of a kind. The others, and those without the pool, are `serious`. */
const ROUND = 12;
const POOLS = { 2: 'clients', 6: 'mild', 9: 'clients' };

/** Rules are dealt from shuffled pools, so that a kind uses a rule again only after all others of the pool. */
function ruleOf(kind, turn) {
  const rules = RULES[kind];
  const poolOf = (n) => (rules[POOLS[n % ROUND]] ? POOLS[n % ROUND] : 'serious');
  const pool = poolOf(turn);
  const dealt = Array.from({ length: turn }, (_, n) => poolOf(n)).filter((it) => it === pool).length;
  const deck = randomOf(-1 - KINDS.indexOf(kind)).shuffle(rules[pool]);
  return deck[dealt % deck.length];
}

/**
 * Returns `{ seed, steps, truth, correct }`. Seed 0 has no mistake.
 *
 * `truth` is `{ kind, description, hosts, file?, key?, written?, step?, before? }`. `key` is spelt correctly, and
 * `written` is the key and value in its place, if any. `step` is a step's name, and `before` names the step that it
 * should have followed. `correct` is `{ values, properties, files, steps }`, without the mistake.
 */
export function draw(seed) {
  const random = randomOf(seed);
  const correct = procedureOf(drawValues(random));
  if (seed === 0)
    return { seed, steps: correct.steps, truth: { kind: 'none', description: 'No mistake.', hosts: [] }, correct };
  const kind = KINDS[(seed - 1) % KINDS.length];
  const { steps, truth } = ruleOf(kind, Math.floor((seed - 1) / KINDS.length))(correct, random);
  return { seed, steps, truth: { kind, ...truth }, correct };
}

/** Identifies the steps that a result was recorded for. */
export const digestOf = ({ steps }) => createHash('sha256').update(JSON.stringify(steps)).digest('hex').slice(0, 16);
