/** Finds the JournalNodes behind the names in a journal's address, as Hadoop's Util.getAddressesList does. */
import { LabError, messageOf } from '../../base/errors.js';
import { JOURNAL_RESOLUTION } from '../../config/hadoop/later-settings.js';
import type { Host } from '../../host/host.js';
import { withLimit } from '../election-reader.js';
import { UNRESOLVED_JOURNAL, withDaemons, type Daemon, type WatchTarget } from './target.js';

/** If any name cannot be used, no JournalNode is watched, because a majority could not be counted. */
export async function withJournalNodes(target: WatchTarget, host: Host, timeoutMs: number): Promise<WatchTarget> {
  const { journalNames = [], daemons, notes } = target;
  if (journalNames.length === 0) return target;
  const others = notes.filter((note) => note !== UNRESOLVED_JOURNAL);
  try {
    const found = await withLimit(host, Promise.all(journalNames.map((name) => behind(name, target, host))), timeoutMs);
    const nodes = found.flat().map((node, index) => ({ ...node, id: `jn${index + 1}` }));
    const all = daemons.toSpliced(daemons.findLastIndex(({ kind }) => kind === 'zookeeper') + 1, 0, ...nodes);
    return withDaemons({ ...target, journalNames: [], notes: others }, all);
  } catch (error) {
    const note = `JournalNodes are not watched: ${JOURNAL_RESOLUTION} is set, and ${messageOf(error)}.`;
    return { ...target, notes: [...others, note] };
  }
}

async function behind(name: Daemon, { usesHttps, usesKerberos }: WatchTarget, host: Host): Promise<readonly Daemon[]> {
  const { endpoint, web = endpoint } = name;
  const all = await host.net.resolve(endpoint.host).catch((cause: unknown) => {
    throw new LabError('HOST_UNKNOWN', `${endpoint.host} does not resolve on this machine`, { cause });
  });
  // A host with both IPv4 and IPv6 addresses is one JournalNode.
  const addresses = [...new Set(all)].filter((each) => each.includes(':') === all[0]?.includes(':')).sort();
  if (addresses.length === 1) return [name];
  if (usesHttps || usesKerberos)
    throw new LabError('UNSUPPORTED', `HTTPS and Kerberos need the name of each host behind ${endpoint.host}`);
  return addresses.map((address) => ({
    ...name,
    endpoint: { ...endpoint, host: address },
    web: { ...web, host: address },
  }));
}
