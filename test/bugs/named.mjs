/** Checks which known bugs `explain` names in the logs of a run. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const logsIn = (directory) =>
  readdirSync(directory)
    .filter((name) => /\.log(?:\.\d+)?$/.test(name))
    .map((name) => ({ name, text: readFileSync(join(directory, name), 'utf8') }));

export const withoutVersions = (logs) =>
  logs.map(({ name, text }) => ({ name, text: text.replace(/^.*(?: version = |zookeeper\.version=).*\n/gm, '') }));

/** Such as `['identified HDFS-16689']`. */
export const namesOf = ({ problems }) => [
  ...new Set(problems.flatMap(({ knownBug }) => (knownBug ? `${knownBug.match} ${knownBug.id}` : []))),
];

/** The name that the logs of an affected release must get. */
export const nameOf = ({ id, signature }) =>
  `${signature.some(({ ambiguous }) => ambiguous) ? 'resembles' : 'identified'} ${id}`;

/** What is wrong with the names in the logs of one of a bug's runs. They are also read without their versions. */
export async function wrongNames(explain, logs, { id, signature, workaround }, kind) {
  const isExpected = kind === 'affected' && signature.length > 0;
  // A workaround with steps of its own can be a repair after the bug has occurred.
  const isAllowed = isExpected || (kind === 'workaround' && workaround.hasSteps);
  const wrong = [];
  for (const [own, given] of [
    [nameOf({ id, signature }), logs],
    [`resembles ${id}`, withoutVersions(logs)],
  ]) {
    const names = namesOf(await explain(given));
    if (isExpected && !names.includes(own)) wrong.push(`explain lacks: ${own}`);
    wrong.push(...names.filter((name) => !isAllowed || name !== own).map((name) => `explain wrongly says: ${name}`));
  }
  return wrong;
}
