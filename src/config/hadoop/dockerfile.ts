/** The environment variables of the image that a Dockerfile builds. */
import { checkLimit } from '../../base/limits.js';

interface Variable {
  readonly value: string;
  readonly line: number;
}

type Variables = Map<string, Variable>;

interface Instruction {
  readonly keyword: string;
  /** Each word with its quotes, and the line on which it begins. */
  readonly words: readonly Variable[];
}

const WORD = /(?:\\.|"(?:\\.|[^"\\])*"|'[^']*'|[^\s\\"'])+/g;
const REFERENCE = /\\(.)|\$(?:\{(\w+)(?::?-([^}]{0,1000}))?\}|(\w+))/g;

/** Those of the last stage. A reference to a variable of the base image stays as it is written. */
export function dockerfileVariables(text: string, file: string): ReadonlyMap<string, Variable> {
  const stages = new Map<string, Variables>();
  const buildArguments: Variables = new Map();
  let environment: Variables = new Map();
  let substituted = 0;
  const lookUp = (name: string): string | undefined => {
    const value = (environment.get(name) ?? buildArguments.get(name))?.value;
    substituted += value?.length ?? 0;
    checkLimit('fileBytes', substituted, `${file} with its variables substituted`);
    return value;
  };
  for (const { keyword, words } of instructionsIn(text)) {
    if (keyword === 'FROM') {
      const [base = '', , name] = words
        .map(({ value }) => value.toLowerCase())
        .filter((word) => !word.startsWith('--'));
      environment = new Map(stages.get(base));
      if (name !== undefined) stages.set(name, environment);
    } else if (keyword === 'ENV' || keyword === 'ARG') {
      // All values of one instruction see the variables from before it.
      const assigned = assignmentsIn(words).map(([name, { value, line }]) => ({
        name,
        line,
        value: evaluated(value, lookUp),
      }));
      for (const { name, ...variable } of assigned)
        (keyword === 'ENV' ? environment : buildArguments).set(name, variable);
    }
  }
  return environment;
}

function instructionsIn(text: string): readonly Instruction[] {
  const found: Instruction[] = [];
  let joined = '';
  let starts: { readonly offset: number; readonly line: number }[] = [];
  for (const [index, content] of text.split('\n').entries()) {
    if (/^\s*(#|$)/.test(content)) continue;
    starts.push({ offset: joined.length, line: index + 1 });
    joined += content.trimEnd().replace(/\\$/, '');
    if (content.trimEnd().endsWith('\\')) continue;
    let at = 0;
    const [first, ...words] = [...joined.matchAll(WORD)].map((match): Variable => {
      while ((starts[at + 1]?.offset ?? Infinity) <= match.index) at++;
      return { value: match[0], line: starts[at]?.line ?? 0 };
    });
    found.push({ keyword: first?.value.toUpperCase() ?? '', words });
    [joined, starts] = ['', []];
  }
  return found;
}

/** `A=1 B=2`, or the older `A 1`. */
function assignmentsIn(words: readonly Variable[]): readonly (readonly [string, Variable])[] {
  const [first, ...rest] = words;
  if (first !== undefined && !first.value.includes('=') && rest.length > 0)
    return [[first.value, { value: rest.map(({ value }) => value).join(' '), line: first.line }]];
  return words.flatMap(({ value, line }) => {
    const at = value.indexOf('=');
    return at < 0 ? [] : [[value.slice(0, at).replace(/["']/g, ''), { value: value.slice(at + 1), line }] as const];
  });
}

function evaluated(word: string, lookUp: (name: string) => string | undefined): string {
  const expanded = (text: string): string =>
    text.replace(
      REFERENCE,
      (whole, escaped?: string, braced?: string, fallback?: string, bare?: string) =>
        escaped ?? lookUp(braced ?? bare ?? '') ?? fallback ?? whole,
    );
  return word.replace(
    /'([^']*)'|"((?:\\.|[^"\\])*)"|(?:\\.|[^"'\\])+/g,
    (whole, literal?: string, quoted?: string) => literal ?? expanded(quoted ?? whole),
  );
}
