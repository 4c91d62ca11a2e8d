/**
 * Erasure-coding policies: which there are, which are enabled, and which a directory has. All of it is kept and shown.
 * Files with one may be made and stay empty; striped files of an image stay as they are.
 * Mirrors ErasureCodingPolicyManager and FSDirErasureCodingOp.
 */
import type { EcSchema } from '../../wire/edits/ops/erasure-coding.js';
import type { RpcIds } from '../../wire/edits/ops/writable.js';
import { XAttrProto_XAttrNamespaceProto as Space } from '../../wire/hadoop/gen/xattr.js';
import type { XAttrProto } from '../../wire/hadoop/gen/xattr.js';
import { HadoopError } from './errors.js';
import type { Inode } from './inode.js';
import type { Applied, Namespace } from './namespace.js';
import { isExactReserved, lastInode } from './path.js';
import { Access, checkPermission } from './permissions.js';
import type { Caller } from './permissions.js';
import { applyXAttrs, withXAttrs, withoutXAttrs, xAttrsOf } from './xattrs.js';

/** ErasureCodingPolicyState */
export const EcState = { DISABLED: 1, ENABLED: 2, REMOVED: 3 } as const;
export type EcState = (typeof EcState)[keyof typeof EcState];

export interface EcPolicy {
  readonly id: number;
  readonly name: string;
  readonly schema: EcSchema;
  /** What an image keeps. */
  state: EcState;
  /** Disabled since the start: without that, the default policy is enabled whatever the image says. */
  isOff?: boolean;
}

const CELL = 1 << 20;
const FIRST_OWN_ID = 64;
const LAST_ID = 127;
const REPLICATION = 'replication';
export const DEFAULT_POLICY = 'RS-6-3-1024k';

const BUILT_IN: readonly (readonly [codec: string, data: number, parity: number])[] = [
  ['rs', 6, 3],
  ['rs', 3, 2],
  ['rs-legacy', 6, 3],
  ['xor', 2, 1],
  ['rs', 10, 4],
];

export function policyName({ codec, dataUnits, parityUnits, cellSize }: EcSchema): string {
  return `${codec.toUpperCase()}-${dataUnits}-${parityUnits}-${cellSize / 1024}k`;
}

export function isBuiltIn({ id }: { readonly id: number }): boolean {
  return id <= BUILT_IN.length;
}

/** Hadoop's own, all disabled, as a newly formatted NameNode has them. By id. */
export function builtInPolicies(): Map<number, EcPolicy> {
  return new Map(
    BUILT_IN.map(([codec, dataUnits, parityUnits], i) => {
      const schema = { codec, dataUnits, parityUnits, cellSize: CELL, options: [] };
      return [i + 1, { id: i + 1, name: policyName(schema), schema, state: EcState.DISABLED }];
    }),
  );
}

function byName(ns: Namespace, name: string): EcPolicy | undefined {
  return [...ns.ecPolicies.values()].find((policy) => policy.name === name);
}

function refused(what: string): HadoopError {
  return new HadoopError('HadoopIllegalArgumentException', what);
}

export function effectiveState({ name, state, isOff = false }: EcPolicy): EcState {
  return name === DEFAULT_POLICY && !isOff ? EcState.ENABLED : state;
}

/** Adds a policy, or finds the one that is the same. */
export function applyAddPolicy(ns: Namespace, schema: EcSchema): EcPolicy {
  const name = policyName(schema);
  const known = byName(ns, name);
  if (known !== undefined) return known;
  const last = Math.max(...ns.ecPolicies.keys());
  if (last === LAST_ID) {
    throw refused(
      `Adding erasure coding policy failed because the number of policies stored in the system already reached the ` +
        `threshold, which is ${LAST_ID}`,
    );
  }
  const policy = { id: Math.max(last + 1, FIRST_OWN_ID), name, schema, state: EcState.DISABLED };
  ns.ecPolicies.set(policy.id, policy);
  return policy;
}

export function addPolicy(ns: Namespace, schema: EcSchema, rpcIds: RpcIds): Applied<EcPolicy> {
  if (!BUILT_IN.some(([codec]) => codec === schema.codec)) throw refused(`Codec name ${schema.codec} is not supported`);
  if (schema.cellSize <= 0 || schema.cellSize % 1024 !== 0) throw refused('cellSize must be 1024 aligned');
  if (schema.cellSize > 4 * CELL)
    throw refused(`Cell size ${schema.cellSize} should not exceed maximum ${4 * CELL} bytes`);
  const units = schema.dataUnits + schema.parityUnits;
  if (units > 16)
    throw refused(`Number of data and parity blocks in an EC group ${units} should not exceed maximum 16`);
  const policy = applyAddPolicy(ns, schema);
  ns.log({ type: 'OP_ADD_ERASURE_CODING_POLICY', policy: schema, rpcIds });
  return ns.applied(policy);
}

/** The change itself, live or from the log; false: it was so already. */
export function applyPolicyState(ns: Namespace, name: string, state: EcState): boolean {
  const policy = byName(ns, name);
  if (policy === undefined) throw refused(`The policy name ${name} does not exist`);
  if (state === EcState.REMOVED && isBuiltIn(policy))
    throw refused(`System erasure coding policy ${name} cannot be removed`);
  // Enabled by hand, the default policy is so in the image, too.
  const isNews = effectiveState(policy) !== state || (name === DEFAULT_POLICY && state === EcState.ENABLED);
  if (!isNews) return false;
  policy.state = state;
  policy.isOff = state !== EcState.ENABLED;
  return true;
}

