/** Access control lists as `hdfs dfs -setfacl` makes them, and what they let people do. */
import { expect, test } from 'vitest';
import {
  inheritAcl,
  modifyAclEntries,
  removeAcl,
  removeAclEntries,
  removeDefaultAcl,
  setAcl,
} from '../../../src/namenode/namespace/acl.js';
import { setPermission } from '../../../src/namenode/namespace/attributes.js';
import { InodeFile } from '../../../src/namenode/namespace/inode.js';
import { mkdirs } from '../../../src/namenode/namespace/mkdirs.js';
import type { Namespace } from '../../../src/namenode/namespace/namespace.js';
import { lastInode } from '../../../src/namenode/namespace/path.js';
import { getListing } from '../../../src/namenode/namespace/status.js';
import { allowSnapshot, createSnapshot } from '../../../src/namenode/namespace/snapshots.js';
import { NO_RPC_IDS } from '../../../src/wire/edits/ops/writable.js';
import type { AclEntryProto } from '../../../src/wire/hadoop/gen/acl.js';
import { bob, eve, hdfs, newNamespace } from './new-namespace.js';

const TYPES = ['user', 'group', 'mask', 'other'];

/** `default:user:bob:rwx`, as people write entries. */
function acl(spec: string): AclEntryProto[] {
  return spec.split(',').map((text) => {
    const words = text.split(':');
    const scope = words[0] === 'default' ? (words.shift(), 1) : 0;
    const [type, name, bits = ''] = words as [string, string, string?];
    const permissions = (bits.includes('r') ? 4 : 0) | (bits.includes('w') ? 2 : 0) | (bits.includes('x') ? 1 : 0);
    const entry = { scope, type: TYPES.indexOf(type), permissions } as AclEntryProto;
    return name === '' ? entry : { ...entry, name };
  });
}

function show(ns: Namespace, path: string): string {
  const { mode, extra } = lastInode(ns.resolveUnchecked(path))!;
  const stored = (extra?.acl ?? []).map(({ scope, type, name = '', permissions }) => {
    return `${scope === 1 ? 'default:' : ''}${TYPES[type]}:${name}:${permissions}`;
  });
  return [mode.toString(8), ...stored].join(' ');
}

function withDirectory(): Namespace {
  const { ns } = newNamespace();
  mkdirs(ns, hdfs, '/d', 0o750, true);
  return ns;
}

test('entries are merged, and the mask follows them', () => {
  const ns = withDirectory();
  modifyAclEntries(ns, hdfs, '/d', acl('user:bob:rwx,group:staff:r--'));
  expect(show(ns, '/d')).toBe('770 user:bob:7 group::5 group:staff:4');
  modifyAclEntries(ns, hdfs, '/d', acl('mask::r-x'));
  expect(show(ns, '/d')).toBe('750 user:bob:7 group::5 group:staff:4');
  removeAclEntries(ns, hdfs, '/d', acl('group:staff:'));
  expect(show(ns, '/d')).toBe('770 user:bob:7 group::5');
  removeAcl(ns, hdfs, '/d');
  expect(show(ns, '/d')).toBe('750');
});

test('a default list has what a mode has, and goes by itself', () => {
  const ns = withDirectory();
  modifyAclEntries(ns, hdfs, '/d', acl('default:user:bob:rw-'));
  expect(show(ns, '/d')).toBe(
    '750 default:user::7 default:user:bob:6 default:group::5 default:mask::7 default:other::0',
  );
  removeDefaultAcl(ns, hdfs, '/d');
  expect(show(ns, '/d')).toBe('750');
});

test("what is made below a default list has it instead of the client's umask", () => {
  const ns = withDirectory();
  setAcl(ns, hdfs, '/d', acl('user::rwx,group::r-x,other::---,default:user:bob:rwx,default:group::r-x'));
  mkdirs(ns, hdfs, '/d/sub', 0o755, true, 0o777);
  expect(show(ns, '/d/sub')).toBe(
    '770 user:bob:7 group::5 default:user::7 default:user:bob:7 default:group::5 default:mask::7 default:other::0',
  );
  const parent = lastInode(ns.resolveUnchecked('/d'))!;
  const fields = { id: 1, name: 'f', user: 'u', group: 'g', mode: 0o644, mtime: 0, atime: 0 };
  const file = new InodeFile({ ...fields, replication: 1, blockSize: 1, storagePolicyId: 0 });
  if (parent.kind === 'directory') inheritAcl(file, parent, 0o666);
  expect([file.mode.toString(8), file.extra?.acl?.length]).toEqual(['660', 2]);
});

test('named users pass as far as the mask lets them; the mode of the group is the mask', () => {
  const ns = withDirectory();
  expect(() => getListing(ns, bob, '/d', '')).toThrow('Permission denied: user=bob, access=READ_EXECUTE, inode="/d"');
  modifyAclEntries(ns, hdfs, '/d', acl('user:bob:r-x'));
  expect(getListing(ns, bob, '/d', '')!.entries).toEqual([]);
  expect(() => getListing(ns, eve, '/d', '')).toThrow('Permission denied');
  setPermission(ns, hdfs, '/d', 0o710);
  expect(() => getListing(ns, bob, '/d', '')).toThrow('Permission denied');
  modifyAclEntries(ns, hdfs, '/d', acl('user:bob:---,group:eve:r-x,mask::rwx,other::r-x'));
  expect(() => getListing(ns, bob, '/d', '')).toThrow('Permission denied');
  expect(getListing(ns, eve, '/d', '')!.entries).toEqual([]);
});

test('what Hadoop refuses', () => {
  const ns = withDirectory();
  const refusals: [string, string][] = [
    ['mask:bob:r--', 'Invalid ACL: this entry type must not have a name: mask:bob:r--. Path: /d'],
    ['user:bob:r--,user:bob:rw-', 'Invalid ACL: multiple entries with same scope, type and name. Path: /d'],
  ];
  for (const [spec, words] of refusals) {
    expect(() => modifyAclEntries(ns, hdfs, '/d', acl(spec))).toThrow(words);
    expect(show(ns, '/d')).toBe('750');
  }
  expect(() => setAcl(ns, hdfs, '/d', acl('user:bob:r--'))).toThrow('the user, group and other entries are required.');
  modifyAclEntries(ns, hdfs, '/d', acl('user:bob:r--'));
  expect(() => removeAclEntries(ns, hdfs, '/d', acl('mask::'))).toThrow('mask is required and cannot be deleted.');
  expect(() => modifyAclEntries(ns, bob, '/d', acl('user:bob:rwx'))).toThrow('user=bob is not the owner of inode=/d');
});

test('who might see a directory still sees its snapshot, and nobody else does', () => {
  const { ns } = newNamespace();
  mkdirs(ns, hdfs, '/s/below', 0o700, true);
  setAcl(ns, hdfs, '/s', acl('user::rwx,user:bob:r-x,group::---,other::---'));
  allowSnapshot(ns, hdfs, '/s');
  createSnapshot(ns, hdfs, '/s', 'then', NO_RPC_IDS);
  setAcl(ns, hdfs, '/s', acl('user::rwx,user:eve:r-x,group::---,other::---'));
  expect(getListing(ns, bob, '/s/.snapshot/then', '')!.entries.map(({ name }) => name)).toEqual(['below']);
  expect(() => getListing(ns, bob, '/s', '')).toThrow('Permission denied: user=bob');
  expect(() => getListing(ns, eve, '/s/.snapshot/then', '')).toThrow('Permission denied: user=eve');
});
