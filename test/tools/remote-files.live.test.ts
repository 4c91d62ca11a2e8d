/** The lab's programs change no file of the machine in a remote command. `file:` URIs stand in for a cluster. */
import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, beforeEach, expect, test } from 'vitest';
import { put } from '../cluster/sandbox-fixture.js';
import { mockMachine } from './mock-machine.js';

const { lab, home, shell } = mockMachine();
const onHost = join(lab.dir, 'm2', home);
// The first shell creates halab's cache and the trash.
beforeAll(() => shell('true'));
beforeEach(() => {
  rmSync(onHost, { recursive: true, force: true });
  put(join(home, 'in/a'), 'mine');
  put(join(home, 'log.1'), Buffer.concat([Buffer.from('ZKLG\0\0\0\x02'), Buffer.alloc(24)]));
});

const files = () =>
  readdirSync(home, { recursive: true }).map((name) => {
    const { ino, mode, size, mtimeMs } = statSync(join(home, name));
    return { name, ino, mode, size, mtimeMs };
  });
const DFS = 'hdfs dfs -fs file:///';

async function remote(line) {
  const before = files();
  const result = await shell(`ssh m2 '${line}'`);
  expect(files()).toEqual(before);
  return result;
}

test.for([
  [`${DFS} -moveFromLocal ~/in ~/out`, 'out/a'],
  [`cd ~/in && ${DFS} -get a file://$HOME/out`, 'out'],
  [`${DFS} -touchz ~/x && ${DFS} -appendToFile ~/in/a ~/x && hadoop fs -mv file://$HOME/x file://$HOME/out`, 'out'],
  [`${DFS} -getmerge ~/in file://$HOME/out`, 'out'],
  ['hdfs debug computeMeta -block ~/in/a -out ~/out', 'out', /^\0/],
  ['zkTxnLogToolkit.sh -r ~/log.1', 'log.1.fixed', /^ZKLG/],
  ['cd && scp m3:$HOME/in/a x && rsync m2:$HOME/x y && docker cp m2:$HOME/y out', 'out'],
])('%s writes to the host', async ([line, place, text = 'mine']) => {
  expect(await remote(line)).toMatchObject({ code: 0 });
  expect(readFileSync(join(onHost, place), 'utf8')).toMatch(text);
});

test('a file of the machine cannot be deleted, moved or changed', async () => {
  const commands = [
    '-rm -r ~/in',
    '-mv ~/in/a ~/b',
    '-chmod 700 ~/in/a',
    '-touch ~/in/a',
    '-appendToFile ~/log.1 ~/in/a',
  ];
  const { err } = await remote(commands.map((command) => `${DFS} ${command}`).join('; '));
  expect(err.match(/is your machine's, so a command on m2 cannot change it/g), err).toHaveLength(commands.length);
});
