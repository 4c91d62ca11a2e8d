/** What a JournalNode needs of a Hadoop configuration. Defaults are Hadoop's own. */
import { LabError, hasCode } from '../base/errors.js';
import { parseHostPort } from '../base/host-port.js';
import { symptomOr } from '../base/symptoms.js';
import type { Configuration } from '../config/hadoop/contract.js';
import type { ReadFile } from '../config/hadoop/groups.js';
import { ipcClientFrom, type IpcClientKeys } from '../config/hadoop/ipc-client.js';
import { ipcServerFrom, type IpcServerKeys } from '../config/hadoop/ipc-server.js';
import { listenHost, nameNodeIds, nameserviceIds, parseQuorumJournal, suffixed } from '../config/hadoop/nameservice.js';
import { servicePolicy } from '../config/hadoop/service-policy.js';
import { webSettings } from '../config/hadoop/shown.js';
import type { Endpoint } from '../host/host.js';
import type { ServicePolicy } from '../wire/hadoop/rpc/service-authorization.js';
import type { DaemonSettings, LogDirectory } from '../wire/http/daemon-pages.js';

export interface JournalNodeConfig {
  /** dfs.journalnode.edits.dir: one directory a journal below it. */
  readonly editsDir: string;
  /** dfs.journalnode.edits.dir.<nameservice>, where set. */
  readonly editsDirs: Readonly<Record<string, string>>;
  readonly rpc: Endpoint;
  readonly http: Endpoint;
  /** dfs.ha.tail-edits.in-progress and dfs.journalnode.edit-cache-size.bytes; undefined: no cache. */
  readonly cacheBytes: number | undefined;
  readonly web: DaemonSettings;
  readonly ipcServer?: IpcServerKeys;
  /** Who may call; undefined: everybody. */
  readonly services?: ServicePolicy | undefined;
  /** How long fetching a segment from another node may make no progress. */
  readonly fetchTimeoutMs: number;
  readonly connectTimeoutMs: number;
  /** dfs.journalnode.enable.sync; undefined: what was missed stays missing. */
  readonly sync?: JournalSyncConfig | undefined;
}

export interface JournalSyncConfig {
  readonly intervalMs: number;
  /** By journal: all its JournalNodes, this one too. */
  readonly journals: ReadonlyMap<string, readonly Endpoint[]>;
  readonly ipc: IpcClientKeys;
  /** The user that peers see. */
  readonly user: string;
}

/** `address`: what to bind to where the configuration says 0.0.0.0 (a lab's host has an address of its own). */
export function journalNodeConfigFrom(
  conf: Configuration,
  options: { address?: string; user?: string; site?: LogDirectory & { readonly readFile: ReadFile } } = {},
): JournalNodeConfig {
  const editsDirs: Record<string, string> = {};
  for (const nameservice of conf.getList('dfs.nameservices')) {
    const directory = conf.get(`dfs.journalnode.edits.dir.${nameservice}`);
    if (directory !== undefined)
      editsDirs[nameservice] = absolute(conf, `dfs.journalnode.edits.dir.${nameservice}`, directory);
  }
  return Object.freeze({
    editsDir: absolute(
      conf,
      'dfs.journalnode.edits.dir',
      conf.get('dfs.journalnode.edits.dir') ?? '/tmp/hadoop/dfs/journalnode/',
    ),
    editsDirs: Object.freeze(editsDirs),
    rpc: endpoint(conf, 'dfs.journalnode.rpc-address', 'dfs.journalnode.rpc-bind-host', 8485, options.address),
    http: endpoint(conf, 'dfs.journalnode.http-address', 'dfs.journalnode.http-bind-host', 8480, options.address),
    cacheBytes: conf.getBoolean('dfs.ha.tail-edits.in-progress')
      ? conf.getInt('dfs.journalnode.edit-cache-size.bytes')
      : undefined,
    web: webSettings(conf, options.site),
    ipcServer: ipcServerFrom(conf),
    services: servicePolicy(conf, options.site?.readFile),
    fetchTimeoutMs: conf.getLimitMs('dfs.image.transfer.timeout'),
    connectTimeoutMs: conf.getLimitMs('ipc.client.connect.timeout'),
    sync: conf.getBoolean('dfs.journalnode.enable.sync') ? syncConfig(conf, options.user ?? 'hdfs') : undefined,
  });
}

function syncConfig(conf: Configuration, user: string): JournalSyncConfig {
  const journals = new Map<string, readonly Endpoint[]>();
  const key = 'dfs.namenode.shared.edits.dir';
  for (const ns of [undefined, ...nameserviceIds(conf)]) {
    for (const nn of [undefined, ...(ns === undefined ? [] : nameNodeIds(conf, ns))]) {
      const text = conf.get(suffixed(key, ns, nn));
      // NameNodes say what is wrong with another: a JournalNode serves without it.
      const uri = text === undefined ? undefined : quorumJournalOf(text);
      if (uri !== undefined) journals.set(uri.journal, uri.nodes);
    }
  }
  return Object.freeze({
    intervalMs: conf.getTimeMs('dfs.journalnode.sync.interval'),
    journals,
    ipc: ipcClientFrom(conf),
    user,
  });
}

function quorumJournalOf(text: string): ReturnType<typeof parseQuorumJournal> | undefined {
  try {
    return parseQuorumJournal(text, '');
  } catch (error) {
    if (hasCode(error, 'BAD_CONFIG')) return undefined;
    throw error;
  }
}

function absolute(conf: Configuration, key: string, directory: string): string {
  if (!directory.startsWith('/')) {
    throw new LabError(
      'BAD_CONFIG',
      `${symptomOr('', `${key} in ${conf.sourceOf(key)}: `)}Journal dir '${directory}' should be an absolute path`,
      {
        remedy: 'Give a path that begins with /.',
      },
    );
  }
  return directory.length > 1 ? directory.replace(/\/+$/, '') : directory;
}

function endpoint(
  conf: Configuration,
  key: string,
  bindKey: string,
  defaultPort: number,
  hostAddress: string | undefined,
): Endpoint {
  const value = conf.get(key) ?? `0.0.0.0:${defaultPort}`;
  const bare = /^\d+$/.test(value) ? `0.0.0.0:${value}` : value;
  const address = parseHostPort(bare.startsWith(':') ? `0.0.0.0${bare}` : bare);
  if (address === undefined) {
    throw new LabError('BAD_CONFIG', `${key} in ${conf.sourceOf(key)}: '${value}' is not host:port`, {
      remedy: `Write it as host:${defaultPort}.`,
    });
  }
  return {
    host: listenHost(conf.get(bindKey) || address.host, hostAddress),
    port: address.port ?? defaultPort,
  };
}
