/** Keys that get different values where several ConfigMaps or env files are read as one site file. */
import { LabError } from '../../base/errors.js';
import { javaTrim } from '../properties.js';
import { FILL_IN, TEMPLATE } from '../template.js';
import { currentName } from './deprecated.js';
import { parseList } from './values.js';
import type { Property } from './xml.js';

export interface Redefinition {
  readonly key: string;
  readonly earlier: Property;
  readonly later: Property;
}

export const placeOf = ({ file, line }: Property): string => `${file}: line ${line}`;

const textOf = ({ value = '' }: Property): string => javaTrim(value);

export function redefinitionsIn(properties: readonly Property[]): readonly Redefinition[] {
  const last = new Map<string, Property>();
  return properties.flatMap((later) => {
    if (later.value === undefined) return [];
    const key = currentName(later.name);
    const earlier = last.get(key);
    last.set(key, later);
    return earlier === undefined || textOf(earlier) === textOf(later) ? [] : [{ key, earlier, later }];
  });
}

const ADDRESSES = /^dfs\.namenode\.(rpc-address\.|shared\.edits\.dir)/;
/** A pod's own file may have a wildcard or a variable in place of its name. */
const OWN_NAME = /0\.0\.0\.0|\$\{/;

/**
 * Throws LabError `BAD_CONFIG` if merging the properties would produce a cluster that exists nowhere. In one of the
 * files `templates`, two values may be the branches of a condition.
 */
export function checkOneCluster(properties: readonly Property[], templates: ReadonlySet<string>): void {
  const lists = properties.filter(({ name }) => name === 'dfs.nameservices').map((each) => parseList(textOf(each)));
  const conflict = redefinitionsIn(properties).find(({ key, earlier, later }) => {
    const [a, b] = [textOf(earlier), textOf(later)];
    if (a === '' || b === '' || OWN_NAME.test(a + b)) return false;
    if (key === 'dfs.nameservices') return !parseList(a).some((id) => parseList(b).includes(id));
    if (key !== 'fs.defaultFS') return ADDRESSES.test(key) && !isSameList(a, b);
    const [one, other] = [a, b].map((uri) => /^hdfs:\/\/([^/:]+)/.exec(uri)?.[1]);
    if (one === undefined || other === undefined || isSameList(one, other)) return false;
    return !lists.some((list) => list.includes(one) && list.includes(other));
  });
  if (conflict === undefined) return;
  const open = [conflict.later, conflict.earlier].find(
    (each) => templates.has(each.file) || TEMPLATE.test(textOf(each)),
  );
  if (open !== undefined)
    throw new LabError(
      'BAD_CONFIG',
      `${placeOf(open)}: ${conflict.key}: its value depends on how the template is rendered`,
      {
        remedy: FILL_IN,
        data: { file: open.file, line: open.line },
      },
    );
  const [first, second] = [conflict.earlier, conflict.later].map((each) => `${textOf(each)} (${placeOf(each)})`);
  throw new LabError(
    'BAD_CONFIG',
    `the manifests describe different clusters: ${conflict.key} is ${first} and ${second}`,
    {
      remedy: "Save one cluster's ConfigMaps in a file of their own, and specify that file.",
    },
  );
}

/** Whether two lists have the same items in any order. A name equals its longer form, as a service has several. */
function isSameList(a: string, b: string): boolean {
  const [one = [], other = []] = [a, b].map((text) => text.split(/[;:/\s]+/).filter(Boolean));
  const isIn = (list: readonly string[]) => (item: string) =>
    list.some((each) => `${each}.`.startsWith(`${item}.`) || item.startsWith(`${each}.`));
  return one.every(isIn(other)) && other.every(isIn(one));
}
