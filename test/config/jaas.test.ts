import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { clientLogin, systemProperties } from '../../src/config/zoo.js';
import { parseJaas } from '../../src/config/zookeeper/jaas.js';
import { DISK } from '../../src/config/input-file.js';

const directory = mkdtempSync(join(tmpdir(), 'halab-jaas-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

test('sections, comments and quoted texts', () => {
  const text = '# a\n/* b\n */ S { x.Y required a="/*1*/;" b=c; x.Z optional; }; // d\nT { };\n';
  const found = [...parseJaas(text, 'f')].map(([name, all]) => [name, all.map((one) => [...one.options])]);
  expect(found).toEqual([
    [
      'S',
      [
        [
          ['a', '/*1*/;'],
          ['b', 'c'],
        ],
        [],
      ],
    ],
    ['T', []],
  ]);
});

test.each([
  ['S {\n  x.Y required a="1"\n};', /f: line 3: ";" is missing/],
  ['S {\n  x.Y required a "1";\n};', /f: line 2: "=" after an option is missing/],
  ['S { x.Y required; }', /f: line 1: ";" after "\}" is missing/],
])('%j is refused with its line', (text, message) => {
  expect(() => parseJaas(text, 'f')).toThrow(message);
});

test('a client logs in as its section says, and not where SASL is switched off', () => {
  const file = join(directory, 'jaas.conf');
  writeFileSync(file, 'Client { x.Y required username="bob" password="pw"; }; K { a.Krb5LoginModule required; };');
  const login = (flags: string) =>
    clientLogin(
      systemProperties({ CLIENT_JVMFLAGS: `-Djava.security.auth.login.config=${file} ${flags}` }, 'client'),
      DISK,
    );
  expect(login('')).toEqual({ user: 'bob', password: 'pw' });
  expect(login('-Dzookeeper.sasl.client=false')).toBeUndefined();
  expect(() => login('-Dzookeeper.sasl.clientconfig=K')).toThrow(/K: a\.Krb5LoginModule: Kerberos is not supported/);
});
