/**
 * Which DataNodes may register and which are to leave, as the files say that dfs.hosts and dfs.hosts.exclude name, or
 * the one JSON file of a CombinedHostFileManager. Read again by `refreshNodes`. Mirrors HostFileManager and
 * CombinedHostsFileReader.
 */
import { LabError, messageOf } from '../../base/errors.js';
import { hostPortText, parseHostPort } from '../../base/host-port.js';
import type { Net } from '../../host/host.js';
import type { Site } from '../site.js';
import type { HostFiles } from './config.js';
import { AdminState, type DataNode } from './data-node.js';
import { linesOfWords } from './lines-of-words.js';

interface HostEntry {
  /** In small letters. */
  readonly host: string;
  /** 0: every DataNode of the host. */
  readonly port: number;
  /** Of DataNodes that are brought up to date together. */
  readonly upgradeDomain?: string | undefined;
  readonly state: AdminState;
  readonly maintenanceEndWallMs: number;
}

const STATES: Readonly<Record<string, AdminState>> = {
  NORMAL: AdminState.NORMAL,
  DECOMMISSIONED: AdminState.DECOMMISSIONED,
  IN_MAINTENANCE: AdminState.IN_MAINTENANCE,
};

/** By `host:port`. One entry may stand under its name and under its address. */
type List = ReadonlyMap<string, HostEntry>;

export class HostLists {
  /** Empty: everybody may come. */
  readonly #included: List;
  readonly #leaving: List;

  constructor(included: List = new Map(), leaving: List = new Map()) {
    this.#included = included;
    this.#leaving = leaving;
  }

  /** Throws LabError BAD_CONFIG for a file that is missing or unreadable. */
  static read({ included, excluded, isCombined }: HostFiles, readFile: Site['readFile']): HostLists {
    const listIn = (path: string | undefined): List => {
      if (path === undefined) return new Map();
      const text = readFile(path);
      if (text === undefined)
        throw new LabError('BAD_CONFIG', `${path}: no such file`, {
          remedy: 'Create the file, or leave out the key that names it (dfs.hosts, dfs.hosts.exclude).',
        });
      const entries = isCombined ? combinedEntries(path, text) : linesOfWords(text).flat().map(entryOf);
      return new Map(entries.map((entry) => [hostPortText(entry.host, entry.port), entry]));
    };
    const all = listIn(included);
    if (!isCombined) return new HostLists(all, listIn(excluded));
    return new HostLists(all, new Map([...all].filter(([, entry]) => entry.state !== AdminState.NORMAL)));
  }

  /**
   * A name also stands for its address, as in Hadoop. One that has none, which Hadoop passes over, still stands for a
   * DataNode that calls itself so.
   */
  async resolved(net: Pick<Net, 'resolve' | 'sharedPorts'>): Promise<HostLists> {
    const withAddresses = async (list: List): Promise<List> => {
      const found = [...list.values()].map(async (entry): Promise<[string, HostEntry][]> => {
        const [address = entry.host] = await net.resolve(entry.host).catch(() => []);
        const shared = net.sharedPorts?.(entry.host);
        const ports = entry.port === 0 ? [...(shared?.values() ?? [0])] : [shared?.get(entry.port) ?? entry.port];
        return ports.map((port) => [hostPortText(address, port), entry]);
      });
      return new Map([...(await Promise.all(found)).flat(), ...list]);
    };
    return new HostLists(await withAddresses(this.#included), await withAddresses(this.#leaving));
  }

  /** Who is named among those that may come, and is none of `known`. */
  absent(known: Iterable<DataNode>): readonly Pick<HostEntry, 'host' | 'port'>[] {
    if (this.#included.size === 0) return [];
    const absent = new Set(this.#included.values());
    for (const node of known) for (const entry of entriesOf(this.#included, node)) absent.delete(entry);
    return [...absent];
  }

  isIncluded(node: DataNode): boolean {
    return this.#included.size === 0 || entriesOf(this.#included, node).length > 0;
  }

  upgradeDomainOf(node: DataNode): string | undefined {
    return entriesOf(this.#included, node)[0]?.upgradeDomain;
  }

  /** What the lists want of it: to stay, to leave, or to rest until then. */
  wantedOf(node: DataNode): { readonly state: AdminState; readonly maintenanceEndWallMs: number } {
    return entriesOf(this.#leaving, node)[0] ?? { state: AdminState.NORMAL, maintenanceEndWallMs: 0 };
  }
}

/** By all that a list may call it; names of hosts have no case. */
function entriesOf(list: List, { id }: DataNode): HostEntry[] {
  return [id.ipAddr, id.hostName.toLowerCase()].flatMap((host) =>
    [id.xferPort, 0].flatMap((port) => list.get(hostPortText(host, port)) ?? []),
  );
}

/** A word that is no host is taken as a name all the same, which nobody has. */
function entryOf(word: string): HostEntry {
  const { host = word, port = 0 } = parseHostPort(word) ?? {};
  return { host: host.toLowerCase(), port, state: AdminState.DECOMMISSIONED, maintenanceEndWallMs: 0 };
}

/** An array of objects, or, as older files have it, objects one after the other. */
function combinedEntries(path: string, text: string): HostEntry[] {
  try {
    const trimmed = text.trim();
    const list = JSON.parse(trimmed.startsWith('[') ? trimmed : `[${trimmed.replace(/}\s*{/g, '},{')}]`) as unknown[];
    return list.map((each) => {
      const entry = each as Record<string, unknown>;
      return {
        host: String(entry['hostName']).toLowerCase(),
        port: Number(entry['port'] ?? 0),
        state: STATES[String(entry['adminState'] ?? 'NORMAL')] ?? AdminState.NORMAL,
        upgradeDomain: (entry['upgradeDomain'] ?? undefined) as string | undefined,
        maintenanceEndWallMs: Number(entry['maintenanceExpireTimeInMS'] ?? Number.MAX_SAFE_INTEGER),
      };
    });
  } catch (error) {
    throw new LabError('BAD_CONFIG', `${path}: ${messageOf(error)}`, {
      remedy: 'Write a JSON array of objects with hostName and adminState.',
    });
  }
}
