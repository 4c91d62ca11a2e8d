/** The runbooks that stop a JournalNode refuse to begin if that could cost a nameservice its quorum. */
import { describe, expect, test } from 'vitest';
import { FakeHosts, HOSTS, ROLLED_SEGMENT } from './fake-hosts.js';

const JOURNAL_CHECKS = /serves no other nameservice|^Roll the edit log, and check that this/;
const VERSION = 'storageType=JOURNAL_NODE\n';

function cluster(): FakeHosts {
  const hosts = new FakeHosts();
  for (const host of HOSTS) {
    hosts.write(`${host}/journal/ns1/current/VERSION`, VERSION);
    hosts.write(`${host}/journal/ns1/current/${ROLLED_SEGMENT}`);
    hosts.write(`${host}/conf/nameservices`, 'ns1\n');
  }
  return hosts;
}

describe.each(['replace-journal-disk', 'move-journalnode', 'rolling-restart'])('%s', (id) => {
  test('accepts one journal beside other directories, and a remote nameservice', () => {
    const hosts = cluster();
    hosts.write('m1/journal/lost+found/file');
    hosts.write('m1/journal/name/current/VERSION', 'storageType=NAME_NODE\n');
    hosts.write('m1/conf/nameservices', 'ns1,remote\n');
    hosts.write('m1/conf/hdfs-site.xml', '<name>dfs.journalnode.edits.dir.perm</name>\n');
    hosts.write('m2/conf/hdfs-site.xml', '<name>dfs.journalnode.edits.dir.ns1</name>\n');
    expect(hosts.follow(id, JOURNAL_CHECKS)).toBeUndefined();
  });

  test('refuses if a JournalNode that is not the source of the copy is out of the quorum', () => {
    const hosts = cluster();
    hosts.remove(`m2/journal/ns1/current/${ROLLED_SEGMENT}`);
    expect(hosts.follow(id, JOURNAL_CHECKS)).toMatch(/^m2\$ .*-rollEdits/);
  });

  test('refuses a second journal', () => {
    const hosts = cluster();
    hosts.write('m3/journal/ns10/current/VERSION', VERSION);
    expect(hosts.follow(id, JOURNAL_CHECKS)).toMatch(/^m3\$ .*JOURNAL_NODE/s);
  });

  test('refuses a second journal in a directory of its own', () => {
    const hosts = cluster();
    hosts.write('m1/conf/nameservices', 'ns1,ns2\n');
    hosts.write('m1/conf/hdfs-site.xml', '<name>dfs.journalnode.edits.dir.ns2</name>\n');
    expect(hosts.follow(id, JOURNAL_CHECKS)).toMatch(/^m1\$ services=/);
  });
});

test('replace-journal-disk accepts a JournalNode that has lost its directory', () => {
  const hosts = cluster();
  hosts.remove('m3/journal');
  expect(hosts.follow('replace-journal-disk', /serves no other nameservice/)).toBeUndefined();
});
