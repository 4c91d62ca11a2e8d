/** Reads an edits file in XML: an `EDITS` element with the layout version and a record an operation. */
import { XMLParser, XMLValidator } from 'fast-xml-parser';
import type { EditOp } from '../../../wire/edits/ops/ops.js';
import type { TxOp } from './binary-input.js';
import { COLUMNS } from './ops.js';
import { Stanza, XmlFault } from './stanza.js';

/** `preserveOrder`: an element is an object with one key beside its attributes. */
type Parsed = Readonly<Record<string, unknown>>;

export interface XmlEdits {
  readonly version: number;
  readonly ops: Iterable<TxOp>;
}

/** The elements of a document as a tree; undefined for an empty one. Throws XmlFault for what is no XML. */
export function readXml(xml: string): Stanza | undefined {
  const valid = XMLValidator.validate(xml);
  if (valid !== true) throw new XmlFault(`Line ${valid.err.line}: ${valid.err.msg}`);
  const parsed = new XMLParser({
    preserveOrder: true,
    trimValues: false,
    parseTagValue: false,
    htmlEntities: true,
    ignoreDeclaration: true,
    ignorePiTags: true,
  }).parse(xml) as Parsed[];
  return stanzas(parsed)[0];
}

/** Throws XmlFault, at once for what is no XML, else when the operation is reached. */
export function readXmlEdits(xml: string): XmlEdits {
  const root = readXml(xml);
  if (root?.name !== 'EDITS')
    throw new XmlFault(`you must put <EDITS> at the top of the XML file! Got tag ${root?.name} instead`);
  const [first, ...records] = root.children;
  if (first?.name !== 'EDITS_VERSION')
    throw new XmlFault(`you must put <EDITS_VERSION> at the top of the XML file! Got tag ${first?.name} instead`);
  return { version: Number(first.value.trim()), ops: operations(records) };
}

function* operations(records: readonly Stanza[]): Generator<TxOp> {
  for (const record of records) {
    if (record.name !== 'RECORD') throw new XmlFault('expected a <RECORD> tag');
    const type = record.text('OPCODE');
    const columns = Object.hasOwn(COLUMNS, type) ? COLUMNS[type as EditOp['type']] : undefined;
    if (columns === undefined) throw new XmlFault(`No enum constant FSEditLogOpCodes.${type}`);
    const data = record.child('DATA');
    const op = Object.assign({ type }, ...columns.map((column) => column.take(data))) as EditOp;
    yield { txid: data.long('TXID'), op };
  }
}

function stanzas(elements: readonly Parsed[]): Stanza[] {
  return elements.flatMap((element) => {
    const name = Object.keys(element).find((key) => key !== ':@');
    if (name === undefined || name === '#text') return [];
    const stanza = new Stanza(name);
    const within = element[name] as readonly Parsed[];
    for (const part of within) if (part['#text'] !== undefined) stanza.value += String(part['#text']);
    stanza.children.push(...stanzas(within));
    return [stanza];
  });
}
