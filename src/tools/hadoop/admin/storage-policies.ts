/** `hdfs storagepolicies`. Mirrors org.apache.hadoop.hdfs.tools.StoragePolicyAdmin. */
import {
  StorageTypeProto,
  type BlockStoragePolicyProto,
  type StorageTypesProto,
} from '../../../wire/hadoop/gen/hdfs.js';
import { popValue } from '../fs-shell/command.js';
import { longUsage, type AdminCommand, type AdminTool } from './admin-tool.js';
import { STORAGE_POLICIES } from './help.js';

/** What DFSClient makes of a NameNode's exception here; others remain RemoteExceptions. */
const UNWRAPS = [
  'org.apache.hadoop.security.AccessControlException',
  'java.io.FileNotFoundException',
  'org.apache.hadoop.hdfs.server.namenode.SafeModeException',
  'org.apache.hadoop.hdfs.protocol.NSQuotaExceededException',
  'org.apache.hadoop.hdfs.protocol.UnresolvedPathException',
  'org.apache.hadoop.hdfs.protocol.SnapshotAccessControlException',
];
const UNSPECIFIED = 0;

const types = (set: StorageTypesProto | undefined): string =>
  `[${(set?.storageTypes ?? [])
    .map((type) => Object.keys(StorageTypeProto).find((name) => StorageTypeProto[name as 'DISK'] === type))
    .join(', ')}]`;

const policyText = (policy: BlockStoragePolicyProto): string =>
  `BlockStoragePolicy{${policy.name}:${policy.policyId}, storageTypes=${types(policy.creationPolicy)}, ` +
  `creationFallbacks=${types(policy.creationFallbackPolicy)}, ` +
  `replicationFallbacks=${types(policy.replicationFallbackPolicy)}}`;

/** A command that wants a path and asks for one thing. */
const onPath =
  (name: string, wanting: string, done: (path: string) => string, ask: 'unsetStoragePolicy' | 'satisfyStoragePolicy') =>
  async (...[words, world]: Parameters<AdminCommand>): Promise<number> => {
    const path = popValue('-path', words);
    if (path === undefined) {
      world.err(`Please specify the path ${wanting}.\nUsage: ${longUsage(storagePolicies, name)}`);
      return 1;
    }
    await world.call(ask, { src: world.pathOf(path) }, { path, unwraps: UNWRAPS });
    world.out(done(path));
    return 0;
  };

export const storagePolicies: AdminTool = {
  name: 'storagepolicies',
  help: STORAGE_POLICIES,
  commands: {
    async '-listPolicies'(_words, { out, call }) {
      const { policies } = await call('getStoragePolicies', {}, { path: '/', unwraps: UNWRAPS });
      out('Block Storage Policies:');
      for (const policy of policies) out(`\t${policyText(policy)}`);
      return 0;
    },
    async '-setStoragePolicy'(words, { out, err, call, pathOf }) {
      const path = popValue('-path', words);
      const policyName = path === undefined ? undefined : popValue('-policy', words);
      if (path === undefined || policyName === undefined) {
        const wanted = path === undefined ? 'path for setting the storage policy' : 'policy name';
        err(`Please specify the ${wanted}.\nUsage: ${longUsage(storagePolicies, '-setStoragePolicy')}`);
        return 1;
      }
      await call('setStoragePolicy', { src: pathOf(path), policyName }, { path, unwraps: UNWRAPS });
      out(`Set storage policy ${policyName} on ${path}`);
      return 0;
    },
    async '-getStoragePolicy'(words, { out, err, call, pathOf }) {
      const path = popValue('-path', words);
      if (path === undefined) {
        err(`Please specify the path with -path.\nUsage: ${longUsage(storagePolicies, '-getStoragePolicy')}`);
        return 1;
      }
      const { fs } = await call('getFileInfo', { src: pathOf(path) }, { path, unwraps: UNWRAPS });
      if (fs === undefined) {
        err(`File/Directory does not exist: ${path}`);
        return 2;
      }
      if (fs.fileId === undefined) {
        // Above the links of ViewFs no NameNode is asked.
        err(`-getStoragePolicy is not supported for filesystem viewfs on path ${path}`);
        return 2;
      }
      if ((fs.storagePolicy ?? UNSPECIFIED) === UNSPECIFIED) {
        out(`The storage policy of ${path} is unspecified`);
        return 0;
      }
      const { policies } = await call('getStoragePolicies', {}, { path, unwraps: UNWRAPS });
      const policy = policies.find(({ policyId }) => policyId === fs.storagePolicy);
      if (policy === undefined) {
        err(`-getStoragePolicy is not supported for filesystem hdfs on path ${path}`);
        return 2;
      }
      out(`The storage policy of ${path}:\n${policyText(policy)}`);
      return 0;
    },
    '-unsetStoragePolicy': onPath(
      '-unsetStoragePolicy',
      'from which the storage policy will be unset',
      (path) => `Unset storage policy from ${path}`,
      'unsetStoragePolicy',
    ),
    '-satisfyStoragePolicy': onPath(
      '-satisfyStoragePolicy',
      'for setting the storage policy',
      (path) => `Scheduled blocks to move based on the current storage policy on ${path}`,
      'satisfyStoragePolicy',
    ),
  },
};
