/** A lab with --set follows edits of the user's files, as one without it does. */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openLiveArena } from '../../src/arena/live.js';
import { recordDigest } from '../../src/cluster/copy-digest.js';
import { saveLab } from '../../src/cluster/lab.js';
import { prepareRoles } from '../../src/cluster/launch.js';
import { citingOriginals } from '../../src/cluster/plan/copy-places.js';
import { shapedSource } from '../../src/cluster/shaped-lab.js';
import { drillDir } from '../../src/cluster/state/state-dir.js';
import { refreshHostFiles } from '../../src/tools/shared/host-files.js';
import { labOnDisk, read, write } from './host-conf/fixture.js';
import { FENCING, withKey } from './host-conf/texts.js';

const config = { 'dfs.replication': '2' };

async function labWithSet() {
  const { conf, lab: plain, role, daemonConf } = await labOnDisk({ set: config });
  const shape = { topology: conf, profile: 'fast', config } as const;
  const lab = { ...plain, plan: { ...plain.plan, shape, selection: 'plain' as const } };
  const copy = drillDir(lab.dir);
  const record = (set: object) => recordDigest(shapedSource({ ...shape, shape: { config: set } }), copy);
  record(config);
  saveLab(lab);
  const edit = (name: string, change: (text: string) => string) => write(join(conf, name), change(read(conf, name)));
  const breakFence = () => edit('hdfs-site.xml', (xml) => withKey(xml, FENCING, 'shell(false)'));
  return { conf, lab, copy, record, edit, breakFence, daemonConf, start: () => prepareRoles(lab, [role('zkfc2')], {}) };
}

test.each([
  ['the start of a role', ({ start }) => start()],
  ["a drill's client", ({ lab }) => openLiveArena(lab).configuration()],
  ['an hdfs command', ({ lab }) => refreshHostFiles({ HALAB_DIR: lab.dir })],
])('%s gets an edited value, and --set still applies', async (_what, use) => {
  const made = await labWithSet();
  made.breakFence();
  made.edit('hdfs-site.xml', (xml) => withKey(xml, 'dfs.replication', '1'));
  await use(made);
  const conf = await made.daemonConf();
  expect([conf.get(FENCING), conf.get('dfs.replication')]).toEqual(['shell(false)', '2']);
  expect(citingOriginals(made.copy)(conf.sourceOf(FENCING))).toContain(join(made.conf, 'hdfs-site.xml: line'));
});

test('zoo.cfg, an added file and a deleted file follow too', async () => {
  const { conf, copy, edit, start } = await labWithSet();
  edit('zoo.cfg', (text) => `${text}\nmaxClientCnxns=7\n`);
  write(join(conf, 'excludes'), 'm3\n');
  await start();
  expect([read(copy, 'zoo.cfg'), read(copy, 'excludes')]).toEqual([expect.stringContaining('Cnxns=7'), 'm3\n']);
  rmSync(join(conf, 'excludes'));
  await start();
  expect(existsSync(join(copy, 'excludes'))).toBe(false);
});

test("an invalid original stops a role's start, and leaves the copy to clients", async () => {
  const { conf, lab, edit, start } = await labWithSet();
  edit('hdfs-site.xml', (xml) => xml.replace('</configuration>', ''));
  await expect(start()).rejects.toThrow(join(conf, 'hdfs-site.xml'));
  expect((await openLiveArena(lab).configuration()).get('dfs.replication')).toBe('2');
});

test('a copy whose new settings are not in the plan yet is left alone', async () => {
  const { record, breakFence, start, daemonConf } = await labWithSet();
  record({ 'dfs.replication': '3' });
  breakFence();
  await start();
  expect((await daemonConf()).get(FENCING)).not.toBe('shell(false)');
});
