/**
 * Damaged directories of one role, as a crash, a disk or a hand leaves them: `halab up` says which file is wrong and
 * what to do, changes nothing of it, and leaves no process. What a crash alone can leave is mended without a word.
 */
import {
  closeSync,
  openSync,
  cpSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { onTestFinished, afterAll, beforeAll, describe, expect, test } from 'vitest';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { LabFixture, masters } from './lab-fixture.js';

const at = new LabFixture();
const sound = join(at.home, 'sound');
const zk = join(at.dir, 'm1/root/zookeeper/data');
const jn = join(at.dir, 'm1/root/journalnode/data/hdfs-cluster');
const nn = join(at.dir, 'm1/root/hdfs/namenode');
const HOSTS = ['m1', 'm2', 'm3'];
const garbage = (bytes: number): Buffer => Buffer.from(Array.from({ length: bytes }, (_, i) => (i * 89 + 7) % 251));
const replaceBy = (path: string, text: string | Buffer): void => {
  rmSync(path, { recursive: true, force: true });
  writeFileSync(path, text);
};
const only = (directory: string, name: RegExp): string =>
  join(directory, readdirSync(directory).find((candidate) => name.test(candidate))!);

beforeAll(async () => {
  const up = await at.halab('up', masters);
  expect(up.code, up.err).toBe(0);
  expect((await at.on('m1', 'hdfs dfs -mkdir -p /kept/a /kept/b')).code).toBe(0);
  expect((await at.halab('down')).code).toBe(0);
  for (const host of HOSTS) cpSync(join(at.dir, host), join(sound, host), { recursive: true });
}, 180_000);
afterAll(() => at.end());

/** What m1 has on disk, as names and digests; locks come and go. */
function contents(): Record<string, string> {
  const root = join(at.dir, 'm1');
  return Object.fromEntries(
    readdirSync(root, { recursive: true, encoding: 'utf8' })
      .filter((name) => !name.endsWith('in_use.lock') && statSync(join(root, name)).isFile())
      .map((name) => [
        name,
        createHash('sha256')
          .update(readFileSync(join(root, name)))
          .digest('hex'),
      ]),
  );
}

function damage(how: () => void): void {
  for (const host of HOSTS) {
    rmSync(join(at.dir, host), { recursive: true, force: true });
    cpSync(join(sound, host), join(at.dir, host), { recursive: true });
  }
  how();
}

describe('told, with the file and what to do', () => {
  test.each<[string, string, () => void, RegExp, 'up'?]>([
    [
      'zk1',
      'a myid that is no number',
      () => writeFileSync(join(zk, 'myid'), 'abc\n'),
      /\/root\/zookeeper\/data\/myid: serverid "abc" is not a number\n +write the N/,
      'up',
    ],
    [
      'zk1',
      "another server's myid",
      () => writeFileSync(join(zk, 'myid'), '2\n'),
      /\/root\/zookeeper\/data\/myid contains 2, which is m2 in .*zoo\.cfg, but this host is m1\n +write 1 into it/,
    ],
    [
      'zk1',
      'an epoch that is no number',
      () => writeFileSync(join(zk, 'version-2/acceptedEpoch'), ''),
      /\/version-2\/acceptedEpoch does not hold a number: ""\n +move/,
    ],
    [
      'zk1',
      'epochs that contradict each other',
      () => writeFileSync(join(zk, 'version-2/currentEpoch'), '99'),
      /acceptedEpoch \d is less than currentEpoch 99\n +.*resync-zookeeper/,
    ],
    [
      'zk1',
      'a transaction whose bits have turned over',
      () => {
        const log = only(join(zk, 'version-2'), /^log\./);
        const bytes = readFileSync(log);
        bytes[40]! ^= 1;
        writeFileSync(log, bytes);
      },
      /\/version-2\/log\.100000001 is damaged at byte 16: complete transactions follow.*\n +.*resync-zookeeper/,
    ],
    [
      'zk1',
      'a log without any snapshot',
      () => rmSync(join(zk, 'version-2/snapshot.0')),
      /No snapshot found, but there are log entries: none is in \S+\/version-2\n +Restore the newest/,
    ],
    [
      'zk1',
      'a file for a directory',
      () => replaceBy(zk, 'x'),
      /zookeeper\/data\/myid: EEXIST.*\n +a file is where a directory should be/,
      'up',
    ],
    [
      'jn1',
      'a VERSION that is none',
      () => writeFileSync(join(jn, 'current/VERSION'), 'garbage'),
      /\/hdfs-cluster\/current\/VERSION: the property \S+ is missing\n +.*runbook replace-journal-disk/,
    ],
    [
      'jn1',
      'no VERSION beside edits',
      () => rmSync(join(jn, 'current/VERSION')),
      /\/hdfs-cluster\/current\/VERSION is missing beside \S+\n +.*runbook replace-journal-disk/,
      'up',
    ],
    [
      'jn1',
      'a promise that is no number',
      () => writeFileSync(join(jn, 'current/last-promised-epoch'), ''),
      /\/hdfs-cluster\/current\/last-promised-epoch: not an epoch number\n +.*runbook replace-journal-disk/,
    ],
    [
      'jn1',
      'a lock that somebody holds',
      () => {
        const fd = openSync(join(jn, 'in_use.lock'), 'w');
        onTestFinished(() => closeSync(fd));
        writeFileSync(fd, `${process.pid}@here`);
      },
      new RegExp(
        `Cannot lock storage /root/journalnode/data/hdfs-cluster\\. The directory is already locked by process ` +
          `${process.pid}\n +Another`,
      ),
    ],
    [
      'nn1',
      'a VERSION that is none',
      () => writeFileSync(join(nn, 'current/VERSION'), 'garbage'),
      /\/namenode\/current\/VERSION: layoutVersion is missing\n +Restore/,
      'up',
    ],
    [
      'nn1',
      'an image with another digest',
      () => truncateSync(only(join(nn, 'current'), /^fsimage_\d+$/), 100),
      /Image file \/root\/hdfs\/namenode\/current\/fsimage_\d+ is corrupt with MD5 checksum of .*\n +Copy the image/,
      'up',
    ],
    [
      'nn1',
      'an image that is none, with its digest',
      () => {
        const image = only(join(nn, 'current'), /^fsimage_\d+$/);
        writeFileSync(image, garbage(400));
        writeFileSync(
          `${image}.md5`,
          `${createHash('md5').update(garbage(400)).digest('hex')} *${image.split('/').at(-1)}\n`,
        );
      },
      /\/namenode\/current\/fsimage_\d+: not an fsimage .*\n +Copy the image/,
    ],
    [
      'nn1',
      'a seen_txid that is no number',
      () => writeFileSync(join(nn, 'current/seen_txid'), 'garbage'),
      /\/namenode\/current\/seen_txid does not hold a transaction id: "garbage"\n +write/,
    ],
  ])(
    '%s: %s',
    async (id, _what, how, message, whole) => {
      damage(how);
      const before = contents();
      // The whole lab where it matters what the others have; else the role alone, which is told in the same way.
      const startedMs = performance.now();
      const up = await (whole === 'up' ? at.halab('up') : at.halab('start', id));
      // A second or two; a minute where something still waits for a role that was stopped.
      expect(performance.now() - startedMs).toBeLessThan(55_000);
      expect(up.code).toBe(1);
      expect(up.err).toMatch(message);
      if (!/EEXIST/.test(up.err)) expect(up.err).toContain(`halab: ${id} exited during startup: `);
      expect(up.err).not.toMatch(/\n\s+at /);
      expect(at.processes()).toEqual([]);
      const after = contents();
      for (const [name, digest] of Object.entries(before))
        if (name.includes({ zk1: 'zookeeper', jn1: 'journalnode', nn1: 'namenode' }[id]!))
          expect([name, after[name]]).toEqual([name, digest]);
    },
    120_000,
  );
});

describe('mended', () => {
  test.each<[string, () => void]>([
    [
      'what a crash leaves half written, of every role',
      () => {
        const open = only(join(jn, 'current'), /^edits_inprogress_\d+$/);
        // The space after the last edit is filled with 0xff.
        truncateSync(open, readFileSync(open).findLastIndex((byte) => byte !== 0xff) - 7);
        const log = only(join(zk, 'version-2'), /^log\./);
        truncateSync(log, statSync(log).size - 5);
        writeFileSync(join(zk, 'version-2/snapshot.100000001'), garbage(300));
        writeFileSync(join(nn, 'current/fsimage.ckpt_0000000000000000009'), garbage(100));
        writeFileSync(join(nn, 'current/edits_inprogress_0000000000000000999'), garbage(100));
        mkdirSync(join(nn, 'empty'));
      },
    ],
    [
      'a segment that never was one; a name directory and a dataDir that are gone: the others have it all',
      () => {
        writeFileSync(join(jn, 'current/edits_inprogress_0000000000000000999'), garbage(3000));
        rmSync(nn, { recursive: true });
        rmSync(zk, { recursive: true });
      },
    ],
  ])(
    '%s',
    async (_what, how) => {
      damage(how);
      const up = await at.halab('up');
      expect(up.code, up.err).toBe(0);
      const status = rolesOf(await at.status());
      expect(status.map(({ id, answers }) => [id, answers])).toEqual(status.map(({ id }) => [id, true]));
      expect((await at.on('m1', 'hdfs dfs -ls /kept')).out).toMatch(/\/kept\/a\n.*\/kept\/b\n/s);
      expect((await at.halab('down')).code).toBe(0);
    },
    120_000,
  );
});
