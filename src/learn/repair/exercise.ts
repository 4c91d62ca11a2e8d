/** The broken cluster of a seed, as plain data. Teachers rely on a seed, so a change here needs a changelog entry. */
import { hash } from 'node:crypto';
import { SeededRandom } from '../../base/prng.js';
import { HOSTS } from '../live/lesson.js';
import { type Choices, choicesOf } from '../mistakes/choices.js';
import { ON_ALL_HOSTS, ON_ONE_HOST, pasteTwice } from '../mistakes/file-mistakes.js';
import { CORE, drawValues, HDFS, type Procedure, procedureOf, propertiesOf } from '../mistakes/procedure.js';
import { type Mistaken, omit, type Rule } from '../mistakes/rule.js';

export interface Exercise {
  readonly seed: string;
  /** How the cluster was built when it worked. */
  readonly correct: Procedure;
  /** The contents of the files in HDFS, by path. */
  readonly data: Readonly<Record<string, string>>;
  /** One to three, each in another file or step. */
  readonly mistakes: readonly Mistaken[];
}

/** The mistakes that can be made on a cluster with data, and repaired without losing it. */
const RULES: readonly Rule[] = [
  ...[ON_ALL_HOSTS, ON_ONE_HOST].flatMap(({ serious, clients }) => [...serious, ...clients]),
  ...[CORE, HDFS].map(pasteTwice),
  ...['myid', 'bootstrap-standby', 'format-zk'].flatMap((name) => [omit(name), omit(name)]),
];

/** A learner restarts NameNodes often, and each would otherwise wait 30 s in safe mode. */
const NO_EXTENSION = { 'dfs.namenode.safemode.extension': '0' };

/** Some wrong values stop nothing, so that there would be no symptom to find. */
function hasSymptom({ truth: { key, hosts } }: Mistaken, { properties }: Procedure): boolean {
  if (key === 'dfs.datanode.data.dir') return false;
  // The ZKFCs use the other two servers.
  if (key === 'clientPort') return hosts.length === HOSTS.length;
  const value = Object.values(properties).find((entries) => key !== undefined && key in entries)?.[key ?? ''] ?? '';
  const named = HOSTS.filter((host) => value.includes(`${host}:`));
  // A daemon can often do without the address of one peer, but never without its own.
  return named.length !== 1 || named.every((host) => hosts.includes(host));
}

function drawMistakes(correct: Procedure, random: Choices): readonly Mistaken[] {
  const count = 1 + random.below(3);
  const byPlace = new Map<string | undefined, Mistaken>();
  while (byPlace.size < count) {
    const mistake = random.pick(RULES)(correct, random);
    const place = mistake.truth.file ?? mistake.truth.step;
    if (hasSymptom(mistake, correct) && !byPlace.has(place)) byPlace.set(place, mistake);
  }
  return [...byPlace.values()];
}

function drawData({ below }: Choices): Exercise['data'] {
  const lines = (line: (number: number) => string): string =>
    Array.from({ length: 20 }, (_, index) => `${line(index + 1)}\n`).join('');
  return {
    '/data/orders.csv': lines((number) => `${number},${below(100_000)}`),
    '/data/readings.txt': lines((number) => `sensor-${number} ${below(1000) / 10}`),
  };
}

export function drawExercise(seed: string): Exercise {
  const random = choicesOf(new SeededRandom(hash('sha256', seed, 'buffer').readBigUInt64BE()));
  const values = drawValues(random);
  const properties = propertiesOf(values);
  const correct = procedureOf(values, { ...properties, [HDFS]: { ...properties[HDFS], ...NO_EXTENSION } });
  return { seed, correct, data: drawData(random), mistakes: drawMistakes(correct, random) };
}
