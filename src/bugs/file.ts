/** The format of a file in lab/bugs. CONTRIBUTING.md explains how to add one. */
import { DRILL_FIELDS, drillOf, parseShaped, type Drill } from '../drill/file/drill.js';
import { expectations, type Expectation } from '../drill/file/expect.js';
import { refuse, refuseWord, type Place } from '../drill/file/reading.js';
import { listOf, mapOf, may, must, object, turned, word, type ObjectOf, type ValueOf } from '../drill/file/shape.js';
import { steps } from '../drill/file/steps.js';
import { text } from '../drill/file/words.js';
import { BUG_PRODUCTS, PURPOSES, type Bug, type BugWithDrill, type Purpose } from './bug.js';
import { exposure, isExposedByDefault } from './exposure.js';
import { type BugScope, HARMS } from './rank.js';
import { releases, statusOf } from './releases.js';
import { signature } from './signature.js';

const { $schema, version, drill, title, lesson, expect, ...EXPERIMENT_FIELDS } = DRILL_FIELDS;

type Experiment = ObjectOf<typeof EXPERIMENT_FIELDS>;

const insertedSteps = mapOf({ what: "the drill's steps" }, steps);

const costShape = turned(
  object('a mapping with verified, unverified or both', {
    verified: may(text, 'The cost that the drill shows.'),
    before: may(insertedSteps, "Steps that exercise the affected feature. They follow the workaround's own."),
    expect: may(expectations, 'These pass if the workaround has the verified cost.'),
    unverified: may(text, 'The cost that no drill shows, or that none is known.'),
  }),
  (given, place, node) => {
    if (!given.verified && (given.before ?? given.expect) !== undefined)
      refuse(place, node, 'before and expect require verified', 'Add `verified` with the cost that they show.');
    if (given.verified && given.expect === undefined)
      refuse(place, node, 'verified requires expect', 'Add expectations that show the cost, or use `unverified`.');
    if (!given.verified && !given.unverified)
      refuse(place, node, 'the cost is not stated', 'Add `verified`, `unverified` or both.');
    return given;
  },
);

const workaroundShape = object('a workaround', {
  text: must(text, 'What to do.'),
  cost: must(costShape, 'The harm that it does.'),
  topology: DRILL_FIELDS.topology,
  config: DRILL_FIELDS.config,
  before: may(insertedSteps, 'Steps to insert before a named step.'),
});

/** These precede `drill` in a file. */
const ENTRY_FIELDS = {
  id: must(drill.shape, "Apache's issue key, or a descriptive name."),
  product: must(word('product', BUG_PRODUCTS), 'The product that has the bug.'),
  title,
  harm: must(word('harm', HARMS), 'The worst that follows from the trigger in its title.'),
  needs: may(word('procedure', ['rolling-upgrade']), 'Set if it occurs only during or after this procedure.'),
  description: must(text, 'What happens, when and why.'),
  foundBy: may(word('finder', ['halab']), 'Set if the bug was found with halab and has no issue key.'),
  releases: must(releases, 'The releases that have it.'),
  exposedBy: may(listOf(exposure), 'The settings that together expose a cluster.'),
  signature: may(signature, 'What it leaves in the logs. Omitted if no record tells it from correct behaviour.'),
  workaround: may(workaroundShape, 'A change with which the drill passes on an affected release.'),
  proof: must(
    object('a mapping with affected and fixed', {
      affected: must(text, 'The release on which the drill shows the bug.'),
      fixed: may(text, 'The fixed release on which it does not.'),
    }),
    'The releases that the drill has run on.',
  ),
};

const bugShape = object('a bug', {
  ...ENTRY_FIELDS,
  drill: must(object('a drill', EXPERIMENT_FIELDS), 'The cluster, workload and steps that provoke it.'),
  trigger: must(expectations, 'These pass if the run has reached the situation in which the bug occurs.'),
  symptom: must(expectations, 'These pass if it has occurred.'),
  healthy: must(expectations, 'These pass on a fixed release, and with the workaround.'),
});

const oneLine = (lines: string): string => lines.trim().replace(/\s*\n/g, ' ');

