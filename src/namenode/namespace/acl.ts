/**
 * Access control lists: ClientProtocol.{modifyAclEntries, removeAclEntries, removeDefaultAcl, removeAcl, setAcl}, and
 * what a new inode inherits. The mode holds the owner's entry, the mask (or, without a list, the group's entry) and
 * that of the others; `extra.acl` the rest. Mirrors FSDirAclOp, AclStorage and AclTransformation.
 */
import {
  AclEntryProto_AclEntryScopeProto as Scope,
  AclEntryProto_AclEntryTypeProto as Type,
} from '../../wire/hadoop/gen/acl.js';
import type { AclEntryProto } from '../../wire/hadoop/gen/acl.js';
import { ownedInode } from './attributes.js';
import { HadoopError } from './errors.js';
import { featuresOf } from './features.js';
import { pathOf } from './inode.js';
import type { Inode, InodeDirectory } from './inode.js';
import type { Applied, Namespace } from './namespace.js';
import type { Caller } from './permissions.js';

type Acl = readonly AclEntryProto[];
type Permissions = AclEntryProto['permissions'];

const MAX_ENTRIES = 32;

function invalid(what: string): HadoopError {
  return new HadoopError('AclException', `Invalid ACL: ${what}`);
}

function entry(scope: AclEntryProto['scope'], type: AclEntryProto['type'], permissions: number): AclEntryProto {
  return { scope, type, permissions: (permissions & 7) as Permissions };
}

/** By scope, type and name; unnamed entries first. */
function compare(a: AclEntryProto, b: AclEntryProto): number {
  if (a.scope !== b.scope) return a.scope - b.scope;
  if (a.type !== b.type) return a.type - b.type;
  if (a.name === b.name) return 0;
  if (a.name === undefined) return -1;
  return b.name === undefined || a.name > b.name ? 1 : -1;
}

function ofScope(acl: Acl, scope: AclEntryProto['scope']): Acl {
  return acl.filter((each) => each.scope === scope);
}

/** Nothing but what a mode can say. */
function isMinimal(acl: Acl): boolean {
  return acl.length === 3;
}

/** The whole list, those entries included that the mode holds. */
export function logicalAcl({ mode, extra }: Inode): Acl {
  const stored = extra?.acl ?? [];
  const access = ofScope(stored, Scope.ACCESS);
  const middle =
    access.length > 0
      ? [...access, entry(Scope.ACCESS, Type.MASK, mode >> 3)]
      : [entry(Scope.ACCESS, Type.GROUP, mode >> 3)];
  return [
    entry(Scope.ACCESS, Type.USER, mode >> 6),
    ...middle,
    entry(Scope.ACCESS, Type.OTHER, mode),
    ...ofScope(stored, Scope.DEFAULT),
  ];
}

/** Splits a whole, sorted list into mode and stored entries. */
function split(acl: Acl, mode: number): { mode: number; stored: Acl | undefined } {
  const access = ofScope(acl, Scope.ACCESS);
  const defaults = ofScope(acl, Scope.DEFAULT);
  const group = access[access.length - 2]!;
  const bits = (access[0]!.permissions << 6) | (group.permissions << 3) | access[access.length - 1]!.permissions;
  const stored = [...(isMinimal(access) ? [] : access.slice(1, -2)), ...defaults];
  return { mode: (mode & 0o1000) | bits, stored: stored.length === 0 ? undefined : stored };
}

/** The change itself, live or from the log; an empty list takes the inode's away. */
export function applyAcl(ns: Namespace, inode: Inode, acl: Acl): void {
  if (acl.length === 0) {
    const stored = inode.extra?.acl;
    if (stored === undefined) return;
    ns.recordModification(inode);
    const group = stored.find(({ scope, type, name }) => scope === Scope.ACCESS && type === Type.GROUP && !name);
    if (group !== undefined) inode.mode = (inode.mode & ~0o070) | (group.permissions << 3);
    featuresOf(inode).acl = undefined;
    return;
  }
  const { mode, stored } = split(acl, inode.mode);
  if (inode.kind === 'file' && stored !== undefined && ofScope(stored, Scope.DEFAULT).length > 0)
    throw invalid(`only directories may have a default ACL. Path: ${pathOf(inode)}`);
  ns.recordModification(inode);
  inode.mode = mode;
  if (stored !== undefined || inode.extra !== undefined) featuresOf(inode).acl = stored;
}

