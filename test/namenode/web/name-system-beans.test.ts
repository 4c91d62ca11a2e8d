import { expect, test } from 'vitest';
import { configurationOf } from '../../../src/config/hadoop/load.js';
import { createWorld } from '../../../src/host/sim/index.js';
import { nameNodeConfigFrom } from '../../../src/namenode/config.js';
import { NameNodeCore } from '../../../src/namenode/core.js';
import { NameDirectories } from '../../../src/namenode/image/name-directories.js';
import { newNamespaceInfo } from '../../../src/namenode/image/storage-info.js';
import { featuresOf } from '../../../src/namenode/namespace/features.js';
import { countsOf } from '../../../src/namenode/web/counts.js';
import { nameSystemBeans } from '../../../src/namenode/web/name-system-beans.js';
import { XAttrProto_XAttrNamespaceProto as Space } from '../../../src/wire/hadoop/gen/xattr.js';

test('encryption zones and delegation tokens of imported metadata are counted', () => {
  const { host } = createWorld({ seed: 1 }).addMachine('m1', '127.0.0.1').enter('nn1');
  const conf = configurationOf({ 'fs.defaultFS': 'hdfs://m1:9000', 'dfs.namenode.name.dir': '/name' });
  const config = nameNodeConfigFrom(conf, { user: 'hdfs', address: 'm1' });
  const core = new NameNodeCore(
    host,
    config,
    new NameDirectories(host, [], []),
    newNamespaceInfo(host, { address: 'm1' }),
  );
  const counted = () =>
    nameSystemBeans(core, countsOf(core))
      .slice(0, 2)
      .map(({ attributes }) => attributes);
  const none = { NumEncryptionZones: 0, CurrentTokensCount: 0 };
  expect(counted()).toMatchObject([none, none]);
  featuresOf(core.namespace.root).xAttrs = [{ namespace: Space.RAW, name: 'hdfs.crypto.encryption.zone' }];
  for (const sequenceNumber of [1, 2]) core.namespace.kept.tokens.set(sequenceNumber, { sequenceNumber });
  const some = { NumEncryptionZones: 1, CurrentTokensCount: 2 };
  expect(counted()).toMatchObject([some, some]);
});
