/** The catalogue covers every id of `check`, `predict` and `explain`, has nothing unused, and is the only advice. */
import { expect, test } from 'vitest';
import { FORMATTED_SIDE_ADVICE } from '../../src/base/runbooks.js';
import { CATALOGUE, conditionOf } from '../../src/conditions/catalogue.js';
import { CAUSE_CONDITIONS, conditionRefOf, VARIANT_CONDITIONS } from '../../src/logs/problems/advice.js';
import { KNOWN_PROBLEMS } from '../../src/logs/problems/table.js';
import { OBSTACLES } from '../../src/explain/rules/obstacles.js';
import { TRIGGERS } from '../../src/explain/rules/triggers.js';
import { RULES } from '../../src/predict/findings.js';
import { slowActivation } from '../../src/predict/rules/health.js';
import { CONDITIONS } from '../../src/readiness/conditions.js';
import { src } from '../tidy/sources.js';

const refs = Object.entries(CATALOGUE).flatMap(([id, { variants = {} }]) => [
  id,
  ...Object.keys(variants).map((variant) => `${id}/${variant}`),
]);
const ANY_VALUE = new Proxy({}, { get: () => 'X' });
const conditions = refs.map((ref) => conditionOf(ref, ANY_VALUE));
const commandSources = src.filter(({ path }) => /^src\/(readiness|predict|explain|bugs)\//.test(path));

const explainRules = [
  ...[...TRIGGERS, ...OBSTACLES]
    .filter(({ name }) => name !== 'cannot-tell')
    .map((rule) => ({ ...rule, cause: rule.name })),
  ...KNOWN_PROBLEMS,
];
const MAPPED = {
  check: Object.values(CONDITIONS),
  predict: [...RULES, slowActivation({ growth: [] })].map(({ condition }) => condition),
  explain: [
    ...Object.values(CAUSE_CONDITIONS),
    ...explainRules.map(({ cause, variant, condition }) => condition ?? conditionRefOf(cause, variant)),
  ],
};

test.each(Object.entries(MAPPED))('every id of %s maps to a condition', (_, mapped) => {
  expect(mapped.filter((ref) => !refs.includes(ref))).toEqual([]);
});

test('the conditions of check and explain need no values', () => {
  for (const ref of [...MAPPED.check, ...MAPPED.explain])
    expect(JSON.stringify(conditionOf(ref))).not.toMatch(/\{\w+\}/);
  expect(() => conditionOf('deprecated-key')).toThrow('no value for {meant}');
});

test('a role is named, or else described', () => {
  const consequence = (values) => conditionOf('safe-mode', values).consequence;
  expect(consequence({ namenode: '$&' })).toMatch(/^\$& can accept no writes/);
  expect(consequence({})).toMatch(/^The NameNode can accept no writes/);
});

test('no condition or variant is unused', () => {
  // Besides the tables, a rule can choose a condition from its evidence.
  const isChosen = (ref) =>
    commandSources.some(({ text }) =>
      new RegExp(`(advise\\(|[?:,(=]\\s+)'${ref}'(?!:)`).test(text.replace(/\b(id|name|cause): '.*?'/g, '')),
    );
  const mapped = Object.values(MAPPED).flat();
  expect(refs.filter((ref) => !mapped.includes(ref) && !isChosen(ref))).toEqual([]);
});

test('explain maps only variants that its rules have', () => {
  const variants = explainRules.map(({ cause, variant }) => `${cause}/${variant}`);
  expect(Object.keys(VARIANT_CONDITIONS).filter((each) => !variants.includes(each))).toEqual([]);
});

test('no id is defined twice, and no two conditions share a name', () => {
  const defined = src
    .filter(({ path }) => path.startsWith('src/conditions/'))
    .flatMap(({ text }) => [...text.matchAll(/^ {2}'?([\w-]+)'?: \{\n {4}name:/gm)].map(([, id]) => id));
  expect(defined.sort()).toEqual(Object.keys(CATALOGUE).sort());
  expect(new Set(Object.values(CATALOGUE).map(({ name }) => name)).size).toBe(defined.length);
});

test('the commands have no remedies of their own', () => {
  const withAdvice = commandSources.filter(({ text }) => /base\/runbooks\.js|\bremedies: \[\s*['"`]/.test(text));
  const rules = commandSources.filter(({ path, text }) => path.includes('predict/rules/') && /\bremedy:/.test(text));
  expect([...withAdvice, ...rules].map(({ path }) => path)).toEqual([]);
});

const READ_ONLY = [
  /^halab (?:runbook [\w-]+|predict|check --cluster|drill run [\w-]+|bugs \w+)$/,
  /^hdfs (?:getconf .*|haadmin -(?:getAllServiceState|checkHealth ID)|dfsadmin -(?:report|listOpenFiles))$/,
  /^hdfs (?:groups USER|fsck PATH -files -blocks -locations|dfs -getfacl PATH)$/,
  /^(?:hadoop (?:version|checknative -a)|java -version|echo srvr \| nc HOST 2181)$/,
  /^(?:getent hosts.*|ip address|ss -[ltnp]+|ps -p PID|namei -l PATH|xmllint --noout FILE|free -m)$/,
];

test("no command in a remedy changes the user's cluster", () => {
  const remedies = conditions.flatMap((each) => each.remedies).join(' ');
  const commands = [...remedies.matchAll(/`([^`]*)`/g)].map(([, command]) => command);
  expect(commands.filter((command) => !READ_ONLY.some((form) => form.test(command)))).toEqual([]);
  expect(remedies.replace(/`[^`]*`/g, '')).not.toMatch(/\b(hdfs|haadmin|dfsadmin|rm|mv) [-/a-z]/);
});

test('a name directory is restored only after the block pools have shown which side was formatted', () => {
  const erasing = conditions.filter(({ remedies }) => remedies.join().includes('restore-formatted'));
  expect(erasing.length).toBeGreaterThan(0);
  for (const { remedies } of erasing) expect(remedies).toEqual(expect.arrayContaining(FORMATTED_SIDE_ADVICE));
});

test('advice for fencing that does nothing distinguishes JournalNodes from a shared directory', () => {
  const remedies = conditions.flatMap((each) => each.remedies).filter((text) => /bin\/true|unblock-fencing/.test(text));
  expect(remedies.length).toBeGreaterThan(0);
  expect(remedies.filter((text) => !text.includes('JournalNodes'))).toEqual([]);
});
