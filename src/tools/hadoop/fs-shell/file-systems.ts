/**
 * From a path to the NameNodes that are asked for it: a nameservice with its failover, or the one NameNode that a URI
 * names. A client of one NameNode never asks another. Mirrors FileSystem.get, DistributedFileSystem.initialize and
 * NameNodeProxiesClient.createProxyWithClientProtocol.
 */
import { LabError, messageOf } from '../../../base/errors.js';
import { parseHostPort } from '../../../base/host-port.js';
import type { Configuration } from '../../../config/hadoop/contract.js';
import { COMMAND_LINE } from '../../../config/hadoop/load.js';
import {
  addressedNameNodes,
  keySet,
  hasRpcAddress,
  nameNodeIds,
  nameNodesOf,
  nameserviceIds,
} from '../../../config/hadoop/nameservice.js';
import { umaskOf } from '../../../config/hadoop/umask.js';
import type { Host } from '../../../host/host.js';
import { clientOptionsFrom, observerOptionsFrom, providerOf } from '../../../hdfs-client/config.js';
import type { DfsClient } from '../../../hdfs-client/dfs-client.js';
import type { FileData } from '../../../hdfs-client/file-data.js';
import {
  FailoverProxyShell,
  type ClientMethod,
  type ClientRequest,
  type ClientResponse,
  type NamedEndpoint,
} from '../../../hdfs-client/failover-proxy-shell.js';
import { clientLog, tellConnectRetry } from '../client-log.js';
import { callFault } from '../dfsadmin/fault.js';
import { javaMessage } from '../../../wire/hadoop/rpc/java-message.js';
import { CommandFault, LineFault } from './fault.js';
import { parsePath, type FsPath } from './fs-path.js';
import { homeDirectory, homeInView } from './homes.js';
import { tellAgain } from './told-again.js';
import { cliCallerContext } from '../../../base/call-log.js';

export const DEFAULT_RPC_PORT = 8020;
const DEFAULT_HTTP_PORT = 9870;

/** One NameNode, or one nameservice; or this machine's disk, which answers the same calls. */
export interface FileSystem {
  /** `hdfs://hdfs-cluster` */
  readonly uri: string;
  /** Its name, if it is a nameservice with its failover. */
  readonly nameservice: string | undefined;
  /** What two file systems have in common that a rename may join: the port does not count. */
  readonly host: string;
  /** What `mkdirs` is told of the directories it makes. */
  readonly newDirectory: Pick<ClientRequest<'mkdirs'>, 'masked' | 'unmasked' | 'createParent'>;
  /** Where relative names begin, if that is not the user's home. */
  readonly workingDirectory?: string;
  /** Where its trash is, if that is not `/user/NAME`. */
  readonly homeDirectory?: string;
  /** A disk: the file that a typed path means. In a lab's shell, it may be the host's. */
  locate?(path: string, access: 'read' | 'write'): string;
  /** The disk of a remote command: whether this is a file of the machine, which it can only read. */
  isMachines?(path: string): boolean;
  call<M extends ClientMethod>(method: M, request: ClientRequest<M>): Promise<ClientResponse<M>>;
  /** What files hold. */
  data(): Promise<FileData>;
  /** ViewFs: where a path really is; undefined above its links. */
  resolve?(path: string): Promise<{ readonly fs: FileSystem; readonly path: string } | undefined>;
  /** ViewFs: the links at, above and below a path. */
  mounts?(path: string): Promise<readonly Mount[]>;
}

export interface Mount {
  readonly at: string;
  readonly target: string;
  readonly fs: FileSystem;
}

export interface FileSystemsOptions {
  readonly host: Host;
  readonly conf: Configuration;
  readonly user: string;
  /** Who speaks for that user, if it is somebody else. */
  readonly realUser?: string | undefined;
  /** `name/address` of this machine, for messages. */
  readonly localName: string;
  /** A line of standard error. */
  readonly err: (line: string) => void;
  /** The least that is logged there, `info` if absent. */
  readonly logLevel?: string | undefined;
  /** What `file:///` means; absent: it is refused. */
  readonly disk?: () => Promise<FileSystem>;
  /** In a lab, only the command line may lead to this machine's disk, never the configuration. */
  readonly inLab?: boolean;
  /** What a local fs.defaultFS means on a host that has a disk of its own. */
  readonly hostDisk?: () => Promise<FileSystem | undefined>;
}

