/** hdfs-audit.log and TopUserOpCounts: who asked for what, in the form that people's scripts take apart. */
import { expect, test } from 'vitest';
import type { NameNodeCore } from '../../src/namenode/core.js';
import { mkdirs } from '../../src/namenode/namespace/mkdirs.js';
import { audited } from '../../src/namenode/rpc/audit.js';
import { TopUsers } from '../../src/namenode/top-users.js';
import type { RpcCall } from '../../src/wire/hadoop/rpc/spec.js';
import { LIMITS, hdfs, newNamespace } from './namespace/new-namespace.js';

test('a line for each call that was answered or forbidden, and none for what merely failed', () => {
  const { ns } = newNamespace();
  const lines: string[] = [];
  const core = {
    host: { clock: { nowMs: () => 0, wallMs: () => new Date(2026, 0, 2, 3, 4, 5, 6).getTime() } },
    namespace: ns,
    topUsers: undefined,
    config: { limits: LIMITS, audit: { write: (line: string) => lines.push(line), quiet: ['getfileinfo'] } },
  } as unknown as NameNodeCore;
  const handlers = audited(
    core,
    {
      mkdirs: ({ src }, call) => {
        mkdirs(ns, hdfs, src, 0o755, true);
        call.reply({ result: true });
      },
      getFileInfo: (_, call) => call.reply({}),
      isFileClosed: (_, call) => call.reply({ result: false }),
      rename: (_, call) => call.reply({ result: false }),
      rename2: (_, call) => call.fail('org.apache.hadoop.security.AccessControlException', 'Permission denied'),
      delete: (_, call) => call.fail('org.apache.hadoop.ipc.StandbyException', 'not here'),
    },
    'rpc',
  );
  const call = { user: 'ann', remoteAddress: '10.0.0.9', reply() {}, fail() {} } as unknown as RpcCall<never>;
  handlers.mkdirs!({ src: '/a\tb', masked: { perm: 0o755 }, createParent: true }, call);
  handlers.getFileInfo!({ src: '/' }, call);
  handlers.rename!({ src: '/a', dst: '/none/b' }, call);
  handlers.isFileClosed!({ src: '/a' }, call);
  handlers.rename2!({ src: '/a', dst: '/b', overwriteDest: true }, call);
  handlers.delete!({ src: '/a', recursive: true }, call);
  const begin = '2026-01-02 03:04:05,006 INFO FSNamesystem.audit: ';
  expect(lines).toEqual([
    `${begin}allowed=true\tugi=ann (auth:SIMPLE)\tip=/10.0.0.9\tcmd=mkdirs\tsrc=/a\\tb\tdst=null\t` +
      'perm=hdfs:supergroup:rwxr-xr-x\tproto=rpc',
    `${begin}allowed=true\tugi=ann (auth:SIMPLE)\tip=/10.0.0.9\tcmd=isFileClosed\tsrc=/a\tdst=null\t` +
      'perm=null\tproto=rpc',
    `${begin}allowed=false\tugi=ann (auth:SIMPLE)\tip=/10.0.0.9\tcmd=rename (options=[OVERWRITE])\tsrc=/a\tdst=/b\t` +
      'perm=null\tproto=rpc',
  ]);
});

test('what a client says that it does this for, as far as there is room', () => {
  const lines: string[] = [];
  const audit = {
    write: (line: string) => lines.push(line.split('\tproto=rpc')[1]!),
    quiet: [],
    context: { longest: 7, longestSignature: 40 },
  };
  const core = {
    host: { clock: { nowMs: () => 0, wallMs: () => 0 } },
    config: { limits: LIMITS, audit },
  } as unknown as NameNodeCore;
  const handlers = audited(core, { getFileInfo: (_, call) => call.reply({}) }, 'rpc');
  const ask = (callerContext?: { context: string; signature?: Buffer }) =>
    handlers.getFileInfo!({ src: '/' }, { user: 'ann', callerContext, reply() {} } as unknown as RpcCall<never>);
  ask();
  ask({ context: 'setTimes' });
  ask({ context: 'CLI\n', signature: Buffer.from('L') });
  ask({ context: 'CLI', signature: Buffer.alloc(41, 'L') });
  expect(lines).toEqual(['', '\tcallerContext=setTime', '\tcallerContext=CLI\\n:L', '\tcallerContext=CLI']);
});

test('the users who ask most, over windows that move on', () => {
  const top = new TopUsers([1, 5], 1);
  for (let i = 0; i < 3; i++) top.count('listStatus', 'ann', 1000);
  top.count('listStatus', 'bob', 1000);
  top.count('create', 'bob', 90_000);
  expect(top.windows(100_000)).toEqual([
    {
      windowLenMs: 60_000,
      ops: [
        { opType: 'create', topUsers: [{ user: 'bob', count: 1 }], totalCount: 1 },
        { opType: '*', topUsers: [{ user: 'bob', count: 1 }], totalCount: 1 },
      ],
    },
    {
      windowLenMs: 300_000,
      ops: [
        { opType: 'listStatus', topUsers: [{ user: 'ann', count: 3 }], totalCount: 4 },
        {
          opType: '*',
          topUsers: [
            { user: 'ann', count: 3 },
            { user: 'bob', count: 2 },
          ],
          totalCount: 5,
        },
        { opType: 'create', topUsers: [{ user: 'bob', count: 1 }], totalCount: 1 },
      ],
    },
  ]);
});

test('control characters in a user name or a path cannot forge a record', () => {
  const lines: string[] = [];
  const core = {
    host: { clock: { nowMs: () => 0, wallMs: () => 0 } },
    config: { limits: LIMITS, audit: { write: (line: string) => lines.push(line), quiet: [] } },
  } as unknown as NameNodeCore;
  const handlers = audited(core, { getFileInfo: (_, call) => call.reply({}) }, 'rpc');
  handlers.getFileInfo!({ src: '/\u009b' }, { user: 'a\nb\tcmd=delete', reply() {} } as unknown as RpcCall<never>);
  const fields = lines[0]!.split('\t');
  expect(fields).toHaveLength(8);
  expect(fields.join('')).not.toMatch(/\p{Cc}/u);
});
