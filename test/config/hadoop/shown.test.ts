/** What a daemon shows of its configuration at /conf; the keys are those of Apache's TestConfigRedactor. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { configurationOf } from '../../../src/config/hadoop/load.js';
import { loadConfiguration } from '../../../src/config/hadoop/read.js';
import { shownProperties } from '../../../src/config/hadoop/shown.js';
import { configurationAnswer } from '../../../src/wire/http/configuration.js';
import type { HttpRequest } from '../../../src/wire/http/server.js';

const SECRET = [
  ...['fs.s3a.secret.key', 'fs.s3a.bucket.BUCKET.secret.key', 'fs.s3a.server-side-encryption.key'],
  ...['fs.azure.account.key.abcdefg.dfs.core.windows.net', 'fs.azure.account.oauth2.refresh.token'],
  ...['fs.adl.oauth2.credential', 'dfs.webhdfs.oauth2.access.token', 'ssl.server.keystore.keypassword'],
  ...['httpfs.ssl.keystore.pass', 'fs.obs.secret.key', 'ha.zookeeper.auth', 'hadoop.security.sensitive-config-keys'],
];
const OPEN = [
  ...['fs.defaultFS', 'dfs.replication', 'ssl.server.keystore.location', 'httpfs.config.dir'],
  'hadoop.security.credstore.java-keystore-provider.password-file',
  'fs.s3a.bucket.engineering.server-side-encryption-algorithm',
];

test('secrets are hidden, and nothing else', () => {
  const conf = configurationOf(Object.fromEntries([...SECRET.slice(0, -1), ...OPEN].map((name) => [name, 'hello'])));
  const shown = new Map(shownProperties(conf).map(({ name, value, written }) => [name, `${value} ${written}`]));
  expect(SECRET.map((name) => shown.get(name))).toEqual(SECRET.map(() => '<redacted> <redacted>'));
  expect(OPEN.map((name) => shown.get(name))).toEqual(OPEN.map(() => 'hello hello'));
});

const dir = mkdtempSync(join(tmpdir(), 'halab-conf-'));
afterAll(() => rmSync(dir, { recursive: true }));

test('as XML or JSON, all of it or one key; what is not there is not found', async () => {
  const property = '<property><name>a.dir</name><value>${b.dir}&lt;</value><final>true</final></property>';
  const other = '<property><name>b.dir</name><value>c</value></property>';
  writeFileSync(join(dir, 'hdfs-site.xml'), `<configuration>${property}${other}</configuration>`);
  const shown = shownProperties(loadConfiguration(dir));
  const ask = (query: string, accept?: string) => {
    const headers = new Map(accept === undefined ? [] : [['accept', accept]]);
    const { status, body } = configurationAnswer(
      { headers, query: new URLSearchParams(query) } as unknown as HttpRequest,
      shown,
    );
    return { status, body: String(body) };
  };
  expect(ask('name=a.dir', 'application/json')).toEqual({
    status: 200,
    body: '{"property":{"key":"a.dir","value":"c<","isFinal":true,"resource":"hdfs-site.xml"}}',
  });
  for (const accept of [undefined, 'text/plain', 'text/xml'])
    expect(ask('name=a.dir', accept).body).toContain(
      '<property><name>a.dir</name><value>${b.dir}&lt;</value><final>true</final>' +
        '<source>hdfs-site.xml</source></property>',
    );
  expect(ask('name=none')).toEqual({ status: 404, body: 'Property none not found\n' });
  const all = JSON.parse(ask('', 'application/json').body) as { properties: Record<string, unknown>[] };
  expect(all.properties).toHaveLength(shown.length);
  expect(all.properties).toContainEqual({
    key: 'dfs.replication',
    value: '3',
    isFinal: false,
    resource: 'hdfs-default.xml',
  });
});
