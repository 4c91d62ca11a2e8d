/** The manual against the code: formats, default values and links. */
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { LabError } from '../../src/base/errors.js';
import { loadConfiguration } from '../../src/config/hadoop/read.js';
import { OVERLAYS } from '../../src/config/profile.js';
import { parseTopology, ROLE_NAMES } from '../../src/config/topology.js';
import { drillSchema, parseDrill } from '../../src/drill/file/drill.js';
import { EVENT_FIELDS } from '../../src/drill/file/event-fields.js';
import { CONSEQUENCES } from '../../src/explain/rules/consequences.js';
import { INTERVENTIONS } from '../../src/explain/rules/interventions.js';
import { OBSTACLES } from '../../src/explain/rules/obstacles.js';
import { TRIGGERS } from '../../src/explain/rules/triggers.js';
import { codeBlocks, GUIDE, readPage, root } from './pages.js';

/** The words that a page does not show as inline code. */
const undocumented = (page: string, words: Iterable<string>): string[] =>
  [...words].filter((word) => !page.includes(`\`${word}\``));

/** The table rows that begin with a key in inline code, as that key followed by the other cells. */
const keyRows = (page: string): string[][] =>
  [...page.matchAll(/^\| `([\w.-]+)`[^|]*\| (.*) \|$/gm)].map(([, key, cells]) => [key, ...cells.split(' | ')]);

describe('the drill format', () => {
  const page = readPage('lab/guide/drill-format.md');

  /** The property names that a JSON Schema does not describe, and its enumerated values except the names of events. */
  function undescribedIn(schema: unknown): string[] {
    if (typeof schema !== 'object' || schema === null) return [];
    const { properties = {}, enum: values = [] } = schema as {
      properties?: Record<string, { description?: string }>;
      enum?: string[];
    };
    const own = [
      ...Object.keys(properties).filter((name) => !properties[name].description),
      ...values.filter((value) => !(value in EVENT_FIELDS)),
    ];
    return [...own, ...Object.values(schema).flatMap(undescribedIn)];
  }

  test('its examples are valid drills', () => {
    const names = codeBlocks(page, 'yaml').map((example) => parseDrill(example, 'example.yaml').name);
    expect(names).toEqual(['my-failover', 'slow-journal-then-failover', 'two-overlapping-faults']);
  });

  test('every keyword is described by the schema or on the page', () => {
    expect(page).toContain('(../drills/schema.json)');
    const sample = { properties: { a: { description: 'A', properties: { b: { enum: ['c'] } } } } };
    expect(undescribedIn(sample)).toEqual(['b', 'c']);
    const keywords = new Set(undescribedIn(drillSchema()));
    expect([...keywords]).toEqual(expect.arrayContaining(['headless', 'catchUp']));
    expect(undocumented(page, keywords)).toEqual([]);
  });

  test('the listed events and their fields exist', () => {
    const listed = [...page.slice(page.indexOf('### Events')).matchAll(/`([A-Z]\w+)`(?: \(([^)]*)\))?/g)];
    expect(listed.length).toBeGreaterThan(0);
    for (const [, event, fields = ''] of listed)
      expect(EVENT_FIELDS).toHaveProperty(event, expect.arrayContaining(fields.match(/\w+/g) ?? []));
  });
});

describe('the topology format', () => {
  const [, page] = readPage('lab/guide/configuration.md').split('## Topology files');

  /** The valid keys, as the parser lists them when it refuses an unknown one. */
  function keysOfferedFor(text: string): string[] {
    try {
      parseTopology(text, 'topology.yaml');
    } catch (error) {
      if (error instanceof LabError) return /\w+(, \w+)+/.exec(error.remedy ?? '')?.[0].split(', ') ?? [];
    }
    return [];
  }

  test('its example is valid', () => {
    const file = join(root, 'configs/book/topology.yaml');
    const [first, ...more] = codeBlocks(page, 'yaml').map((example) => parseTopology(example, file));
    expect(first.hosts).toMatchObject([{ address: '127.0.5.1' }, {}, {}, { dataNodes: 200 }]);
    expect(more).toEqual([]);
  });

  test('its table has exactly the keys and roles of the parser', () => {
    const keys = [...keysOfferedFor('unknown: 1'), ...keysOfferedFor('hosts: {m1: {unknown: 1}}')];
    const rows = keyRows(page);
    expect(new Set(rows.map(([key]) => key))).toEqual(new Set(keys));
    const roles = rows.find(([key]) => key === 'roles')?.[1].match(/(?<=`)\w+(?=`)/g);
    expect(new Set(roles)).toEqual(new Set(ROLE_NAMES));
  });
});

