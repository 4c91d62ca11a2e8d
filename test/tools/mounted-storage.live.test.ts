/** The source of a mounted storage directory may hold a real cluster's data. In a lab's shell, it is the host's. */
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, beforeEach, expect, test } from 'vitest';
import { copyMasters } from '../cluster/lab-fixture.js';
import { put } from '../cluster/sandbox-fixture.js';
import { mockMachine } from './mock-machine.js';

const NAME_DIR = '/root/hdfs/namenode';
const { lab, conf, shell } = mockMachine({
  writeFiles(dir) {
    copyMasters(dir);
    const volumes = { m1: './absent/m1:/root/hdfs', m2: `./state/m2:${NAME_DIR}`, m3: `./input:${NAME_DIR}` };
    const services = Object.entries(volumes).map(([name, volume]) => `  ${name}: {image: hdp, volumes: ['${volume}']}`);
    put(join(dir, 'compose.yaml'), `services:\n${services.join('\n')}\n`);
  },
});
const real = join(conf, 'state/m2/current');
const imageOn = (host) => join(lab.dir, host, NAME_DIR, 'current/fsimage_1');
const inProject = (line) => shell(`cd ${conf} && bash -c '${line}'`);

beforeAll(() => shell('true'));
beforeEach(() => {
  rmSync(join(conf, 'absent'), { recursive: true, force: true });
  put(join(real, 'fsimage_4711'), 'real');
  for (const host of ['m1', 'm2']) put(imageOn(host), 'lab');
  return () => expect(readdirSync(real)).toEqual(['fsimage_4711']);
});

test.for([
  ['rm state/m2/current/fsimage_*', 'm2'],
  ['rm -r "$PWD/state/m2/"', 'm2'],
  ['cd state/m2 && find . -type f -delete', 'm2'],
  ['mv ./state/m2/current ./state/m2/previous', 'm2'],
  ['rm -r absent/m1/namenode/current', 'm1'],
  ['rm -rf absent', 'm1'],
  ['rm -rf absent/*', 'm1'],
])("%s removes %s's image from the lab", async ([line, host]) => {
  expect((await inProject(line)).code).toBe(0);
  expect(['m1', 'm2'].filter((each) => !existsSync(imageOn(each)))).toEqual([host]);
});

test.for(['rm -rf state', 'find . -name "fsimage*" -delete'])('%s is refused', async (line) => {
  expect(await inProject(line)).toMatchObject({ code: 1, err: expect.stringContaining('refused, because') });
});

test("a mount on a host without that role, and a new directory beside a source, stay the machine's", async () => {
  put(join(conf, 'input/orders'), 'mine\n');
  const line = 'cat input/orders && mkdir -p absent/logs && echo x > absent/logs/a && cat absent/logs/a';
  // The project contains real storage, so only its existing directories are writable.
  expect((await inProject(line)).err).toContain(`Nothing can be added to ${conf}`);
  mkdirSync(join(conf, 'absent'));
  expect((await inProject(line)).out).toBe('mine\nx\n');
});
