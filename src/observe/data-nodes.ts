/**
 * DataNodes by the word of the NameNodes, which alone can tell whether one is of use: LiveNodes and DeadNodes of the
 * bean NameNodeInfo, as Hadoop's page and exporters read them. Pure.
 */
import { hostPortText } from '../base/host-port.js';
import { rolesOf, type ClusterState, type DataNodeWord, type RoleState } from './cluster-state.js';

/** What one NameNode says of all DataNodes, by their addresses for data transfer (`ip:port`). */
export type DataNodeWords = ReadonlyMap<string, DataNodeWord>;

/** Of a bean that somebody else wrote: what is no such thing is left out. */
export function dataNodesIn(bean: Readonly<Record<string, unknown>> | undefined): DataNodeWords {
  const words = new Map<string, DataNodeWord>();
  for (const [attribute, is] of [['DeadNodes', 'dead'] as const, ['LiveNodes', 'live'] as const]) {
    for (const node of Object.values(jsonAttribute(bean?.[attribute]) ?? {})) {
      const { xferaddr, adminState, numBlocks, usedSpace, remaining } = (node ?? {}) as Readonly<
        Record<string, unknown>
      >;
      if (typeof xferaddr !== 'string') continue;
      words.set(xferaddr, {
        is,
        adminState: String(adminState ?? 'In Service'),
        ...(typeof numBlocks === 'number' ? { blocks: numBlocks } : {}),
        ...(typeof usedSpace === 'number' ? { usedBytes: usedSpace } : {}),
        ...(is === 'live' && remaining === 0 && { isFull: true }),
      });
    }
  }
  return words;
}

export function jsonAttribute(value: unknown): Record<string, unknown> | undefined {
  if (typeof value !== 'string') return undefined;
  try {
    return JSON.parse(value) as Record<string, unknown>;
  } catch {
    return undefined;
  }
}

/**
 * The hosts with what the active NameNode says of each DataNode, or, where none is active, any that answers; and with
 * the names of all that have it live.
 */
export function withDataNodes(
  hosts: ClusterState['hosts'],
  active: string | undefined,
  words: ReadonlyMap<string, DataNodeWords>,
): ClusterState['hosts'] {
  if (!rolesOf({ hosts }).some(({ kind }) => kind === 'datanode')) return hosts;
  const judge = words.get(active ?? '') ?? [...words.values()][0];
  return hosts.map((host) => ({
    ...host,
    roles: host.roles.map((role) => (role.kind === 'datanode' ? judged(role, judge, words) : role)),
  }));
}

function judged(
  role: RoleState,
  judge: DataNodeWords | undefined,
  words: ReadonlyMap<string, DataNodeWords>,
): RoleState {
  const address = hostPortText(role.address, role.port);
  const word = judge?.get(address);
  const { count = 1 } = role;
  const isLive = (said: DataNodeWords): boolean =>
    count === 1 ? said.get(address)?.is === 'live' : liveOn(role.address, said) >= count;
  const liveAt = [...words.keys()].filter((nameNode) => isLive(words.get(nameNode)!)).sort();
  const reportedAt = liveAt.filter((nameNode) => words.get(nameNode)?.get(address)?.blocks !== 0);
  const text = (): string => (count === 1 ? wordText(word) : `${liveOn(role.address, judge!)} of ${count} live`);
  const detail = role.detail !== '' || judge === undefined ? role.detail : text();
  const otherViews = liveAt.flatMap((nameNode) => {
    const own = words.get(nameNode)?.get(address);
    return own && (own.adminState !== word?.adminState || own.isFull !== word.isFull) ? [{ ...own, nameNode }] : [];
  });
  const views = { ...(word && { dataNode: word }), ...(otherViews.length > 0 && { otherViews }) };
  return { ...role, ...views, liveAt, reportedAt, detail };
}

function liveOn(address: string, words: DataNodeWords): number {
  return [...words].filter(([at, { is }]) => is === 'live' && at.startsWith(`${address}:`)).length;
}

/** A DataNode's part in the cluster in a word or two; undefined where no NameNode knows of it. */
export function serviceText({ dataNode }: Pick<RoleState, 'dataNode'>): string | undefined {
  if (dataNode === undefined) return undefined;
  if (dataNode.is === 'dead') return 'lost';
  const { adminState } = dataNode;
  if (adminState === 'Decommissioned') return 'retired';
  return adminState === 'In Service' ? 'in service' : /maintenance/i.test(adminState) ? 'maintenance' : 'retiring';
}

function wordText(word: DataNodeWord | undefined): string {
  if (word === undefined) return 'not registered';
  const { is, adminState, blocks, usedBytes } = word;
  const parts = [
    is === 'dead' ? 'considered dead by the NameNode' : '',
    adminState === 'In Service' ? '' : adminState,
    blocks === undefined ? '' : `${blocks} block${blocks === 1 ? '' : 's'}`,
    usedBytes === undefined || blocks === 0 ? '' : bytesText(usedBytes),
  ];
  return parts.filter((part) => part !== '').join(', ');
}

function bytesText(bytes: number): string {
  const unit = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${unit === 0 ? bytes : (bytes / 1024 ** unit).toFixed(1)} ${['B', 'kB', 'MB', 'GB', 'TB'][unit]}`;
}
