/** `--redact`. It rewrites the explanation once, before any output is made from it, so that all outputs agree. */
import { basename } from 'node:path';
import { mapStrings } from '../../base/map-strings.js';
import type { Explanation } from './explanation.js';
import { Redactor } from './redactor.js';

/** Fields whose values are halab's own vocabulary. Any other field is treated as text from the logs. */
const VOCABULARY = new Set(
  `trigger obstacle consequences part name variant candidates phase key keys kind id daemon daemons
    reference from to message failure meaning consequence remedies verdict cause obstacles unknownPhases
    title match doubt product fixedIn verified unverified`.split(/\s+/),
);
/** Fields that have only text from the input. The others can have some among halab's own words. */
const QUOTED = new Set(['text', 'value', 'exception', 'argument', 'method']);
const STOCK_FILE = /^(?:(?:core|hdfs)-site\.xml|zoo\.cfg)$/;

/** `messages` are log records beyond the cited ones, which can show that a word is a name. */
export function redact(explanation: Explanation, messages: Iterable<string>): Explanation {
  const redactor = new Redactor();
  for (const host of explanation.hostNames) redactor.add('host', host);
  const files = new Map<string, string>();
  const counts = new Map<string, number>();
  mapStrings(explanation, '', (text, field) => {
    if (field === 'nameservice') redactor.add('cluster', text);
    else if (field === 'host') redactor.add('host', text);
    else if (QUOTED.has(field)) redactor.learn(text);
    else if (isFile(field) && !files.has(text)) {
      const name = fileAlias(explanation, text);
      const count = counts.get(name) ?? 0;
      const alias = count === 0 || STOCK_FILE.test(name) ? name : `${name}.${count}`;
      counts.set(name, count + 1);
      files.set(text, alias);
      for (const form of [text, text.replace(/.*[/!]/, '')]) addName(redactor, form, alias);
    }
    return text;
  });
  for (const message of messages) redactor.learn(message);
  // Aliases are numbered on first use: begin with the daemons' hosts.
  for (const { host } of explanation.daemons) if (host !== null) redactor.alias('host', host);
  const labels = [...new Set(explanation.input.logs.map(({ label }) => label))];
  for (const [index, label] of labels.entries()) if (label !== null) addName(redactor, label, `source-${index + 1}`);
  return mapStrings(explanation, '', (text, field) => {
    if (field === 'version') return /^\d+(?:\.\d+)*/.exec(text)?.[0] ?? '';
    if (isFile(field)) return files.get(text) ?? '';
    if (field === 'label') return `source-${labels.indexOf(text) + 1}`;
    if (field === 'host' || field === 'hostNames') return redactor.alias('host', text);
    if (field === 'nameservice') return redactor.alias('cluster', text);
    return VOCABULARY.has(field) ? text : redactor.redact(text);
  });
}

/** A summary can name a file or a label. One that is a plain word is left to the redactor's other rules. */
function addName(redactor: Redactor, name: string, alias: string): void {
  if (STOCK_FILE.test(name) || name === 'stdin') return;
  if (/[./_\d-]/.test(name) && name.length > 3) redactor.addLiteral(name, alias);
  else redactor.learn(name);
}

const isFile = (field: string): boolean => field === 'file' || field === 'files';

function fileAlias({ daemons }: Explanation, file: string): string {
  if (file === 'stdin' || STOCK_FILE.test(basename(file))) return basename(file);
  const [owner, another] = daemons.filter(({ files }) => files.includes(file));
  if (owner === undefined || another !== undefined) return 'file';
  return `${owner.displayName === owner.id ? owner.id : owner.kind}.log`;
}
