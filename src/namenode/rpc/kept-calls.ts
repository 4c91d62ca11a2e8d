/** ClientProtocol's calls about what is kept and not served: cache pools, erasure coding, encryption zones. */
import { ZoneEncryptionInfoProto } from '../../wire/hadoop/gen/hdfs.js';
import type { ErasureCodingPolicyProto } from '../../wire/hadoop/gen/hdfs.js';
import type { EncryptionZoneProto } from '../../wire/hadoop/gen/encryption.js';
import type { clientNamenodeProtocol } from '../../wire/hadoop/protocols/client-namenode.js';
import type { Handlers, RpcCall } from '../../wire/hadoop/rpc/spec.js';
import type { NameNodeCore } from '../core.js';
import {
  NO_NEEDS,
  addCacheDirective,
  addCachePool,
  bytesOver,
  cacheDirectives,
  cachePools,
  directiveNeeds,
  modifyCacheDirective,
  modifyCachePool,
  poolNeeds,
  removeCacheDirective,
  removeCachePool,
} from '../namespace/cache-pools.js';
import type { Needs } from '../namespace/cache-pools.js';
import { ecPolicyMessage, ecPolicyOf } from '../namespace/ec-policy-message.js';
import { encryptionZoneOf, encryptionZones, zoneXAttr } from '../namespace/encryption.js';
import {
  EcState,
  addPolicy,
  effectiveState,
  enabledPolicies,
  getErasureCodingPolicy,
  namedPolicy,
  setErasureCodingPolicy,
  setPolicyState,
  unsetErasureCodingPolicy,
} from '../namespace/erasure-coding.js';
import { HadoopError } from '../namespace/errors.js';
import { compareNames, pathOf } from '../namespace/inode.js';
import type { Inode } from '../namespace/inode.js';
import type { Applied } from '../namespace/namespace.js';
import { Access, checkPermission, type Caller } from '../namespace/permissions.js';
import { rpcIdsOf } from './convert.js';
import { ecTopologyResult } from './ec-topology.js';
import type { Gate } from './gate.js';
import { mutation } from './mutation.js';

type ClientHandlers = Handlers<typeof clientNamenodeProtocol>;

/** dfs.namenode.list.encryption.zones.num.responses */
const ZONES = 100;

