/**
 * Third-party clients on the lab of one `halab run --kerberos`, with only the variables that its command gets. The
 * user's own environment names decoys, which are named pipes: a program that opened one would block.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { logFile } from '../../src/cluster/state/state-dir.js';
import { root } from '../cluster/lab-fixture.js';
import { eventually, javac } from './apache.js';
import { goProgram } from './go.js';
import { jvmOptions } from './jvm.js';
import { TestLab } from './lab.js';
import { pythonPackages } from './python.js';

const NATIVE = `
import os, sys
from hdfs_native import Client
client = Client(os.environ['HALAB_FS'])
for path in map(str.strip, sys.stdin):
    try:
        with client.create(path) as writer:
            writer.write(path.encode() * 10000)
        print('ok', flush=True)
    except Exception as error:
        print(repr(error), flush=True)
`;

// A standby answers 403, so the script tries each NameNode.
const CURL = `
while read -r path; do
  yes "$path" | head -n 10000 | tr -d '\\n' > "$1"
  result=failed
  for url in $(echo "$HALAB_WEBHDFS" | tr , ' '); do
    curl -sSf --negotiate -u : -L -T "$1" "$url/webhdfs/v1$path?op=CREATE" >&2 && result=ok && break
  done
  echo $result
done
`;

const PRINT_ENVIRONMENT = 'console.log(JSON.stringify(process.env)); process.stdin.resume()';
const SIMPLE_REFUSED = /from client .* threw exception .*SIMPLE authentication is not enabled/g;

/** A program that answers each line of its input with one line. */
class Program {
  readonly #child;
  readonly #lines;
  readonly ended;
  #errors = '';

  constructor([file, ...args], env) {
    this.#child = spawn(file, args, { env });
    this.#child.stdin.on('error', () => {});
    this.#child.stderr.on('data', (chunk) => {
      this.#errors += chunk;
    });
    this.#lines = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
    this.ended = once(this.#child, 'close');
    programs.push(this);
  }

  /** Resolves with its standard error if it exits instead. */
  async ask(line) {
    this.#child.stdin.write(`${line}\n`);
    const { done, value } = await this.#lines.next();
    return done ? this.ended.then(() => this.#errors) : value;
  }

  end() {
    this.#child.stdin.end();
    return this.ended;
  }

  kill() {
    this.#child.kill('SIGKILL');
  }
}

const lab = new TestLab();
const programs = [];
const missing = join(lab.home, 'missing');
const NO_CREDENTIALS = { KRB5CCNAME: `FILE:${missing}`, KRB5_CLIENT_KTNAME: `FILE:${missing}` };
const WITHOUT_KEYTAB = { KRB5KEYTAB: undefined, KRB5PRINCIPAL: undefined };
let run: Program;
let env: Record<string, string>;
let classes: string;
let go: string | undefined;
let packages: string | undefined;

const javaCommand = (...args) => ['java', ...jvmOptions('hadoop', [env.HADOOP_CONF_DIR, classes]), ...args];
const start = (command, more = {}) => new Program(command, { ...env, ...more });
const javaClient = (mode, more = {}, uri = env.HALAB_FS) => start(javaCommand('KerberosClient', mode, uri), more);
const native = (more = {}) => start(['python3', '-c', NATIVE], { PYTHONPATH: packages, ...more });
const output = async ([file, ...args], more = {}) =>
  (await execa(file, args, { env: { ...env, ...more }, extendEnv: false })).stdout;
const hdfs = (...args) => output([join(root, 'lab/bin/hdfs'), 'dfs', ...args]);
const count = (ids, pattern) =>
  ids.flatMap((id) => readFileSync(logFile(lab.dir, id), 'utf8').match(pattern) ?? []).length;

async function lastAnswer(program, line) {
  const answer = await program.ask(line);
  await program.end();
  return answer;
}

