/** `hadoop conftest` (Hadoop's TestConfTest, with its values). */
import { expect, test } from 'vitest';
import { faultsIn } from '../../src/tools/hadoop/conf-test.js';

const property = (...parts: string[]): string => `<property>\n${parts.join('\n')}\n</property>\n`;
const [name, value] = ['<name>foo</name>', '<value>bar</value>'];

const FILES: readonly (readonly [content: string, ...faults: (string | RegExp)[]])[] = [
  ['<configuration/>'],
  [`<configuration>\n${property(name, value)}</configuration>`],
  [`<configuration>${property(name, value, '<source>b</source>', '<source>c</source>')}</configuration>`],
  ['', /^bad conf file: /],
  ['<configuration>', /^bad conf file: /],
  ['<configurations/>', 'bad conf file: top-level element not <configuration>'],
  ['<configuration>\n<foo/>\n</configuration>', 'Line 2: element not <property>'],
  [`<configuration>\n${property(value)}</configuration>`, 'Line 2: <property> has no <name>'],
  [`<configuration>\n${property('<name></name>', value)}</configuration>`, 'Line 2: <property> has an empty <name>'],
  [`<configuration>\n${property(name)}</configuration>`, 'Line 2: <property> has no <value>'],
  [`<configuration>\n${property(name, '<value></value>')}</configuration>`],
  [
    `<configuration>\n<property name='foo'><name>bar</name>${value}</property></configuration>`,
    'Line 2: <property> has duplicated <name>s',
  ],
  [`<configuration>\n${property(name, name, value)}</configuration>`, /duplicated <name>s/],
  [
    `<configuration>\n${property(name, value)}${property(name, '<value>baz</value>')}</configuration>`,
    'Line 2, 6: duplicated <property>s for foo',
  ],
];

test('what is wrong with a file, and in which line', () => {
  for (const [content, ...faults] of FILES) {
    const found = faultsIn(Buffer.from(content), 'x.xml');
    expect(found, content).toEqual(
      faults.map((fault) => (typeof fault === 'string' ? fault : expect.stringMatching(fault))),
    );
  }
});
