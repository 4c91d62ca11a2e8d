/** The Java agent and the relay, with one JVM in the place of zkfc1 and listeners of the test's own around it. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { currentAddress } from '../../src/base/moved-hosts.js';
import { inflictFault } from '../../src/cluster/faults/faults.js';
import { attachAgent, buildAgent } from '../../src/cluster/runtime/apache/agent.js';
import { relayFiles } from '../../src/cluster/runtime/apache/relay-process.js';
import { openLab } from '../../src/cluster/lab.js';
import { openOrMakeLab } from '../../src/cluster/open-or-make.js';
import { hostOf, type Lab, rolesOfPlan } from '../../src/cluster/plan/plan.js';
import { endFaults } from '../../src/cluster/power.js';
import { killProcess } from '../../src/cluster/process/control.js';
import { roleEnvironment } from '../../src/cluster/process/environment.js';
import { writePidFile } from '../../src/cluster/process/pid-file.js';
import { saveOtherUsers } from '../../src/cluster/state/other-users.js';
import { saveScriptChoice } from '../../src/cluster/state/script-choice.js';
import { pidFile, stateDir } from '../../src/cluster/state/state-dir.js';
import { RELAYED_ADDRESS } from '../../src/host/live/client-address.js';
import { LabFixture, masters } from '../cluster/lab-fixture.js';
import { nextNetwork } from '../network.js';
import { answerTo, canSwitchUser } from '../other-user.js';
import { jvmOptions } from './jvm.js';

const fixture = new LabFixture();
const [JOURNAL_PORT, CLOSED_PORT] = [8485, 8480];
const servers = [];
/** The connections that jn2's stand-in has accepted, with what each has received. */
const accepted = [];
let lab: Lab;
let jvm: ChildProcess;
let answers: AsyncIterator<string>;
let [m1, m2] = ['', ''];
let log = '';

async function ask(command) {
  jvm.stdin.write(`${command}\n`);
  return (await answers.next()).value ?? `the JVM has exited: ${log}`;
}

async function listen(host, port, onConnection) {
  servers.push(createServer(onConnection).listen(port, host));
  await once(servers.at(-1), 'listening');
}

const cut = (from, to, more = {}) => inflictFault(lab, { type: 'cut', from: [from], to: [to], ...more });

beforeAll(async () => {
  await openOrMakeLab({ dir: fixture.dir, name: undefined }, { topology: masters });
  const { labFile } = stateDir(fixture.dir);
  const plan = JSON.parse(readFileSync(labFile, 'utf8'));
  for (const role of rolesOfPlan(plan)) role.runtime = { version: '3.3.6' };
  writeFileSync(labFile, JSON.stringify(plan));
  lab = openLab({ dir: fixture.dir, name: undefined });
  [m1, m2] = ['m1', 'm2'].map((name) => hostOf(lab.plan, name).address);
  const role = rolesOfPlan(lab.plan).find(({ id }) => id === 'zkfc1');
  const jar = await buildAgent({ path: 'java', version: 'test' }, fixture.home);
  const probe = fileURLToPath(new URL('java/SocketProbe.java', import.meta.url));
  const hosts = `-Djdk.net.hosts.file=${stateDir(lab.dir).hostsFile}`;
  jvm = spawn('java', [...attachAgent(lab, role, jar), hosts, ...jvmOptions('hadoop', []), probe], {
    env: { ...process.env, ...roleEnvironment(lab, role) },
  });
  jvm.stderr.on('data', (chunk) => {
    log += chunk;
  });
  answers = createInterface({ input: jvm.stdout })[Symbol.asyncIterator]();
  writePidFile(pidFile(lab.dir, 'zkfc1'), jvm.pid);
  await listen(m2, JOURNAL_PORT, (socket) => {
    const peer = { socket, address: socket.remoteAddress, text: '' };
    accepted.push(peer);
    socket.on('error', () => {});
    socket.on('data', (chunk) => {
      peer.text += chunk;
    });
  });
  expect(await ask('resolve m2')).toBe(m2);
});

afterEach(() => endFaults(lab));

afterAll(async () => {
  for (const server of servers) server.close();
  for (const { socket } of accepted) socket.destroy();
  await fixture.end();
});

