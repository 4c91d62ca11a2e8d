/** `--vary KEY=a..b[:steps]` or `KEY=a,b,c`: which key, and which values it takes in turn. */
import { LabError } from '../base/errors.js';
import { checkOptionLimit, LIMITS } from '../base/limits.js';
import type { KeyOverrides } from '../cluster/plan/draft.js';
import { currentName } from '../config/hadoop/deprecated.js';
import { findHadoopKey } from '../config/hadoop/keys.js';
import { judgeKey } from '../config/hadoop/misspelt.js';
import { findFileKey, meantFileKey } from '../config/zookeeper/keys.js';

export interface Variation {
  readonly key: string;
  readonly of: 'hadoop' | 'zoo';
  /** In the order in which they are tried. */
  readonly values: readonly string[];
}

const STEPS = 5;
const MOST_STEPS = LIMITS.variedValues.max;

/** `suffixes`: nameservices and NameNodes that may stand behind a key. Throws LabError `USAGE`. */
export function parseVariation(text: string, suffixes: readonly string[] = []): Variation {
  const at = text.indexOf('=');
  const [key, values] = at < 0 ? [text.trim(), ''] : [text.slice(0, at).trim(), text.slice(at + 1).trim()];
  if (key === '' || values === '')
    throw usage(text, 'expected KEY=a..b', 'For example: ha.zookeeper.session-timeout.ms=4000..20000:5');
  const of = ownerOf(text, key, suffixes);
  const range = /^(-?\d+)([a-z]*)\.\.(-?\d+)([a-z]*)(?::(\d+))?$/.exec(values);
  if (range === null && values.includes('..'))
    throw usage(text, `"${values}" is not a range`, 'Use a..b or a..b:steps with whole numbers, such as 1s..60s.');
  checkOptionLimit('variedValues', Number(range?.[5] ?? values.split(',').length), `--vary ${key}`);
  return { key, of, values: range === null ? values.split(',').map((value) => value.trim()) : steps(text, range) };
}

function steps(text: string, range: RegExpExecArray): readonly string[] {
  const [, first, unit = '', last, otherUnit = '', count] = range;
  if (unit !== '' && otherUnit !== '' && unit !== otherUnit)
    throw usage(text, `${unit} and ${otherUnit} are different units`, 'Use the same unit for both ends.');
  const [from, to] = [Number(first), Number(last)];
  const most = count === undefined ? STEPS : Number(count);
  if (most < 1) throw usage(text, `${most} steps`, `Use 1 to ${MOST_STEPS} steps.`);
  const all = Array.from({ length: most }, (_, index) =>
    most === 1 ? from : Math.round(from + ((to - from) * index) / (most - 1)),
  );
  return [...new Set(all)].map((value) => `${value}${unit || otherUnit}`);
}

function ownerOf(text: string, key: string, suffixes: readonly string[]): Variation['of'] {
  const zooKey = findFileKey(key);
  if (zooKey !== undefined) {
    const { state, note } = zooKey;
    if (state !== 'works') throw usage(text, `${key} has no effect in a lab: ${note}`, 'see src/KEYS.md');
    return 'zoo';
  }
  const { verdict, name, meant = meantFileKey(key) } = judgeKey(key, suffixes);
  if (verdict !== 'known') {
    throw usage(
      text,
      `unknown key ${key}${meant === undefined ? '' : `; did you mean ${meant}?`}`,
      meant === undefined ? 'src/KEYS.md lists them' : `write ${meant}=...`,
    );
  }
  const found = findHadoopKey(currentName(name.replace(/^ipc\.\d+\./, 'ipc.[port_number].')));
  if (found !== undefined && found.state !== 'works')
    throw usage(text, `${key} has no effect in a lab: ${found.note}`, 'see src/KEYS.md');
  return 'hadoop';
}

/** The keys of a draft in which this one has this value. `inEffect`: its suffixed forms, which would override it. */
export function withValue(
  keys: KeyOverrides,
  { key, of }: Variation,
  value: string,
  inEffect: readonly string[],
): KeyOverrides {
  return of === 'zoo'
    ? { ...keys, zoo: { ...keys.zoo, [key]: value } }
    : { ...keys, hadoop: { ...keys.hadoop, ...Object.fromEntries([key, ...inEffect].map((it) => [it, value])) } };
}

function usage(text: string, problem: string, remedy: string): LabError {
  return new LabError('USAGE', `--vary ${text}: ${problem}`, { remedy });
}