export function setPolicyState(ns: Namespace, name: string, state: EcState, rpcIds: RpcIds): Applied<boolean> {
  if (!applyPolicyState(ns, name, state) && state !== EcState.REMOVED) return ns.applied(false);
  const type =
    state === EcState.ENABLED
      ? 'OP_ENABLE_ERASURE_CODING_POLICY'
      : state === EcState.DISABLED
        ? 'OP_DISABLE_ERASURE_CODING_POLICY'
        : 'OP_REMOVE_ERASURE_CODING_POLICY';
  ns.log({ type, name, rpcIds });
  return ns.applied(true);
}

/** A directory's own policy: a vint's length, then its name. */
const POLICY_XATTR: XAttrProto = { namespace: Space.SYSTEM, name: 'hdfs.erasurecoding.policy' };

function ownPolicyName(inode: Inode): string | undefined {
  const own = xAttrsOf(inode).find(({ namespace, name }) => {
    return namespace === POLICY_XATTR.namespace && name === POLICY_XATTR.name;
  });
  return own === undefined ? undefined : (own.value?.subarray(4).toString('utf8') ?? '');
}

/** The policy that a path has, or takes over; undefined: it is replicated. */
export function policyOf(ns: Namespace, inode: Inode | undefined): EcPolicy | undefined {
  for (let at = inode; at !== undefined; at = at.parent) {
    if (at.kind === 'file') return ns.ecPolicies.get(at.extra?.erasureCodingPolicyId ?? 0);
    const name = at.extra === undefined ? undefined : ownPolicyName(at);
    if (name !== undefined) return byName(ns, name);
  }
  return undefined;
}

/** Of a new file below `directory`; undefined: it is replicated. */
export function policyOfNew(ns: Namespace, directory: Inode, name = ''): EcPolicy | undefined {
  if (name === '') return policyOf(ns, directory);
  checkEnabled(ns, name);
  return byName(ns, name);
}

/** As a content summary says it. */
export function erasureCodingName(ns: Namespace, inode: Inode): string {
  const policy = policyOf(ns, inode);
  if (policy !== undefined) return policy.name;
  return inode.kind === 'file' ? 'Replicated' : (ownPolicyName(inode) ?? '');
}

export function getErasureCodingPolicy(ns: Namespace, caller: Caller, path: string): EcPolicy | undefined {
  if (isExactReserved(path)) return undefined;
  const resolved = ns.resolveForRead(caller, path);
  if (ns.limits.permissionsEnabled) checkPermission(caller, resolved, { target: Access.read });
  const inode = lastInode(resolved);
  if (inode === undefined) throw new HadoopError('FileNotFoundException', `Path not found: ${path}`);
  return policyOf(ns, inode);
}

function directoryToChange(
  ns: Namespace,
  caller: Caller,
  path: string,
  refusal: string,
): { inode: Inode; src: string } {
  const resolved = ns.resolve(caller, path);
  if (ns.limits.permissionsEnabled) checkPermission(caller, resolved, { target: Access.write });
  const inode = lastInode(resolved);
  if (inode === undefined) throw new HadoopError('FileNotFoundException', `Path not found: ${resolved.path}`);
  if (inode.kind !== 'directory') throw new HadoopError('IOException', `${refusal} ${resolved.path}`);
  return { inode, src: resolved.path };
}

export function enabledPolicies(ns: Namespace): EcPolicy[] {
  return [...ns.ecPolicies.values()].filter((policy) => effectiveState(policy) === EcState.ENABLED);
}

export function namedPolicy(ns: Namespace, name: string): EcPolicy {
  const policy = byName(ns, name);
  if (policy === undefined) throw refused(`The given erasure coding policy ${name} does not exist.`);
  return policy;
}

/** Replication always is. */
function checkEnabled(ns: Namespace, name: string): void {
  const enabled = enabledPolicies(ns);
  if (name.toLowerCase() === REPLICATION || enabled.some((policy) => policy.name === name)) return;
  throw refused(
    `Policy '${name}' does not match any enabled erasure coding policies: ` +
      `[${enabled.map((policy) => policy.name).join(', ')}]. An erasure coding policy can be enabled by ` +
      'enableErasureCodingPolicy API.',
  );
}

/** `name` empty: the default one. */
export function setErasureCodingPolicy(
  ns: Namespace,
  caller: Caller,
  path: string,
  name: string,
  rpcIds: RpcIds,
): Applied<true> {
  const wanted = name === '' ? DEFAULT_POLICY : name;
  const replication = wanted.toLowerCase() === REPLICATION;
  checkEnabled(ns, wanted);
  const { inode, src } = directoryToChange(ns, caller, path, 'Attempt to set an erasure coding policy for a file');
  const text = Buffer.from(replication ? REPLICATION : wanted);
  const length = Buffer.alloc(4);
  length.writeInt32BE(text.length);
  const xAttrs = [{ ...POLICY_XATTR, value: Buffer.concat([length, text]) }];
  applyXAttrs(ns, inode, withXAttrs(inode, xAttrs));
  ns.log({ type: 'OP_SET_XATTR', src, xAttrs, rpcIds });
  return ns.applied(true);
}

export function unsetErasureCodingPolicy(ns: Namespace, caller: Caller, path: string, rpcIds: RpcIds): Applied<true> {
  const { inode, src } = directoryToChange(ns, caller, path, 'Cannot unset an erasure coding policy on a file');
  const own = xAttrsOf(inode).filter((each) => {
    return each.namespace === POLICY_XATTR.namespace && each.name === POLICY_XATTR.name;
  });
  if (own.length === 0)
    throw new HadoopError('NoECPolicySetException', `No erasure coding policy explicitly set on ${src}`);
  applyXAttrs(ns, inode, withoutXAttrs(inode, own));
  ns.log({ type: 'OP_REMOVE_XATTR', src, xAttrs: own, rpcIds });
  return ns.applied(true);
}
