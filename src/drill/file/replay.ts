/** Rewrites a drill file so that its storms list the faults that one run drew. */
import { dirname, isAbsolute, join } from 'node:path';
import { Document, isCollection, isScalar, visit, type YAMLMap, type YAMLSeq } from 'yaml';
import { LabError } from '../../base/errors.js';
import { readYaml } from '../../config/yaml.js';
import { isBundledCluster, type Drill } from './drill.js';
import { writePlannedFault, type PlannedFault, type StormAction } from './storm.js';
import { hideSecrets } from './shown-drill.js';

/** Whether a seed decides some of the drill's faults. */
export const drawsFaults = ({ steps }: Drill): boolean =>
  steps.some(({ action }) => action.does === 'storm' && action.faults === undefined);

/**
 * The text of a drill that runs from any directory, with one line for each fault. Undefined if nothing was drawn, or if
 * the drill has no file of its own.
 */
export function replayOf(
  drill: Drill,
  drawn: ReadonlyMap<StormAction, readonly PlannedFault[]>,
  seed: number | undefined,
): string | undefined {
  if (drill.text === undefined || [...drawn.values()].every((faults) => faults.length === 0)) return undefined;
  const document = editable(drill.text, drill.file);
  const steps = document.get('steps') as YAMLSeq<YAMLMap>;
  const storms = drill.steps.flatMap(({ action }) => (action.does === 'storm' ? action : []));
  steps.flow = false;
  steps.items = steps.items.map((shared) => {
    const storm = shared.has('storm') ? storms.shift() : undefined;
    const faults = storm && drawn.get(storm);
    if (faults === undefined) return shared;
    const step = shared.clone() as YAMLMap;
    step.delete('storm');
    if (faults.length === 0) {
      step.set('wait', step.get('for'));
      step.delete('for');
      return step;
    }
    const list = document.createNode(faults.map(lineOf), { aliasDuplicateObjects: false }) as YAMLSeq<YAMLMap>;
    for (const fault of list.items) fault.flow = true;
    step.flow = false;
    step.set('storm', { faults: list });
    return step;
  });
  if (seed !== undefined) document.set('seed', String(seed));
  // --topology may have replaced the file's topology, and with it the profile of a bundled drill.
  const { topology } = drill;
  if (topology.kind === 'named' && !isBundledCluster(topology))
    document.set('topology', isAbsolute(topology.name) ? topology.name : join(dirname(drill.file), topology.name));
  if (drill.namesProfile === undefined) document.delete('profile');
  if (drill.observers !== undefined) document.commentBefore = ` Run it with --observers ${drill.observers}.`;
  hideSecrets(document);
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

/** Every scalar is a string in this document, so that a value such as 022 is written as it was read. */
function editable(text: string, file: string): Document {
  const invalid = (_line: number, problem: string): LabError => new LabError('BAD_DRILL', `${file}: ${problem}`);
  const document = new Document(undefined, { schema: 'failsafe' });
  document.contents = readYaml(text, file, invalid, (yaml) => yaml.document.contents);
  visit(document, (_key, node) => {
    // The reader has replaced the aliases.
    if (isScalar(node) || isCollection(node)) delete node.anchor;
    if (!isScalar(node)) return;
    node.value = node.source ?? node.value;
    delete node.format;
    if (node.tag !== 'tag:yaml.org,2002:str') delete node.tag;
  });
  return document;
}

/** The keys of a fault, with strings as values, and without the brackets of a list of one. */
function lineOf(fault: PlannedFault): unknown {
  const plain = (_key: string, value: unknown): unknown => {
    if (Array.isArray(value) && value.length === 1) return value[0];
    return typeof value === 'number' || typeof value === 'boolean' ? String(value) : value;
  };
  return JSON.parse(JSON.stringify(writePlannedFault(fault), plain));
}