describe.each([
  ['nio', 8019],
  ['socket', 8020],
])('%s', (kind, ownPort) => {
  const dial = (timeoutMs, port = JOURNAL_PORT) => ask(`connect ${kind} m2 ${port} ${timeoutMs}`);

  /** Resolves with the far end of a new connection. */
  async function connected() {
    const before = accepted.length;
    expect(await dial(30_000)).toBe(`connected to ${m2}:${JOURNAL_PORT}`);
    await expect.poll(() => accepted.length).toBe(before + 1);
    return accepted.at(-1);
  }

  test("a connection leaves from the host's address, and passes on data, its end and a reset", async () => {
    const peer = await connected();
    expect(peer.address).toBe(m1);
    peer.socket.end('hello');
    expect([await ask('read 30000'), await ask('read 30000')]).toEqual(['hello', 'end']);
    (await connected()).socket.resetAndDestroy();
    expect(await ask('read 30000')).toMatch(/Connection reset/);
  });

  test('a closed port and a refusal are a ConnectException', async () => {
    expect(await dial(30_000, CLOSED_PORT)).toMatch(/ConnectException: Connection refused/);
    await inflictFault(lab, { type: 'refuse', from: ['zkfc1'], to: ['jn2'] });
    expect(await dial(30_000)).toMatch(/ConnectException: Connection refused/);
  });

  test('a connect across a cut times out, and never reaches the target', async () => {
    const before = accepted.length;
    await cut('m2', '*');
    expect(await dial(700)).toMatch(/ConnectTimeoutException/);
    await endFaults(lab);
    await sleep(500);
    expect(accepted.slice(before).map(({ text, socket }) => text || socket.readyState)).not.toContain('open');
  });

  test('a pending connect succeeds or is refused after the healing', async () => {
    const fault = { type: 'cut', from: ['m2'], to: ['*'] };
    await inflictFault(lab, fault, { forMs: 700 });
    expect(await dial(30_000)).toMatch(/^connected/);
    await ask('send late');
    await expect.poll(() => accepted.at(-1).text).toBe('late');
    await inflictFault(lab, fault, { forMs: 700 });
    expect(await dial(30_000, CLOSED_PORT)).toMatch(/ConnectException: Connection refused/);
  });

  test('a one-way cut holds back one direction of an open connection until it is healed', async () => {
    const peer = await connected();
    await cut('jn2', 'zkfc1', { oneWay: true });
    peer.socket.write('down');
    await ask('send up');
    await expect.poll(() => peer.text).toBe('up');
    expect(await ask('read 300')).toMatch(/SocketTimeoutException/);
    await endFaults(lab);
    expect(await ask('read 30000')).toBe('down');
  });

  test.each([
    ['silent', /SocketTimeoutException/, /ConnectTimeoutException/],
    ['refusing', /Connection reset/, /ConnectException: Connection refused/],
  ])('a host that has moved answers at its new address, and the old one is %s', async (old, onRead, onConnect) => {
    (await connected()).socket.write('before');
    expect(await ask('read 30000')).toBe('before');
    const peer = accepted.at(-1);
    const { id } = await inflictFault(lab, { type: 'readdress', on: ['m2'], old });
    peer.socket.write('lost');
    expect(await ask('read 700')).toMatch(onRead);
    expect(await dial(700)).toMatch(onConnect);
    const dialNew = () => ask(`connect ${kind} ${currentAddress(m2, [{ id }])} ${JOURNAL_PORT} 30000`);
    expect(await dialNew()).toMatch(/^connected/);
    await ask('send moved');
    await expect.poll(() => accepted.at(-1).text).toBe('moved');
    await endFaults(lab);
    expect([await dialNew(), await dial(30_000)].join()).toMatch(/^connected.*,connected/);
  });

  test('latency applies', async () => {
    const peer = await connected();
    await inflictFault(lab, { type: 'delay', from: ['m2'], to: ['m1'], delayMs: 400, oneWay: true });
    const sentMs = performance.now();
    peer.socket.write('slow');
    expect(await ask('read 30000')).toBe('slow');
    expect(performance.now() - sentMs).toBeGreaterThan(399);
  });

  test('a connection opens under a latency that outlasts the first answer of the relay', async () => {
    await inflictFault(lab, { type: 'delay', from: ['m2'], to: ['m1'], delayMs: 600, oneWay: true });
    expect(await dial(30_000)).toMatch(/^connected/);
    await ask('send far');
    await expect.poll(() => accepted.at(-1).text).toBe('far');
  });

  test('an address outside the lab is refused', async () => {
    const decoy = `${nextNetwork()}.1`;
    let touched = false;
    await listen(decoy, 9000, () => {
      touched = true;
    });
    expect(await ask(`connect ${kind} ${decoy} 9000 1000`)).toMatch(/SocketException.*is not a host of this lab/);
    expect(touched).toBe(false);
  });

  test("a wildcard listener uses the host's address, and a cut silences a client that knows no faults", async () => {
    expect(await ask(`serve ${kind} ${ownPort}`)).toBe('serving');
    // A true wildcard would have taken this port as well.
    await listen(m2, ownPort, () => {});
    const client = connect({ host: m1, port: ownPort, allowHalfOpen: true });
    const closed = once(client, 'close');
    let text = '';
    client.on('data', (chunk) => {
      text += chunk;
    });
    await expect.poll(() => text).toBe('127.0.0.1 ');
    await cut('m1', '*');
    client.end('ruok');
    await sleep(300);
    expect(text).toBe('127.0.0.1 ');
    await endFaults(lab);
    await closed;
    expect(text).toBe('127.0.0.1 ruok bye');
  });

  test.runIf(canSwitchUser)('another account is refused from any address, unless the lab admits it', async () => {
    const port = ownPort + 10;
    expect(await ask(`serve ${kind} ${port}`)).toBe('serving');
    for (const from of [undefined, m1, m2, RELAYED_ADDRESS])
      expect(await answerTo({ host: m1, port, from, text: 'ruok' }), from).toBe('');
    const relay = { host: '127.0.0.1', port: Number(readFileSync(relayFiles(lab.dir).port, 'utf8')), text: 'hello\n' };
    expect([await answerTo(relay), await answerTo({ ...relay, uid: 0 })]).toEqual(['', 'invalid request\n']);
    saveOtherUsers(lab.dir, true);
    onTestFinished(() => saveOtherUsers(lab.dir, false));
    expect(await answerTo({ host: m1, port, text: 'GET /x HTTP/1.1\r\nHost: page.invalid\r\n\r\n' })).toContain('403');
  });

  test('what it writes just before it closes arrives', async () => {
    const before = accepted.length;
    expect(await ask(`drop ${kind} m2 ${JOURNAL_PORT}`)).toBe('dropped');
    await expect.poll(() => accepted[before]?.text).toBe('last words');
  });
});

