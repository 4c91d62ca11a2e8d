/** Finds out what is true of a live lab, from its processes, its ports and its storage directories. */
import { setTimeout as sleep } from 'node:timers/promises';
import { orElse } from '../../base/or-else.js';
import { readHostFiles } from '../../cluster/by-hand/files.js';
import { clientHost } from '../../cluster/client-host.js';
import { hadoopStorage } from '../../cluster/directory/storage-dirs.js';
import type { Lab } from '../../cluster/lab.js';
import { envOf, type PlannedRole, rolesOfPlan } from '../../cluster/plan/plan.js';
import { userName } from '../../cluster/plan/surroundings.js';
import { probeLab } from '../../cluster/probe.js';
import { versionField } from '../../cluster/state/storage-files.js';
import type { RoleStatus } from '../../cluster/status.js';
import { rolesOf } from '../../observe/cluster-state.js';
import { withLimit } from '../../observe/election-reader.js';
import { clientNamenodeProtocol } from '../../wire/hadoop/protocols/client-namenode.js';
import { createRpcClient } from '../../wire/hadoop/rpc/client.js';
import { ZooKeeperClient } from '../../zookeeper/client/client.js';
import type { Fact, Facts } from './lesson.js';

const TIMEOUT_MS = 5000;
const POLL_MS = 100;
const CLIENT_ID = 'lesson';

/** `paths` are the HDFS files to look for. A fact that cannot be confirmed is left out. */
export async function readFacts(lab: Lab, paths: readonly string[]): Promise<Facts> {
  const roles = await settledRoles(lab);
  const facts = new Set(storageFacts(lab));
  for (const role of roles) {
    if (role.pid !== undefined) facts.add(`${role.id} running`);
    if (isServing(role, roles)) facts.add(`${role.id} serving`);
    if (role.haState === 'ACTIVE') facts.add(`${role.id} active`);
    if (role.haState === 'STANDBY') facts.add(`${role.id} standby`);
  }
  const journalNodes = roles.filter(({ kind }) => kind === 'journalnode');
  if (journalNodes.length > 0 && journalNodes.every(({ pid }) => pid !== undefined)) facts.add('journal running');
  const leader = roles.find(({ mode }) => mode === 'leader');
  if (leader !== undefined) {
    facts.add('zookeeper serving');
    if (await hasElectionZnode(lab, leader)) facts.add('zookeeper formatted');
  }
  const active = roles.find(({ haState }) => haState === 'ACTIVE');
  for (const path of paths) if (active && (await hasContent(lab, active, path))) facts.add(`${path} written`);
  return facts;
}

/** `kill` returns before its target has exited. A process that runs but does not answer gets time to exit or start. */
async function settledRoles(lab: Lab): Promise<readonly RoleStatus[]> {
  const deadline = performance.now() + TIMEOUT_MS;
  for (;;) {
    const status = await probeLab(lab, { timeoutMs: TIMEOUT_MS, memory: false });
    const roles = rolesOf(status);
    const isChanging =
      status.faults.length === 0 && roles.some(({ state, answers }) => state === 'running' && !answers);
    if (!isChanging || performance.now() > deadline) return roles;
    await sleep(POLL_MS);
  }
}

export function isServing(role: RoleStatus, all: readonly RoleStatus[]): boolean {
  if (role.kind === 'zookeeper') return role.mode === 'leader' || role.mode === 'follower';
  if (role.kind !== 'datanode') return role.answers;
  return role.answers && all.every(({ kind, id }) => kind !== 'namenode' || role.liveAt?.includes(id));
}

/** A NameNode counts as formatted only if it has the cluster ID of the JournalNodes. */
function storageFacts(lab: Lab): readonly Fact[] {
  const clusterId = (role: PlannedRole): string | undefined => {
    const { conf } = readHostFiles(lab, role.host);
    return orElse(
      () => conf && hadoopStorage(lab, role, conf).map((dir) => versionField(dir, 'clusterID'))[0],
      undefined,
    );
  };
  const roles = rolesOfPlan(lab.plan);
  const shared = roles.flatMap((role) => (role.kind === 'journalnode' && clusterId(role)) || []);
  if (shared.length === 0) return [];
  const facts: Fact[] = ['journal formatted'];
  for (const role of roles.filter(({ kind }) => kind === 'namenode')) {
    const own = clusterId(role);
    if (own !== undefined) facts.push(`${role.id} ${shared.includes(own) ? 'formatted' : 'mismatched'}`);
  }
  return facts;
}

export async function hasElectionZnode(lab: Lab, { address, port }: RoleStatus): Promise<boolean> {
  const host = clientHost(lab, CLIENT_ID);
  const client = new ZooKeeperClient(host, { connectString: `${address}:${port}`, sessionTimeoutMs: 2 * TIMEOUT_MS });
  const stat = await withLimit(host, client.exists(lab.plan.electionZnode), TIMEOUT_MS).catch(() => undefined);
  await withLimit(host, client.close(), TIMEOUT_MS).catch(() => {});
  return stat !== undefined;
}

async function hasContent(lab: Lab, { address, port }: RoleStatus, src: string): Promise<boolean> {
  const options = { user: userName(envOf(lab)), connectTimeoutMs: TIMEOUT_MS, connectRetries: 0 };
  const rpc = createRpcClient(clientHost(lab, CLIENT_ID), options);
  const reply = await rpc
    .call(clientNamenodeProtocol, 'getFileInfo', { host: address, port }, { src }, { timeoutMs: TIMEOUT_MS })
    .catch(() => undefined);
  rpc.close();
  return (reply?.fs?.length ?? 0n) > 0n;
}
