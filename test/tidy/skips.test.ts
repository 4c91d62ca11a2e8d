/** A test that cannot run must be reported as skipped, so that CI can compare it with .ci/expected-skips.json. */
import { parseAst } from 'rolldown/parseAst';
import { expect, test } from 'vitest';
import { tests } from './sources.js';

const childrenOf = (node) => Object.values(node).flatMap((value) => [value].flat().filter((child) => child?.type));
const isFunction = ({ type }) => type.includes('Function');

/** Returns `test` for `test(...)`, `test.each(...)(...)` and the like. */
const calleeOf = (node) =>
  node.type === 'Identifier' ? node.name : (node.callee ?? node.object) && calleeOf(node.callee ?? node.object);
const calls = (node, ...names) => node.type === 'CallExpression' && names.includes(calleeOf(node));
const contains = (node, matches) => matches(node) || childrenOf(node).some((child) => contains(child, matches));

/** The nodes of a function's own body, without those of nested functions. */
const ownNodes = (node) => childrenOf(node).flatMap((child) => (isFunction(child) ? [] : [child, ...ownNodes(child)]));

/** Finds tests that are defined under an `if`, and tests that can return before their first assertion. */
function silentSkips(text) {
  const found = [];
  const isDefinition = (node) => calls(node, 'test', 'it', 'describe');
  const visit = (node) => {
    if (node.type === 'IfStatement' && contains(node, isDefinition)) found.push(node);
    if (isDefinition(node))
      for (const body of node.arguments.filter(isFunction)) {
        const first = ownNodes(body).find(
          (each) => calls(each, 'expect') || (each.type === 'ReturnStatement' && each.argument === null),
        );
        // A search that ends in expect.fail() returns when it succeeds.
        const isSearch = ownNodes(body).some(
          ({ object, property }) => object?.name === 'expect' && property.name === 'fail',
        );
        if (first?.type === 'ReturnStatement' && !isSearch) found.push(first);
      }
    childrenOf(node).forEach(visit);
  };
  visit(parseAst(text, { lang: 'ts' }));
  return found.map(({ start }) => text.slice(0, start).split('\n').length);
}

test('the scan finds both kinds of silent skip', () => {
  const lines = [
    "test.each([1])('a', () => { if (missing) return; expect(1).toBe(1); });",
    "if (present) test('b', () => {});",
    "test('c', () => { on(() => { return; }); expect(1).toBe(1); if (done) return; });",
  ];
  expect(silentSkips(lines.join('\n'))).toEqual([1, 2]);
});

test('no test drops out silently', () => {
  const files = tests.filter(({ path, text }) => path.endsWith('.test.ts') && /\bif \(/.test(text));
  expect(files.flatMap(({ path, text }) => silentSkips(text).map((line) => `${path}:${line}`))).toEqual([]);
});
