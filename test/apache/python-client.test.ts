/**
 * What Python's people use: the package `hdfs` of PyPI, over WebHDFS, with a standby in front of the active NameNode.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startDataCluster, type DataCluster } from '../hdfs-client/data-cluster.js';
import { pythonPackages } from './python.js';

const run = promisify(execFile);
let data: DataCluster;

beforeAll(async () => {
  data = await startDataCluster(2, { 'dfs.replication': '2', 'dfs.blocksize': '65536' });
});
afterAll(() => data?.end());

const SCRIPT = `
import io, json, sys
from hdfs import InsecureClient, HdfsError
client = InsecureClient(sys.argv[1], user='hdfs')
told = {}
content = bytes(i * 7 % 251 for i in range(200000))
client.makedirs('/py/deep', permission='750')
client.write('/py/a file', content)
client.write('/py/a file', b'more', append=True)
with client.read('/py/a file') as reader:
    told['whole'] = reader.read() == content + b'more'
with client.read('/py/a file', offset=65000, length=1000) as reader:
    told['part'] = reader.read() == content[65000:66000]
with client.write('/py/lines', encoding='utf-8') as writer:
    writer.write('eins\\nzwölf\\n')
with client.read('/py/lines', encoding='utf-8', delimiter='\\n') as reader:
    told['lines'] = list(reader)
told['list'] = client.list('/py')
told['status'] = {k: client.status('/py/a file')[k] for k in ('length', 'type', 'owner', 'replication')}
told['content'] = client.content('/py')['fileCount']
told['checksum'] = client.checksum('/py/a file')['algorithm']
client.rename('/py/lines', '/py/deep/lines')
client.set_permission('/py/deep', '700')
client.set_replication('/py/a file', 1)
client.set_acl('/py/deep', 'user::rwx,user:ann:r-x,group::r-x,other::---')
told['acl'] = client.acl_status('/py/deep')['entries']
client.allow_snapshot('/py')
told['snapshot'] = client.create_snapshot('/py', 's1')
client.delete_snapshot('/py', 's1')
told['walk'] = [path for path, _, _ in client.walk('/py')]
try:
    client.write('/py/a file', b'')
except HdfsError as error:
    told['again'] = error.exception or str(error)
told['none'] = client.status('/none', strict=False)
told['deleted'] = client.delete('/py', recursive=True)
print(json.dumps(told))
`;

test('files are written, read, listed and changed', async ({ skip }) => {
  const packages = await pythonPackages('hdfs==2.7.3');
  if (packages === undefined) skip('python3 has no pip here, which brings the package');
  const urls = [...data.cluster.nn].reverse().map(({ config }) => `http://${config.http.host}:${config.http.port}`);
  const { stdout } = await run('python3', ['-c', SCRIPT, urls.join(';')], {
    env: { ...process.env, PYTHONPATH: packages },
  });
  expect(JSON.parse(stdout)).toEqual({
    whole: true,
    part: true,
    lines: ['eins', 'zwölf', ''],
    list: ['a file', 'deep', 'lines'],
    status: { length: 200_004, type: 'FILE', owner: 'hdfs', replication: 2 },
    content: 2,
    checksum: 'MD5-of-128MD5-of-512CRC32C',
    acl: ['user:ann:r-x', 'group::r-x'],
    snapshot: '/py/.snapshot/s1',
    walk: ['/py', '/py/deep'],
    again: 'FileAlreadyExistsException',
    none: null,
    deleted: true,
  });
});
