/** Completes a configuration with the addresses in a NameNode's /conf. Pure. */
import { isWildcard, parseHostPort } from '../../base/host-port.js';
import { JOURNAL_RESOLUTION, ZKFC_TLS_KEYS } from '../../config/hadoop/later-settings.js';
import { configurationOf, type LoadedConfiguration } from '../../config/hadoop/load.js';
import { SHARED_EDITS, keySet, nameNodeIds, suffixed } from '../../config/hadoop/nameservice.js';

export const AUTOMATIC = 'dfs.ha.automatic-failover.enabled';
export const QUORUM = 'ha.zookeeper.quorum';

const OF_SERVICE = [SHARED_EDITS, AUTOMATIC, QUORUM, 'ha.zookeeper.parent-znode'];
const OF_CLUSTER = [
  ...['rpc', 'http', 'https'].map((name) => `dfs.journalnode.${name}-address`),
  'hadoop.security.authentication',
  JOURNAL_RESOLUTION,
  ...ZKFC_TLS_KEYS,
];

const isSet = (conf: LoadedConfiguration, key: string, ns: string, id: string | undefined): boolean =>
  Boolean(conf.settings().get(keySet(conf, key, ns, id)));

/** Whether the files leave open which daemons there are, as a client's do. */
export function lacksDaemons(files: LoadedConfiguration, ns: string): boolean {
  const isAutomatic = files.getBoolean(keySet(files, AUTOMATIC, ns));
  const [id] = nameNodeIds(files, ns);
  return [SHARED_EDITS, AUTOMATIC, ...(isAutomatic ? [QUORUM] : [])].some((key) => !isSet(files, key, ns, id));
}

/** A daemon has expanded its variables. One that is left must not be expanded with this machine's environment. */
export const servedConfiguration = (
  properties: readonly (readonly [string, string])[],
  source: string,
): LoadedConfiguration =>
  configurationOf(Object.fromEntries(properties.filter(([, value]) => !value.includes('${'))), source);

/** A key that the files set, with any suffix, keeps their value. */
export function withServedTopology(
  files: LoadedConfiguration,
  ns: string,
  served: LoadedConfiguration,
): LoadedConfiguration {
  const added = new Map<string, string>();
  const ids = [nameNodeIds(files, ns), nameNodeIds(served, ns)].find(({ length }) => length > 0) ?? [''];
  const servedValue = (key: string, id = served.get('dfs.ha.namenode.id') ?? ids[0]): string | undefined =>
    served.settings().get(keySet(served, key, ns, id));
  const add = (key: string, suffixes: readonly string[], value = servedValue(key, suffixes[1])): void => {
    if (value && !isSet(files, key, ns, suffixes[1] ?? ids[0])) added.set(suffixed(key, ...suffixes), value);
  };
  add('dfs.nameservices', [], ns);
  add('dfs.ha.namenodes', [ns], ids.join());
  // Without HA, this may be the NameNode's only address.
  if (ids[0] === '') add('fs.defaultFS', []);
  for (const key of OF_CLUSTER) add(key, []);
  for (const key of OF_SERVICE) add(key, [ns]);
  for (const id of ids) {
    add('dfs.ha.zkfc.port', [ns, id]);
    // A NameNode sets the addresses without a suffix to its own, so only their ports can apply to its peers.
    const exact = (key: string): string | undefined => served.settings().get(suffixed(key, ns, id));
    for (const key of ['dfs.namenode.rpc-address', 'dfs.namenode.servicerpc-address'])
      add(key, [ns, id], exact(key) ?? '');
    for (const key of ['dfs.namenode.http-address', 'dfs.namenode.https-address']) {
      const { host = '', port } = parseHostPort(servedValue(key, id) ?? '') ?? {};
      if (port !== undefined) add(key, [ns, id], (!isWildcard(host) && exact(key)) || `0.0.0.0:${port}`);
    }
  }
  return files.amended(added, served.dir, []);
}
