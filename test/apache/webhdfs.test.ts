/**
 * WebHDFS of our NameNode beside that of Apache's: the same requests, one after the other, on two new namespaces must
 * get the same status, type and body. What is a moment, an inode's number or an address is left out.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { apacheRuntime } from '../../src/cluster/runtime/apache/runtime.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { createLiveHost } from '../../src/host/live/index.js';
import type { RunningRole } from '../../src/host/role.js';
import { nameNodeConfigFrom } from '../../src/namenode/config.js';
import { formatNameNode, startNameNode } from '../../src/namenode/name-node.js';
import { nextNetwork } from '../network.js';
import { eventually, startRole, stopAll } from './apache.js';

const work = mkdtempSync(join(tmpdir(), 'halab-webhdfs-'));
const network = nextNetwork();
let ours: RunningRole;

const propertiesOf = (name: string, address: string): Record<string, string> => ({
  'fs.defaultFS': `hdfs://${address}:9000`,
  'dfs.namenode.http-address': `${address}:50070`,
  'dfs.namenode.name.dir': join(work, name),
  'hadoop.proxyuser.gate.hosts': '*',
  'hadoop.proxyuser.gate.users': 'ann',
  'dfs.namenode.fs-limits.min-block-size': '1',
});
const [OURS, APACHE] = [`${network}.1`, `${network}.2`];

beforeAll(async () => {
  for (const [name, address] of [
    ['ours', OURS],
    ['apache', APACHE],
  ] as const) {
    const properties = propertiesOf(name, address);
    const host = createLiveHost({ id: name, address, logLevel: 'error' });
    const config = nameNodeConfigFrom(configurationOf(properties), { user: 'hdfs', address });
    await formatNameNode(host, config, { force: true });
    if (name === 'ours') ours = await startNameNode(host, config);
    else {
      const conf = join(work, 'conf');
      mkdirSync(conf);
      const xml = Object.entries(properties).map(
        ([k, v]) => `<property><name>${k}</name><value>${v}</value></property>`,
      );
      for (const file of ['core-site.xml', 'hdfs-site.xml'])
        writeFileSync(join(conf, file), `<configuration>${xml.join('')}</configuration>`);
      startRole(apacheRuntime, 'namenode', [], {
        conf,
        env: { HADOOP_USER_NAME: 'hdfs' },
      });
    }
  }
  await eventually('Apache', async () =>
    (await ask(APACHE, 'GET /?op=GETFILESTATUS')).status === 200 ? true : undefined,
  );
});

afterAll(async () => {
  await stopAll();
  await ours?.stop();
  rmSync(work, { recursive: true, force: true });
});

async function ask(address: string, line: string): Promise<{ status: number; type: string | null; body: string }> {
  const [method = '', target = ''] = line.split(' ');
  const answer = await fetch(`http://${address}:50070/webhdfs/v1${target}`, { method, redirect: 'manual' });
  return { status: answer.status, type: answer.headers.get('content-type'), body: await answer.text() };
}

const comparable = (body: string): string =>
  body
    .replaceAll(/("(?:accessTime|modificationTime|fileId)":)\d{5,}/g, '$1N')
    .replaceAll(OURS, 'HOST')
    .replaceAll(APACHE, 'HOST');

const AS = 'user.name=hdfs';
const REQUESTS = [
  `PUT /a/b?op=MKDIRS&${AS}`,
  `PUT /a/c?op=MKDIRS&permission=1711&${AS}`,
  `PUT /a/d?op=mkdirs&permission=9&${AS}`,
  `PUT /mine?op=MKDIRS&${AS}`,
  `PUT /mine?op=SETOWNER&owner=ann&group=staff&${AS}`,
  `PUT /mine?op=SETOWNER&${AS}`,
  'PUT /mine/x?op=MKDIRS&user.name=ann',
  'PUT /mine/y?op=MKDIRS&user.name=bob',
  'PUT /mine/y?op=MKDIRS',
  'PUT /mine/y?op=MKDIRS&user.name=gate&doas=ann',
  'PUT /mine/z?op=MKDIRS&user.name=gate&doas=bob',
  'PUT /mine/z?op=MKDIRS&user.name=9x',
  'GET /mine?op=LISTSTATUS&user.name=ann',
  'GET /?op=LISTSTATUS',
  'GET /a/b?op=LISTSTATUS',
  'GET /?op=LISTSTATUS_BATCH&startafter=a',
  'GET /a/?op=GETFILESTATUS',
  'GET /none?op=GETFILESTATUS',
  'GET /none?op=LISTSTATUS',
  'GET /none?op=OPEN',
  'GET /none?op=GETCONTENTSUMMARY',
  'GET /?op=GETCONTENTSUMMARY',
  'GET /?op=GETQUOTAUSAGE',
  'GET /?op=GETHOMEDIRECTORY&user.name=ann',
  'GET /?op=GETDELEGATIONTOKEN&user.name=ann',
  'GET /?op=GETSERVERDEFAULTS',
  'GET /a?op=CHECKACCESS&fsaction=rwx&user.name=ann',
  'GET /a?op=CHECKACCESS&fsaction=r--&user.name=ann',
  'GET /a?op=CHECKACCESS&fsaction=abc&user.name=ann',
  'GET /a?op=CHECKACCESS',
  'GET /a?op=NONSENSE',
  'PUT /a?op=GETFILESTATUS',
  'GET /a',
  'GET /a?op=GET_BLOCK_LOCATIONS',
  'PUT /a/b?op=RENAME&destination=/a/e',
  `PUT /a/b?op=RENAME&destination=/a/e&${AS}`,
  `PUT /a/b?op=RENAME&destination=/a/e&${AS}`,
  `PUT /a/b?op=RENAME&destination=a/e&${AS}`,
  `PUT /a/b?op=RENAME&${AS}`,
  `PUT /a/e?op=RENAME&destination=/a/c&renameoptions=OVERWRITE&${AS}`,
  `PUT /a/e?op=RENAME&destination=/a/c&renameoptions=SOME&${AS}`,
  `PUT /a/c?op=SETTIMES&modificationtime=1000&${AS}`,
  `PUT /a/c?op=SETTIMES&modificationtime=x&${AS}`,
  `PUT /a/c?op=SETPERMISSION&permission=700&${AS}`,
  `PUT /a/c?op=SETREPLICATION&replication=2&${AS}`,
  'GET /a/c?op=GETFILESTATUS',
  `PUT /a/f?op=CREATE&${AS}`,
  `POST /a?op=APPEND&${AS}`,
  `POST /a/none?op=TRUNCATE&${AS}`,
  `POST /a/none?op=TRUNCATE&newlength=5&${AS}`,
  `PUT /a?op=SETQUOTA&namespacequota=5&${AS}`,
  `PUT /a?op=SETQUOTA&namespacequota=5&storagespacequota=1000000&${AS}`,
  'GET /a?op=GETQUOTAUSAGE',
  `DELETE /a?op=DELETE&${AS}`,
  `DELETE /a?op=DELETE&recursive=maybe&${AS}`,
  `DELETE /a?op=DELETE&recursive=true&${AS}`,
  `DELETE /a?op=DELETE&recursive=true&${AS}`,
  `DELETE /a?op=REMOVE&${AS}`,
];

test('requests get what Apache gives', async () => {
  const seen: unknown[] = [];
  const expected: unknown[] = [];
  for (const line of REQUESTS) {
    for (const [address, into] of [
      [OURS, seen],
      [APACHE, expected],
    ] as const) {
      const { status, type, body } = await ask(address, line);
      into.push({ line, status, type: type?.replace(/; ?charset=.*/i, '') ?? null, body: comparable(body) });
    }
  }
  expect(seen).toEqual(expected);
});

