/** The URI of a quorum journal, and the URLs of its segments. */
import { describe, expect, test } from 'vitest';
import { httpBaseOf, segmentUrl } from '../../../src/journal/writer/segment-url.js';
import { parseQuorumJournalUri } from '../../../src/journal/writer/uri.js';

describe('the URI', () => {
  test.each([
    ['qjournal://m1:8485;m2;m3:9000/hdfs-cluster', 'hdfs-cluster', ['m1 8485', 'm2 8485', 'm3 9000']],
    ['qjournal://[::1]:8485;[fe80::2]/book', 'book', ['::1 8485', 'fe80::2 8485']],
    [' qjournal://m1; m2 ;/a.b\n', 'a.b', ['m1 8485', 'm2 8485']],
  ])('%j is accepted', (uri, id, addresses) => {
    const { journalId, nodes } = parseQuorumJournalUri(uri);
    expect([journalId, nodes.map(({ host, port }) => `${host} ${port}`)]).toEqual([id, addresses]);
  });

  test.each([
    ['file:///x', 'it does not begin with qjournal://'],
    ['file:///x,qjournal://m1/x', 'it does not begin with qjournal://'],
    ['qjournal://[::1/x', "'[::1' is not host:port"],
    ['qjournal://m1:0/x', "'m1:0' is not host:port"],
    ['qjournal://m1:84850000/x', "'m1:84850000' is not host:port"],
    ['qjournal://m1:8485', 'must identify journal in path component'],
    ['qjournal://m1:8485/', 'must identify journal in path component'],
    ['qjournal:///x', 'it names no JournalNode'],
    ['qjournal://m1:8485/.hidden', 'bad journal id: .hidden'],
    ['qjournal://m1/a/b', 'bad journal id: a/b'],
  ])('%s is rejected: %s', (uri, reason) => {
    expect(() => parseQuorumJournalUri(uri)).toThrow(
      expect.objectContaining({
        code: 'BAD_CONFIG',
        message: `dfs.namenode.shared.edits.dir: Bad URI '${uri}': ${reason}`,
        remedy: expect.stringContaining('qjournal://host1:8485;'),
      }),
    );
  });
});

describe('the URL of a segment', () => {
  test.each([
    ['http://0.0.0.0:9480', 'http://jn1:9480'],
    ['https://other:8481/', 'https://jn1:8481'],
    ['http://[::1]:9480/path:7', 'http://jn1:9480'],
    ['http://other', 'http://jn1:80'],
    ['view-source:https://other:1', 'http://jn1:8480'],
    [undefined, 'http://jn1:8480'],
  ])('takes the scheme and port of fromURL %s, else httpPort, and the host of the RPC address', (fromURL, base) => {
    expect(httpBaseOf({ host: 'jn1', port: 8485 }, { httpPort: 8480, fromURL })).toBe(base);
  });

  test("has the parameters of Hadoop's GetJournalEditServlet", () => {
    const storage = { layoutVersion: -66, namespaceId: 12, cTime: 3n, clusterId: 'CID-a' };
    expect(segmentUrl('http://jn1:8480', 'a&b', 7n, storage)).toBe(
      'http://jn1:8480/getJournal?jid=a%26b&segmentTxId=7&storageInfo=-66%3A12%3A3%3ACID-a&inProgressOk=true',
    );
  });
});
