import { mkdtempSync, writeFileSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { localNames } from '../../src/host/live/local-names.js';

test("local names are the lab's hosts, the machine's name, and loopback entries of the hosts file", () => {
  const file = join(mkdtempSync(join(tmpdir(), 'halab-names-')), 'hosts');
  const isLocal = localNames(new Map([['m1', '127.9.0.1']]), file);
  expect(['m1', hostname().toLowerCase(), 'lab.test'].map(isLocal)).toEqual([true, true, false]);
  writeFileSync(
    file,
    '127.9.0.1\tLab.test other # comment.test\r\n::1 six.test\n192.0.2.1 remote.test\n#127.0.0.1 off.test\n',
  );
  const names = ['lab.test', 'other', 'six.test', 'comment.test', 'remote.test', 'off.test', ''];
  expect(names.filter(isLocal)).toEqual(['lab.test', 'other', 'six.test']);
});
