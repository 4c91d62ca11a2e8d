/** The file of `hdfs ec -addPolicies`, with the cases of Hadoop's TestECPolicyLoader and the fields of ECSchema. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { loadPolicies } from '../../src/tools/hadoop/admin/ec-policy-file.js';

const work = mkdtempSync(join(tmpdir(), 'halab-ec-'));
afterAll(() => rmSync(work, { recursive: true, force: true }));

const schema = (id: string, codec: string, more = ''): string =>
  `<schema id="${id}"><codec>${codec}</codec><k>12</k><m>4</m>${more}</schema>`;
const policy = (id: string, cellSize: string): string =>
  `<policy><schema>${id}</schema><cellsize>${cellSize}</cellsize></policy>`;

function load(schemas: string, policies: string, version = '1'): unknown {
  const path = join(work, 'policies.xml');
  const lists = `<schemas>${schemas}</schemas><policies>${policies}</policies>`;
  writeFileSync(path, `<configuration><layoutversion>${version}</layoutversion>${lists}</configuration>`);
  return loadPolicies(path);
}

test('codecs with all their options, and cells; the same policy once', () => {
  const schemas = schema('a', 'rs') + schema('b', 'xor', '<speed>high</speed>');
  expect(load(schemas, policy('a', '131072') + policy('b', '1024') + policy('a', '131072'))).toEqual([
    {
      id: 0,
      name: 'RS-12-4-128k',
      schema: { codecName: 'rs', dataUnits: 12, parityUnits: 4, options: [] },
      cellSize: 131072,
    },
    {
      id: 0,
      name: 'XOR-12-4-1k',
      schema: { codecName: 'xor', dataUnits: 12, parityUnits: 4, options: [{ key: 'speed', value: 'high' }] },
      cellSize: 1024,
    },
  ]);
});

test.each([
  [schema('a', 'rs', '<option></option>'), policy('a', '1024'), 'Value of <option> is null'],
  [schema('a', 'rs') + schema('b', 'rs'), policy('a', '1024'), /^Repetitive schemas in .* file: b$/],
  [schema('a', 'rs'), policy('a', 'free'), 'Bad EC policy cellsize value free is found. It should be an integer'],
  [schema('a', 'rs'), policy('a', '-1025'), /^Bad policy is found in/],
  [schema('a', 'rs'), policy('c', '1024'), /^Bad policy is found in/],
  [schema('a', 'rs'), policy('a', '1025'), 'cellSize must be 1024 aligned'],
  ['<schema id="a"><codec>rs</codec><k>0</k><m>4</m></schema>', '', 'Bad option value 0 found for numDataUnits'],
  [schema('a', 'rs'), '<police/>', /^Bad element in .* file: police$/],
])('%s %s: %s', (schemas, policies, message) => {
  expect(() => load(schemas, policies)).toThrow(message);
});

test('another layout, or a path that Hadoop takes for no file', () => {
  expect(() => load('', '', '3')).toThrow('The parse failed because of bad layoutversion value');
  expect(() => loadPolicies('policies.xml')).toThrow('Failed to load EC policy file: policies.xml');
  expect(loadPolicies(join(work, 'absent.xml'))).toEqual([]);
});