export function keptCalls(core: NameNodeCore, gate: Gate): ClientHandlers {
  const ns = core.namespace;
  type Change<Request> = (request: Request, caller: Caller, call: RpcCall<object>) => Applied<unknown>;
  const change = <Request>(
    name: string,
    refusal: string,
    path: (request: Request) => string,
    apply: Change<Request>,
    adminOnly = false,
  ) =>
    mutation<Request, object, unknown>(core, gate, {
      name,
      refusal: () => refusal,
      path,
      ...(adminOnly ? { adminOnly: true as const } : {}),
      retried: () => ({}),
      apply,
      response: () => ({}),
    });
  type WithPool = { info: Parameters<typeof modifyCachePool>[1] };
  type WithPolicy = { ecPolicyName: string };
  const policyState = (name: string, refusal: string, state: EcState) =>
    change<WithPolicy>(
      name,
      refusal,
      ({ ecPolicyName }) => ecPolicyName,
      ({ ecPolicyName }, _caller, call) => setPolicyState(ns, ecPolicyName, state, rpcIdsOf(call)),
      true,
    );
  return {
    addCachePool: change<WithPool>(
      'addCachePool',
      'Cannot add cache pool',
      ({ info }) => info.poolName ?? '',
      ({ info }, caller, call) => addCachePool(ns, caller, info, rpcIdsOf(call)),
      true,
    ),
    modifyCachePool: change<WithPool>(
      'modifyCachePool',
      'Cannot modify cache pool',
      ({ info }) => info.poolName ?? '',
      ({ info }, _caller, call) => modifyCachePool(ns, info, rpcIdsOf(call)),
      true,
    ),
    removeCachePool: change<{ poolName: string }>(
      'removeCachePool',
      'Cannot modify cache pool',
      ({ poolName }) => poolName,
      ({ poolName }, _caller, call) => removeCachePool(ns, poolName, rpcIdsOf(call)),
      true,
    ),
    listCachePools: gate.operation('READ', ({ prevPoolName }, call, caller) => {
      const pools = cachePools(ns, caller, prevPoolName);
      call.reply({
        entries: pools.slice(0, core.config.pages.cachePools).map(({ info, readable }) => {
          const needs = readable ? poolNeeds(ns, info.poolName!) : NO_NEEDS;
          return { info, stats: { ...needsMessage(needs), bytesOverlimit: bytesOver(info, needs) } };
        }),
        hasMore: pools.length > core.config.pages.cachePools,
      });
    }),
    addCacheDirective: mutation(core, gate, {
      name: 'addCacheDirective',
      refusal: () => 'Cannot add cache directive',
      path: ({ info }) => info.path ?? '',
      retried: (payload) => ({ id: BigInt(typeof payload === 'string' ? payload : 0) }),
      apply: ({ info, cacheFlags = 0 }, caller, call) =>
        addCacheDirective(ns, caller, info, cacheFlags, rpcIdsOf(call)),
      response: (id) => ({ id: BigInt(id) }),
    }),
    modifyCacheDirective: change<{ info: Parameters<typeof modifyCacheDirective>[2]; cacheFlags?: number | undefined }>(
      'modifyCacheDirective',
      'Cannot add cache directive',
      ({ info }) => info.path ?? '',
      ({ info, cacheFlags = 0 }, caller, call) => modifyCacheDirective(ns, caller, info, cacheFlags, rpcIdsOf(call)),
    ),
    removeCacheDirective: change<{ id: bigint }>(
      'removeCacheDirective',
      'Cannot remove cache directives',
      ({ id }) => String(id),
      ({ id }, caller, call) => removeCacheDirective(ns, caller, Number(id), rpcIdsOf(call)),
    ),
    listCacheDirectives: gate.operation('READ', ({ prevId, filter }, call, caller) => {
      const found = cacheDirectives(ns, caller, Number(prevId), filter);
      const now = BigInt(ns.clock.wallMs());
      call.reply({
        elements: found.slice(0, core.config.pages.cacheDirectives).map((info) => {
          const hasExpired = info.expiration !== undefined && info.expiration.millis < now;
          return { info, stats: { ...needsMessage(directiveNeeds(ns, info)), hasExpired } };
        }),
        hasMore: found.length > core.config.pages.cacheDirectives,
      });
    }),
    getErasureCodingPolicies: gate.operation('READ', (_request, call) =>
      call.reply({
        ecPolicies: [...ns.ecPolicies.values()]
          .sort((a, b) => compareNames(a.name, b.name))
          .map((policy) => ecPolicyMessage(policy, effectiveState(policy))),
      }),
    ),
    getECTopologyResultForPolicies: gate.superUserOperation('UNCHECKED', ({ policies }, call) => {
      const { racks, liveCount } = core.blocks.nodes;
      const asked = policies.map((name) => namedPolicy(ns, name));
      call.reply({ response: ecTopologyResult(racks.size, liveCount, asked.length > 0 ? asked : enabledPolicies(ns)) });
    }),
    getErasureCodingPolicy: gate.operation('READ', ({ src }, call, caller) => {
      const policy = getErasureCodingPolicy(ns, caller, src);
      call.reply(policy === undefined ? {} : { ecPolicy: ecPolicyMessage(policy) });
    }),
    getErasureCodingCodecs: gate.operation('READ', (_request, call) => call.reply({ codec: [] })),
    setErasureCodingPolicy: change<{ src: string; ecPolicyName?: string | undefined }>(
      'setErasureCodingPolicy',
      'Cannot set erasure coding policy',
      ({ src }) => src,
      ({ src, ecPolicyName = '' }, caller, call) =>
        setErasureCodingPolicy(ns, caller, src, ecPolicyName, rpcIdsOf(call)),
    ),
    unsetErasureCodingPolicy: change<{ src: string }>(
      'unsetErasureCodingPolicy',
      'Cannot unset erasure coding policy',
      ({ src }) => src,
      ({ src }, caller, call) => unsetErasureCodingPolicy(ns, caller, src, rpcIdsOf(call)),
    ),
    addErasureCodingPolicies: mutation(core, gate, {
      name: 'addErasureCodingPolicies',
      refusal: () => 'Cannot add erasure coding policy',
      path: () => '',
      adminOnly: true,
      apply({ ecPolicies }, _caller, call) {
        const responses = ecPolicies.map((policy) => addOne(policy, call));
        return ns.applied(responses);
      },
      response: (responses) => ({ responses }),
    }),
    removeErasureCodingPolicy: policyState(
      'removeErasureCodingPolicy',
      'Cannot remove erasure coding policy',
      EcState.REMOVED,
    ),
    enableErasureCodingPolicy: policyState(
      'enableErasureCodingPolicy',
      'Cannot enable erasure coding policy',
      EcState.ENABLED,
    ),
    disableErasureCodingPolicy: policyState(
      'disableErasureCodingPolicy',
      'Cannot disable erasure coding policy',
      EcState.DISABLED,
    ),
    getEZForPath: gate.operation('READ', ({ src }, call, caller) => {
      const resolved = ns.resolveForRead(caller, src);
      if (ns.limits.permissionsEnabled) checkPermission(caller, resolved, { target: Access.read });
      // What is not there yet would lie in its directory's.
      const zone = encryptionZoneOf(resolved.inodes.findLast((inode) => inode !== undefined)!);
      call.reply(zone === undefined ? {} : { zone: zoneMessage(zone) });
    }),
    listEncryptionZones: gate.superUserOperation('READ', ({ id }, call) => {
      const zones = encryptionZones(ns).filter((inode) => BigInt(inode.id) > id);
      zones.sort((a, b) => a.id - b.id);
      call.reply({ zones: zones.slice(0, ZONES).map(zoneMessage), hasMore: zones.length > ZONES });
    }),
  };

  function addOne(
    message: ErasureCodingPolicyProto,
    call: RpcCall<unknown>,
  ): { policy: ErasureCodingPolicyProto; succeed: boolean; errorMsg?: string } {
    const wanted = ecPolicyOf(message);
    try {
      if (wanted === undefined) throw new HadoopError('HadoopIllegalArgumentException', 'a policy without a schema');
      return { policy: ecPolicyMessage(addPolicy(ns, wanted.schema, rpcIdsOf(call)).value), succeed: true };
    } catch (error) {
      if (!(error instanceof HadoopError)) throw error;
      return { policy: message, succeed: false, errorMsg: error.message };
    }
  }
}

/** Nothing is cached but what has no bytes. */
function needsMessage({ bytes, files, emptyFiles }: Needs): Record<'bytesNeeded' | 'bytesCached' | FileCounts, bigint> {
  const counts = { filesNeeded: BigInt(files), filesCached: BigInt(emptyFiles) };
  return { bytesNeeded: BigInt(bytes), bytesCached: 0n, ...counts };
}

type FileCounts = 'filesNeeded' | 'filesCached';

function zoneMessage(zone: Inode): EncryptionZoneProto {
  const { suite, cryptoProtocolVersion, keyName } = ZoneEncryptionInfoProto.decode(zoneXAttr(zone)!);
  return { id: BigInt(zone.id), path: pathOf(zone), suite, cryptoProtocolVersion, keyName };
}