/** What a change makes of the list that was: entries that stay, in any order, and what of each scope it touched. */
interface Draft {
  readonly entries: AclEntryProto[];
  /** By scope. */
  readonly masks: Map<number, AclEntryProto>;
  readonly touched: Set<number>;
  /** Scopes whose mask was given or taken away. */
  readonly maskTouched: Set<number>;
}

function newDraft(): Draft {
  return { entries: [], masks: new Map(), touched: new Set(), maskTouched: new Set() };
}

function keep(draft: Draft, each: AclEntryProto): void {
  if (each.type === Type.MASK) draft.masks.set(each.scope, each);
  else draft.entries.push(each);
}

function give(draft: Draft, each: AclEntryProto): void {
  draft.touched.add(each.scope);
  if (each.type === Type.MASK) draft.maskTouched.add(each.scope);
  keep(draft, each);
}

/** A default list has the three entries that a mode has, too. */
function completeDefaults({ entries }: Draft): void {
  if (!entries.some(({ scope }) => scope === Scope.DEFAULT)) return;
  for (const type of [Type.USER, Type.GROUP, Type.OTHER]) {
    const of = (scope: number): AclEntryProto | undefined =>
      entries.find((each) => each.scope === scope && each.type === type && each.name === undefined);
    const access = of(Scope.ACCESS);
    if (of(Scope.DEFAULT) === undefined && access !== undefined) entries.push({ ...access, scope: Scope.DEFAULT });
  }
}

function addMasks({ entries, masks, touched, maskTouched }: Draft): void {
  for (const scope of [Scope.ACCESS, Scope.DEFAULT]) {
    const own = ofScope(entries, scope);
    if (own.length === 0) continue;
    const given = masks.get(scope);
    const needed = own.some(({ name }) => name !== undefined);
    if (given === undefined && needed && maskTouched.has(scope))
      throw invalid('mask is required and cannot be deleted.');
    if (given !== undefined && (!touched.has(scope) || maskTouched.has(scope))) entries.push(given);
    else if (needed || given !== undefined) {
      const union = own.reduce((bits, { type, name, permissions }) => {
        return type === Type.GROUP || name !== undefined ? bits | permissions : bits;
      }, 0);
      entries.push(entry(scope, Type.MASK, union));
    }
  }
}

/** The whole new list, sorted. Throws AclException. */
function finish(draft: Draft): Acl {
  completeDefaults(draft);
  addMasks(draft);
  const acl = draft.entries.sort(compare);
  acl.forEach((each, i) => {
    if (i > 0 && compare(acl[i - 1]!, each) === 0) throw invalid('multiple entries with same scope, type and name.');
    if (each.name !== undefined && (each.type === Type.MASK || each.type === Type.OTHER))
      throw invalid(`this entry type must not have a name: ${entryText(each)}.`);
  });
  checkCount(acl);
  for (const scope of [Scope.ACCESS, Scope.DEFAULT]) {
    const own = ofScope(acl, scope);
    if (scope === Scope.DEFAULT && own.length === 0) continue;
    const complete = [Type.USER, Type.GROUP, Type.OTHER].every((type) =>
      own.some((each) => each.type === type && each.name === undefined),
    );
    if (complete) continue;
    const which = scope === Scope.DEFAULT ? 'Invalid default ACL' : 'Invalid ACL';
    throw new HadoopError('AclException', `${which}: the user, group and other entries are required.`);
  }
  return acl;
}

function checkCount(acl: Acl): void {
  const check = (scope: AclEntryProto['scope'], name: string): void => {
    const { length } = ofScope(acl, scope);
    if (length > MAX_ENTRIES)
      throw invalid(`ACL has ${length} ${name} entries, which exceeds maximum of ${MAX_ENTRIES}.`);
  };
  check(Scope.ACCESS, 'access');
  check(Scope.DEFAULT, 'default');
}

