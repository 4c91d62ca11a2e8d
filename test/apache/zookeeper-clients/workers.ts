/**
 * Clients of others, each a process with one session that comes by TLS and, where it can, logs in by SASL. Each takes
 * an order a line and says `done`; what it has no means for, it leaves out.
 */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { store, storePath } from '../../config/stores/stores.js';
import { javac } from '../apache.js';
import { goProgram } from '../go.js';
import { jvmOptions, type Classpath } from '../jvm.js';
import { pythonPackages } from '../python.js';

/**
 * - `own PATH`: an ephemeral node, for whoever the server takes this session to be.
 * - `write PATH`: a node, with as many tries as it takes.
 * - `watch`, and later `hear TEXT`: waits until `/signal` is set to this.
 * - `count`: reads `/count` and sets it to one more, guarded by nothing but the lock `/lock`.
 * - `add LINE`, `remove SID`: a change of the ensemble, whose answer may get lost with the leader.
 */
export type Order = 'own' | 'write' | 'watch' | 'hear' | 'count' | 'add' | 'remove';

const KAZOO = `
import queue, sys
from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss
from kazoo.recipe.lock import Lock
from kazoo.security import CREATOR_ALL_ACL
class SharedWithOthers(Lock):
    _NODE_NAME = '-lock-'
    _EXCLUDE_NAMES = ['-lock-']
again = {'max_tries': -1, 'max_delay': 1}
client = KazooClient(
    sys.argv[1], timeout=60, connection_retry=again, command_retry=again,
    use_ssl=True, certfile=sys.argv[2], keyfile=sys.argv[2], verify_certs=False,
    sasl_options={'mechanism': 'DIGEST-MD5', 'username': 'bob', 'password': 'secret'})
client.start(timeout=240)
signals = queue.Queue()
client.DataWatch('/signal', lambda data, stat: signals.put(data.decode()))
for line in sys.stdin:
    order, _, what = line.strip().partition(' ')
    if order == 'own':
        client.create(what, acl=CREATOR_ALL_ACL, ephemeral=True)
    elif order == 'write':
        client.retry(client.ensure_path, what)
    elif order == 'hear':
        while signals.get() != what: pass
    elif order == 'count':
        with SharedWithOthers(client, '/lock'):
            client.set('/count', b'%d' % (int(client.get('/count')[0]) + 1))
    elif order == 'add':
        client.reconfig(what, None, None)
    elif order == 'remove':
        try: client.reconfig(None, what, None)
        except ConnectionLoss: pass
    print('done', flush=True)
`;

export class Worker {
  readonly name: string;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #ended: Promise<unknown>;
  /** All that it has printed, both streams. */
  protected output = '';
  #printed = (): void => {};

  constructor(name: string, command: string, args: readonly string[], env: NodeJS.ProcessEnv = {}) {
    this.name = name;
    this.#child = spawn(command, args, { env: { ...process.env, ...env } });
    this.#ended = once(this.#child, 'close');
    this.#child.stdin.on('error', () => {});
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream.on('data', (chunk: Buffer) => {
        this.output += chunk.toString();
        this.#printed();
      });
  }

  async do(order: Order, what = ''): Promise<void> {
    await this.ask(`${order} ${what}`, /done$/m);
  }

  protected ask(line: string, answer: RegExp): Promise<string> {
    this.#child.stdin.write(`${line}\n`);
    return this.says(answer, this.output.length);
  }

  /** The first such words from there on. Rejects with the end of its output if it ends, or has none for too long. */
  protected says(words: RegExp, from: number): Promise<string> {
    return new Promise((resolve, reject) => {
      const fail = (): void => reject(new Error(`${this.name} does not say ${words}:\n${this.output.slice(-4000)}`));
      const limit = setTimeout(fail, 240_000).unref();
      void this.#ended.then(fail, reject);
      this.#printed = () => {
        const found = words.exec(this.output.slice(from));
        if (found === null) return;
        clearTimeout(limit);
        resolve(found[0]);
      };
      this.#printed();
    });
  }

  async end(): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.#ended;
  }
}

/** Apache's shell, which is typed at. */
class Shell extends Worker {
  #watchesFrom = 0;

  override async do(order: Order, what = ''): Promise<void> {
    if (order === 'own') await this.ask(`create -e ${what} x auth::cdrwa`, /Created/);
    else if (order === 'write')
      while ((await this.ask(`create ${what}`, /Created|already exists|ConnectionLoss for/)).startsWith('Conn'));
    else if (order === 'watch') {
      await this.ask('get -s -w /signal', /numChildren/);
      this.#watchesFrom = this.output.length;
    } else if (order === 'hear') await this.says(/type:NodeDataChanged path:\/signal/, this.#watchesFrom);
    else if (order !== 'count') await this.ask(`reconfig -${order} ${what}`, /^version=|ConnectionLoss/m);
  }
}

/** `jaas`: a file whose section `Client` logs in as bob. `directory`: for files of theirs. */
export async function startWorkers(servers: string, jaas: string, directory: string): Promise<Worker[]> {
  const source = (name: string): string => fileURLToPath(new URL(`../java/${name}.java`, import.meta.url));
  const [packages, go, plain, curator] = await Promise.all([
    pythonPackages('kazoo==2.11.0', 'pure-sasl==0.6.2'),
    goProgram('zookeeper'),
    javac([source('ZooWorker')], 'zk'),
    javac([source('CuratorWorker')], 'hadoop'),
  ]);
  if (packages === undefined) throw new Error('python3 has no pip here, which brings kazoo');
  if (go === undefined) throw new Error('there is no go here, which builds go-zookeeper');
  const pem = join(directory, 'client.pem');
  const { key, certificates } = store('client.jks');
  writeFileSync(pem, [key, ...certificates].join('\n'));
  const jvm = (classpath: Classpath, ...classes: string[]): string[] => [
    ...jvmOptions(classpath, classes),
    `-Djava.security.auth.login.config=${jaas}`,
    '-Dzookeeper.client.secure=true',
    '-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty',
    `-Dzookeeper.ssl.keyStore.location=${storePath('client.jks')}`,
    '-Dzookeeper.ssl.keyStore.password=secret',
    `-Dzookeeper.ssl.trustStore.location=${storePath('trust.jks')}`,
    '-Dzookeeper.ssl.trustStore.password=secret',
    '-Dzookeeper.ssl.hostnameVerification=false',
  ];
  const shell = ['org.apache.zookeeper.ZooKeeperMain', '-timeout', '60000', '-server', servers];
  return [
    new Worker('kazoo', 'python3', ['-c', KAZOO, servers, pem], { PYTHONPATH: packages }),
    new Worker('go', go, [servers, pem]),
    new Worker('curator', 'java', [...jvm('hadoop', curator), 'CuratorWorker', servers]),
    new Worker('java', 'java', [...jvm('zk', plain), 'ZooWorker', servers]),
    new Shell('zkCli', 'java', [...jvm('zk'), ...shell]),
  ];
}
