/** Describes a release's interface as flat lists of strings, so that a removal is a missing element. */
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { timesOf } from './times.mjs';

/** Runs a line in bash with the release at `root` on the PATH. All its state stays below `cwd`. */
export function runLine(root, cwd, line) {
  const inherited = Object.entries(process.env).filter(([name]) => !/^(HALAB|HADOOP)_/.test(name));
  const env = {
    ...Object.fromEntries(inherited),
    PATH: [join(root, 'lab/bin'), process.env.PATH].join(delimiter),
    XDG_STATE_HOME: join(cwd, 'state'),
  };
  return new Promise((resolve) => {
    const args = ['--norc', '-o', 'pipefail', '-c', line];
    const child = execFile('bash', args, { cwd, env, maxBuffer: 2 ** 26 }, (error, out, err) =>
      resolve({ code: error?.code ?? (error === null ? 0 : 128), out, err }),
    );
    child.stdin.end();
  });
}

/**
 * Runs a group of calls.mjs in `cwd`, and yields each line's result. The directory gets the release's configs/, the
 * release as the package `halab`, api-program.mjs, and logs of a failover on Apache Hadoop.
 */
export async function* runLines(root, cwd, lines) {
  cpSync(join(root, 'configs'), join(cwd, 'configs'), { recursive: true });
  cpSync(new URL('../explain/fixtures/namenode-died/logs', import.meta.url), join(cwd, 'logs'), { recursive: true });
  cpSync(new URL('api-program.mjs', import.meta.url), join(cwd, 'api-program.mjs'));
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(root, join(cwd, 'node_modules/halab'));
  const run = (line) => runLine(root, cwd, line);
  const firstMs = Date.now();
  for (const line of lines) {
    const startMs = Date.now();
    const { code, out, err } = await run(line);
    const call = { out, cwd, run, firstMs, startMs, endMs: Date.now() };
    const { meanings = [], wrong = [] } = code === 0 ? await timesOf(line, call) : {};
    const fields = line.includes('--json') ? fieldsOf(out) : [];
    const lists = { fields, tables: tablesOf(out), junit: junitNamesOf(out), metrics: metricsOf(out), times: meanings };
    yield { line, code, err, lists, wrongTimes: wrong };
  }
}

/** The entries of the sections of `--help` whose titles match, each on one line. */
function section(help, title) {
  const sections = help.matchAll(new RegExp(`^${title}:\\n((?: .*\\n?)*)`, 'gm'));
  const body = [...sections].map((match) => match[1]).join('');
  const entries = body.replace(/\n {3,}/g, ' ').split('\n');
  return entries.filter((entry) => entry.trim() !== '').map((entry) => entry.trim());
}

/** Every command, flag and listed choice: `net cut`, `up --wait <>`, `up --wait <> started`. */
export async function commandsOf(helpOf, words = []) {
  const help = await helpOf(words);
  const found = words.length === 0 ? [] : [words.join(' ')];
  for (const entry of section(help, 'Options')) {
    const [flags] = entry.split(/ {2}/);
    const choices = /\(choices: (.*?)(, default|\))/.exec(entry)?.[1].match(/[\w-]+/g) ?? [];
    for (const flag of flags.match(/(?<=^|\s)--?[\w-]+/g)) {
      const option = [...words, flag, ...(flags.includes('<') ? ['<>'] : [])].join(' ');
      found.push(option, ...choices.map((choice) => `${option} ${choice}`));
    }
  }
  const names = section(help, '(?:Commands|\\w.* commands)').map((entry) => entry.split(/[ |]/)[0]);
  for (const name of names) if (name !== 'help') found.push(...(await commandsOf(helpOf, [...words, name])));
  return found;
}

/** The programs that users call by their path, or that `halab shell` provides. */
export function programsOf(root) {
  const inFolder = (folder) => readdirSync(join(root, folder)).map((name) => `${folder}/${name}`);
  return [
    ...inFolder('lab/bin'),
    ...inFolder('lab/hosts-bin'),
    ...inFolder('lab').filter((path) => path.endsWith('.sh')),
  ];
}

/** The names of the types that a declaration file exports. */
export function typeNamesOf(file) {
  const text = readFileSync(file, 'utf8');
  const all = (pattern) => [...text.matchAll(pattern)].map((match) => match[1]);
  return [
    ...all(/^export (?:interface|type) (\w+)/gm),
    ...all(/^export type \* from '(.*)\.js'/gm).flatMap((path) => typeNamesOf(join(dirname(file), `${path}.d.ts`))),
    ...all(/^export type \{(.*?)\}/gm).flatMap((list) => list.match(/\w+(?=,|\s*$)/g)),
    ...all(/^export \{(.*?)\}/gm).flatMap((list) => list.match(/(?<=type )\w+/g) ?? []),
  ];
}

