/** `hadoop conftest`: whether files are such as a Hadoop configuration has. Mirrors org.apache.hadoop.util.ConfTest. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { LabError } from '../../base/errors.js';
import { attributesOf, childrenOf, elementName, parseXml, textOf } from '../../config/hadoop/xml.js';
import { readInputFile } from '../../config/input-file.js';
import { textIn } from '../../config/text-file.js';
import { notice, print } from '../shared/terminal.js';

const USAGE = `Usage: hadoop conftest [-conffile <path>|-h|--help]
  Options:
  
  -conffile <path>
    If not specified, the files in \${HADOOP_CONF_DIR}
    whose name end with .xml will be verified.
    If specified, that path will be verified.
    You can specify either a file or directory, and
    if a directory specified, the files in that directory
    whose name end with .xml will be verified.
    You can specify this option multiple times.
  -h, --help       Print this help`;

export function confTest(argv: readonly string[], confDir: string): number {
  const ending = (code: number, text: string): number => {
    notice(text);
    return code;
  };
  const paths: string[] = [];
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at]!;
    if (/^(-h|--?help)$/.test(word)) return ending(0, USAGE);
    if (/^--?conffile$/.test(word)) {
      const path = argv[++at];
      if (path === undefined) return ending(1, 'No argument specified for -conffile option');
      paths.push(resolve(path));
    } else if (word.startsWith('-')) return ending(1, USAGE);
  }
  if (paths.length === 0) paths.push(resolve(confDir));
  const missing = paths.find((path) => !existsSync(path));
  if (missing !== undefined) return ending(1, `${missing} is neither a file nor directory`);
  const files = paths.flatMap((path) => (statSync(path).isDirectory() ? filesIn(path) : [path]));
  if (files.length === 0) return ending(1, 'No input file to validate');
  let isGood = true;
  for (const file of files) {
    const faults = faultsIn(readInputFile(file, { allowPipe: true }), file);
    if (faults.length === 0) print(`${file}: valid`);
    else {
      isGood = false;
      notice([`${file}:`, ...faults.map((fault) => `\t${fault}`)].join('\n'));
    }
  }
  if (!isGood) return ending(1, 'Invalid file exists');
  print('OK');
  return 0;
}

function filesIn(directory: string): string[] {
  const entries = readdirSync(directory, { withFileTypes: true });
  const names = entries.filter((entry) => !entry.isDirectory() && entry.name.endsWith('.xml')).map(({ name }) => name);
  return names.sort().map((name) => join(directory, name));
}

export function faultsIn(bytes: Buffer, file: string): readonly string[] {
  let parsed: ReturnType<typeof parseXml>;
  try {
    parsed = parseXml(textIn(bytes, file), file);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return [`bad conf file: ${error.message.replace(`${file}: `, '')}`];
  }
  const root = parsed.nodes.find((node) => elementName(node) !== undefined);
  if (root === undefined || elementName(root) !== 'configuration')
    return ['bad conf file: top-level element not <configuration>'];
  const faults: string[] = [];
  const linesOf = new Map<string, number[]>();
  for (const node of childrenOf(root)) {
    const element = elementName(node);
    if (element === undefined) continue;
    const line = parsed.lineOf(node);
    const fault = (what: string): void => void faults.push(`Line ${line}: ${what}`);
    if (element !== 'property') {
      fault('element not <property>');
      continue;
    }
    const parts = [
      ...Object.entries(attributesOf(node)),
      ...childrenOf(node).flatMap((child): [string, string][] => {
        const name = elementName(child);
        return name === undefined ? [] : [[name, textOf(child)]];
      }),
    ];
    const names = parts.filter(([part]) => part === 'name').map(([, text]) => text);
    if (names.length === 0) fault('<property> has no <name>');
    else if (names.includes('')) fault('<property> has an empty <name>');
    const name = names.findLast((text) => text !== '');
    if (name !== undefined) linesOf.set(name, [...(linesOf.get(name) ?? []), line]);
    if (!parts.some(([part]) => part === 'value')) fault('<property> has no <value>');
    const twice = parts.map(([part]) => part).filter((part, at, all) => all.indexOf(part) < at);
    for (const part of new Set(twice)) if (part !== 'source') fault(`<property> has duplicated <${part}>s`);
  }
  for (const [name, lines] of linesOf)
    if (lines.length > 1) faults.push(`Line ${lines.join(', ')}: duplicated <property>s for ${name}`);
  return faults;
}
