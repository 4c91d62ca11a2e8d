import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { LabError } from '../../src/base/errors.js';
import { print, printJson, report, table, withEscapedOutput, writeOut } from '../../src/tools/shared/terminal.js';
import { halab, saidBy } from '../tools/said.js';

const RAW = 'a\u001b]0;title\u0007\u009b\rb';
const ESCAPED = 'a\\u001b]0;title\\u0007\\u009b\\rb';

const original = [process.stdout.isTTY, process.stderr.isTTY] as const;
afterEach(() => {
  [process.stdout.isTTY, process.stderr.isTTY] = original;
});

async function output(): Promise<void> {
  print(RAW);
  report(new LabError('BAD_CONFIG', RAW));
}

test.each([
  [true, true],
  [false, true],
  [false, false],
])('each stream is escaped if it is a terminal (stdout: %s, stderr: %s)', async (out, err) => {
  [process.stdout.isTTY, process.stderr.isTTY] = [out, err];
  expect(await saidBy(output)).toMatchObject({
    out: `${out ? ESCAPED : RAW}\n`,
    err: `halab: ${err ? ESCAPED : RAW}\n`,
  });
});

test('bytes reach a terminal unchanged', async () => {
  process.stdout.isTTY = true;
  expect((await saidBy(async () => void writeOut(Buffer.from(RAW)))).out).toBe(RAW);
});

test('withEscapedOutput escapes pipes while its command runs, and JSON keeps its value', async () => {
  [process.stdout.isTTY, process.stderr.isTTY] = [false, false];
  expect(await saidBy(() => withEscapedOutput(output))).toMatchObject({
    out: `${ESCAPED}\n`,
    err: `halab: ${ESCAPED}\n`,
  });
  const { out } = await saidBy(() => withEscapedOutput(async () => printJson(RAW)));
  expect([out, JSON.parse(out)]).toEqual([`"${ESCAPED}"\n`, RAW]);
  expect((await saidBy(output)).out).toBe(`${RAW}\n`);
});

test('a table cell cannot add a row or shift a column', () => {
  expect(
    table([
      ['a\nb', 'c'],
      ['d', 'e'],
    ]),
  ).toBe('a\\nb  c\nd     e');
});

test("halab's own commands escape a drill's text even in a pipe", async () => {
  [process.stdout.isTTY, process.stderr.isTTY] = [false, false];
  const file = join(mkdtempSync(join(tmpdir(), 'halab-text-')), 'd.yaml');
  const steps = 'steps: [{wait: 1s}]\nexpect: [{outage: {atMost: 60s}}]';
  writeFileSync(file, `drill: d\ntitle: t\nlesson: ${JSON.stringify(RAW)}\n${steps}\n`);
  expect((await halab('drill', 'show', file)).out).toContain(`\n${ESCAPED}\n`);
});