/** `default:user:bob:rwx`, as AclEntry prints it. */
function entryText({ scope, type, name = '', permissions }: AclEntryProto): string {
  const bits = `${permissions & 4 ? 'r' : '-'}${permissions & 2 ? 'w' : '-'}${permissions & 1 ? 'x' : '-'}`;
  return `${scope === Scope.DEFAULT ? 'default:' : ''}${['user', 'group', 'mask', 'other'][type]}:${name}:${bits}`;
}

function merge(existing: Acl, spec: Acl): Acl {
  const draft = newDraft();
  for (const each of existing) if (!spec.some((other) => compare(each, other) === 0)) keep(draft, each);
  for (const each of spec) give(draft, each);
  return finish(draft);
}

function withoutEntries(existing: Acl, spec: Acl): Acl {
  const draft = newDraft();
  for (const each of existing) {
    if (!spec.some((other) => compare(each, other) === 0)) {
      keep(draft, each);
      continue;
    }
    draft.touched.add(each.scope);
    if (each.type === Type.MASK) draft.maskTouched.add(each.scope);
  }
  return finish(draft);
}

function replace(existing: Acl, spec: Acl): Acl {
  const draft = newDraft();
  for (const each of spec) give(draft, each);
  for (const each of existing) if (!draft.touched.has(each.scope)) keep(draft, each);
  return finish(draft);
}

function change(
  ns: Namespace,
  caller: Caller,
  path: string,
  spec: Acl,
  make: (existing: Acl, spec: Acl) => Acl,
  shown?: string,
): Applied<true> {
  checkEnabled(ns);
  const { inode, resolved } = ownedInode(ns, caller, path);
  try {
    checkCount(spec);
    const entries = make(logicalAcl(inode), spec);
    applyAcl(ns, inode, entries);
    ns.log({ type: 'OP_SET_ACL', src: resolved.path, entries });
  } catch (error) {
    if (!(error instanceof HadoopError) || error.exception !== 'AclException') throw error;
    throw new HadoopError('AclException', `${error.message} Path: ${shown ?? resolved.path}`);
  }
  return ns.applied(true);
}

export function checkEnabled(ns: Namespace): void {
  if (ns.limits.aclsEnabled) return;
  throw new HadoopError(
    'AclException',
    'The ACL operation has been rejected.  Support for ACLs has been disabled by setting dfs.namenode.acls.enabled ' +
      'to false.',
  );
}

export function modifyAclEntries(ns: Namespace, caller: Caller, path: string, spec: Acl): Applied<true> {
  return change(ns, caller, path, spec, merge);
}

export function removeAclEntries(ns: Namespace, caller: Caller, path: string, spec: Acl): Applied<true> {
  return change(ns, caller, path, spec, withoutEntries);
}

export function removeDefaultAcl(ns: Namespace, caller: Caller, path: string): Applied<true> {
  return change(ns, caller, path, [], (existing) => ofScope(existing, Scope.ACCESS));
}

export function removeAcl(ns: Namespace, caller: Caller, path: string): Applied<true> {
  return change(ns, caller, path, [], () => []);
}

export function setAcl(ns: Namespace, caller: Caller, path: string, spec: Acl): Applied<true> {
  return change(ns, caller, path, spec, spec.length === 0 ? () => [] : replace, path);
}

/**
 * A new inode takes over its directory's default list, if there is one: that stands in for the umask, so that `mode` is
 * what the client asked for before.
 */
export function inheritAcl(inode: Inode, parent: InodeDirectory, mode: number): void {
  const defaults = ofScope(parent.extra?.acl ?? [], Scope.DEFAULT);
  if (defaults.length === 0) return;
  const access = defaults.map((each) => {
    const group = (each.type === Type.GROUP && isMinimal(defaults)) || each.type === Type.MASK;
    const own = each.type === Type.USER && each.name === undefined;
    const limit = own ? mode >> 6 : group ? mode >> 3 : each.type === Type.OTHER ? mode : 7;
    return { ...each, scope: Scope.ACCESS, permissions: (each.permissions & limit & 7) as Permissions };
  });
  const after = split(inode.kind === 'directory' ? [...access, ...defaults] : access, mode);
  inode.mode = after.mode;
  if (after.stored !== undefined) featuresOf(inode).acl = after.stored;
}