/** The keywords of the drill schema, each with the keywords that enclose it: `steps net cut oneWay`. */
export function keywordsOf(schema) {
  const found = new Set();
  const visit = (node, path, references) => {
    if (typeof node !== 'object' || node === null) return;
    if (typeof node.$ref === 'string' && !references.includes(node.$ref)) {
      const target = node.$ref
        .split('/')
        .slice(1)
        .reduce((parent, key) => parent[key], schema);
      visit(target, path, [...references, node.$ref]);
    }
    for (const value of node.enum ?? ('const' in node ? [node.const] : []))
      found.add([...path, `= ${value}`].join(' '));
    for (const [name, child] of Object.entries(node.properties ?? {})) {
      found.add([...path, name].join(' '));
      visit(child, [...path, name], references);
    }
    const alternatives = [...(node.oneOf ?? []), ...(node.anyOf ?? []), ...(node.allOf ?? [])];
    for (const child of [node.items, node.additionalProperties, ...alternatives]) visit(child, path, references);
  };
  visit(schema, [], []);
  return [...found];
}

/**
 * The ids of findings and runbooks: `check no-active`. `load` imports a module by its path below dist/. The
 * causes of `explain` are exported types, which types.test.ts compares.
 */
export async function idsOf(load) {
  const { FINDING_IDS } = await load('readiness/readiness.js');
  const { RULES } = await load('predict/findings.js');
  const { slowActivation } = await load('predict/rules/health.js');
  // Older releases have no catalogue.
  const { CATALOGUE = {} } = await load('conditions/catalogue.js').catch(() => ({}));
  const { RUNBOOK_IDS } = await load('runbook/file.js');
  const { bugIds = () => [] } = await load('bugs/catalogue.js').catch(() => ({}));
  return [
    ...bugIds().map((id) => `bug ${id}`),
    ...FINDING_IDS.map((id) => `check ${id}`),
    ...new Set([...RULES, slowActivation({ growth: [] })].map(({ id }) => `predict ${id}`)),
    ...Object.keys(CATALOGUE).map((id) => `condition ${id}`),
    ...RUNBOOK_IDS.map((id) => `runbook ${id}`),
  ];
}

/** Fields whose keys are data, not names: the counts of events in a simulated run, and a runbook's hosts. */
const MAPS = ['seen', 'valuesByHost'];
/** Lists that may be empty by chance: a delay is listed only if it lasted 1 ms. types.test.ts covers their items. */
const CHANCE_LISTS = ['delays'];

/** The path and type of every field in a JSON text, or in lines of JSON: `.hosts[].roles[].pid number`. */
export function fieldsOf(text) {
  const found = new Set();
  const visit = (value, path) => {
    if (value === null) return;
    if (path !== '') found.add(`${path} ${Array.isArray(value) ? 'array' : typeof value}`);
    const name = path.split('.').at(-1);
    if (Array.isArray(value)) for (const item of CHANCE_LISTS.includes(name) ? [] : value) visit(item, `${path}[]`);
    else if (typeof value === 'object' && !MAPS.includes(name))
      for (const [key, child] of Object.entries(value)) visit(child, `${path}.${key}`);
  };
  for (const document of text.split(/\n(?=[{[])/)) if (document.trim() !== '') visit(JSON.parse(document), '');
  return [...found];
}

/** The position of every column in text and Markdown tables: `RUN > DRILL > MODE`. Columns may be appended. */
export function tablesOf(text) {
  const lines = text.split('\n');
  const headings = lines.flatMap((line, index) => {
    if (/^\|[ :|-]+\|$/.test(lines[index + 1] ?? '')) return [line.split('|').slice(1, -1)];
    const cells = line.trim().split(/ {2,}/);
    return cells.length > 1 && cells.slice(1).every((cell) => /^[A-Z][A-Z\d/ -]+$/.test(cell)) ? [cells] : [];
  });
  const columns = headings.flatMap((cells) =>
    cells.map((_, index) =>
      cells
        .slice(0, index + 1)
        .map((cell) => cell.trim())
        .join(' > '),
    ),
  );
  return [...new Set(columns)];
}

/** The suites, cases and properties of a JUnit report: `testcase name=kill-active`. */
export function junitNamesOf(text) {
  const names = [...text.matchAll(/<(testsuites?|testcase|property) [^>]*>/g)].flatMap(([tag, element]) =>
    [...tag.matchAll(/ (name|classname)="([^"]*)"/g)].map(([, key, value]) => `${element} ${key}=${value}`),
  );
  return [...new Set(names)];
}

/** Prometheus's metrics, and each of their labels: `halab_role_up`, `halab_role_up kind`. */
export function metricsOf(text) {
  const names = [...text.matchAll(/^(halab_\w+)\{(.*)\} \S+$/gm)].flatMap(([, metric, labels]) => [
    metric,
    ...[...labels.matchAll(/(\w+)="(?:[^"\\]|\\.)*"/g)].map(([, label]) => `${metric} ${label}`),
  ]);
  return [...new Set(names)];
}
