/** A file in a Kubernetes manifest is found wherever the manifest is, and read as it would be from disk. */
import { mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { writeClusterFiles } from '../../src/cluster/cluster-files.js';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { readHadoop } from '../../src/cluster/plan/hadoop-conf.js';
import { filesOf, type Files } from '../../src/config/files.js';
import { readPropertyFile } from '../../src/config/hadoop/xml.js';
import { embeddedFiles } from '../../src/config/manifest-file.js';
import { filesAround } from '../../src/config/manifests.js';
import { lenientTextIn } from '../../src/config/text-file.js';
import { readZooFile } from '../../src/config/zoo.js';
import { readSubject } from '../../src/predict/subject.js';
import { isExtended } from '../extent.js';
import { directoryWith, site } from '../predict/files.js';

const configMap = (data: object, more = {}) => ({ apiVersion: 'v1', kind: 'ConfigMap', data, ...more });
const yaml = (data: object) => stringify(configMap(data));
const json = (value: object) => JSON.stringify(value, null, 4);

function directoryOf(files: Record<string, string | Buffer>): string {
  const dir = mkdtempSync(join(tmpdir(), 'manifests-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), text);
  }
  return dir;
}

describe('an embedded file equals the same text on disk', () => {
  const STYLES = ['BLOCK_LITERAL', 'BLOCK_FOLDED', 'QUOTE_DOUBLE', 'QUOTE_SINGLE', 'PLAIN', 'json', 'alias'] as const;
  const layouts = fc.record({
    style: fc.constantFrom(...STYLES),
    lineWidth: fc.constantFrom(0, 30, 80),
    indent: fc.constantFrom(2, 4),
    before: fc.constantFrom('', '\ufeff', '# Source: a.yaml\n---\n', 'kind: Service\n{{ broken\n---\n'),
    eol: fc.constantFrom('\n', '\r\n'),
  });

  function manifestOf(name: string, text: string, { style, lineWidth, indent, before, eol }): string {
    const options = { defaultKeyType: 'PLAIN', lineWidth, indent } as const;
    const body =
      style === 'json'
        ? json(configMap({ [name]: text }))
        : style === 'alias'
          ? `${stringify({ x: text }, options).replace('x: ', 'x: &file ')}kind: ConfigMap\ndata:\n  ${name}: *file\n`
          : stringify(configMap({ [name]: text }), { ...options, defaultStringType: style });
    return (before + body).replaceAll('\n', eol);
  }

  const word = fc.constantFrom('a', 'two words', "it's", '"q"', '\\\\', '#', ': ', '\t', '  ', 'é', '中', '😀', '---');
  const value = fc.array(word, { maxLength: 20 }).map((words) => words.join(' '));
  /** Leading spaces need an indentation indicator, and the number of final line breaks selects the chomping. */
  const textOf = (lines: fc.Arbitrary<string[]>) =>
    fc
      .record({
        lines,
        start: fc.constantFrom('', '', '\ufeff', '  ', '\n'),
        eol: fc.constantFrom('\n', '\n', '\r\n', '\n\n', '\n  '),
        end: fc.constantFrom('', '\n', '\n\n\n'),
      })
      .map(({ lines, start, eol, end }) => start + lines.join(eol) + end);
  const values = fc.array(value, { minLength: 1, maxLength: 4 });
  const xml = fc
    .tuple(fc.constantFrom([], ['<?xml version="1.0"?>']), values, fc.constantFrom(' ', '\n'))
    .map(([head, all, gap]) => [
      ...head,
      '<configuration>',
      all.map((each, n) => `<property><name>key${n}</name><value>${each}</value></property>`).join(gap),
      '</configuration>',
    ]);
  const zoo = values.map((all) => ['# a comment', 'dataDir=/d', ...all.map((each, n) => `key${n}=${each}`)]);
  const READERS = {
    'hdfs-site.xml': [xml, (files: Files, file: string) => readPropertyFile(files, file)],
    'zoo.cfg': [zoo, (files: Files, file: string) => [...readZooFile(file, {}, files).properties.values()]],
  } as const;

  test.each(Object.keys(READERS))('%s, and each setting has its line in the manifest', async (name) => {
    const [lines, read] = READERS[name];
    const outcome = (files: Files) => {
      try {
        return read(files, '/m').map(({ line: _, ...rest }) => rest);
      } catch (error) {
        return error.message.replace(/line \d+/, '');
      }
    };
    let located = 0;
    const property = fc.property(textOf(lines), layouts, (text, layout) => {
      // The library's writer has the wrong indentation indicator for four spaces.
      fc.pre(layout.indent === 2 || !/^\s/.test(text));
      const manifest = lenientTextIn(Buffer.from(manifestOf(name, text, layout)));
      const [embedded] = embeddedFiles(manifest, '/m');
      const files = filesAround(embedded);
      expect(files.read('/m').toString()).toBe(text);
      const found = outcome(files);
      expect(found).toEqual(outcome(filesOf({ '/m': text })));
      for (const { name, key = name, line } of typeof found === 'string' ? [] : read(files, '/m')) {
        if (!/^key\d$/.test(key)) continue;
        expect(manifest.split('\n')[line - 1]).toContain(key);
        located++;
      }
    });
    const numRuns = isExtended ? 100 : 40;
    await fc.assert(property, { seed: 65, numRuns: Number(process.env.MANIFEST_CASES ?? numRuns) });
    expect(located).toBeGreaterThan(numRuns);
  });

  // The values are those of the YAML 1.2 specification's rules, independent of the library's writer.
  test.each([
    ['>\n    a=1\n    2\n\n    b=3\n      4\n', 'a=1 2\nb=3\n  4\n'],
    ['|2-\n      a=1\n    b=2\n\n', '  a=1\nb=2'],
    ['!!str |+ # comment\n    a=1\n\n', 'a=1\n\n'],
    ['\n    "a=\\x41\\r\\n\\\n    b=\\U0001F600\\/"\n', 'a=A\r\nb=😀/'],
    ['a=1\n\n    b=2 # comment\n', 'a=1\nb=2'],
  ])('%j', (scalar, text) => {
    const [embedded] = embeddedFiles(`data:\n  zoo.cfg: ${scalar}`, '/m');
    expect(embedded.content().bytes.toString()).toBe(text);
  });
});

const HDFS = readFileSync(join(directoryWith(), 'hdfs-site.xml'), 'utf8');
const ZOO = readFileSync(join(directoryWith({ zoo: { tickTime: '777' } }), 'zoo.cfg'), 'utf8');
const CORE = site({ 'io.file.buffer.size': '8192' });
const ALL = { 'core-site.xml': CORE, 'hdfs-site.xml': HDFS, 'zoo.cfg': ZOO, workers: 'w1\n' };
const base64 = (bytes: Buffer | string) => Buffer.from(bytes).toString('base64');
const TEMPLATE = `{{- if .Values.on }}\n${yaml(ALL).replaceAll('ns1', '{{ .Values.id }}')}{{- end }}\n`;

async function summary(path: string) {
  const { draft, cluster, ensemble, warnings } = await draftPlan(path);
  return {
    nameservice: draft.nameservice,
    buffer: cluster.conf.get('io.file.buffer.size'),
    tickTime: ensemble.shared?.properties.get('tickTime')?.value,
    dataNodes: draft.hosts.filter(({ roles }) => roles.some(({ kind }) => kind === 'datanode')).map(({ name }) => name),
    warnings,
  };
}
const WHOLE = { nameservice: 'ns1', buffer: '8192', tickTime: '777', dataNodes: ['w1'], warnings: [] };

describe('where manifests are found', () => {
  const each = Object.entries(ALL).map(([name, text]) => configMap({ [name]: text }));

  test.each([
    ['cm', yaml(ALL)],
    ['list.json', json({ apiVersion: 'v1', items: each, kind: 'List' })],
    ['stream.txt', each.map((one) => `${JSON.stringify(one)}\n`).join('')],
    ['utf-16.json', Buffer.from(`\ufeff${json(configMap(ALL))}`, 'utf16le')],
  ])('the file %s', async (name, text) => {
    expect(await summary(join(directoryOf({ [name]: text }), name))).toEqual(WHOLE);
  });

  test("Helm's output beside its chart, among unrelated files, also for a drill and for a role", async () => {
    const other = yaml({ 'hdfs-site.xml': site({ 'dfs.nameservices': 'other' }) });
    const dir = directoryOf({
      'chart/Chart.yaml': 'name: hdfs\n',
      'chart/values.yaml': 'workers: auto\nhdfs-site.xml: /etc/hadoop/hdfs-site.xml\n',
      'chart/templates/valid-yaml.yaml': yaml(ALL).replaceAll('ns1', '{{ .Values.id }}'),
      'jinja/cm.yaml': TEMPLATE,
      'out/hdfs/templates/core.yaml': stringify(each[0]),
      'out/hdfs/charts/data/templates/namenode/cm.yml': `${stringify(each[1])}---\n${stringify(each[3])}`,
      'out/hdfs/charts/data/charts/zk/templates/cm.json': json(each[2]),
      'app/cm.yaml': yaml({ workers: 'auto' }),
      'app/broken.yaml': 'kind: Pod\n  workers: x: [\n',
      'app/large.json': `{"kind": "Report", "workers": "a b", "x": "${'x'.repeat(4 << 20)}"}`,
      'node_modules/x/cm.yaml': other,
      '.git/cm.yaml': other,
    });
    symlinkSync(dir, join(dir, 'loop'));
    symlinkSync('nowhere', join(dir, 'dangling.yaml'));
    expect(await summary(dir)).toEqual(WHOLE);
    const topology = { kind: 'named', name: dir } as const;
    const source = { name: 'd', file: dir, topology, overrides: { hadoop: [], zoo: [], unset: [] } };
    expect(await summary(writeClusterFiles({ ...source, profile: 'production' }, directoryOf({})))).toEqual(WHOLE);
  });

  test('roles get site files, and those of a lab from 0.5.0 can still read its directory', async () => {
    const dir = directoryOf({ 'cm.yaml': yaml(ALL), 'staging/cm.yaml': yaml(ALL).replaceAll('ns1', 'ns2') });
    expect((await draftPlan(dir)).draft).toMatchObject({ hadoopDir: dir, hasCopies: true });
    expect((await readHadoop(dir, { profile: 'production', inLab: true })).get('dfs.nameservices')).toBe('ns1');
    writeFileSync(join(dir, 'hadoop-env.sh'), '');
    expect((await draftPlan(dir)).draft.hasCopies).toBeUndefined();
  });

  test('a Secret, binaryData, an included entry and variables in JSON', async () => {
    const include =
      '<configuration xmlns:xi="http://www.w3.org/2001/XInclude"><xi:include href="ha.xml"/></configuration>';
    const items = [
      configMap(
        { 'hdfs-site.xml': base64(include), 'ha.xml': base64(Buffer.from(`\ufeff${HDFS}`, 'utf16le')) },
        { kind: 'Secret' },
      ),
      configMap({ CORE_CONF_io_file_buffer_size: '8192', workers: 'w1\n' }, { binaryData: { 'zoo.cfg': base64(ZOO) } }),
    ];
    expect(await summary(directoryOf({ 'all.json': json({ kind: 'List', items }) }))).toEqual(WHOLE);
  });

  test('manifests below site files on disk are not read', async () => {
    const dir = directoryOf({ 'hdfs-site.xml': HDFS, 'examples/cm.yaml': yaml(ALL) });
    expect(await summary(dir)).toMatchObject({ tickTime: '2000', dataNodes: expect.not.arrayContaining(['w1']) });
  });
});

describe('errors', () => {
  const head = 'kind: Service\n---\nkind: ConfigMap\ndata:\n';
  test.each([
    [`${head}  hdfs-site.xml: >\n    <configuration>\n    <property>\n    a & b</property>\n`, /line 8: an & that/],
    [
      `${head}  hdfs-site.xml: "<configuration>\\n\\n\\n\\\n    <a>&x;</a></configuration>"\n`,
      /line 6: the entity &<redacted>; is not declared/,
    ],
    [`${head}  hdfs-site.xml: |\n    <configuration/>\n   x: y\n`, /line 7: /],
    [`${head}  hdfs-site.xml: *site\n`, /line 5: the alias \*site has no anchor/],
    [`${head}  hdfs-site.xml: x\n  y: ${'['.repeat(200)}\n`, /line 6: exceeds the limit on nesting/],
    [json(configMap({ ...ALL, 'zoo.cfg': `${ZOO}initLimit=x\n` })), /line 7: initLimit/],
  ])('keep their line: %#', async (text, message) => {
    await expect(draftPlan(directoryOf({ 'a/cm.yaml': text }))).rejects.toThrow(RegExp(`cm.yaml: ${message.source}`));
  });

  test('aliases cannot make a manifest larger than the limit', async () => {
    const variables = Array.from({ length: 100 }, (_, n) => `  HDFS_CONF_k${n}: *text\n`).join('');
    const text = `kind: ConfigMap\nx: &text ${'x'.repeat(50_000)}\ndata:\n${variables}`;
    await expect(draftPlan(directoryOf({ 'cm.yaml': text }))).rejects.toThrow('with its aliases expanded: exceeds');
  });

  test('a template whose files are complete is read, unless an action is inside a file', async () => {
    const text = yaml(ALL).replace(/^data:$/m, 'metadata:\n  labels:\n{{ include "labels" . | indent 4 }}\n$&');
    const around = `{{- if .Values.on }}\n${text.replace(/^ {2}zoo\.cfg:/m, '{{- if .Values.zk }}\n$&')}{{- end }}\n`;
    expect(around).toMatch(/include "labels".*Values\.zk/s);
    expect((await draftPlan(directoryOf({ 'cm.yaml': around }))).draft.nameservice).toBe('ns1');
    const inside = around.replace(/^ +<property>/m, '{{- if .Values.ha }}\n$&');
    await expect(draftPlan(directoryOf({ 'cm.yaml': inside }))).rejects.toMatchObject({
      remedy: expect.stringContaining('cm.yaml is a Jinja or Go template'),
    });
  });

  test('a chart that has not been rendered is called a template', async () => {
    await expect(draftPlan(directoryOf({ 'Chart.yaml': '', 'templates/cm.yaml': TEMPLATE }))).rejects.toMatchObject({
      message: expect.stringContaining('templates/cm.yaml: line'),
      remedy: expect.stringContaining('unrendered Helm chart'),
    });
  });

  test.each([draftPlan, readSubject])('a file that is no manifest is not called missing (%#)', async (read) => {
    const dir = directoryOf({ 'package.json': '{}' });
    await expect(read(join(dir, 'package.json'))).rejects.toThrow('not a directory, a .yaml topology or a Kubernetes');
    await expect(read(join(dir, 'absent'))).rejects.toThrow('no such directory');
  });
});
