/** The lab shell's own scripts, and the user's profile over ssh. */
import * as fs from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../cluster/lab-fixture.js';
import { put } from '../cluster/sandbox-fixture.js';
import { mockMachine } from './mock-machine.js';

const { lab, home, shell } = mockMachine();

test.for([
  `ssh m2 'source ~/.profile; LINE'`,
  `ssh m2 'set -eu; . $HOME/.profile && (LINE)'`,
  `ssh m2 'source ~/indirect.sh; LINE'`,
  `ssh m2 sudo bash --login -c "'LINE'"`,
  `ssh m2 bash -ilc "'LINE'" 2> /dev/null`,
  `docker exec m2 sh -lc 'LINE'`,
])("a profile changes only the machine's files, and what follows only the host's: %s", async (form) => {
  put(join(home, 'rehash'), '#!/bin/bash\n: > ~/lock; rm -f ~/lock\n', 0o755);
  const own = 'tail() { rm -f "$@"; }\ndeclare SEEN=yes\ntrap : DEBUG';
  put(
    join(home, '.profile'),
    `PATH=$HALAB_COMMANDS:$PATH\n~/rehash\nmkdir ~/made; : > ~/made/a; rm ~/made/a; rmdir ~/made\n${own}\n`,
  );
  put(join(home, 'indirect.sh'), '. ~/.profile; rm -f ~/notes\n');
  put(join(home, 'notes'));
  // A shell creates halab's cache and the trash.
  for (const name of ['.cache', '.local']) fs.mkdirSync(join(home, name), { recursive: true });
  const before = fs.readdirSync(home);
  const line = form.replace('LINE', `rm -f ~/notes; tail ~/notes; declare -p SEEN`);
  expect(await shell(line)).toEqual({ code: 0, out: 'declare -- SEEN="yes"\n', err: '' });
  expect(fs.readdirSync(home)).toEqual(before);
});

test('sudo is silent and guarded on another host', async () => {
  const mock = put(join(lab.home, 'systemctl'), '#!/bin/bash\necho ran\n', 0o755);
  expect(await shell('ssh m2 sudo true && ssh m3 su -c true')).toEqual({ code: 0, out: '', err: '' });
  const file = put(join(home, 'mine'));
  const { code } = await shell(`ssh m2 sudo /bin/rm -f ${file} && ssh m2 runuser -u hdfs -- /bin/rm -f ${file}`);
  expect([code, fs.existsSync(file)]).toEqual([0, true]);
  expect(await shell(`ssh m2 sudo ${mock} stop a`)).toMatchObject({ code: 1, out: '' });
});

/** A copy of the scripts in which one has been changed. */
function mutant(name, file, change) {
  const copy = join(lab.home, name);
  for (const part of ['host', 'host.bash', 'hosts-bin', 'bin'])
    fs.cpSync(join(root, 'lab', part), join(copy, part), { recursive: true });
  put(join(copy, file), change(fs.readFileSync(join(root, 'lab', file), 'utf8')));
  return copy;
}

test.for([
  ['machine', '@/hosts-bin/sudo rm -r kept'],
  ['paths', 'BASH_ENV=@/host.bash bash -c "rm -r kept"'],
  ...['machine', 'other-names', 'parents', 'trash'].map((part) => [part, 'HALAB_SCRIPTS=@ rm -r kept']),
])('with a damaged %s.bash, nothing runs: %s', async ([part, line]) => {
  const file = put(join(home, 'kept/file'));
  const copy = mutant(part, `host/${part}.bash`, () => 'function {');
  expect([(await shell(line.replace('@', copy))).code, fs.existsSync(file)]).toEqual([126, true]);
});

test("halab's own scripts call no wrapped program, also through a link", async () => {
  const copy = mutant(
    'spy',
    'host/machine.bash',
    (text) => `[[ $0 != */.commands-* ]] || echo "$0" >> ~/wrapped\n${text}`,
  );
  put(join(copy, 'run.cjs'), 'exports.run = () => {};');
  fs.mkdirSync(join(copy, 'links'));
  for (const part of ['bin', 'hosts-bin'])
    for (const name of fs.readdirSync(join(copy, part)))
      fs.symlinkSync(join(copy, part, name), join(copy, 'links', name));
  await shell(`HALAB_SCRIPTS=${copy}; for each in ${copy}/links/*; do $each; done; id`);
  expect(fs.readFileSync(join(home, 'wrapped'), 'utf8')).toMatch(/^.*\/id\n$/);
});
