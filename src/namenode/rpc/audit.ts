/**
 * Who asked this NameNode for what: a line of hdfs-audit.log for each call of a client, where somebody wants that log,
 * and a count for TopUserOpCounts. Mirrors FSNamesystem.logAuditEvent.
 */
import { logDate } from '../../base/java-date.js';
import { printableLine } from '../../base/printable.js';
import { modeText } from '../../base/mode-text.js';
import type { clientNamenodeProtocol } from '../../wire/hadoop/protocols/client-namenode.js';
import { JavaException } from '../../wire/hadoop/rpc/exceptions.js';
import type { Handlers, RpcCall } from '../../wire/hadoop/rpc/spec.js';
import type { Audit } from '../config.js';
import type { NameNodeCore } from '../core.js';
import { lastInode } from '../namespace/path.js';

type Method = keyof (typeof clientNamenodeProtocol)['methods'];
type Request = Readonly<Record<string, unknown>>;

const text = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);
const ACTIONS = ['', 'leave', 'enter', 'get', 'force_exit'];

/** Calls by what the log calls them. */
const COMMANDS: { readonly [M in Method]?: string | ((request: Request) => string) } = {
  getBlockLocations: 'open',
  getFileInfo: 'getfileinfo',
  getFileLinkInfo: 'getfileinfo',
  getLocatedFileInfo: ({ needBlockToken }) => (needBlockToken === true ? 'open' : 'getfileinfo'),
  getListing: 'listStatus',
  getContentSummary: 'contentSummary',
  getQuotaUsage: 'quotaUsage',
  rename2: ({ overwriteDest, moveToTrash }) =>
    `rename (options=[${overwriteDest === true ? 'OVERWRITE' : moveToTrash === true ? 'TO_TRASH' : 'NONE'}])`,
  setSafeMode: ({ action }) => `safemode_${ACTIONS[Number(action)]}`,
  getDatanodeReport: 'datanodeReport',
  getSnapshottableDirListing: 'listSnapshottableDirectory',
  getSnapshotDiffReport: 'computeSnapshotDiff',
  getSnapshotDiffReportListing: 'computeSnapshotDiff',
  rollEdits: 'rollEditLog',
  ...Object.fromEntries(
    `create append concat truncate rename delete mkdirs createSymlink isFileClosed checkAccess listOpenFiles
    setPermission setOwner setTimes setReplication setStoragePolicy unsetStoragePolicy satisfyStoragePolicy
    getDatanodeStorageReport saveNamespace refreshNodes finalizeUpgrade metaSave setBalancerBandwidth allowSnapshot
    disallowSnapshot createSnapshot deleteSnapshot renameSnapshot modifyAclEntries removeAclEntries removeDefaultAcl
    removeAcl setAcl getAclStatus setXAttr getXAttrs listXAttrs removeXAttr addCacheDirective modifyCacheDirective
    removeCacheDirective listCacheDirectives addCachePool modifyCachePool removeCachePool listCachePools getEZForPath
    listEncryptionZones setErasureCodingPolicy unsetErasureCodingPolicy getErasureCodingPolicy
    getErasureCodingPolicies`
      .split(/\s+/)
      .map((method) => [method, method]),
  ),
};
/** What has changed a path tells its owner and mode as they are now. */
const CHANGING = new RegExp(
  '^(create|truncate|rename.*|mkdirs|concat|set(Permission|Owner|Times|StoragePolicy|Acl|XAttr)|' +
    '(modify|remove).*Acl.*|removeXAttr)$',
);

export function audited(
  core: NameNodeCore,
  handlers: Handlers<typeof clientNamenodeProtocol>,
  proto: 'rpc' | 'webhdfs',
): Handlers<typeof clientNamenodeProtocol> {
  if (core.topUsers === undefined && core.config.audit === undefined) return handlers;
  type Handler = (request: Request, call: RpcCall<unknown>) => void;
  const all: Record<string, Handler> = { ...(handlers as Record<string, Handler>) };
  for (const [method, named] of Object.entries(COMMANDS)) {
    const handler = all[method];
    if (handler !== undefined)
      all[method] = (request, call) => {
        const command = typeof named === 'string' ? named : named(request);
        handler(request, new AuditedCall(core, command, request, call, proto));
      };
  }
  return all as Handlers<typeof clientNamenodeProtocol>;
}