interface Opened extends FileSystem {
  close(): void;
}

/** What stands at fs.hdfs.impl where a mount table lies over hdfs://. */
const OVERLOADED = /\.View(FileSystemOverloadScheme|DistributedFileSystem)$/;

export class FileSystems {
  readonly #options: FileSystemsOptions;
  readonly #open = new Map<string, Opened>();
  readonly #others = new Map<string, FileSystem>();
  #hostDisk: FileSystem | undefined;
  readonly #default: { readonly uri: string; readonly scheme: string; readonly authority: string };

  /** Throws LineFault if fs.defaultFS is no URI. */
  constructor(options: FileSystemsOptions) {
    this.#options = options;
    const text = fixedName(options.conf.getText('fs.defaultFS') ?? 'file:///');
    const match = /^([^:/?#]+):(?:\/\/([^/]*))?/.exec(text);
    if (match === null || /\s/.test(text)) throw new LineFault(`fs.defaultFS: "${text}" is not a valid URI`);
    this.#default = { uri: text, scheme: match[1]!.toLowerCase(), authority: match[2] ?? '' };
  }

  /** Where paths begin that do not begin at the root. */
  get home(): string {
    const { conf, user } = this.#options;
    const { scheme, authority } = this.#default;
    if (scheme === 'webhdfs') return `/user/${user}`;
    return scheme === 'viewfs' ? homeInView(conf, authority, user) : homeDirectory(conf, user);
  }

  /** The one of fs.defaultFS, which administrators mean. Rejects CommandFault and LineFault. */
  async default(): Promise<FileSystem> {
    const { uri, scheme, authority } = this.#default;
    if (scheme === 'file') {
      throw new LineFault(
        'FileSystem file:/// is not an HDFS file system. The fs class is: org.apache.hadoop.fs.LocalFileSystem',
      );
    }
    if (scheme === 'viewfs') {
      const named = authority === '' ? 'viewfs:/' : `viewfs://${authority}/`;
      throw new LineFault(
        `FileSystem ${named} is not an HDFS file system. The fs class is: org.apache.hadoop.fs.viewfs.ViewFileSystem`,
      );
    }
    if (scheme === 'webhdfs') {
      const named = `webhdfs://${authority}`;
      throw new LineFault(
        `FileSystem ${named} is not an HDFS file system. The fs class is: org.apache.hadoop.hdfs.web.WebHdfsFileSystem`,
      );
    }
    if (scheme !== 'hdfs') throw new CommandFault(`No FileSystem for scheme "${scheme}"`);
    return this.#at(authority, uri);
  }

  /** Rejects CommandFault and LineFault. */
  async of(path: FsPath): Promise<FileSystem> {
    if (path.scheme === undefined && path.authority !== undefined)
      throw new CommandFault('No FileSystem for scheme "null"');
    const scheme = path.scheme?.toLowerCase() ?? this.#default.scheme;
    if (scheme === 'file' && path.scheme === undefined) {
      const isTyped = this.#options.conf.sourceOf('fs.defaultFS') === COMMAND_LINE;
      this.#hostDisk ??= isTyped ? undefined : await this.#options.hostDisk?.();
      if (this.#hostDisk !== undefined) return this.#hostDisk;
      this.#refuseConfiguredDisk('fs.defaultFS');
    }
    if (scheme === 'file' && path.authority === undefined && this.#options.disk !== undefined) return this.local();
    const authority = path.authority ?? (scheme === this.#default.scheme ? this.#default.authority : '');
    if (scheme === 'viewfs') return this.#view(authority);
    if (scheme === 'webhdfs') return this.#web(authority);
    if (scheme !== 'hdfs') throw otherScheme(path.scheme ?? scheme, authority, path);
    if (OVERLOADED.test(this.#options.conf.get('fs.hdfs.impl') ?? '')) return this.#view(authority, 'hdfs');
    return this.#at(authority, whole(authority, path));
  }

  /** Throws CommandFault in a lab, unless `key`, which leads to this machine's disk, was set on the command line. */
  #refuseConfiguredDisk(key: string): void {
    const { conf, inLab } = this.#options;
    if (inLab !== true || conf.sourceOf(key) === COMMAND_LINE) return;
    throw new CommandFault(
      `${key} (${conf.sourceOf(key)}) points to this machine's disk, which is outside the lab. ` +
        'Set it to an hdfs:// URI, or type a file:/// path.',
    );
  }

  async #view(authority: string, scheme: 'viewfs' | 'hdfs' = 'viewfs'): Promise<FileSystem> {
    const uri = `${scheme}://${authority}`;
    const known = this.#others.get(uri);
    if (known !== undefined) return known;
    const { viewFs } = await import('./view-fs.js');
    const { conf, user, host } = this.#options;
    // A link may lead to all kinds; to hdfs:// itself, and not to what lies over it.
    const open = (target: string, key: string): Promise<FileSystem> => {
      if (/^file:/i.test(target)) this.#refuseConfiguredDisk(key);
      return /^hdfs:/i.test(target)
        ? this.#at(target.replace(/^\w+:\/\//, ''), target)
        : this.of(parsePath(`${target}/`));
    };
    const newDirectory = newDirectoryOf(conf);
    const opened = viewFs({ uri, conf, user, startedMs: host.clock.wallMs(), newDirectory, open });
    this.#others.set(uri, opened);
    return opened;
  }

  async #web(authority: string): Promise<FileSystem> {
    const key = `webhdfs ${authority.toLowerCase()}`;
    const known = this.#others.get(key);
    if (known !== undefined) return known;
    const { webHdfs } = await import('./webhdfs-fs.js');
    const { conf, user, realUser, host } = this.#options;
    const { host: name, port = DEFAULT_HTTP_PORT } = parseHostPort(authority) ?? { host: authority };
    const isLogical = conf.get(`dfs.client.failover.proxy.provider.${name}`) !== undefined;
    const nameNodes = isLogical ? nameNodesOf(conf, name).map(({ http }) => http) : [await this.#single(name, port)];
    const opened = webHdfs({
      host,
      conf,
      user,
      realUser,
      uri: `webhdfs://${authority}`,
      nameNodes,
      retries: isLogical ? conf.getInt('dfs.http.client.retry.max.attempts') : 0,
      newDirectory: newDirectoryOf(conf),
    });
    this.#others.set(key, opened);
    return opened;
  }

  /** This machine's disk. Rejects CommandFault where there is none. */
  async local(): Promise<FileSystem> {
    const { disk } = this.#options;
    if (disk === undefined) throw new CommandFault('file: paths need a local file system, which is not available here');
    return disk();
  }

  /** `uri`: for messages. */
  async #at(authority: string, uri: string): Promise<FileSystem> {
    const key = authority.toLowerCase();
    const known = this.#open.get(key);
    if (known !== undefined) return known;
    const opened = await this.#connect(authority, uri);
    this.#open.set(key, opened);
    return opened;
  }

  close(): void {
    for (const opened of this.#open.values()) opened.close();
  }

  async #connect(authority: string, uri: string): Promise<Opened> {
    const { host, conf, user, realUser } = this.#options;
    const match = /^(?:[^@]*@)?(\[[^\]]+\]|[^:]+)(?::(\d*))?$/.exec(authority);
    if (match === null) throw new CommandFault(`Incomplete HDFS URI, no host: ${uri}`);
    const name = match[1]!.replace(/^\[|\]$/g, '');
    const port = match[2] === undefined || match[2] === '' ? undefined : Number(match[2]);
    if (port !== undefined && port > 65535) throw new LineFault(`port out of range:${port}`);
    const provider = conf.get(`dfs.client.failover.proxy.provider.${name}`);
    const options = clientOptionsFrom(conf, {
      user,
      realUser,
      callerContext: cliCallerContext(conf),
      ha: provider !== undefined,
    });
    const kind = providerOf(conf, name);
    // That one asks whoever has the address, which moves.
    const logical = kind === 'IPFailoverProxyProvider' ? undefined : provider;
    const nameNodes =
      logical === undefined
        ? [await this.#single(name, port ?? DEFAULT_RPC_PORT)]
        : this.#nameservice(name, port, logical, uri);
    const log = clientLog(host, this.#options.err, this.#options.logLevel);
    const onAgain = tellAgain(host, log, (error) => String(callFault(this.#told(error))));
    const proxy = new FailoverProxyShell(host, nameNodes, {
      ...options,
      ...(kind === 'ObserverReadProxyProvider' ? { observers: observerOptionsFrom(conf, name) } : {}),
      onAgain,
      onConnectRetry: tellConnectRetry(host, log, options.connectPausesMs ?? 0),
    });
    let files: DfsClient | undefined;
    const call: FileSystem['call'] = async (method, request) => {
      try {
        return (await proxy.call(method, request)).response;
      } catch (error) {
        throw this.#told(error);
      }
    };
    return {
      uri: `hdfs://${authority}`,
      nameservice: logical === undefined ? undefined : name,
      host: name.toLowerCase(),
      newDirectory: newDirectoryOf(conf),
      async data() {
        const { dfsClientFor } = await import('../../../hdfs-client/dfs-client.js');
        const info = (message: string): void => log('INFO', message);
        const warn = (message: string): void => log('WARN', message);
        const told = { ...host, log: { ...host.log, info, warn } };
        return (files ??= dfsClientFor(told, conf, { user, call }));
      },
      call,
      close() {
        files?.close();
        proxy.close();
      },
    };
  }

  async #single(name: string, port: number): Promise<NamedEndpoint> {
    try {
      await this.#options.host.net.resolve(name);
    } catch {
      throw new LineFault(`java.net.UnknownHostException: ${name}`);
    }
    return { id: name, host: name, port };
  }

  #nameservice(name: string, port: number | undefined, provider: string, uri: string): readonly NamedEndpoint[] {
    const { conf, host } = this.#options;
    if (providerOf(conf, name) === undefined) throw new CommandFault("Couldn't create proxy provider null");
    const ids = nameNodeIds(conf, name);
    if (
      !nameserviceIds(conf).includes(name) ||
      !(ids.length === 0 ? [''] : ids).some((id) => hasRpcAddress(conf, name, id))
    )
      throw new CommandFault(`Couldn't create proxy provider class ${provider}`);
    // Hadoop lets the default port pass.
    if (port !== undefined && port > 0 && port !== DEFAULT_RPC_PORT) {
      throw new CommandFault(
        `Port ${port} specified in URI ${uri} but host '${name}' is a logical (HA) namenode and does not use port ` +
          `information.`,
      );
    }
    const found = addressedNameNodes(conf, name).map(({ nameNodeId, rpc }) => ({ id: nameNodeId, ...rpc }));
    if (!conf.getBoolean(keySet(conf, 'dfs.client.failover.random.order', name))) return found;
    for (let last = found.length - 1; last > 0; last--) {
      const other = host.random.below(last + 1);
      [found[last], found[other]] = [found[other]!, found[last]!];
    }
    return found;
  }

  /** A NameNode that cannot be reached, in the words that people search for. */
  #told(error: unknown): unknown {
    if (!(error instanceof LabError) || error.code === 'REMOTE') return error;
    const at = /(\S+):(\d+)/.exec(messageOf(error));
    if (at === null) return error;
    const { localName, conf } = this.#options;
    const endpoint = { host: at[1]!, port: Number(at[2]) };
    const text = javaMessage(error, endpoint, localName, conf.getTimeMs('ipc.client.connect.timeout'));
    return new LabError(error.code, text, { cause: error });
  }
}

function newDirectoryOf(conf: Configuration): FileSystem['newDirectory'] {
  const umask = umaskOf(conf);
  return { masked: { perm: 0o777 & ~umask }, unmasked: { perm: 0o777 }, createParent: true };
}

function whole(authority: string, path: FsPath): string {
  return `hdfs://${authority}${path.path}${path.path === '' || path.typed.endsWith('/') ? '/' : ''}`.replace(
    /\/+$/,
    '/',
  );
}

/** Names from before there were URIs. Mirrors FileSystem.fixName. */
function fixedName(text: string): string {
  if (text === 'local') return 'file:///';
  return text.includes('/') ? text : `hdfs://${text}`;
}

function otherScheme(scheme: string, authority: string, path: FsPath): Error {
  if (scheme === 'file') {
    if (authority !== '') return new LineFault(`Wrong FS: ${path.typed}, expected: file:///`);
    return new CommandFault(`${path.typed}: local files are not available here; check that fs.defaultFS is set`);
  }
  return new CommandFault(`No FileSystem for scheme "${scheme}"`);
}
