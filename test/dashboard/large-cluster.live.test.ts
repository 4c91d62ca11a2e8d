/** The real dashboard in tmux, on a live lab with 30 hosts and two nameservices. Fencing always fails there. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { LabFixture, root } from '../cluster/lab-fixture.js';
import { Tmux } from '../tmux.js';

const lab = new LabFixture();
const tmux = new Tmux(lab.home);

beforeAll(async () => {
  await tmux.start();
  const conf = join(lab.home, 'conf');
  cpSync(join(root, 'test/cluster/strangers/13-federation'), conf, { recursive: true });
  const site = join(conf, 'hdfs-site.xml');
  writeFileSync(site, readFileSync(site, 'utf8').replace('/bin/true', '/bin/false'));
  cpSync(join(root, 'configs/book/zoo.cfg'), join(conf, 'zoo.cfg'));
  const hosts = [
    ...['m1', 'm2'].map((name) => `${name}: [zookeeper, journalnode, namenode, zkfc]`),
    'm3: [zookeeper, journalnode]',
    ...Array.from({ length: 27 }, (_, index) => `w${index + 1}: [datanode]`),
  ];
  writeFileSync(join(conf, 'topology.yaml'), `hosts: {${hosts.join(', ')}}\n`);
  expect(await lab.halab('up', conf)).toMatchObject({ code: 0 });
  await tmux.open([join(root, 'lab/bin/halab'), 'dash', '--dir', lab.dir], [`XDG_STATE_HOME=${lab.home}`]);
}, 300_000);

afterAll(async () => {
  await tmux.end();
  await lab.end();
});

test.each([
  [60, 15],
  [120, 40],
  [200, 50],
  [80, 24],
])(
  'at %ix%i, both actives and the selection stay on screen',
  async (width, height) => {
    await tmux.resize(width, height);
    await tmux.shows(new RegExp(`^(?=.{${width}}\\n).*ns1\\.nn\\d ACTIVE.*ns2\\.nn\\d ACTIVE\\n`));
    await tmux.press('end');
    await tmux.shows(/>dn27 /);
    await tmux.press('home');
    await tmux.shows(/>ns1\.nn1 |ns1:>nn\d ● ACTIVE/);
  },
  120_000,
);

test('a failure is named although not every role is on screen', async () => {
  await tmux.press('end', 'k', 'k', 'home');
  await tmux.shows(/DataNodes 26\/27 up +dn27 ✕ dead .* \+\d+ more/);
}, 120_000);

test('the protocol views have a section for each nameservice', async () => {
  await tmux.press('3', '/', 'Journal ns', 'enter');
  await tmux.shows(/Journal ns1.*\n.*Journal ns2/);
  await tmux.press('4');
  await tmux.shows(/Failover controllers +ns1[\s\S]*Failover controllers +ns2/);
  await tmux.press('1');
}, 120_000);

test('failing fencing blocks one nameservice, and the overview says why', async () => {
  await tmux.press('end', 'a', 'a', 'k', 'k');
  await tmux.shows(/ns1\.nn\d ACTIVE +✕ ns2: NO ACTIVE/);
  await tmux.shows(/not ready: ns2 has no active \(the fencing command always fails/);
  await tmux.shows(/Fencing of nn\d failed[\s\S]*ns2\.zkfc\d is waiting for .*\d s left[\s\S]*:start ns2\.nn\d/);
  await tmux.press('c');
  await tmux.shows(/ns2: Failover from ns2\.nn\d is stuck[\s\S]*▶ fence/);
}, 120_000);
