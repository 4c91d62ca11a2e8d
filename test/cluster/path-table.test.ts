import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { refreshPathTables } from '../../src/cluster/paths/table-file.js';
import { pathTable } from '../../src/cluster/paths/table.js';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { packageRoot } from '../../src/config/package-root.js';
import { machineData } from '../../src/cluster/confinement/confinement.js';
import { pathsText } from '../../src/cluster/paths/report.js';
import { labOnDisk } from './host-conf/fixture.js';

const dir = mkdtempSync(join(tmpdir(), 'halab-table-'));
const conf = join(dir, 'conf');
cpSync(join(packageRoot, 'configs/book'), conf, { recursive: true });
writeFileSync(join(conf, 'hadoop-env.sh'), 'export HADOOP_LOG_DIR=/halab-test/log/$USER\r\n');
afterAll(() => rmSync(dir, { recursive: true }));

async function tableOf(hadoop, zoo) {
  const drafted = await draftPlan(conf, { keys: { hadoop, zoo } });
  return pathTable({ dir: '/lab', plan: drafted.draft, env: { HOME: '/home/alice', USER: 'alice' } }, drafted);
}

test.for([
  [{ 'dfs.namenode.name.dir': 'file:///a%20b/nn/,\n /c//nn' }, {}, ['/a b/nn', '/c/nn']],
  [{ 'dfs.datanode.data.dir': '[SSD]file:/a%20b,[DISK]/c', 'dfs.datanode.data.dir.perm': '700' }, {}, ['/a%20b', '/c']],
  [{ 'dfs.namenode.edits.dir.hdfs-cluster.nn2': '/edits' }, {}, ['/edits']],
  [{ 'hadoop.tmp.dir': '/opt/data', 'dfs.namenode.name.dir': '/opt/data/name' }, {}, ['/opt/data']],
  [{ 'hadoop.tmp.dir': '/home/alice', 'dfs.namenode.name.dir': '/home/alice/name' }, {}, ['/home/alice/name']],
  [{ 'dfs.namenode.shared.edits.dir': 'file:///nfs', 'fs.checkpoint.dir': '/copy' }, {}, ['/copy', '/nfs']],
  [{ 'dfs.namenode.resource.checked.volumes': '/var', 'dfs.name.dir.restore': 'true' }, {}, []],
  [{}, { dataDir: '/zk', dataLogDir: '/zk-log' }, ['/zk', '/zk-log']],
])('storage of %j %j', async ([hadoop, zoo, expected]) => {
  expect((await tableOf(hadoop, zoo)).storage.filter((path) => !path.startsWith('/root/'))).toEqual(expected);
});

test("in /tmp itself, only the daemon's own entries are storage", async () => {
  const { storage } = await tableOf({}, { dataDir: '/tmp' });
  expect([storage.includes('/tmp'), storage.includes('/tmp/version-2')]).toEqual([false, true]);
});

test('--paths lists a parent only if the machine lacks it', async () => {
  const text = pathsText('/lab', 'm2', await tableOf({ 'dfs.namenode.name.dir': `${dir}/a/b/nn` }));
  const rows = text.split('\n').map((line) => line.split(/ {2,}/));
  expect(rows.filter(([path]) => path.startsWith(dir) || path.startsWith('/halab-test'))).toEqual([
    [`${dir}/a`, 'parent', `m2${dir}/a`],
    [`${dir}/a/b/nn`, 'storage', `m2${dir}/a/b/nn`],
    [`${conf}/zoo.cfg`, 'over ssh only', 'homes/m2/zookeeper/conf/zoo.cfg'],
    [conf, 'over ssh only', 'homes/m2/hadoop/etc/hadoop'],
    ['/halab-test/log/alice', 'logs', 'homes/m2/hadoop/logs'],
  ]);
});

test("the machine's data is found also behind a link, and in a file", async () => {
  const { lab } = await labOnDisk();
  const [disk, link, myid] = ['disk', 'link', 'myid'].map((name) => join(dir, name));
  mkdirSync(disk);
  symlinkSync(disk, link);
  writeFileSync(join(lab.dir, 'homes/m3/paths.bash'), `# ${JSON.stringify([join(dir, 'missing'), link, myid])}\n`);
  expect(machineData(lab)).toBeUndefined();
  writeFileSync(myid, '1');
  expect(machineData(lab)).toBe(myid);
  writeFileSync(join(disk, 'VERSION'), '');
  expect(machineData(lab)).toBe(link);
});

test("the storage in a table of 0.7.0 is kept, and one terminal's home never becomes storage for another", async () => {
  const { lab, conf: files } = await labOnDisk();
  writeFileSync(join(lab.dir, 'homes/m3/paths.bash'), '# ["/old/nn"]\n_halab_storage=(/old/nn)\n');
  const drafted = await draftPlan(files, { keys: { zoo: { dataDir: '/home/alice' } } });
  await refreshPathTables({ ...lab, env: { HOME: '/home/alice' } }, drafted);
  const { storage } = await refreshPathTables({ ...lab, env: { HOME: '/home/bob' } }, drafted);
  expect(storage).toEqual(expect.arrayContaining(['/old/nn', '/home/alice/version-2']));
});
