/** A session on an ensemble of Apache's own servers is ended from outside: its client learns that it has expired. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { apacheRuntime } from '../../src/cluster/runtime/apache/runtime.js';
import { expireSession } from '../../src/cluster/expire-session.js';
import { clientHost } from '../../src/cluster/client-host.js';
import { hasCode } from '../../src/base/errors.js';
import { fourLetterWord, parseServerReport } from '../../src/observe/four-letter.js';
import { CreateMode } from '../../src/wire/zookeeper/client/modes.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { nextNetwork } from '../network.js';
import { eventually, startRole, stopAll } from './apache.js';

const root = mkdtempSync(join(tmpdir(), 'halab-expire-'));
const sids = [1, 2, 3];
const network = nextNetwork();
const addressOf = (sid: number): string => `${network}.${sid}`;
const servers = sids.map((sid) => ({ host: addressOf(sid), port: 2181 }));
const host = clientHost(undefined, 'test');

afterAll(async () => {
  await stopAll();
  rmSync(root, { recursive: true, force: true });
});

test('whichever server its client talks to', async () => {
  for (const sid of sids) {
    mkdirSync(join(root, `${sid}`));
    writeFileSync(join(root, `${sid}`, 'myid'), `${sid}\n`);
    const file = join(root, `${sid}.cfg`);
    writeFileSync(
      file,
      [
        `dataDir=${root}/${sid}`,
        `clientPort=2181\nclientPortAddress=${addressOf(sid)}`,
        'tickTime=500\ninitLimit=10\nsyncLimit=5\nadmin.enableServer=false',
        ...sids.map((other) => `server.${other}=${addressOf(other)}:2888:3888\n`),
      ].join('\n'),
    );
    startRole(apacheRuntime, 'zookeeper', [file]);
  }
  await eventually('an ensemble', async () => {
    const reports = await Promise.all(
      servers.map((server) => fourLetterWord(host, 'srvr', server, 2000).catch(() => '')),
    );
    return reports.every((report) => parseServerReport(report).mode !== undefined) ? true : undefined;
  });
  for (const [index, server] of servers.entries()) {
    const owner = new ZooKeeperClient(host, {
      connectString: `${server.host}:${server.port}`,
      sessionTimeoutMs: 10_000,
    });
    await owner.connected(10_000);
    await owner.create(`/lock-${index}`, Buffer.alloc(0), { mode: CreateMode.EPHEMERAL });
    const { sessionId } = owner;
    // By a server that is not its own.
    expect(await expireSession(host, [servers[(index + 1) % 3]!], sessionId, 5000)).toBe(true);
    // A write goes through the leader. The owner's server could still answer a read, until it applies the close.
    const write = owner.create(`/late-${index}`, Buffer.alloc(0));
    expect(await write.catch((error: unknown) => hasCode(error, 'SessionExpired', 'ConnectionLoss'))).toBe(true);
    await eventually('the client to learn it', async () => (owner.connection.over ? true : undefined));
    expect(await expireSession(host, servers, sessionId, 5000)).toBe(false);
    const witness = new ZooKeeperClient(host, {
      connectString: `${server.host}:${server.port}`,
      sessionTimeoutMs: 10_000,
    });
    await witness.sync('/');
    expect(await witness.exists(`/lock-${index}`)).toBeUndefined();
    await witness.close();
  }
});
