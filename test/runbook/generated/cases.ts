/**
 * The generated runs. For each runbook they have every factor that applies to it, and every pair of factors that matter
 * for the same thing that the runbook does.
 */
import { readRunbook } from '../../../src/runbook/file.js';
import { REPAIR_IDS } from '../clusters.js';
import { FACTORS, TOPICS } from './factors.js';

/** With more, a failure would be hard to attribute. */
const MOST_FACTORS = 4;

function topicsOf({ backup, repair }) {
  const text = JSON.stringify([...backup, ...repair].map(({ on, commands }) => ({ on, commands })));
  return Object.keys(TOPICS).filter((name) => TOPICS[name].test(text));
}

const pairsOf = (items) => items.flatMap((first, index) => items.slice(index + 1).map((second) => [first, second]));

function casesOf(id) {
  const topics = topicsOf(readRunbook(id).runbook);
  const sharedTopics = (...factors) => topics.filter((topic) => factors.every((each) => each.topics?.includes(topic)));
  const stops = (factor) => (typeof factor.stops === 'function' ? factor.stops(topics) : factor.stops === true);
  const applying = FACTORS.filter(
    (factor) => !factor.except?.includes(id) && (factor.only?.includes(id) ?? sharedTopics(factor).length > 0),
  );
  const interacting = pairsOf(applying).filter(
    ([a, b]) => a.axis !== b.axis && sharedTopics(a, b).length > 0 && !(stops(a) && stops(b)),
  );
  // A refusal shows nothing about the steps after it, so a factor that stops the runbook gets runs of its own.
  const fits = (run, wanted) => {
    const all = [...new Set([...run, ...wanted])];
    const stopping = all.filter(stops);
    return (
      all.length <= MOST_FACTORS &&
      new Set(all.map(({ axis }) => axis)).size === all.length &&
      !all.some(({ excludes }) => all.some(({ axis }) => axis === excludes)) &&
      stopping.every((factor) => run.includes(factor) && wanted.includes(factor))
    );
  };
  const runs = [];
  for (const wanted of [...interacting, ...applying.map((factor) => [factor])]) {
    const run = runs.filter((each) => fits(each, wanted)).sort((a, b) => added(a, wanted) - added(b, wanted))[0];
    if (run === undefined) runs.push([...wanted]);
    else run.push(...wanted.filter((factor) => !run.includes(factor)));
  }
  return withSharedLabs(
    runs.map((run) => {
      const factors = FACTORS.filter((factor) => run.includes(factor));
      return { id, factors, stops: factors.some(stops), name: `${id}: ${factors.map(({ name }) => name).join(', ')}` };
    }),
  );
}

/**
 * A refusal changes nothing, so swapped arguments are tried first in the lab of a run that completes. That also shows
 * that they were the only reason to refuse.
 */
function withSharedLabs(cases) {
  const swapped = cases.find(({ factors }) => factors.every(({ recast }) => recast));
  const host = cases.findLast(({ stops, factors }) => !stops && !factors.some(({ slips }) => slips));
  if (swapped === undefined) return cases;
  if (host === undefined) throw new Error(`${swapped.name} needs a run that completes`);
  const [mistake] = swapped.factors;
  const shared = { ...host, refused: swapped, name: `${host.name}, after ${mistake.name}` };
  return cases.flatMap((each) => (each === swapped ? [] : each === host ? shared : each));
}

const added = (run, wanted) => wanted.filter((factor) => !run.includes(factor)).length;

export const CASES = REPAIR_IDS.flatMap(casesOf);

/** A case with just these factors. */
export function chosenCase(id, names, expected = {}) {
  const factors = FACTORS.filter(({ name }) => names.includes(name));
  if (factors.length !== names.length) throw new Error(`unknown factor among ${names.join(', ')}`);
  const { stops = factors.some((factor) => factor.stops === true) } = expected;
  return { id, factors, stops, name: [id, names.join(', ') || []].flat().join(': ') };
}

/** The first case of a runbook that has all these factors, if possible one that completes. */
export function caseWith(id, ...names) {
  const has = ({ factors }) => names.every((name) => factors.some((factor) => factor.name === name));
  const matching = CASES.filter((each) => each.id === id && has(each));
  const found = matching.find(({ stops }) => !stops) ?? matching[0];
  if (found === undefined) throw new Error(`no case of ${id} has ${names.join(' and ')}`);
  return found;
}