function entryOf(given: ObjectOf<typeof ENTRY_FIELDS>, file: string): Bug {
  const { id, product, title, foundBy, harm, releases, exposedBy = [], signature = [], workaround, proof } = given;
  const { verified, unverified } = workaround?.cost ?? {};
  return {
    ...{ id, product, title, description: oneLine(given.description), foundBy, harm, scope: scopeOf(given) },
    ...{ file, releases, exposedBy, signature },
    workaround: workaround && {
      text: oneLine(workaround.text),
      cost: { verified: verified ? oneLine(verified) : null, unverified: unverified ? oneLine(unverified) : null },
      hasSteps: workaround.before !== undefined,
    },
    proof: { affected: proof.affected, fixed: proof.fixed },
  };
}

/** `check`, `predict` and `explain` read the whole catalogue, and need none of its drills. */
export const parseWithoutDrill = (source: string, file: string): Bug =>
  entryOf(parseShaped(source.replace(/^drill:.*/ms, ''), file, object('a bug', ENTRY_FIELDS)), file);

/** Throws LabError `BAD_DRILL` with the file, line and key of each mistake. */
export function parseBug(source: string, file: string): BugWithDrill {
  const shape = turned(bugShape, (given, place, node): BugWithDrill => {
    const { workaround } = given;
    const entry = entryOf(given, file);
    const named = { drill: entry.id, title: entry.title, lesson: entry.description };
    const expect = PURPOSES.flatMap((purpose) => given[purpose]);
    const purposes = PURPOSES.flatMap((purpose) => given[purpose].map(() => purpose));
    const ofCost = workaround?.cost.expect ?? [];
    const drillFrom = (parts: Experiment, added: readonly Expectation[] = []): Drill => ({
      file,
      ...drillOf({ ...parts, ...named, expect: [...expect, ...added] }, place, node),
    });
    checkProof(given, place, node);
    return {
      ...entry,
      workaround: workaround &&
        entry.workaround && {
          ...entry.workaround,
          drill: drillFrom(withWorkaround(given.drill, workaround, place), ofCost),
          purposes: [...purposes, ...ofCost.map((): Purpose => 'cost')],
        },
      drill: drillFrom(given.drill),
      purposes,
    };
  });
  return parseShaped(source, file, shape);
}

const scopeOf = ({ needs, releases: { fixed }, exposedBy = [] }: ObjectOf<typeof ENTRY_FIELDS>): BugScope =>
  needs ?? (fixed.length === 0 && isExposedByDefault(exposedBy) ? 'every-cluster' : 'specific');

function checkProof(given: ValueOf<typeof bugShape>, place: Place, node: unknown): void {
  const { affected, fixed } = given.proof;
  if (statusOf(given, affected) !== 'affected')
    refuse(place, node, `proof.affected: ${affected} is not an affected release`, 'Run the drill on one.');
  if (fixed === undefined ? given.releases.fixed.length > 0 : statusOf(given, fixed) !== 'fixed')
    refuse(place, node, 'proof.fixed must be one of the fixed releases', 'Run the drill on one.');
}

function withWorkaround(experiment: Experiment, change: ValueOf<typeof workaroundShape>, place: Place): Experiment {
  if ((change.topology ?? change.config ?? change.before) === undefined)
    refuse(place, undefined, 'the workaround does not change the drill', 'Add topology, config or before.');
  const before = [...(change.before ?? []), ...(change.cost.before ?? [])];
  const names = experiment.steps.flatMap(({ name }) => name ?? []);
  for (const [name] of before)
    if (!names.includes(name))
      refuseWord({ ...place, line: change.line }, undefined, { kind: 'step', word: name }, names);
  const [own, added] = [experiment.config, change.config];
  return {
    ...experiment,
    ...(change.topology && { topology: change.topology }),
    config: {
      line: change.line,
      hadoop: [...new Map([...(own?.hadoop ?? []), ...(added?.hadoop ?? [])])],
      zoo: [...new Map([...(own?.zoo ?? []), ...(added?.zoo ?? [])])],
      unset: [...(own?.unset ?? []), ...(added?.unset ?? [])],
    },
    steps: experiment.steps.flatMap((step) => [
      ...before.flatMap(([name, inserted]) => (name === step.name ? inserted : [])),
      step,
    ]),
  };
}
