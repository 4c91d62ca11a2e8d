/**
 * Finds the errors that a lab hides by replacing or ignoring a setting. Every error of `predict` counts as one, unless
 * its rule states that a lab reproduces it.
 */
import { assert, LabError } from '../base/errors.js';
import { printableLine } from '../base/printable.js';
import { shellWord } from '../base/shell-word.js';
import { isWithin } from '../cluster/directory/ownership.js';
import { describeFiles, type Described } from '../cluster/plan/draft.js';
import { envOf, type Lab } from '../cluster/plan/plan.js';
import { selectionOf } from '../cluster/plan/select-files.js';
import { bookTopology } from '../cluster/plan/default-topology.js';
import { hadoopVersionOf } from '../cluster/plan/releases.js';
import { asText, type Settings } from '../cluster/plan/shape.js';
import { drillDir } from '../cluster/state/state-dir.js';
import { strayWarnings } from '../config/hadoop/stray-settings.js';
import { invisibleWarning } from '../config/zookeeper/invisible.js';
import type { FileReview } from '../report/not-rehearsed.js';
import type { Finding } from './finding.js';
import { findingsBy, RULES } from './findings.js';
import { nearestRelease, releaseOf, type Release } from './release.js';
import { subjectOf, type Subject } from './subject.js';

const HIDDEN = RULES.filter(({ severity, isRehearsed }) => severity === 'error' && isRehearsed !== true);
const NOT_REVIEWED: FileReview = { fields: {} };

/** Reviews the user's files with the lab's `--set` values, and runs no script. `opened` saves reading them again. */
export async function reviewFiles(lab: Lab, opened?: Described): Promise<FileReview> {
  const { shape, source, selection, profile } = lab.plan;
  const path = shape === undefined ? source : (shape.topology ?? bookTopology());
  // A drill's lab has only a copy, in which the lab's settings cannot be told from the user's.
  if (isWithin(drillDir(lab.dir), path)) return NOT_REVIEWED;
  // Such a lab replaces no setting.
  if (lab.plan.byHand) return NOT_REVIEWED;
  const keys = { hadoop: asText(shape?.config), zoo: asText(shape?.zoo) };
  // A profile overrides timers, whose spelling matters only to an older release.
  const isAsWritten = shape === undefined && (profile === 'production' || releaseIn(lab).gaps === undefined);
  const { version, defaults } = releaseIn(lab);
  const argument = (typeof selection === 'object' && selection.argument) || path;
  const words = defaults === undefined ? [argument] : [argument, '--hadoop', version];
  try {
    const described =
      (isAsWritten && opened) ||
      (await describeFiles(path, { profile: 'production', selected: selectionOf(lab.plan), keys, env: lab.env }));
    const subject = await subjectIn(lab, described);
    const errors = findingsBy(HIDDEN, subject).filter(({ severity }) => severity === 'error');
    const review = reviewOf(errors, words, { ...keys.hadoop, ...keys.zoo });
    const strayCharacters = strayCharactersIn(subject);
    return strayCharacters.length === 0 ? review : { ...review, strayCharacters };
  } catch (error) {
    if (error instanceof LabError) return NOT_REVIEWED;
    throw error;
  }
}

const releaseIn = ({ plan }: Lab): Release => nearestRelease(hadoopVersionOf(plan)) ?? releaseOf(undefined);

function strayCharactersIn({ conf, zoo }: Subject): readonly string[] {
  const lines = zoo.flatMap(({ file }) => [...file.properties.values()]);
  return [...strayWarnings(conf), ...lines.flatMap((line) => invisibleWarning(line) ?? [])].map(printableLine);
}

function subjectIn(lab: Lab, { inputs, copies }: Described): Promise<Subject> {
  assert(inputs !== undefined, "a live lab's files are on the disk");
  const { dir, conf, zooFiles, zoo } = inputs;
  return subjectOf({
    dir,
    release: releaseIn(lab),
    written: conf,
    copies,
    environment: envOf(lab),
    zooFiles,
    zooAsWritten: (file) => zoo(file).original ?? zoo(file),
    zooInLab: async (file) => zoo(file),
  });
}

/** `words` are the arguments with which `predict` finds the same. */
function reviewOf(errors: readonly Finding[], words: readonly string[], overridden: Settings): FileReview {
  const fields = { notRehearsed: errors.map(({ id, title, remedy }) => ({ id, title, remedy })) };
  const [first, ...others] = errors;
  if (first === undefined) return { fields };
  const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
  // The values of --set may be secret, so the command does not repeat them.
  const isOfFiles = errors.every(({ where }) => where.every(({ key }) => !Object.hasOwn(overridden, key)));
  const next = isOfFiles ? `See \`halab predict ${words.map(shellWord).join(' ')}\`.` : 'Add --json for the remedy.';
  return { fields, line: printableLine(`Not rehearsed, and an error in production: ${first.title}${more}. ${next}`) };
}
