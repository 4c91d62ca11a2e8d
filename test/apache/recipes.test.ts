/** Recipes beside those of others: a lock of kazoo's or Curator's and one of ours exclude each other. */
import { spawn, type ChildProcessByStdio, type StdioOptions } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { createLiveHost } from '../../src/host/live/index.js';
import type { Standing } from '../../src/zookeeper/recipes/holder.js';
import { Lock } from '../../src/zookeeper/recipes/lock.js';
import { RecipeSession } from '../../src/zookeeper/recipes/recipe-session.js';
import { startZooKeeper } from '../tools/zk-fixture.js';
import { javac } from './apache.js';
import { jvmOptions } from './jvm.js';
import { pythonPackages } from './python.js';

/** Does what it is told, a word a line, and says when it is done. */
const KAZOO = `
import sys
from kazoo.client import KazooClient
client = KazooClient(hosts=sys.argv[1])
client.start()
lock = client.Lock(sys.argv[2], 'kazoo', extra_lock_patterns=sys.argv[3:])
for word in sys.stdin:
    if word == 'try\\n':
        print(str(lock.acquire(blocking=False)).lower(), flush=True)
    elif word == 'acquire\\n':
        print(str(lock.acquire(timeout=30)).lower(), flush=True)
    else:
        lock.release()
        print('released', flush=True)
client.stop()
`;

type Start = (server: string, path: string) => Promise<ChildProcessByStdio<Writable, Readable, null>>;

const PATH = '/locks/printer';
const STDIO = ['pipe', 'pipe', 'inherit'] as const satisfies StdioOptions;

/** `patterns`: of names that are not its own, and count. */
const kazooLock =
  (...patterns: readonly string[]): Start =>
  async (server, path) => {
    const packages = await pythonPackages('kazoo==2.11.0');
    if (packages === undefined) throw new Error('python3 has no pip here, which brings kazoo');
    const env = { ...process.env, PYTHONPATH: packages };
    return spawn('python3', ['-c', KAZOO, server, path, ...patterns], { env, stdio: STDIO });
  };

const curatorLock =
  (kind: 'mutex' | 'write'): Start =>
  async (server, path) => {
    const classes = await javac([fileURLToPath(new URL('java/CuratorLock.java', import.meta.url))], 'hadoop');
    return spawn('java', [...jvmOptions('hadoop', [classes]), 'CuratorLock', server, path, kind], { stdio: STDIO });
  };

test.each([
  { whose: "kazoo's", names: 'kazoo', kind: 'mutex', start: kazooLock() },
  { whose: "kazoo's, told of Curator's names", names: 'curator', kind: 'mutex', start: kazooLock('-lock-') },
  { whose: "Curator's", names: 'curator', kind: 'mutex', start: curatorLock('mutex') },
  { whose: "Curator's, which writes where ours reads", names: 'curator', kind: 'read', start: curatorLock('write') },
] as const)('$whose', async ({ names, kind, start }) => {
  const zk = await startZooKeeper();
  const host = createLiveHost({ id: 'ours' });
  const session = new RecipeSession(host, { connectString: zk.server, sessionTimeoutMs: 10_000 });
  const standings: Standing['is'][] = [];
  let heard = (): void => {};
  const until = async (is: Standing['is']): Promise<void> => {
    while (standings.at(-1) !== is) await new Promise<void>((resolve) => (heard = resolve));
  };
  const lock = new Lock(session, PATH, {
    names,
    kind,
    onStanding({ is }) {
      standings.push(is);
      heard();
    },
  });
  const other = await start(zk.server, PATH);
  const lines = createInterface({ input: other.stdout })[Symbol.asyncIterator]();
  const tell = async (word: string): Promise<string | undefined> => {
    other.stdin.write(`${word}\n`);
    return (await lines.next()).value as string | undefined;
  };
  try {
    lock.enter();
    await until('held');
    expect(await tell('try')).toBe('false');
    // It waits behind ours, and gets the lock when ours goes.
    const theirs = tell('acquire');
    lock.leave();
    expect(await theirs).toBe('true');
    lock.enter();
    // A round trip behind the request to enter: ours stands in the queue, and does not hold.
    await session.certainly({ op: 'exists', path: '/locks', synced: true });
    await session.certainly({ op: 'exists', path: '/locks', synced: true });
    expect(standings).toEqual(['held', 'left']);
    expect(await tell('release')).toBe('released');
    await until('held');
  } finally {
    other.kill('SIGKILL');
    lock.end();
    await session.close();
    await zk.stop();
  }
});
