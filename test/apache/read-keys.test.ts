/** On generated site files, halab's roles and clients read or refuse each value as Hadoop's own classes do. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { LabError } from '../../src/base/errors.js';
import type { Configuration } from '../../src/config/hadoop/contract.js';
import { addressedNameNodes, keySet } from '../../src/config/hadoop/nameservice.js';
import { loadConfiguration } from '../../src/config/hadoop/read.js';
import { nameservicesOf } from '../../src/datanode/config.js';
import { clientOptionsFrom, observerOptionsFrom } from '../../src/hdfs-client/config.js';
import { dfsClientOptionsFrom } from '../../src/hdfs-client/data-config.js';
import { nameNodeConfigFrom } from '../../src/namenode/config.js';
import { haTargetFrom, zkfcConfigFrom, type HaTarget } from '../../src/zkfc/config.js';
import { parseFencingMethods } from '../../src/zkfc/fencing/methods.js';
import { jvmOptions } from './jvm.js';
import { drawSite } from './read-keys-sites.js';

const SEEDS = Array.from({ length: 200 }, (_, index) => index + 1);
const NN1 = { nameserviceId: 'ns', nameNodeId: 'nn1', user: 'hdfs' };

function attempt<T>(read: () => T): T | 'refused' {
  try {
    return read();
  } catch (error) {
    if (error instanceof LabError) return 'refused';
    throw error;
  }
}

const targetOf = ({ address, lifeline, zkfc, autoFailoverEnabled, fencingMethods }: HaTarget): object => ({
  port: address.port,
  healthPort: lifeline?.port ?? 0,
  zkfcPort: autoFailoverEnabled ? zkfc.port : 0,
  fencing:
    fencingMethods === undefined
      ? 'refused'
      : attempt(() => parseFencingMethods(fencingMethods).map(({ argument }) => argument)),
});

/** In the form that java/ReadKeys.java prints. */
const READERS: Readonly<Record<string, (conf: Configuration) => unknown>> = {
  zkfc(conf) {
    const { local, others, parentZnode, sessionTimeoutMs, health, rpc } = zkfcConfigFrom(conf, NN1);
    return {
      targets: [local, ...others].map(targetOf),
      parentZnode,
      sessionTimeoutMs,
      checkIntervalMs: health.checkIntervalMs,
      healthTimeoutMs: health.rpcTimeoutMs,
      gracefulTimeoutMs: rpc.gracefulFenceTimeoutMs,
    };
  },
  haadmin: (conf) => targetOf(haTargetFrom(conf, 'ns', 'nn2')),
  namenode(conf) {
    const { imageDirs, serviceRpc, automaticFailover, checkpointPeriodMs, checkpointTxns } = nameNodeConfigFrom(
      // A NameNode also reads the client's keys, but not in the classes that are compared.
      conf.saying({
        properties: [
          ['dfs.blocksize', '128m'],
          ['dfs.bytes-per-checksum', '512'],
        ],
      }),
      NN1,
    );
    const servicePort = serviceRpc?.port ?? 0;
    return { directories: imageDirs, servicePort, isAutomatic: automaticFailover, checkpointPeriodMs, checkpointTxns };
  },
  datanode: (conf) => nameservicesOf(conf)[0].nameNodes.map(({ rpc }) => rpc.port),
  client(conf) {
    const { blockSize, checksum } = dfsClientOptionsFrom(conf, 'hdfs');
    return {
      ...observerOptionsFrom(conf, 'ns'),
      nameNodes: addressedNameNodes(conf, 'ns').map(({ nameNodeId }) => nameNodeId),
      isShuffled: conf.getBoolean(keySet(conf, 'dfs.client.failover.random.order', 'ns')),
      maxFailovers: clientOptionsFrom(conf, { user: 'hdfs', ha: true }).maxFailovers,
      bytesPerChecksum: checksum.bytesPerChecksum,
      blockSize,
    };
  },
};

const work = mkdtempSync(join(tmpdir(), 'halab-read-keys-'));
const dirOf = (seed: number): string => join(work, String(seed));
let apache: readonly Readonly<Record<string, unknown>>[];

beforeAll(() => {
  const files = SEEDS.map((seed) => {
    mkdirSync(dirOf(seed));
    writeFileSync(join(dirOf(seed), 'hdfs-site.xml'), drawSite(seed));
    return join(dirOf(seed), 'hdfs-site.xml');
  });
  const source = join(import.meta.dirname, 'java/ReadKeys.java');
  const encodings = ['-Dfile.encoding=UTF-8', '-Dsun.stdout.encoding=UTF-8'];
  const lines = execFileSync('java', [...encodings, ...jvmOptions('hadoop', []), source, ...files], {
    env: { ...process.env, LC_ALL: 'C.UTF-8' },
    encoding: 'utf8',
    stdio: 'pipe',
    maxBuffer: 1 << 26,
  });
  apache = lines.split('\n').flatMap((line) => (line.startsWith('{') ? JSON.parse(line) : []));
}, 120_000);
afterAll(() => rmSync(work, { recursive: true, force: true }));

test.each(Object.entries(READERS))('%s', (name, read) => {
  const theirs = apache.map((each) => each[name]);
  const ours = SEEDS.map((seed) => attempt(() => read(loadConfiguration(dirOf(seed)))));
  const bySeed = (results: readonly unknown[]): object =>
    Object.fromEntries(SEEDS.map((seed, at) => [seed, results[at]]));
  expect(bySeed(ours)).toEqual(bySeed(theirs));
  // Both outcomes occur, so the comparison is not one of refusals alone.
  const refused = theirs.filter((each) => each === 'refused').length;
  expect(refused).toBeGreaterThan(0);
  expect(refused).toBeLessThan(SEEDS.length / 2);
});
