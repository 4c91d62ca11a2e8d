/** The probes of test/predict/errors/row.ts. Each returns what it saw working, or throws ProbeError. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Probe } from '../../predict/errors/row.js';
import { BECAME_ACTIVE, type Cluster } from './cluster.js';
import { LIMIT_S, ProbeError } from './hosts.js';

const IMPATIENT = { 'dfs.client.failover.max.attempts': '3' };
const MOST_REFUSALS = 10;

/** Makes the first NameNode of each nameservice active. What is quickest to start comes first. */
async function start(cluster: Cluster, probe: Probe): Promise<void> {
  const { hosts, isAutomatic } = cluster;
  if (isAutomatic) {
    const formatted = await cluster.startZooKeeper();
    if (probe === 'lose-formatted') await hosts.kill(formatted);
    await cluster.startZkfc(cluster.nameNodes()[0]);
  }
  await cluster.startJournalNodes();
  for (const id of cluster.nameservices) await cluster.format(id);
  for (const id of cluster.nameservices) {
    const [first, second] = cluster.nameNodes(id);
    const { pid } = await cluster.startNameNode(first);
    const script = `#!/bin/sh\nrm "$0" && kill -9 ${pid}\n`;
    if (probe === 'partition') writeFileSync(join(hosts.dir, 'bin/power-off'), script, { mode: 0o755 });
    if (isAutomatic) await awaitElection(cluster);
    else if (second !== undefined) await cluster.promote(first);
  }
}

async function awaitElection({ hosts, zkfcs }: Cluster): Promise<void> {
  const isActive = (): boolean => BECAME_ACTIVE.test(zkfcs[0].output());
  const refusals = (): number => zkfcs[0].output().match(/Couldn't make NameNode/g)?.length ?? 0;
  await hosts.until('the election', () => isActive() || refusals() >= MOST_REFUSALS);
  if (!isActive()) throw new ProbeError(`the NameNode refused ${MOST_REFUSALS} promotions`);
}

async function startStandbys(cluster: Cluster, cutOff?: string): Promise<void> {
  for (const nameNode of cluster.nameNodes().slice(1)) {
    const zkfc = cluster.isAutomatic ? await cluster.startZkfc(nameNode, cutOff) : undefined;
    await cluster.startNameNode(nameNode);
    if (zkfc) await cluster.hosts.until('the standby', () => /transitioned .* to standby state/.test(zkfc.output()));
  }
}

async function takeOver(cluster: Cluster): Promise<void> {
  if (!cluster.isAutomatic) return cluster.promote(cluster.nameNodes()[1]);
  const isActive = (): boolean => cluster.zkfcs.slice(1).some((zkfc) => BECAME_ACTIVE.test(zkfc.output()));
  if (await cluster.hosts.within(isActive)) return;
  // The client states what is wrong if no ZKFC is left to do so.
  await cluster.dfs(['-mkdir', '/after'], IMPATIENT).catch(() => undefined);
  throw new ProbeError(`no standby became active within ${LIMIT_S} s`);
}

async function partition(cluster: Cluster): Promise<string> {
  cluster.hosts.release('nn1');
  await cluster.hosts.kill('zkfc1');
  await takeOver(cluster);
  await cluster.dfs(['-mkdir', 'hdfs://m2/new']);
  const old = `hdfs://${cluster.nameNodes()[0].address}/old`;
  try {
    await cluster.dfs(['-mkdir', old], { 'ipc.client.connect.max.retries': '0' });
  } catch (error) {
    if (!(error instanceof ProbeError)) throw error;
    return 'nn2 accepted a write, and nn1 acknowledged none';
  }
  await cluster.dfs(['-ls', 'hdfs://m2/old']).catch(() => {
    throw new ProbeError('both NameNodes acknowledged a write, and nn2 lacks that of nn1');
  });
  return 'nn2 has the write that nn1 acknowledged';
}

/** The cluster that the rows of the probe `client` share. It needs manual failover. */
export async function startWithSecondActive(cluster: Cluster): Promise<void> {
  await cluster.startJournalNodes();
  await cluster.format('ns1');
  for (const nameNode of cluster.nameNodes()) await cluster.startNameNode(nameNode);
  await cluster.promote(cluster.nameNodes()[1]);
}

export async function runProbe(cluster: Cluster, probe: Probe): Promise<string> {
  await start(cluster, probe);
  if (probe === 'start') {
    await cluster.dfs(['-mkdir', ...cluster.nameservices.map((id) => `hdfs://${id}/written`)]);
    return 'a client wrote to each nameservice';
  }
  if (probe === 'store') {
    await cluster.startDataNode();
    // The NameNode knows a DataNode by the source address of its connection, which is 127.0.0.1 for every host.
    const byName = { 'dfs.client.use.datanode.hostname': 'true' };
    await cluster.dfs(['-put', join(cluster.hosts.dir, 'auth.txt'), '/stored'], byName);
    return 'a client stored a block';
  }
  await startStandbys(cluster, probe === 'partition' ? 'm1' : undefined);
  if (probe === 'partition') return partition(cluster);
  // Without a quorum, the old active's ZKFC may exit. That does not decide whether a standby takes over.
  if (probe === 'lose z1') cluster.hosts.release('zkfc1');
  if (probe.startsWith('lose ')) await cluster.hosts.kill(probe.slice('lose '.length));
  await cluster.hosts.kill('nn1');
  await takeOver(cluster);
  await cluster.dfs(['-mkdir', '/after']);
  return 'a standby took over, and a client wrote to it';
}
