/** A remedy that changes a key's effective value includes the steps that this change needs on a running cluster. */
import { expect, test } from 'vitest';
import { findingsOf } from '../../src/predict/findings.js';
import { readSubject } from '../../src/predict/subject.js';
import { directoryWith } from './files.js';

const COPY = /copy its data/;

test.each([
  ['misspelt-key', { hadoop: { 'dfs.namenode.servicepc-address.ns1.nn1': 'm1:8022' } }, /runbook change-rpc-address/],
  ['unknown-suffix', { hadoop: { 'dfs.namenode.servicerpc-address.ns1.n1': 'm1:8022' } }, /runbook change-rpc-address/],
  ['misspelt-key', { hadoop: { 'ha.zookeeper.parent-node': '/a' } }, /runbook reset-election/],
  ['white-space-in-value', { hadoop: { 'ha.zookeeper.parent-znode': '/a ' } }, /runbook reset-election/],
  ['misspelt-key', { hadoop: { 'dfs.namenode.name.dir': null, 'dfs.namenode.name.dirs': '/nn' } }, COPY],
  ['without-effect', { hadoop: { 'dfs.datanode.data.dir': null }, core: { 'dfs.datanode.data.dir': '/dn' } }, COPY],
  ['unknown-zoo-key', { zoo: { dataLogdir: '/log' } }, COPY],
  // These change nothing that is stored.
  ['misspelt-key', { hadoop: { 'dfs.namenode.name.dirs': '/data/nn' } }, /^Write dfs.namenode.name.dir.$/],
  ['misspelt-key', { hadoop: { 'dfs.namenode.name.dir.restor': 'false' } }, /^Write dfs.namenode.name.dir.restore.$/],
])('%s of %j', async (id, change, remedy) => {
  const finding = findingsOf(await readSubject(directoryWith(change))).find((each) => each.id === id);
  expect(finding.remedy).toMatch(remedy);
  expect(finding.condition.remedies.join(' ')).toMatch(remedy);
});