test('healing replaces a relay that has died', async () => {
  await killProcess(Number(readFileSync(relayFiles(lab.dir).pid, 'utf8')));
  expect(await ask(`connect nio m2 ${JOURNAL_PORT} 1000`)).toMatch(/relay is not running/);
  await endFaults(lab);
  expect(await ask(`connect nio m2 ${JOURNAL_PORT} 30000`)).toMatch(/^connected/);
});

describe('fencing', () => {
  test('a shell command runs only if the script policy allows it', async () => {
    const mark = join(fixture.home, 'fenced');
    const method = `fence shell(echo $target_host > ${mark}; false)`;
    saveScriptChoice(lab.dir, { mode: 'stub', decidedBy: 'flag', announced: [] });
    expect([await ask(method), existsSync(mark), await ask('fence shell(false)')]).toEqual(['true', false, 'false']);
    saveScriptChoice(lab.dir, { mode: 'run', decidedBy: 'flag', announced: [] });
    expect([await ask(method), readFileSync(mark, 'utf8')]).toEqual(['false', 'm2\n']);
  });

  test("sshfence times out on an unreachable host, and otherwise kills the lab's NameNode", async () => {
    const nameNode = spawn('sleep', ['600'], { env: { ...process.env, HALAB_DIR: lab.dir, HALAB_ID: 'nn2' } });
    const ended = once(nameNode, 'exit');
    writePidFile(pidFile(lab.dir, 'nn2'), nameNode.pid);
    await cut('m2', '*');
    expect(await ask('fence sshfence')).toBe('false');
    expect(log).toMatch(/Unable to connect to m2 as user .*\n.*Connection timed out/);
    expect(nameNode.signalCode).toBeNull();
    await endFaults(lab);
    expect(await ask('fence sshfence(hdfs:2222)'), log).toBe('true');
    expect((await ended)[1]).toBe('SIGKILL');
  });
});
