/**
 * The file of `hdfs ec -addPolicies`: codecs with their numbers of units, and cells that they are used with. Mirrors
 * org.apache.hadoop.hdfs.util.ECPolicyLoader and ECSchema.
 */
import { existsSync, readFileSync } from 'node:fs';
import { XMLParser, XMLValidator } from 'fast-xml-parser';
import type { ErasureCodingPolicyProto } from '../../../wire/hadoop/gen/hdfs.js';
import { InternalFault, LineFault } from '../fs-shell/fault.js';

type Fields = Readonly<Record<string, unknown>>;
type Schema = NonNullable<ErasureCodingPolicyProto['schema']>;

const LIST = 'EC policy configuration file';
const FIELDS: Readonly<Record<string, string>> = { k: 'numDataUnits', m: 'numParityUnits' };

/** None where there is no such file. Throws LineFault, and InternalFault for what ends Hadoop's tool as a whole. */
export function loadPolicies(path: string): ErasureCodingPolicyProto[] {
  const file = path.replace(/^file:(\/\/)?/, '');
  const unreadable = new InternalFault(`Failed to load EC policy file: ${path}`);
  if (!file.startsWith('/')) throw unreadable;
  if (!existsSync(file)) return [];
  const xml = readFileSync(file, 'utf8');
  if (XMLValidator.validate(xml) !== true) throw unreadable;
  const parser = new XMLParser({
    ignoreAttributes: false,
    attributeNamePrefix: '@',
    parseTagValue: false,
    isArray: (_name, path) => /^configuration\.(schemas\.schema|policies\.policy)$/.test(String(path)),
  });
  const { configuration } = parser.parse(xml) as { readonly configuration?: Fields };
  if (configuration === undefined) throw bad('top-level element not <configuration>');
  const { layoutversion, schemas, policies } = configuration;
  if (layoutversion === undefined) throw bad('no <layoutVersion> element');
  if (intIn(valueOf('layoutVersion', layoutversion), 'layoutVersion value') !== 1)
    throw new InternalFault('The parse failed because of bad layoutversion value');
  if (schemas === undefined) throw bad('no <schemas> element');
  const known = new Map<string, Schema>();
  for (const fields of listIn(schemas, 'schema')) {
    const schema = schemaFrom(fields);
    const id = String(fields['@id'] ?? '');
    if ([...known.values()].some((other) => isSame(other, schema)))
      throw new InternalFault(`Repetitive schemas in ${LIST}: ${id}`);
    known.set(id, schema);
  }
  if (policies === undefined) throw bad('no <policies> element');
  const found: ErasureCodingPolicyProto[] = [];
  for (const fields of listIn(policies, 'policy')) {
    const policy = policyFrom(fields, known);
    if (!found.some((other) => isSame(other, policy))) found.push(policy);
  }
  return found;
}

const bad = (what: string): InternalFault => new InternalFault(`Bad ${LIST}: ${what}`);
const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

function listIn(parent: unknown, name: string): readonly Fields[] {
  if (typeof parent !== 'object') return [];
  const other = Object.keys(parent as Fields).find((key) => key !== name && /^\w/.test(key));
  if (other !== undefined) throw new InternalFault(`Bad element in ${LIST}: ${other}`);
  return ((parent as Fields)[name] ?? []) as readonly Fields[];
}

function valueOf(name: string, value: unknown): string {
  const text = String(value);
  if (text === '') throw new LineFault(`Value of <${name}> is null`);
  return text;
}

function intIn(text: string, what: string): number {
  if (/^[+-]?\d{1,10}$/.test(text)) return Number(text);
  throw new LineFault(`Bad ${what} ${text} is found. It should be an integer`);
}

function schemaFrom(fields: Fields): Schema {
  const options = new Map<string, string>();
  for (const [tag, value] of Object.entries(fields)) {
    const name = FIELDS[tag] ?? tag;
    if (/^\w/.test(tag)) options.set(name, valueOf(name, value));
  }
  const take = (name: string): string | undefined => {
    const value = options.get(name);
    options.delete(name);
    return value;
  };
  const codecName = take('codec');
  if (codecName === undefined) throw new LineFault('No codec option is provided');
  const [dataUnits, parityUnits] = Object.values(FIELDS).map((name) => {
    const text = take(name);
    if (text === undefined) return undefined;
    if (!/^[+-]?\d{1,10}$/.test(text))
      throw new LineFault(`Option value ${text} for ${name} is found. It should be an integer`);
    if (Number(text) <= 0) throw new LineFault(`Bad option value ${Number(text)} found for ${name}`);
    return Number(text);
  });
  if (dataUnits === undefined || parityUnits === undefined)
    throw new LineFault('No good option for numDataUnits or numParityUnits found ');
  return { codecName, dataUnits, parityUnits, options: [...options].map(([key, value]) => ({ key, value })) };
}

function policyFrom(fields: Fields, schemas: ReadonlyMap<string, Schema>): ErasureCodingPolicyProto {
  for (const [tag, value] of Object.entries(fields)) valueOf(tag, value);
  const schema = schemas.get(String(fields['schema']));
  const cellSize = intIn(String(fields['cellsize'] ?? 0), 'EC policy cellsize value');
  if (schema === undefined || cellSize <= 0) throw new InternalFault(`Bad policy is found in ${LIST}`);
  if (cellSize % 1024 !== 0) throw new LineFault('cellSize must be 1024 aligned');
  const { codecName, dataUnits, parityUnits } = schema;
  return {
    id: 0,
    name: `${codecName.toUpperCase()}-${dataUnits}-${parityUnits}-${cellSize / 1024}k`,
    schema,
    cellSize,
  };
}
