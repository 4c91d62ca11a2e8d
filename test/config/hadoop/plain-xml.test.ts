/** The shortcut for site files of the usual form, tested against the XML parser. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { plainProperties } from '../../../src/config/hadoop/plain-xml.js';
import { parseProperties } from '../../../src/config/hadoop/xml.js';

const NO_FILES = { has: () => false };
const read = (text) => parseProperties(text, 'hdfs-site.xml', '.', NO_FILES);
/** The shortcut knows neither this spelling of the tag nor this instruction, and they change nothing for the parser. */
const parsed = (text) => read(`${text.replace('<configuration>', '<configuration >')}<?parser?>`);

const joined = (...parts) => fc.tuple(...parts).map((all) => all.flat().join(''));
const oneOf = fc.constantFrom;
const some = (part, maxLength) => fc.array(part, { maxLength }).map((all) => all.join(''));
const text = some(
  oneOf('a', 'dfs.x', ' ', '\n', '\r\n', '\t', '-', '"', "'", '$', ']]', '/', '?', '=', '名', '\u00a0', '😀'),
  4,
);
const space = some(oneOf(' ', '\n', '\r\n', '\r', '\t'), 2);
const element = (name) => joined(space, oneOf(`<${name}>`), text, oneOf(`</${name}>`), space);
const gap = fc.oneof(space, space, joined(space, oneOf('<!-- '), text, oneOf(' -->', '-->'), space));
const description = fc.oneof(space, element('description'));
const property = joined(oneOf('<property>'), element('name'), element('value'), description, oneOf('</property>'), gap);
const file = joined(
  oneOf('', '\ufeff'),
  oneOf('', '<?xml version="1.0"?>', '<?xml version="1.0" encoding="UTF-8" standalone="no"?>'),
  oneOf('', '\n<?xml-stylesheet type="text/xsl" href="configuration.xsl"?>'),
  gap,
  oneOf('<configuration>'),
  gap,
  some(property, 3),
  oneOf('</configuration>'),
  gap,
);
const slip = oneOf('<', '>', '&', '&amp;', '--', ']]>', '\0', '\v', '\x1b', 'x', '<!--', '<final>true</final>');
const damaged = fc.tuple(file, fc.nat(), slip, fc.nat(2)).map(([whole, place, inserted, removed]) => {
  const at = place % (whole.length + 1);
  return whole.slice(0, at) + inserted + whole.slice(at + removed);
});

test('a file that the shortcut accepts has the same properties and lines for the parser', async () => {
  let accepted = 0;
  await fc.assert(
    fc.property(fc.oneof(file, damaged), (each) => {
      if (plainProperties(each.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n')) === undefined) return;
      accepted++;
      expect(read(each)).toStrictEqual(parsed(each));
    }),
    { numRuns: 1500, seed: 1 },
  );
  expect(accepted).toBeGreaterThan(500);
});

test.for(['core-site.xml', 'hdfs-site.xml'])("the default cluster's %s takes the shortcut", (name) => {
  const site = readFileSync(new URL(`../../../configs/book/${name}`, import.meta.url), 'utf8');
  expect(plainProperties(site)).toHaveLength(parsed(site).length);
});
