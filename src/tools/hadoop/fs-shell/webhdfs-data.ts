/** What files hold, by way of WebHDFS. Mirrors the streams of WebHdfsFileSystem. */
import type { Configuration } from '../../../config/hadoop/contract.js';
import { umaskOf } from '../../../config/hadoop/umask.js';
import type { FileData } from '../../../hdfs-client/file-data.js';
import type { WebHdfsCalls } from './webhdfs-calls.js';

export function webHdfsData(web: WebHdfsCalls, conf: Configuration): FileData {
  const umask = umaskOf(conf);
  return {
    clientName: '',
    async open(path) {
      interface Found {
        readonly FileStatus: { readonly length: number };
      }
      const { length } = (await web.json<Found>('GET GETFILESTATUS', path)).FileStatus;
      return {
        length,
        async *read(from = 0, to = length) {
          if (from < Math.min(to, length))
            yield* web.bytes(path, { offset: from, length: Math.min(to, length) - from });
        },
        close() {},
      };
    },
    async create(path, given = {}) {
      const { overwrite = true, createParent = true, lazyPersist = false, permission = 0o666 } = given;
      const flags = given.flags ?? (lazyPersist ? ['CREATE', 'LAZY_PERSIST'] : undefined);
      return web.upload('PUT CREATE', path, {
        permission: (permission & ~umask).toString(8),
        unmaskedpermission: (given.unmasked ?? permission).toString(8),
        overwrite,
        createparent: createParent,
        createflag: flags?.join(','),
        replication: lazyPersist ? 1 : (given.replication ?? conf.getInt('dfs.replication')),
        blocksize: given.blockSize ?? conf.getSize('dfs.blocksize'),
      });
    },
    append: (path) => web.upload('POST APPEND', path, {}),
    async checksum(path) {
      interface Sum {
        readonly algorithm: string;
        readonly bytes: string;
        readonly length: number;
      }
      const { FileChecksum: sum } = await web.json<{ FileChecksum: Sum }>('GET GETFILECHECKSUM', path);
      return { algorithm: sum.algorithm, bytes: Buffer.from(sum.bytes, 'hex').subarray(0, sum.length) };
    },
  };
}
