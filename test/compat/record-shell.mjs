/**
 * Usage: node test/compat/record-shell.mjs CHECKOUT VERSION
 * Records a lab in which that release's shell has created files in every kind of place, for shell.live.test.ts.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pack } from './archive.mjs';

const [checkout, version] = [realpathSync(process.argv[2]), process.argv[3]];
const work = realpathSync(mkdtempSync(join(tmpdir(), 'halab-compat-')));
const env = { PATH: process.env.PATH, HOME: work, XDG_STATE_HOME: join(work, 'state') };
const shell = (host, line) =>
  execFileSync(join(checkout, 'lab/bin/halab'), ['shell', host, '--dir', 'lab', '--topology', 'conf', '-c', line], {
    env,
    cwd: work,
    encoding: 'utf8',
  });

cpSync(join(checkout, 'configs/book'), join(work, 'conf'), { recursive: true });
const site = join(work, 'conf/hdfs-site.xml');
writeFileSync(site, readFileSync(site, 'utf8').replaceAll('/root/hdfs/', `${work}/data/`));
mkdirSync(join(work, 'data'));
shell(
  'm1',
  `set -e; mkdir -p "$HALAB_ROOT$HOME/data/namenode"; echo stored | tee ~/data/namenode/VERSION
  cp -a ~/data/namenode ~/data/namenode.bak; cp -a ~/data/namenode ~/data/other; command -p mkdir ~/data/namenode.bak
  echo moved > ~/data/notes; mv ~/data/notes ~/data/notes.old
  echo installed > "$HADOOP_HOME/a"; ssh m2 'echo remote | tee ~/a'; scp -r ~/data/namenode m2:~/data/`,
);
const expected = [
  ['m1', 'cat ~/data/{namenode,namenode.bak,other}/VERSION ~/data/notes.old'],
  ['m1', 'cat "$HADOOP_HOME/a"; ssh m2 cat ~/a'],
  ['m2', 'cat ~/a ~/data/namenode/VERSION'],
].map(([host, line]) => ({ host, line, out: shell(host, line) }));
writeFileSync(join(work, 'expected.json'), JSON.stringify(expected));

// An archive replaces placeholders in contents only.
for (const host of ['m1', 'm2']) renameSync(join(work, 'lab', host, work), join(work, `${host}-work`));
execFileSync('sh', ['-c', 'rm -r state lab/homes/m1/.commands-*'], { cwd: work });
pack(work, join(import.meta.dirname, `shell-${version}.json.gz`), { '@WORK@': work, '@RELEASE@': checkout });
rmSync(work, { recursive: true });
