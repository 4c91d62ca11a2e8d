/** A NameNode and a DataNode of Apache's, and two of ours, equally configured and empty; and plain HTTP to them. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, request as httpRequest, type IncomingHttpHeaders } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';
import { configurationOf } from '../../../src/config/hadoop/load.js';
import { dataNodeConfigFrom } from '../../../src/datanode/config.js';
import { startDataNode } from '../../../src/datanode/data-node.js';
import { createLiveHost } from '../../../src/host/live/index.js';
import { nameNodeConfigFrom } from '../../../src/namenode/config.js';
import { formatNameNode, startNameNode } from '../../../src/namenode/name-node.js';
import { SafeModeActionProto } from '../../../src/wire/hadoop/gen/client-namenode-protocol.js';
import { clientNamenodeProtocol } from '../../../src/wire/hadoop/protocols/client-namenode.js';
import { createRpcClient } from '../../../src/wire/hadoop/rpc/client.js';
import { nextNetwork } from '../../network.js';
import { eventually, javac, startJava, stopAll } from '../apache.js';

type Settings = Readonly<Record<string, string>>;

const SETTINGS: Settings = {
  'hadoop.proxyuser.gate.hosts': '*',
  'hadoop.proxyuser.gate.users': 'ann',
  'hadoop.user.group.static.mapping.overrides': 'ann=ann,people;root=root;bob=bob;gate=gate;dr.who=',
  'dfs.replication': '1',
  // A DataNode is told nothing by its NameNode: no block goes, and none is recovered, amid the questions.
  'dfs.heartbeat.interval': '1000',
};

export interface Pair {
  /** Addresses of NameNodes: RPC on port 9000, HTTP on 9870. */
  readonly theirs: string;
  readonly own: string;
  /** Our NameNode starts again, from a new image or from its edits, and is out of safe mode. */
  restartOwn(from: 'image' | 'edits'): Promise<void>;
}

/** Both end with the test that calls this, and their directories go. */
export async function startPair(more: Settings = {}): Promise<Pair> {
  const home = mkdtempSync(join(tmpdir(), 'halab-differential-'));
  onTestFinished(async () => {
    await stopAll();
    rmSync(home, { recursive: true, force: true });
  });
  const settings = { ...SETTINGS, ...more };
  const network = nextNetwork();
  const [theirs, own] = [`${network}.1`, `${network}.2`];
  const [, restartOwn] = await Promise.all([
    startTheirs(home, settings, theirs),
    startOurs(home, settings, own, `${network}.3`),
  ]);
  return { theirs, own, restartOwn };
}

async function startTheirs(home: string, settings: Settings, address: string): Promise<void> {
  const conf = join(home, 'conf');
  mkdirSync(conf);
  const properties = Object.entries(settings).map(
    ([name, value]) => `<property><name>${name}</name><value>${value}</value></property>`,
  );
  for (const name of ['core-site.xml', 'hdfs-site.xml'])
    writeFileSync(join(conf, name), `<configuration>${properties.join('\n')}</configuration>`);
  const classes = await javac([fileURLToPath(new URL('../java/MiniHdfs.java', import.meta.url))], 'hadoop');
  const server = startJava('MiniHdfs', [join(home, 'apache'), address, '1'], {
    classpath: 'hadoop',
    conf,
    extra: [classes],
    // What Hadoop's web is made with reaches into classes that newer JVMs close.
    env: { HADOOP_USER_NAME: 'root', JAVA_TOOL_OPTIONS: '--add-opens=java.base/java.lang=ALL-UNNAMED' },
  });
  await eventually("Apache's HDFS", () => (server.output().includes('ready') ? true : undefined));
}

async function startOurs(
  home: string,
  settings: Settings,
  address: string,
  dataNode: string,
): Promise<Pair['restartOwn']> {
  const conf = configurationOf({
    ...settings,
    'fs.defaultFS': `hdfs://${address}:9000`,
    'dfs.namenode.http-address': `${address}:9870`,
    'dfs.namenode.name.dir': join(home, 'name'),
    'dfs.datanode.data.dir': join(home, 'data'),
    'dfs.datanode.address': `${dataNode}:9866`,
    'dfs.datanode.ipc.address': `${dataNode}:9867`,
    'dfs.datanode.http.address': `${dataNode}:9864`,
  });
  const host = createLiveHost({ id: 'nn1', address, logLevel: 'error' });
  const config = nameNodeConfigFrom(conf, { user: 'root', address });
  await formatNameNode(host, config, {});
  let nameNode = await startNameNode(host, config);
  const place = { user: 'root', hostName: dataNode, address: dataNode };
  const other = createLiveHost({ id: 'dn1', address: dataNode, logLevel: 'error' });
  const running = await startDataNode(other, dataNodeConfigFrom(conf, place));
  const dataNodeServes = (): Promise<unknown> =>
    eventually('our DataNode', async () => {
      const { status } = await send(`${address}:9870`, { method: 'PUT', target: '/webhdfs/v1/a?op=CREATE' });
      return status === 307 ? true : undefined;
    });
  await dataNodeServes();
  const rpc = createRpcClient(other, { user: 'root' });
  const safeMode = async (action: SafeModeActionProto): Promise<boolean> =>
    (await rpc.call(clientNamenodeProtocol, 'setSafeMode', config.rpc, { action, checked: false })).result;
  // The last hook runs first: before the directories go.
  onTestFinished(async () => {
    agent.destroy();
    rpc.close();
    await running.stop();
    await nameNode.stop();
  });
  return async (from) => {
    if (from === 'image') {
      await safeMode(SafeModeActionProto.SAFEMODE_ENTER);
      await rpc.call(clientNamenodeProtocol, 'saveNamespace', config.rpc, {});
    }
    await nameNode.stop();
    nameNode = await startNameNode(host, config);
    await eventually(
      'the end of safe mode',
      async () => !(await safeMode(SafeModeActionProto.SAFEMODE_GET)) || undefined,
    );
    await dataNodeServes();
  };
}

const agent = new Agent({ keepAlive: true });

export interface WebRequest {
  readonly method: string;
  /** Goes out as it is: fetch would tidy it up. */
  readonly target: string;
  readonly body?: string;
}

export interface WebAnswer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

export function send(server: string, { method, target, body }: WebRequest): Promise<WebAnswer> {
  const [host, port] = server.split(':');
  return new Promise((resolve, reject) => {
    const asking = httpRequest({ host, port, method, path: target, agent }, (answer) => {
      const parts: Buffer[] = [];
      answer.on('data', (part: Buffer) => parts.push(part));
      answer.once('error', reject);
      answer.once('end', () =>
        resolve({
          status: answer.statusCode!,
          headers: answer.headers,
          body: Buffer.concat(parts).toString('latin1'),
        }),
      );
    });
    asking.once('error', reject);
    asking.end(body ?? '');
  });
}

/** At a NameNode, and at the DataNode that it names. */
export async function sendOn(nameNode: string, { method, target, body }: WebRequest): Promise<readonly WebAnswer[]> {
  const first = await send(`${nameNode}:9870`, { method, target: `/webhdfs/v1${target}` });
  const next = first.headers.location;
  if (next === undefined) return [first];
  const { host, pathname, search } = new URL(next);
  const rest = body === undefined ? {} : { body };
  return [first, await send(host, { method, target: pathname + search, ...rest })];
}
