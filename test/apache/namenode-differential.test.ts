/** Apache's NameNode and ours under the same calls, made up by chance (rpc-differential.ts); ids of files agree. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { apacheRuntime } from '../../src/cluster/runtime/apache/runtime.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { createLiveHost } from '../../src/host/live/index.js';
import { nameNodeConfigFrom } from '../../src/namenode/config.js';
import { formatNameNode, startNameNode } from '../../src/namenode/name-node.js';
import { clientNamenodeProtocol } from '../../src/wire/hadoop/protocols/client-namenode.js';
import { nextNetwork } from '../network.js';
import { eventually, runRole, startRole, stopAll } from './apache.js';
import { RandomCalls } from './namenode-differential/calls.js';
import { COUNT, seeds } from './lockstep.js';
import { RpcDifferential } from './rpc-differential.js';

/** Names of snapshots by the time of day; which of several; the parent's owner, where Hadoop gives another's. */
const CHANCE = /s\d{8}-\d{6}\.\d{3}|(?<=the subdirectory )\S+|(?<=parent=).*/g;

const APACHE_NPE = { reason: 'Apache throws a NullPointerException', cap: 3 };

const home = mkdtempSync(join(tmpdir(), 'halab-differential-'));

afterAll(async () => {
  await stopAll();
  rmSync(home, { recursive: true, force: true });
});

const settings = (directory: string, address: string): Readonly<Record<string, string>> => ({
  'fs.defaultFS': `hdfs://${address}:9000`,
  'hadoop.tmp.dir': directory,
  'dfs.namenode.http-address': `${address}:9870`,
  'hadoop.user.group.static.mapping.overrides': 'bob=bob,people;root=root;eve=eve',
  // Nothing happens unasked.
  'dfs.namenode.lease-recheck-interval-ms': '100000000',
});

async function startTheirs(directory: string, address: string): Promise<void> {
  const conf = `${directory}-conf`;
  mkdirSync(conf);
  const properties = Object.entries(settings(directory, address)).map(
    ([name, value]) => `<property><name>${name}</name><value>${value}</value></property>`,
  );
  for (const name of ['core-site.xml', 'hdfs-site.xml'])
    writeFileSync(join(conf, name), `<configuration>${properties.join('\n')}</configuration>`);
  const options = { classpath: 'hadoop', conf, env: { HADOOP_USER_NAME: 'root' } } as const;
  expect((await runRole(apacheRuntime, 'namenode', ['-format', '-nonInteractive'], options)).code).toBe(0);
  startRole(apacheRuntime, 'namenode', [], options);
}

async function startOurs(directory: string, address: string): Promise<{ stop(): Promise<void> }> {
  const host = createLiveHost({ id: 'nn1', address, logLevel: 'error' });
  const config = nameNodeConfigFrom(configurationOf(settings(directory, address)), { user: 'root', address });
  await formatNameNode(host, config, {});
  return startNameNode(host, config);
}

test.each(seeds(1, 2))(
  'equal answers to whatever is called, seed %i',
  async (seed) => {
    const network = nextNetwork();
    const [theirs, own] = [`${network}.1`, `${network}.2`];
    await startTheirs(join(home, `${seed}-apache`), theirs);
    const role = await startOurs(join(home, `${seed}-ours`), own);
    const servers = new RpcDifferential(seed, {
      protocol: clientNamenodeProtocol,
      port: 9000,
      theirs,
      own,
      chance: CHANCE,
    });
    await eventually("Apache's NameNode", async () => {
      const answer = await servers.ask(theirs, { method: 'getFileInfo', request: { src: '/' } });
      return answer.includes('fileId') ? true : undefined;
    });
    const calls = new RandomCalls(seed);
    for (let left = COUNT; left > 0; left--)
      await servers.both(calls.next(), (apache) => (apache.includes('NullPointerException') ? APACHE_NPE : undefined));
    servers.close();
    await role.stop();
  },
  3_600_000,
);
