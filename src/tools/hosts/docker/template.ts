/** The part of Go's templates that scripts use with `--format`: fields, `if`, `with`, `range` and a few functions. */
import { printableLine } from '../../../base/printable.js';
import { unsupported } from './request.js';

/** `.` and the variables, by name. */
type Scope = Readonly<Record<string, unknown>>;
type Render = (scope: Scope) => string;

const isObject = (value: unknown): value is Scope => typeof value === 'object' && value !== null;
const isTrue = (value: unknown): boolean => (isObject(value) ? Object.keys(value).length > 0 : Boolean(value));
const entriesOf = (value: unknown): readonly (readonly [string | number, unknown])[] =>
  Array.isArray(value) ? [...value.entries()] : Object.entries(value ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));

function textOf(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(textOf).join(' ')}]`;
  if (!isObject(value)) return String(value ?? '');
  return `map${textOf(entriesOf(value).map(([key, each]) => `${key}:${textOf(each)}`))}`;
}

const FUNCTIONS: Readonly<Record<string, (...args: unknown[]) => unknown>> = {
  eq: (a, ...others) => others.includes(a),
  ne: (a, b) => a !== b,
  not: (a) => !isTrue(a),
  index: (from, ...keys) => keys.reduce((at, key) => entriesOf(at).find(([each]) => each === key)?.[1], from),
  json: (value) => JSON.stringify(value ?? null),
  println: (...args) => `${args.map(textOf).join(' ')}\n`,
};

const unknownWord = (word: string): Error =>
  unsupported(`"${word}" in a template`, `Use fields, if, with, range, ${Object.keys(FUNCTIONS).join(', ')}.`);

function operand(word: string, scope: Scope): unknown {
  if (word.startsWith('`')) return word.slice(1, -1);
  if (/^("([^\\]|\\["\\nt])*"|0|[1-9]\d*|true|false)$/.test(word)) return JSON.parse(word);
  if (Object.hasOwn(FUNCTIONS, word)) return FUNCTIONS[word];
  const [variable, ...fields] = word === '.' ? [] : word.split('.');
  if (!Object.hasOwn(scope, variable || '.')) throw unknownWord(word);
  return fields.reduce(
    (value, field) => {
      if (isObject(value) && Object.hasOwn(value, field)) return value[field];
      const isOfHealth = value === undefined && fields.includes('Health');
      throw isOfHealth
        ? unsupported('health status for a container without a health check', 'Add `healthcheck` to its service.')
        : unsupported(`field ${word}`, "`--format '{{json .}}'` shows the fields.");
    },
    scope[variable || '.'],
  );
}

/** Consumes the words up to the end or a closing parenthesis. */
function evaluate(words: string[], scope: Scope, ...piped: readonly unknown[]): unknown {
  const values: unknown[] = [];
  let word = words.shift();
  for (; word !== undefined && word !== '|' && !word.startsWith(')'); word = words.shift())
    values.push(word === '(' ? evaluate(words, scope) : operand(word, scope));
  const [first, ...args] = [...values, ...piped];
  const result: unknown = typeof first === 'function' ? first(...args) : first;
  return word === '|' ? evaluate(words, scope, result) : operand(word?.slice(1) || '.', { '.': result });
}

/** `pieces` alternates between texts and actions. It is consumed up to `else` or `end`, whose words are returned. */
function parseList(pieces: string[]): readonly [Render, readonly string[]] {
  const parts: Render[] = [];
  for (;;) {
    const [text = '', action = ''] = pieces.splice(0, 2);
    parts.push(() => text);
    const words = action.match(/"(?:\\.|[^\\"])*"|`[^`]*`|:=|[(|]|\)[\w.]*|[^\s(),|:]+/g) ?? [];
    if (/^(else|end|)$/.test(words[0] ?? '')) return [(scope) => parts.map((part) => part(scope)).join(''), words];
    const isBlock = /^(if|with|range)$/.test(words[0] ?? '');
    parts.push(isBlock ? parseBlock(words, pieces) : (scope) => textOf(evaluate([...words], scope)));
  }
}

function parseBlock([keyword = '', ...words]: readonly string[], pieces: string[]): Render {
  const [body, [closer, ...rest]] = parseList(pieces);
  if (closer === undefined) throw unknownWord(`${keyword} without end`);
  const otherwise = closer === 'end' ? undefined : rest.length > 0 ? parseBlock(rest, pieces) : parseList(pieces)[0];
  const [, item = '_', key = '_'] = words.splice(0, words.indexOf(':=') + 1).reverse();
  return (scope) => {
    const value = evaluate([...words], scope);
    if (!isTrue(value)) return otherwise?.(scope) ?? '';
    if (keyword === 'if') return body({ ...scope, [item]: value });
    const entries = keyword === 'range' ? entriesOf(value) : [['', value]];
    return entries.map(([name, each]) => body({ ...scope, '.': each, [item]: each, [key]: name })).join('');
  };
}

/** The values come from a Compose file, whose text must not command a terminal or forge a row. */
function escaped(value: unknown): unknown {
  if (typeof value === 'string') return printableLine(value);
  if (typeof value === 'function') return (...args: unknown[]) => escaped(value(...args));
  if (Array.isArray(value)) return value.map(escaped);
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [printableLine(key), escaped(each)]));
}

/** Throws LabError `UNSUPPORTED`. */
export function renderTemplate(template: string, data: unknown): string {
  const [render, [closer]] = parseList(template.split(/(?:\s*\{\{-\s|\{\{)(.*?)(?:\s-\}\}\s*|\}\})/s));
  if (closer !== undefined) throw unknownWord(closer);
  const safe = escaped(data);
  return render({ '.': safe, '$': safe });
}

/** The lines for a `--format` of `docker ps`. `headers` has the title of each field. */
export function formatRows(format: string, rows: readonly Scope[], headers: Scope): readonly string[] {
  const template = format
    .replace(/^json$/, '{{json .}}')
    .replace(/^table/, '')
    .replace(/^ +| +$/g, '')
    .replaceAll('\\t', '\t')
    .replaceAll('\\n', '\n');
  if (!format.startsWith('table')) return rows.map((row) => renderTemplate(template, row));
  const lines = [headers, ...rows].map((row) => renderTemplate(template, row).split('\t'));
  const widthOf = (column: number): number => Math.max(10, ...lines.map((cells) => (cells[column]?.length ?? 0) + 3));
  return lines.map((cells) =>
    cells.map((cell, at) => (at < cells.length - 1 ? cell.padEnd(widthOf(at)) : cell)).join(''),
  );
}
