/** `rm` and `find -delete` on the machine's files. host-paths.live.test.ts has generated cases. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { put } from '../cluster/sandbox-fixture.js';
import { mockMachine } from './mock-machine.js';

const { lab, home, shell } = mockMachine();
beforeEach(() => {
  rmSync(home, { recursive: true });
  put(join(home, 'old/file'));
});
const found = () => readdirSync(home, { recursive: true }).filter((path) => path.endsWith('/file'));
const MOVED = /^rm: moved your machine's \S+ to \S+\n$/;
const TRASH = '.local/share/Trash/files';
const VOLUME_TRASH = `../.Trash-${process.getuid()}/files`;

test.for([
  ['rm -rf old missing', `${TRASH}/old/file`],
  ['echo y | rm -ri old 2> /dev/null; rm -r missing', `${TRASH}/old/file`, 1, /^rm: .*missing.*\n$/],
  ['mkdir new && mv old new && rm new --rec', `${TRASH}/new/old/file`],
  ['echo more >> old/file && rm -R -- old/*', `${TRASH}/file`],
  ['sed -i -e s/m/M/ old/file && rm -r old/file', `${TRASH}/file`],
  ['ln -s old link && rm -rf link/', `${TRASH}/file`],
  ['cd old; cd missing 2> /dev/null; rm -f *', `${TRASH}/file`],
  ['echo old/file | xargs rm', `${TRASH}/file`],
  ["sh -c 'rm old/file'", `${TRASH}/file`],
  ['find old -delete && test ! -e old', `${TRASH}/file`],
  ['cd old && find -type f -name file -delete', `${TRASH}/file`],
  [': > old/file; find old -empty -delete && test ! -e old', `${TRASH}/file`],
  ['find old -name -delete -o -exec true -delete \\;', 'old/file', 0, /^$/],
  ['find old -type d -delete', 'old/file', 1, /not empty/],
  ['rm old', 'old/file', 1, /directory/],
  ['sed -i -e s/m/M/ old/file && rm old/file', `${TRASH}/file`, 0, /^$/],
  ['echo n | rm -fri old', 'old/file', 0, /remove 'old'\? $/],
  ['rm -r --unknown old', 'old/file', 1, /unknown/],
  ['cd old && rm -rf . ..', 'old/file', 1, /'\.\.'/],
  ['cp -R old new && rm -r new/file new', 'old/file', 0, /^$/],
])('%s', async ([line, place, code = 0, err = MOVED]) => {
  expect(await shell(line)).toEqual({ code, out: '', err: expect.stringMatching(err) });
  expect(found()).toEqual([place]);
});

test.for(['env -i PATH="$PATH"', 'XDG_DATA_HOME=/dev/null', 'XDG_DATA_HOME=$HALAB_ROOT'])(
  "after %s, the volume's trash replaces the user's",
  async (start) => {
    const { code, err } = await shell(`${start} rm -r old`);
    const [, target] = / to (\S+\/\.Trash-\d+\/files\/old\S*)\n$/.exec(err) ?? [];
    expect([code, found(), readdirSync(target)]).toEqual([0, [], ['file']]);
    rmSync(target, { recursive: true });
  },
);

test('files of one name do not replace each other, and one line covers them', async () => {
  const paths = ['a', 'b'].map((name) => put(join(home, name, '-100% 文\n'), name));
  expect((await shell('rm -r a/* b/*')).err).toMatch(/^rm: moved .* and 1 more to \S+\/Trash\/files\n$/);
  expect(paths.filter(existsSync)).toEqual([]);
  expect(readdirSync(join(home, TRASH)).map((name) => readFileSync(join(home, TRASH, name), 'utf8'))).toEqual([
    'a',
    'b',
  ]);
});

const isOtherVolume = existsSync('/dev/shm') && statSync('/dev/shm').dev !== statSync(lab.home).dev;

describe.runIf(isOtherVolume)('on another volume', () => {
  function results() {
    const top = mkdtempSync('/dev/shm/halab-rm-');
    onTestFinished(() => rmSync(top, { recursive: true }));
    return { top, file: put(join(top, 'results/a/file'), 'FAILED') };
  }

  test.for([
    ['rm -rf results/*; rmdir results', 'a/file'],
    ['rm -rf results/a/*; rm -rf results/*; rmdir results', 'file'],
    ['rm -rf results/a/*; ! grep -r FAILED .', 'file'],
  ])('%s', async ([line, place]) => {
    expect(await shell(`cd ${results().top} && ${line}`)).toMatchObject({ code: 0, out: '' });
    expect(readFileSync(join(home, TRASH, place), 'utf8')).toBe('FAILED');
  });

  test('a large file stays on its volume, outside the emptied directory', async () => {
    const { top, file } = results();
    truncateSync(file, 2 ** 30 + 1);
    const { ino } = statSync(file);
    expect((await shell(`cd ${top} && rm -rf results/* && rmdir results`)).code).toBe(0);
    expect(statSync(join(top, 'results', VOLUME_TRASH, 'a/file')).ino).toBe(ino);
    expect(readdirSync(join(home, TRASH, '../info'))).toEqual([]);
  });
});