beforeAll(async () => {
  packages = await pythonPackages('hdfs==2.7.3', 'hdfs-native==0.14.7');
  go = await goProgram('kerberos');
  classes = await javac([fileURLToPath(new URL('java/KerberosClient.java', import.meta.url))], 'hadoop');
  const decoy = join(lab.home, 'decoy');
  execFileSync('mkfifo', [decoy]);
  const files = ['KRB5_CONFIG', 'KRB5CCNAME', 'KRB5_KTNAME', 'KRB5_CLIENT_KTNAME', 'KRB5KEYTAB'];
  const options = ['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', '_JAVA_OPTIONS'];
  const words = ['run', '--kerberos', '--hadoop', '3.3.6', '--dir', lab.dir, '--start-timeout', '400'];
  run = new Program([join(root, 'lab/bin/halab'), ...words, '--', process.execPath, '-e', PRINT_ENVIRONMENT], {
    ...process.env,
    ...Object.fromEntries([...files, 'HADOOP_TOKEN_FILE_LOCATION'].map((name) => [name, decoy])),
    ...Object.fromEntries(options.map((name) => [name, `-Djava.security.krb5.conf=${decoy}`])),
    KRB5PRINCIPAL: 'alice@DECOY.TEST',
    HADOOP_USER_NAME: 'alice',
  });
  const answer = await run.ask('');
  expect(answer).toMatch(/^\{/);
  env = JSON.parse(answer);
  expect(answer).not.toContain(decoy);
}, 600_000);

afterAll(async () => {
  await run?.end();
  for (const program of programs) program.kill();
  await lab.end();
});

test("MIT's tools read the ticket cache and the keytab, and get tickets from the KDC", async () => {
  const listing = await output(['klist'], { LC_ALL: 'C' });
  expect(listing).toContain(`Default principal: ${env.HALAB_PRINCIPAL}`);
  const [, from, until] = /^(\S+ \S+) {2}(\S+ \S+) {2}krbtgt/m.exec(listing);
  expect(Math.round((Date.parse(until) - Date.parse(from)) / 3_600_000)).toBeGreaterThanOrEqual(23);
  const own = { KRB5CCNAME: `FILE:${join(lab.home, 'own.ccache')}` };
  await output(['kinit', '-kt', env.HALAB_KEYTAB, env.HALAB_PRINCIPAL], own);
  expect(await output(['kvno', 'hdfs/lab'], own)).toBe('hdfs/lab@HALAB.TEST: kvno = 1');
});

describe('the times of a ticket (RFC 4120, 3.3.3)', () => {
  const own = { KRB5CCNAME: `FILE:${join(lab.home, 'renewed.ccache')}`, LC_ALL: 'C' };

  /** In seconds. */
  async function times() {
    const listing = await output(['klist'], own);
    const [start, end, renewTill] = listing.match(/\d+\/\d+\/\d+ [\d:]+/g).map((time) => Date.parse(time) / 1000);
    return { start, end, renewTill };
  }

  async function login(...options) {
    await output(['kinit', ...options, '-kt', env.HALAB_KEYTAB, env.HALAB_PRINCIPAL], own);
    return times();
  }

  async function renewedAt(seconds) {
    await eventually('the time to renew', () => Date.now() >= seconds * 1000 || undefined);
    await output(['kinit', '-R'], own);
    return times();
  }

  test('each renewal grants the old lifetime again, and keeps the limit', async () => {
    const first = await login('-l', '60s', '-r', '1h');
    const second = await renewedAt(first.start + 1);
    const third = await renewedAt(second.start + 1);
    expect(third.end).toBeGreaterThanOrEqual(first.end + 2);
    for (const { start, end, renewTill } of [second, third])
      expect([end - start, renewTill]).toEqual([first.end - first.start, first.renewTill]);
  });

  test('a renewed ticket ends at the limit', async () => {
    const { start, renewTill } = await login('-l', '60s', '-r', '61s');
    expect(await renewedAt(start + 3)).toMatchObject({ end: renewTill, renewTill });
  });

  test('a ticket can be renewed in its last seconds', async () => {
    const { end } = await login('-l', '6s', '-r', '1h');
    expect((await renewedAt(end - 3)).end).toBeGreaterThan(end);
  });

  test('a ticket is renewable only on request, or if the requested lifetime is too long', async () => {
    expect((await login('-l', '60s')).renewTill).toBeUndefined();
    await expect(renewedAt(0)).rejects.toThrow("KDC can't fulfill requested option");
    const { start, end, renewTill } = await login('-l', '30h');
    expect([end, renewTill].map((time) => Math.round((time - start) / 3600))).toEqual([24, 30]);
  });
});

test("the manual's client example writes a file and reads it", async () => {
  const page = readFileSync(join(root, 'lab/guide/kerberos.md'), 'utf8');
  writeFileSync(join(lab.home, 'Hello.java'), /```java\n(.*?)```/s.exec(page)[1]);
  const [, script] = /halab run --kerberos -- sh -c '(.*?)'/s.exec(page);
  expect((await execa('sh', ['-c', script], { env, extendEnv: false, cwd: lab.home })).stdout).toBe('hdfs\nhello');
});

describe('without credentials', () => {
  beforeAll(() => output(['sh', '-c', 'echo secret | "$0" dfs -put - /secret', join(root, 'lab/bin/hdfs')]));

  function simpleConf() {
    const directory = join(lab.home, 'simple');
    cpSync(env.HADOOP_CONF_DIR, directory, { recursive: true });
    const file = join(directory, 'core-site.xml');
    writeFileSync(file, readFileSync(file, 'utf8').replace('>kerberos<', '>simple<'));
    return directory;
  }

  const asHdfs = { ...NO_CREDENTIALS, ...WITHOUT_KEYTAB, HADOOP_USER_NAME: 'hdfs' };
  test.each([
    ['Java', () => javaClient('simple', asHdfs)],
    ['hdfs-native', () => native({ ...asHdfs, HADOOP_CONF_DIR: simpleConf() })],
    ['colinmarc/hdfs', () => start([go, 'simple'], asHdfs)],
  ])('the NameNode refuses %s with simple authentication', async (_name, client) => {
    const before = count(['nn1'], SIMPLE_REFUSED);
    expect(await lastAnswer(client(), '/refused')).not.toBe('ok');
    await eventually('the refusal in the log', () => count(['nn1'], SIMPLE_REFUSED) > before || undefined);
    expect(await hdfs('-ls', '/')).not.toContain('/refused');
  });

  const curl = (...args) => output(['curl', '-sS', '-w', ' %{http_code}', ...args], NO_CREDENTIALS);

  test("the NameNode's WebHDFS refuses user.name, and --negotiate without a ticket", async () => {
    const url = `${env.HALAB_ACTIVE_WEBHDFS}/webhdfs/v1/refused?op=MKDIRS`;
    expect(await curl('-X', 'PUT', `${url}&user.name=hdfs`)).toMatch(/ 401$/);
    expect(await curl('-X', 'PUT', '--negotiate', '-u', ':', url)).toMatch(/ 401$/);
    expect(await hdfs('-ls', '/')).not.toContain('/refused');
  });

  test("a DataNode's WebHDFS accepts the token of a redirect, and refuses user.name", async () => {
    const open = `${env.HALAB_ACTIVE_WEBHDFS}/webhdfs/v1/secret?op=OPEN&noredirect=true`;
    const url = new URL(JSON.parse(await output(['curl', '-sSf', '--negotiate', '-u', ':', open])).Location);
    expect(url.hostname).toMatch(/^127\./);
    expect(await curl(url.href)).toBe('secret\n 200');
    url.searchParams.delete('delegation');
    url.searchParams.set('user.name', 'hdfs');
    expect(await curl(url.href)).toMatch(/RemoteException.* 400$/);
    const create = url.href.replace('/secret?op=OPEN', '/refused?op=CREATE');
    expect(await curl('-X', 'PUT', '-d', 'text', create)).toMatch(/RemoteException.* 400$/);
    expect(await hdfs('-ls', '/')).not.toContain('/refused');
  });

  test('a DataNode refuses a transfer without SASL', async () => {
    expect(await lastAnswer(javaClient('no-sasl'), '/unsent')).not.toBe('ok');
    expect(count(['dn1', 'dn2', 'dn3'], /Failed to read expected SASL data transfer protection/g)).toBeGreaterThan(0);
    expect(await hdfs('-cat', '/unsent')).toBe('');
  });

  test('a DataNode accepts a block token, and refuses it with one bit changed', async () => {
    expect(await lastAnswer(javaClient('block-token'), '/secret')).toBe('ok');
    expect(await lastAnswer(javaClient('wrong-block-token'), '/secret')).toMatch(/DIGEST-MD5: .*Mismatched response/);
  });
});

describe('across a failover', () => {
  async function withToken() {
    const file = join(lab.home, 'token');
    await output(javaCommand('org.apache.hadoop.hdfs.tools.DelegationTokenFetcher', '--renewer', 'hdfs', file));
    return javaClient('default', { ...NO_CREDENTIALS, ...WITHOUT_KEYTAB, HADOOP_TOKEN_FILE_LOCATION: file });
  }

  const CLIENTS = {
    'java-keytab': () => javaClient('keytab', { ...NO_CREDENTIALS, ...WITHOUT_KEYTAB }),
    'java-ticket-cache': () => javaClient('default', WITHOUT_KEYTAB),
    'java-token': withToken,
    'java-webhdfs': () => javaClient('default', {}, env.HALAB_FS.replace('hdfs:', 'webhdfs:')),
    curl: () => start(['sh', '-c', CURL, 'sh', join(lab.home, 'upload')]),
    'hdfs-native': native,
    'colinmarc-keytab': () => start([go, 'keytab'], NO_CREDENTIALS),
    'colinmarc-ticket-cache': () => start([go, 'cache']),
  };
  const answers = {};

  beforeAll(async () => {
    const clients = [];
    for (const [name, create] of Object.entries(CLIENTS)) {
      const client = await create();
      clients.push([name, client]);
      answers[name] = [await client.ask(`/${name}-before`)];
    }
    await output(['halab', 'kill', 'active']);
    expect(await lab.active('nn1')).toBe('nn2');
    await hdfs('-touchz', '/writable');
    for (const [name, client] of clients) answers[name].push(await lastAnswer(client, `/${name}-after`));
  }, 600_000);

  test.each(Object.keys(CLIENTS))('one %s client writes to each active NameNode', async (name) => {
    expect(answers[name]).toEqual(['ok', 'ok']);
    const paths = [`/${name}-before`, `/${name}-after`];
    expect((await hdfs('-cat', ...paths)) === paths.map((path) => path.repeat(10_000)).join('')).toBe(true);
    expect(await hdfs('-stat', '%u', ...paths)).toBe('hdfs\nhdfs');
  });
});
