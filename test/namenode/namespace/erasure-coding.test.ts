/** What a client is told of erasure coding, which is kept and shown, not served. */
import { expect, test } from 'vitest';
import { create } from '../../../src/namenode/namespace/create.js';
import { setErasureCodingPolicy, unsetErasureCodingPolicy } from '../../../src/namenode/namespace/erasure-coding.js';
import { setStoragePolicy } from '../../../src/namenode/namespace/policies.js';
import { getFileInfo } from '../../../src/namenode/namespace/status.js';
import { fileStatusMessage } from '../../../src/namenode/rpc/convert.js';
import { NO_RPC_IDS } from '../../../src/wire/edits/ops/writable.js';
import { hdfs, newNamespace } from './new-namespace.js';

const CREATE_OR_OVERWRITE = 3;

function withFile() {
  const { ns } = newNamespace();
  const request = { path: '/d/f', mode: 0o644, clientName: 'c', clientMachine: 'm', flags: CREATE_OR_OVERWRITE };
  const write = () =>
    create(ns, hdfs, { ...request, createParent: true, replication: 3, blockSize: 1 << 20, rpcIds: NO_RPC_IDS });
  write();
  return { ns, write, status: (path: string) => fileStatusMessage(getFileInfo(ns, hdfs, path)!) };
}

test("a file in the place of another has its directory's policy, and its status names it", () => {
  const { ns, write, status } = withFile();
  setErasureCodingPolicy(ns, hdfs, '/d', 'RS-6-3-1024k', NO_RPC_IDS);
  expect([status('/d').ecPolicy, status('/d/f').ecPolicy]).toEqual([{ id: 1 }, undefined]);
  write();
  expect(status('/d/f')).toMatchObject({ ecPolicy: { id: 1 }, block_replication: 1 });
  unsetErasureCodingPolicy(ns, hdfs, '/d', NO_RPC_IDS);
  write();
  expect(status('/d/f')).toMatchObject({ ecPolicy: undefined, block_replication: 3 });
});

test.each([
  ['COLD', 2],
  ['WARM', 0],
])('a striped file in a directory that is %s has the storage policy %i', (name, id) => {
  const { ns, write, status } = withFile();
  setErasureCodingPolicy(ns, hdfs, '/d', 'RS-6-3-1024k', NO_RPC_IDS);
  setStoragePolicy(ns, hdfs, '/d', name);
  write();
  expect(status('/d/f').storagePolicy).toBe(id);
});
