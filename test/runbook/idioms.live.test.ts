/** The commands that all runbooks share, with this machine's own pgrep, getent and cp instead of a lab's. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { confirmed, isLocal, isStopped } from '../../src/runbook/idioms.js';
import { FakeHosts } from './fake-hosts.js';

const passes = ({ command, prints }, env = process.env) =>
  spawnSync('/bin/bash', ['--norc', '-c', command], { env, encoding: 'utf8' }).stdout.includes(prints);

test("a stop is not confirmed while a process has Hadoop's option, or if pgrep cannot run", async () => {
  // Other tests may run real ZKFCs.
  const name = `zkfc${process.pid}`;
  const check = isStopped(name);
  const daemon = spawn(process.execPath, ['-e', 'process.stdin.resume()', '--', `-Dproc_${name}`]);
  onTestFinished(() => daemon.kill());
  await once(daemon, 'spawn');
  expect(passes(check)).toBe(false);
  daemon.kill();
  await once(daemon, 'exit');
  expect(passes(check)).toBe(true);
  expect(passes(check, { PATH: '/nonexistent' })).toBe(false);
});

test.each([
  ['10.0.0.1', '10.0.0.7 10.0.0.1 ', true],
  ['10.0.0.11', '10.0.0.1 ', false],
  ['10.0.0.1', '10.0.0.11 ', false],
  ['10.0.0.1', '', false],
])('%s is local on a host with the addresses "%s": %s', (address, own, expected) => {
  // getent asks no name server about an address.
  const { command, prints } = confirmed(isLocal(address));
  expect(passes({ command: `hostname() { echo '${own}'; }; ${command}`, prints })).toBe(expected);
});

test('the copy of a running daemon ends after one pass, although a segment is renamed during it', () => {
  const hosts = new FakeHosts();
  for (const file of ['VERSION', 'edits_1-2', 'edits_inprogress_3', 'seen_txid'])
    hosts.write(`m1/name/current/${file}`);
  hosts.stubs = 'cp() { mv "$NAME_DIR"/current/edits_{inprogress_3,3-4} 2> /dev/null; command cp "$@"; }';
  expect(hosts.follow('repair-edits-gap', /^Copy the images/)).toBeUndefined();
  const backup = join(hosts.root, 'm1/backup');
  const copies = readdirSync(backup).map((name) => readdirSync(join(backup, name, 'current')));
  expect(copies).toEqual([['VERSION', 'edits_1-2', 'seen_txid']]);
});

test.each([
  ['repair-edits-gap', /^Copy the images/, 'm1'],
  ['restore-formatted-journal', /^Copy every name/, 'm1'],
])('a copy that cannot be written fails in %s', (id, step, host) => {
  const hosts = new FakeHosts();
  for (const file of ['VERSION', 'fsimage_1']) hosts.write(`${host}/name/current/${file}`);
  hosts.stubs = 'cp() { command cp "$@" && [[ $2 == *VERSION ]]; }';
  expect(hosts.follow(id, step)).toMatch(/mktemp/);
});

test.each([
  ['104857600', 150_000, true],
  ['104857600', 140_000, false],
  ['100m', 140_000, false],
  ['1G', 1_000_000, false],
  ['0', 45_000, true],
])('with %s reserved and %i KB free, an image of 20 MB is copied: %s', (reserved, free, expected) => {
  const hosts = new FakeHosts();
  hosts.write('m1/name/current/fsimage_1', Buffer.alloc(20_000 * 1024, 1));
  hosts.stubs = `hdfs() { echo ${reserved}; }; df() { printf 'header\\nvolume 0 0 ${free}\\n'; }`;
  expect(hosts.follow('repair-edits-gap', /^Check that the copy leaves/) === undefined).toBe(expected);
});

test.each([
  ['104857600', 100_000, false],
  ['100m', 100_000, false],
  ['100M', 110_000, true],
  ['1g', 1_000_000, false],
])('with %s reserved and %i KB free, safe mode may be left: %s', (reserved, free, expected) => {
  const hosts = new FakeHosts();
  hosts.stubs = `hdfs() { echo ${reserved}; }; df() { printf 'header\\nvolume 0 0 ${free}\\n'; }`;
  expect(hosts.follow('leave-safe-mode', /^Check that the volumes/) === undefined).toBe(expected);
});

test('a configuration is copied without a file that cannot be read, but not without hdfs-site.xml', () => {
  const hosts = new FakeHosts();
  for (const host of ['m1', 'm2']) {
    hosts.write(`${host}/conf/hdfs-site.xml`);
    symlinkSync('missing', join(hosts.root, host, 'conf/container-executor.cfg'));
  }
  expect(hosts.follow('rolling-restart', /^Copy the configuration/)).toBeUndefined();
  hosts.remove('m2/conf/hdfs-site.xml');
  expect(hosts.follow('rolling-restart', /^Copy the configuration/)).toMatch(/^m2/);
});

test('a backup of a mistyped directory fails', () => {
  expect(new FakeHosts().follow('repair-edits-gap', /^Copy the images/)).toMatch(/mktemp/);
});

test.each([
  ['/name,/edits', 'file:///name, /edits/', true],
  ['/a b', 'file://m2/a%20b', true],
  ['/name', '/name,/disk2/name', false],
  ['/name', '/nam', false],
  ['file:///name', 'file:///name', false],
  ['/backup/name', '/name', false],
  ['', '/name', false],
])('NAME_DIRS=%s is %s: %s', (NAME_DIRS, configured, expected) => {
  const hosts = new FakeHosts();
  hosts.write('m1/conf/name-dirs', `${configured}\n`);
  expect(hosts.follow('roll-back-upgrade', /NAME_DIRS has exactly/, { NAME_DIRS }) === undefined).toBe(expected);
});

test.each([
  ['qjournal://m1;m2;m3/ns1', true],
  ['file:///mnt/filer/edits', false],
])('unblock-fencing accepts the shared edits %s: %s', (SHARED_EDITS, expected) => {
  expect(new FakeHosts().follow('unblock-fencing', /names JournalNodes/, { SHARED_EDITS }) === undefined).toBe(
    expected,
  );
});
