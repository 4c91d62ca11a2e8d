/**
 * Which suffixes a key takes, and in which order Hadoop tries them. Mirrors NameNode.initializeGenericKeys,
 * DFSZKFailoverController.create, and the clients and JournalNodes that append an id themselves.
 */

const words = (text: string): readonly string[] => text.split(/\s+/);

/** NameNode.NAMENODE_SPECIFIC_KEYS */
export const NAMENODE_KEYS = words(`dfs.ha.fencing.methods dfs.ha.zkfc.port
  dfs.namenode.edits.dir dfs.namenode.name.dir dfs.namenode.shared.edits.dir
  dfs.namenode.checkpoint.dir dfs.namenode.checkpoint.edits.dir
  dfs.namenode.rpc-address dfs.namenode.rpc-bind-host dfs.namenode.servicerpc-address dfs.namenode.servicerpc-bind-host
  dfs.namenode.http-address dfs.namenode.http-bind-host dfs.namenode.https-address dfs.namenode.https-bind-host
  dfs.namenode.lifeline.rpc-address dfs.namenode.lifeline.rpc-bind-host
  dfs.namenode.backup.address dfs.namenode.backup.dnrpc-address dfs.namenode.backup.http-address
  dfs.namenode.secondary.http-address dfs.namenode.secondary.https-address dfs.secondary.namenode.keytab.file
  dfs.namenode.keytab.file dfs.namenode.kerberos.principal dfs.namenode.kerberos.internal.spnego.principal`);

/** NameNode.NAMESERVICE_SPECIFIC_KEYS */
export const NAMESERVICE_KEYS = words('dfs.ha.automatic-failover.enabled');

/** ZKFailoverController.ZKFC_CONF_KEYS */
export const ZKFC_KEYS = words(`ha.zookeeper.acl ha.zookeeper.auth ha.zookeeper.parent-znode ha.zookeeper.quorum
  ha.zookeeper.session-timeout.ms`);

/** The suffixes that a key is read with, in order. `none` is the plain key. */
type Scope = readonly ('namenode' | 'nameservice' | 'none')[];

const scoped = (scope: Scope, keys: readonly string[]): (readonly [string, Scope])[] => keys.map((key) => [key, scope]);

const SCOPES: ReadonlyMap<string, Scope> = new Map([
  ...scoped(['namenode', 'nameservice', 'none'], [...NAMENODE_KEYS, ...ZKFC_KEYS]),
  ...scoped(
    ['nameservice', 'none'],
    [...NAMESERVICE_KEYS, 'dfs.client.failover.random.order', 'dfs.journalnode.edits.dir'],
  ),
  ...scoped(
    ['nameservice'],
    words(`dfs.ha.namenodes dfs.client.failover.proxy.provider dfs.client.failover.observer.auto-msync-period
      dfs.client.failover.resolve-needed dfs.client.failover.resolver.impl dfs.client.failover.resolver.useFQDN`),
  ),
]);

/** The keys that take the id of a nameservice or a NameNode as a suffix. */
export const ID_KEYS: readonly string[] = [...SCOPES.keys()];

/** `base`, or `base.ns`, `base.ns.nn`. */
export function suffixed(base: string, ...suffixes: (string | undefined)[]): string {
  return [base, ...suffixes.filter((suffix) => suffix !== undefined && suffix !== '')].join('.');
}

/**
 * The keys from which Hadoop takes the value of `key` for a NameNode, in order.
 *
 * `readerId` is the NameNode of a ZKFC that reads the key for another NameNode, to fence it or to call its ZKFC. At its
 * start, a ZKFC overwrites the plain key with the value of its own NameNode, so that value precedes the plain one.
 */
export function keysTried(key: string, nameserviceId?: string, nameNodeId?: string, readerId?: string): string[] {
  const scope = SCOPES.get(key) ?? ['none'];
  const keys = scope.flatMap((suffix) => {
    if (suffix === 'namenode') return suffixed(key, nameserviceId, nameNodeId);
    if (suffix === 'nameservice') return suffixed(key, nameserviceId);
    return readerId && scope.includes('namenode') ? [suffixed(key, nameserviceId, readerId), key] : key;
  });
  return [...new Set(keys)];
}

/** The key without its ids. Some other keys also extend one that takes an id, such as dfs.namenode.name.dir.restore. */
export const withoutIds = (key: string): string => ID_KEYS.find((name) => key.startsWith(`${name}.`)) ?? key;
