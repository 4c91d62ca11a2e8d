/** Chooses the drills of a client test from `--drill`, `--skip` and `--expect-fail`. */
import { LabError } from '../base/errors.js';
import { nearestWord } from '../base/nearest.js';
import type { Drill } from '../drill/file/drill.js';
import { expandDrillSets, findDrill, allBundledDrills } from './drills.js';

export interface DrillChoice {
  /** Names of bundled drills or sets, or paths of drill files. */
  readonly drills: readonly string[];
  /** Drills to leave out, by name or by the path that `drills` gives. */
  readonly skip?: readonly string[] | undefined;
  /** Drills that the client is known to fail, named in the same way. */
  readonly expectFail?: readonly string[] | undefined;
}

export interface SelectedDrill {
  readonly drill: Drill;
  readonly isBundled: boolean;
  /** It was selected by `all` or `clients`, and not by its own name. */
  readonly isOfSet: boolean;
  readonly expectedToFail: boolean;
}

export interface Selection {
  readonly selected: readonly SelectedDrill[];
  /** The names of the drills that `skip` left out. */
  readonly excluded: readonly string[];
}

/** Throws LabError `USAGE` if an option names none of the drills or no drill is left, and as `findDrill` does. */
export function selectDrills({ drills, skip = [], expectFail = [] }: DrillChoice): Selection {
  const all = expandDrillSets(drills).map((given) => ({ given, drill: findDrill(given) }));
  const names = all.map(({ drill }) => drill.name);
  const namedBy = (option: string, words: readonly string[]): readonly Drill[] =>
    words.flatMap((word) => {
      const found = all.filter(({ given, drill }) => word === given || word === drill.name);
      if (found.length > 0) return found.map(({ drill }) => drill);
      const near = nearestWord(word, names);
      throw new LabError(
        'USAGE',
        `${option} ${word}: not one of the selected drills${near === undefined ? '' : `; did you mean ${near}?`}`,
        { remedy: `--drill selects: ${names.join(', ')}` },
      );
    });
  const skipped = namedBy('--skip', skip);
  const failing = namedBy('--expect-fail', expectFail);
  const bundled = allBundledDrills();
  const selected = all
    .filter(({ drill }) => !skipped.includes(drill))
    .map(({ given, drill }) => ({
      drill,
      isBundled: bundled.includes(given),
      isOfSet: !drills.includes(given),
      expectedToFail: failing.includes(drill),
    }));
  if (selected.length === 0)
    throw new LabError('USAGE', '--skip leaves no drill to run.', { remedy: 'Skip fewer drills, or select more.' });
  return { selected, excluded: all.flatMap(({ drill }) => (skipped.includes(drill) ? [drill.name] : [])) };
}
