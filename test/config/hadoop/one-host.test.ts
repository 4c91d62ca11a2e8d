import { expect, test } from 'vitest';
import { forLab } from '../../../src/config/hadoop/for-lab.js';
import { zkfcConfigFrom } from '../../../src/zkfc/config.js';
import { confWith } from '../../zkfc/settings.js';

test('a ZKFC that the lab moves to another port still finds its peer at the original one', () => {
  const conf = forLab(confWith({ 'dfs.namenode.rpc-address.ns.nn2': 'm1:9001' }));
  const { local, others } = zkfcConfigFrom(conf, { nameserviceId: 'ns', nameNodeId: 'nn2' });
  expect([local, ...others].map(({ zkfc }) => zkfc.port)).toEqual([8020, 8019]);
});
