/**
 * Clients that are not Apache's, each halfway through a file when the active NameNode is killed: Rust's `hdfs-native`,
 * Go's `colinmarc/hdfs`, and Python's `hdfs` over WebHDFS. All ride through the same failover of one lab.
 */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { goProgram } from './go.js';
import { TestLab } from './lab.js';
import { pythonPackages } from './python.js';

const CONTENT = `
import json, sys, time
content = bytes(i * 7 % 251 for i in range(100003)) * 40
half = len(content) // 2
def pause():
    print('half', flush=True)
    sys.stdin.readline()
`;

const NATIVE = `${CONTENT}
from hdfs_native import Client, WriteOptions
client = Client('hdfs://hdfs-cluster')
client.mkdirs('/native')
writer = client.create('/native/a', WriteOptions(block_size=1 << 20))
writer.write(content[:half])
pause()
writer.write(content[half:])
writer.close()
same = client.read('/native/a').read() == content
client.rename('/native/a', '/native/b')
print(json.dumps({'same': same, 'names': [each.path for each in client.list_status('/native')]}))
`;

// The file goes through a DataNode, which finds the new active NameNode; the library itself asks each one once a call.
const WEB = `${CONTENT}
from hdfs import InsecureClient
client = InsecureClient(sys.argv[1], user=sys.argv[2])
def parts():
    yield content[:half]
    pause()
    yield content[half:]
client.makedirs('/web')
client.write('/web/a', parts())
with client.read('/web/a') as reader:
    same = reader.read() == content
client.rename('/web/a', '/web/b')
print(json.dumps({'same': same, 'names': client.list('/web')}))
`;

class Client {
  /** Half of the file is written, or the program has ended. */
  readonly half: Promise<void>;
  readonly #told: Promise<unknown>;
  readonly #child;

  constructor(command: string, args: readonly string[], env: NodeJS.ProcessEnv) {
    const child = spawn(command, args, { env: { ...process.env, ...env } });
    this.#child = child;
    let out = '';
    let err = '';
    child.stderr.on('data', (chunk: Buffer) => (err += chunk.toString()));
    child.stdin.on('error', () => undefined);
    const ended = new Promise<void>((done) => child.once('close', () => done()).once('error', () => done()));
    this.half = new Promise((done) => {
      child.stdout.on('data', (chunk: Buffer) => {
        out += chunk.toString();
        if (out.startsWith('half\n')) done();
      });
      void ended.then(done);
    });
    this.#told = ended.then(() => (child.exitCode === 0 ? JSON.parse(out.slice('half\n'.length)) : err));
  }

  /** What it says in the end: its result, or its complaint. */
  get told(): Promise<unknown> {
    return this.#told;
  }

  goOn(): void {
    this.#child.stdin.end('\n');
  }

  kill(): void {
    this.#child.kill('SIGKILL');
  }
}

const lab = new TestLab();
const clients = new Map<'native' | 'web' | 'go', Client>();

beforeAll(async () => {
  const packages = await pythonPackages('hdfs==2.7.3', 'hdfs-native==0.14.7');
  const program = await goProgram('hdfs');
  await lab.up('configs/fast');
  const user = userInfo().username;
  const env = { HADOOP_CONF_DIR: lab.conf, HADOOP_USER_NAME: user, PYTHONPATH: packages };
  if (packages !== undefined) {
    const site = readFileSync(join(lab.conf, 'hdfs-site.xml'), 'utf8');
    const pages = [...site.matchAll(/<name>dfs\.namenode\.http-address[^<]*<\/name>\s*<value>([^<]*)</g)];
    const urls = pages.map(([, at]) => `http://${at}`).join(';');
    clients.set('native', new Client('python3', ['-c', NATIVE], env));
    clients.set('web', new Client('python3', ['-c', WEB, urls, user], env));
  }
  if (program !== undefined) clients.set('go', new Client(program, [], env));
  await Promise.all([...clients.values()].map(({ half }) => half));
  await lab.well('kill', 'active');
  for (const client of clients.values()) client.goOn();
});

afterAll(async () => {
  for (const client of clients.values()) client.kill();
  await lab.end();
});

test.for([
  ['native', '/native/b', 'python3 has no pip here, which brings hdfs-native'],
  ['web', 'b', 'python3 has no pip here, which brings hdfs'],
  ['go', 'b', 'there is no go here, which builds the client'],
] as const)(
  '%s: a file half written at the kill is whole, read, renamed and listed',
  async ([id, name, lack], { skip }) => {
    const client = clients.get(id);
    if (client === undefined) skip(lack);
    expect(await client!.told).toEqual({ same: true, names: [name] });
  },
);