/** One for each call: what it is asked it asks the call, and copies nothing. */
class AuditedCall implements RpcCall<unknown> {
  readonly #core: NameNodeCore;
  readonly #command: string;
  readonly #request: Request;
  readonly #call: RpcCall<unknown>;
  readonly #proto: string;

  constructor(core: NameNodeCore, command: string, request: Request, call: RpcCall<unknown>, proto: string) {
    this.#core = core;
    this.#command = command;
    this.#request = request;
    this.#call = call;
    this.#proto = proto;
  }

  get user(): string {
    return this.#call.user;
  }

  get remoteAddress(): string {
    return this.#call.remoteAddress;
  }

  get callId(): number {
    return this.#call.callId;
  }

  get retryCount(): number {
    return this.#call.retryCount;
  }

  get clientId(): Buffer {
    return this.#call.clientId;
  }

  get callerContext(): RpcCall<unknown>['callerContext'] {
    return this.#call.callerContext;
  }

  reply(response: unknown): void {
    this.#call.reply(response);
    const isNothingDone = (response as { result?: unknown }).result === false;
    // Of a file that was not there to be deleted there is a line, of one that was not renamed none.
    if (isNothingDone && this.#command === 'rename') return;
    this.#record(!(isNothingDone && this.#command === 'delete'));
  }

  /** Only a write that succeeded loses its reply. */
  disconnect(): void {
    this.#call.disconnect();
    this.#record(true);
  }

  /** What failed for another reason was neither allowed nor forbidden. */
  fail(className: string, message: string): void {
    this.#call.fail(className, message);
    if (className === JavaException.ACCESS_CONTROL) this.#record(false);
  }

  #record(allowed: boolean): void {
    const { topUsers, config, host } = this.#core;
    const { user, remoteAddress } = this.#call;
    topUsers?.count(this.#command, user, host.clock.nowMs());
    const { audit } = config;
    if (audit === undefined || audit.quiet.includes(this.#command)) return;
    const { src, dst } = pathsOf(this.#request);
    const changed = allowed && CHANGING.test(this.#command) ? (dst ?? src) : undefined;
    const fields = [
      `allowed=${allowed}`,
      `ugi=${user} (auth:SIMPLE)`,
      `ip=/${remoteAddress}`,
      `cmd=${this.#command}`,
      `src=${escaped(src)}`,
      `dst=${escaped(dst)}`,
      `perm=${changed === undefined ? null : ownership(this.#core, changed)}`,
      `proto=${this.#proto}`,
      ...contextOf(this.#call, audit),
    ];
    audit.write(`${logDate(host.clock.wallMs())} INFO FSNamesystem.audit: ${fields.map(printableLine).join('\t')}`);
  }
}

function pathsOf(request: Request): { readonly src: string | undefined; readonly dst: string | undefined } {
  const { srcs } = request;
  const src = Array.isArray(srcs)
    ? `[${srcs.join(', ')}]`
    : (text(request['src']) ?? text(request['path']) ?? text(request['snapshotRoot']));
  return { src, dst: text(request['dst']) ?? text(request['trg']) };
}

function contextOf({ callerContext }: RpcCall<unknown>, { context: told }: Audit): string[] {
  if (told === undefined || !callerContext?.context) return [];
  const { context, signature } = callerContext;
  const isSigned = signature !== undefined && signature.length > 0 && signature.length <= told.longestSignature;
  const signed = isSigned ? `:${escaped(signature.toString('utf8'))}` : '';
  return [`callerContext=${escaped(context).slice(0, told.longest)}${signed}`];
}

/** A name with a tab or a line's end in it must not look like two. */
const escaped = (path: string | undefined): string => (path === undefined ? 'null' : JSON.stringify(path).slice(1, -1));

function ownership({ namespace, config }: NameNodeCore, path: string): string | null {
  const { superUser } = config.limits;
  try {
    const inode = lastInode(namespace.resolve({ user: superUser, groups: [], isSuperUser: true }, path));
    return inode === undefined ? null : `${inode.user}:${inode.group}:${modeText(inode.mode)}`;
  } catch {
    return null;
  }
}
