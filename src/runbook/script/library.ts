/**
 * Selects from lab/runbooks/script what one runbook's script uses. A line that ends with `#: WORD|WORD` is included
 * only if the runbook has one of those words, and a function only if something that is included calls it.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { RUNBOOKS_DIRECTORY } from '../file.js';

interface Part {
  readonly introduction: string;
  /** By name, each with its comment. */
  readonly functions: ReadonlyMap<string, string>;
}

const PARTS = [
  ...['steps', 'questions', 'settings', 'aside', 'main', 'stages', 'runs', 'state', 'memory', 'namenodes'],
  ...['hosts', 'configuration', 'values', 'hadoop', 'output'],
];

/** A function is on one line, or ends with a bracket in the first column. */
const FUNCTION = /^(?:#.*\n)*([\w.]+)\(\) [{(](?:\n[\s\S]*?\n[})]|.*)$/gm;

function readPart(name: string, has: (word: string) => boolean): Part {
  const source = readFileSync(join(RUNBOOKS_DIRECTORY, 'script', `${name}.bash`), 'utf8').replace(
    /^(.*) #: (.*)\n/gm,
    (_, line: string, words: string) => (words.split('|').some(has) ? `${line}\n` : ''),
  );
  return {
    introduction: source.slice(0, source.indexOf('\n\n')).replace(/^# /, '# ---- '),
    functions: new Map([...source.matchAll(FUNCTION)].map(([text, name = '']) => [name, text])),
  };
}

/** Without comments and the prose in strings. */
const codeOf = (text: string): string =>
  text
    .replace(/^ *#.*|(?<=\babout )"(\\.|[^"])*"/gm, '')
    .replace(/(--that|--summary|say|stop|usage_error) ("[^"$]*"|'[^']*')/g, '$1');

/** The words that may be calls. `need NAME` calls find_NAME. */
function callsIn(text: string): readonly string[] {
  const code = codeOf(text);
  const needed = [...code.matchAll(/\bneed((?: [A-Z_]+)+)/g)].flatMap(([, names = '']) => names.trim().split(' '));
  return [...(code.match(/(?<![-\w])\w+(\.sh)?/g) ?? []), ...needed.map((name) => `find_${name}`)];
}

/** The runbook's words are those of its `steps`, its `variables` and its `features`. */
export function libraryFor(steps: string, variables: readonly string[], features: readonly string[]): string {
  const words = ` ${[codeOf(steps).replace(/[\s;"()]+/g, ' '), ...variables, ...features].join(' ')} `;
  const parts = PARTS.map((name) => readPart(name, (word) => words.includes(` ${word} `)));
  const functions = new Map(parts.flatMap((part) => [...part.functions]));
  const called = new Set(['main', ...callsIn(steps), ...variables.map((name) => `find_${name}`)]);
  for (const name of called) for (const other of callsIn(functions.get(name) ?? '')) called.add(other);
  return parts
    .flatMap(({ introduction, functions: all }) => {
      const used = [...all].flatMap(([name, text]) => (called.has(name) ? text : []));
      return used.length === 0 ? [] : [introduction, ...used];
    })
    .join('\n\n');
}