/** Of JvmMetrics, what only a JVM has; of the rest, what this NameNode has no count of. */
const LEFT_OUT = new RegExp(
  `^(${[
    ...['Gc', 'Threads', 'Log', 'MemNonHeap', 'Rpc', 'Deferred', 'ReceivedBytes', 'SentBytes', 'TotalRequests'],
    ...['NumDropped', 'tag.Num', 'tag.Total', 'TopUser', 'TotalSync', 'CompileInfo', 'NameDirSize', 'Verify'],
    ...[
      'BlockOps',
      'CacheReport',
      'CreateSymlink',
      'DeleteBlocksQ',
      'EditLog',
      'FilesInGet',
      'GenerateEDEK',
      'GetAlias',
    ],
    ...['GetEdit', 'GetImage', 'NumEditLog', 'NumTimesReRep', 'Pending(Delete|Edits)', 'PutImage', 'ResourceCheck'],
    ...['StorageBlockReport', 'SuccessfulReRep', 'TimeoutReRep', 'WarmUpEDEK'],
    // WebHDFS's calls, there as soon as the metrics have been gathered once since.
    String.raw`\(external\)`,
  ].join('|')})`,
);

test('fsck tells the same of a tree without blocks', async () => {
  const told = async (address: string, query: string): Promise<string> => {
    const answer = await fetch(`http://${address}:50070/fsck?ugi=hdfs&${query}`);
    return (await answer.text())
      .replace(/from \S+/g, 'from ADDRESS')
      .replace(/( at ).*$/gm, '$1TIME')
      .replaceAll('FileNotFound', '');
  };
  for (const address of [OURS, APACHE]) {
    for (const line of ['PUT /tree/a?op=MKDIRS', 'PUT /tree/b/c?op=MKDIRS']) await ask(address, `${line}&${AS}`);
  }
  for (const query of ['path=/tree', 'path=/none', 'path=/tree&files=1&blocks=1', 'path=/&listcorruptfileblocks=1'])
    expect(await told(OURS, query)).toBe(await told(APACHE, query));
  expect(await told(OURS, 'blockId=blk_1 foo')).toBe(await told(APACHE, 'blockId=blk_1 foo'));
});

/** What Apache's shows only when its metrics have been gathered again after the start. */
const LATER = /^Gc(Num|TotalExtra)/;

test('beans have the names, attributes and types that Apache gives them', async () => {
  const beans = async (address: string): Promise<Map<string, Record<string, unknown>>> => {
    const answer = await fetch(`http://${address}:50070/jmx?qry=Hadoop:*`);
    const { beans: all } = (await answer.json()) as { beans: Record<string, unknown>[] };
    return new Map(all.map((bean) => [String(bean['name']), bean]));
  };
  const [mine, theirs] = await Promise.all([beans(OURS), beans(APACHE)]);
  const kind = (value: unknown): string => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value);
  const wrong: string[] = [];
  const missing: string[] = [];
  for (const [name, bean] of mine) {
    const other = theirs.get(name);
    if (other === undefined) wrong.push(`${name}: unknown to Apache`);
    for (const [key, value] of Object.entries(bean))
      if (other !== undefined && !(LATER.test(key) && !(key in other)) && kind(other[key]) !== kind(value))
        wrong.push(`${name} ${key}: ${kind(value)}`);
    for (const key of Object.keys(other ?? {}))
      if (!(key in bean) && !LEFT_OUT.test(key)) missing.push(`${name} ${key}`);
  }
  expect({ wrong, missing }).toEqual({ wrong: [], missing: [] });
});