describe('configuration values', () => {
  const defaults = loadConfiguration(join(root, 'configs/book'));
  const [, timers] = readPage('lab/guide/how-failover-works.md').split('## Timers');
  const rows = [...timers.matchAll(/^\| `([\w.-]+)`[^|]*\| (\S+) \| ?(\S*) \|/gm)].map((row) => row.slice(1));

  test('the tables of timers list exactly what the fast profile sets', () => {
    const listed = Object.fromEntries(rows.flatMap(([key, , fast]) => (fast === '' ? [] : [[key, fast]])));
    expect(listed).toEqual({ ...OVERLAYS.fast.hadoop, ...OVERLAYS.fast.zoo });
  });

  test('they have the defaults of the code', () => {
    expect(rows.length).toBe(keyRows(timers).length);
    const hadoop = rows.filter(([key]) => key.includes('.'));
    expect(hadoop.map(([key, value]) => [key, value])).toEqual(hadoop.map(([key]) => [key, defaults.get(key)]));
  });
});

describe('the causes of halab explain', () => {
  const [, causes, consequences] = readPage('lab/guide/explain.md').split(/^(?:## Causes|### Consequences|## Input)$/m);

  test('the tables list exactly the causes that a rule reports as a trigger or an obstacle', () => {
    const reported = [...TRIGGERS, ...OBSTACLES].map(({ name }) => name).filter((name) => name !== 'cannot-tell');
    expect(new Set(keyRows(causes).map(([name]) => name))).toEqual(new Set(reported));
  });

  test('every consequence and intervention is listed', () => {
    expect(undocumented(consequences, new Set([...CONSEQUENCES, ...INTERVENTIONS].map(({ name }) => name)))).toEqual(
      [],
    );
  });
});

describe('references', () => {
  /** The anchors that GitHub gives to a page's headings. */
  const anchorsOf = (page: string): string[] =>
    [...readPage(page).matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
      heading
        .toLowerCase()
        .replace(/[^\w -]/g, '')
        .replaceAll(' ', '-'),
    );

  test('every link to a section resolves', () => {
    const broken = ['README.md', 'CHANGELOG.md', ...GUIDE].flatMap((page) =>
      [...readPage(page).matchAll(/\]\(([^)#:]*)#([^)]+)\)/g)].flatMap(([, path, anchor]) => {
        const target = path === '' ? page : join(dirname(page), path);
        return existsSync(join(root, target)) && anchorsOf(target).includes(anchor) ? [] : `${page}: ${path}#${anchor}`;
      }),
    );
    expect(broken).toEqual([]);
  });

  test("the README's table links to every page", () => {
    const [, table] = readPage('README.md').split('## Manual');
    expect(GUIDE.filter((page) => !table.includes(`(${page})`))).toEqual([]);
  });

  test('every page that a message names exists', () => {
    const named = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts'))
      .flatMap((name) => [...readPage(join('src', name)).matchAll(/(lab\/guide\/[\w-]+\.md)(?:#([\w-]+))?/g)]);
    expect(named.length).toBeGreaterThan(0);
    const broken = named.filter(
      ([, page, anchor]) => !GUIDE.includes(page) || (anchor && !anchorsOf(page).includes(anchor)),
    );
    expect(broken.map(([link]) => link)).toEqual([]);
  });

  test('the README and the manual give the number of bundled drills', () => {
    const count = readdirSync(join(root, 'lab/drills')).filter((name) => name.endsWith('.yaml')).length;
    expect(readPage('README.md')).toContain(`one of ${count} drills`);
    expect(readPage('lab/guide/drills.md')).toContain(`bundles ${count} `);
  });

  test('the README gives the number of known bugs, and the measurements name each', () => {
    const ids = readdirSync(join(root, 'lab/bugs')).flatMap((name) => /^(.*)\.yaml$/.exec(name)?.[1] ?? []);
    expect(readPage('README.md')).toContain(`the ${ids.length} bugs`);
    expect(ids.filter((id) => !readPage('lab/guide/measured.md').includes(id))).toEqual([]);
  });
});
