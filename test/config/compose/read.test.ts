import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { defaultFiles } from '../../../src/config/compose/find.js';
import { storedProject } from '../../../src/config/compose/project.js';
import { readCompose } from './strict.js';
import { ENV, generateProject, halabFacts, RECORDED } from './generated.js';

const root = mkdtempSync(join(tmpdir(), 'halab-compose-'));
afterAll(() => rmSync(root, { recursive: true }));

function read(text) {
  writeFileSync(join(root, 'compose.yaml'), text);
  return readCompose([join(root, 'compose.yaml')], {});
}

// test/bench/compose-config.bench.ts records these.
test('generated projects have the names and variables that docker-compose config gave them', () => {
  for (const [seed, line] of readFileSync(RECORDED, 'utf8').trim().split('\n').entries())
    expect(halabFacts(generateProject(root, seed)), `seed ${seed}`).toEqual(JSON.parse(line));
});

test('a variable has the line that sets it', () => {
  const variables = Array.from({ length: 10 }, (_, seed) => defaultFiles(generateProject(root, seed), ENV))
    .flatMap((files) => readCompose(files, ENV).services)
    .flatMap(({ environment }) => [...environment]);
  expect(variables).not.toEqual([]);
  for (const [name, { file, line }] of variables)
    expect(readFileSync(file, 'utf8').split('\n')[line - 1], `${file}: line ${line}`).toContain(name);
});

test.for([
  ['hostname: a: b', 'Nested mappings'],
  ['hostname: [a]', 'expected a single value'],
  ['hostname: *nothing', 'the alias *nothing has no anchor'],
  ['hostname: %{HOST:?}', 'the variable HOST is not set'],
  ['hostname: %{HOST', 'invalid variable'],
  ['container_name: ../a', '"../a" is not a valid name'],
  ['ports: [http]', '"http" is not a port'],
  ['scale: many', 'the number of replicas'],
  ['scale: 100000', ''],
  ['extends: other', 'extends: there is no service other'],
  ['extends: nn', ''],
  ['extends: {file: missing.yaml, service: a}', ''],
])('an error has its line: %s', ([line, problem]) => {
  expect(() => read(`services:\n  nn:\n    ${line.replace('%', '$')}\n`)).toThrow(`compose.yaml: line 3: ${problem}`);
});

const stored = (text) => storedProject(read(text), new Set(['nn']));

const CLEAN = 'services:\n  nn:\n    hostname: master\n';

test.for([
  ['a byte order mark and CRLF', `\ufeff${CLEAN.replaceAll('\n', '\r\n')}`],
  ['UTF-16', Buffer.from(`\ufeff${CLEAN}`, 'utf16le')],
  ['a comment in Latin-1', Buffer.from(`# café\n${CLEAN}`, 'latin1')],
  ['no-break spaces', CLEAN.replace(/^ +/gm, (spaces) => '\u00a0'.repeat(spaces.length))],
])('a file with %s is read like a clean one', ([, text]) => expect(stored(text)).toEqual(stored(CLEAN)));

test('secrets are neither needed nor kept', () =>
  expect(stored(`${CLEAN}    environment: [A=hunter2, "B=\${PASSWORD:?}"]\n`)).toEqual(
    stored(`${CLEAN}    environment: [A=, B=]\n`),
  ));

test.for([
  ['a: {command: /opt/hadoop/bin/hdfs datanode}', 'datanode'],
  ['a: {command: [datanode]}', 'datanode'],
  ['a: {entrypoint: /start-datanode.sh}', 'datanode'],
  ['a: {environment: {HA_ROLE: datanode}}', 'datanode'],
  ['a: {image: bde2020/hadoop-datanode}', 'datanode'],
  ['hadoop-dn2: {}', 'datanode'],
  ['zkfc1: {}', 'zkfc'],
  ['a: {command: hdfs zkfc}', 'zkfc'],
  ['dns: {}', undefined],
  ['a: {command: hdfs zkfc -formatZK}', undefined],
  ['a: {command: wait-for.sh datanode:9864}', undefined],
  ['a: {environment: [SERVICE_PRECONDITION=datanode:9864]}', undefined],
  ['a: {image: bde2020/hadoop-datanode, command: sleep infinity}', undefined],
  ['datanode-exporter: {}', undefined],
])('%s runs %s', ([service, runs]) => expect(read(`services:\n  ${service}`).services[0].runs).toBe(runs));
