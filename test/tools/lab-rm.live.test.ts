/** `rm -r` on the machine's files. host-paths.live.test.ts has generated cases. */
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { put } from '../cluster/sandbox-fixture.js';
import { mockMachine } from './mock-machine.js';

const { home, shell } = mockMachine();
beforeEach(() => {
  rmSync(home, { recursive: true });
  put(join(home, 'old/file'));
});
const found = () => readdirSync(home, { recursive: true }).filter((path) => path.endsWith('/file'));
const MOVED = /^rm: moved your machine's \S+ to \S+\n$/;
const TRASH = '.local/share/Trash/files';

test.for([
  ['rm -rf old missing', `${TRASH}/old/file`],
  ['echo y | rm -ri old 2> /dev/null; rm -r missing', `${TRASH}/old/file`, 1, /^rm: .*missing.*\n$/],
  ['mkdir new && mv old new && rm new --rec', `${TRASH}/new/old/file`],
  ['echo more >> old/file && rm -R -- old/*', `${TRASH}/file`],
  ['sed -i -e s/m/M/ old/file && rm -r old/file', `${TRASH}/file`],
  ['ln -s old link && rm -rf link/', `${TRASH}/file`],
  ['env -i PATH="$PATH" rm -r old', '.halab-trash-X/old/file'],
  ['touch .local && rm -r old', '.halab-trash-X/old/file'],
  ['XDG_DATA_HOME=$HALAB_ROOT rm -r old', '.halab-trash-X/old/file'],
  ['echo n | rm -fri old', 'old/file', 0, /remove 'old'\? $/],
  ['rm -r --unknown old', 'old/file', 1, /unknown/],
  ['cd old && rm -rf . ..', 'old/file', 1, /'\.\.'/],
  ['cp -R old new && rm -r new/file new', 'old/file', 0, /^$/],
])('%s', async ([line, place, code = 0, err = MOVED]) => {
  expect(await shell(line)).toEqual({ code, out: '', err: expect.stringMatching(err) });
  expect(found().map((path) => path.replace(/trash-\w+/, 'trash-X'))).toEqual([place]);
});

test('files of one name do not replace each other, and one line covers them', async () => {
  const paths = ['a', 'b'].map((name) => put(join(home, name, '-100% 文\n'), name));
  expect((await shell('rm -r a/* b/*')).err).toMatch(/^rm: moved .* and 1 more to \S+\/Trash\/files\n$/);
  expect(paths.filter(existsSync)).toEqual([]);
  expect(readdirSync(join(home, TRASH)).map((name) => readFileSync(join(home, TRASH, name), 'utf8'))).toEqual([
    'a',
    'b',
  ]);
});
