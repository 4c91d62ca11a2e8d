/** The commands that one fencing method runs, and the events and log lines that report the attempt. */
import { describe, expect, test } from 'vitest';
import { LabError } from '../../../src/base/errors.js';
import { createNodeFencer } from '../../../src/zkfc/fencing/node-fencer.js';
import { messagesIn } from '../effect-text.js';
import { hostWith, nn1, nn2 } from './fixture.js';

const NOT_STARTED = { error: new LabError('EXEC_FAILED', 'not found') };
const BY_HAND = [
  { ...nn1, transitionTo: 'STANDBY' },
  { ...nn2, transitionTo: 'ACTIVE' },
];

/** Fences nn1. Each command gets the next of `results`, and succeeds if there is none. */
async function attempt(spec: string, results = [], { subjects = [nn1], connectTimeoutMs = 1500 } = {}) {
  const { host, log } = hostWith();
  const [commands, events] = [[], []];
  let nowMs = 5000;
  const run = async (command) => {
    const { exitCode = 0, tookMs = 0, stdout, stderr, error } = results[commands.push(command) - 1] ?? {};
    nowMs += tookMs;
    if (error !== undefined) throw error;
    if (stdout !== undefined) command.onStdout(stdout);
    if (stderr !== undefined) command.onStderr(stderr);
    return { exitCode };
  };
  const scripted = { ...host, exec: { run }, clock: { nowMs: () => nowMs }, emit: (event) => events.push(event) };
  const fencer = createNodeFencer(scripted, spec, 'nn1', { connectTimeoutMs, privateKeyFiles: [] });
  const isFenced = (await fencer.fence(...subjects)) !== undefined;
  const lines = commands.map(({ file, args }) => [file, ...args].join(' '));
  return { isFenced, commands, lines, events, log, output: events.at(-1).output };
}
const exits = (...codes: number[]) => codes.map((exitCode) => ({ exitCode }));

describe('shell', () => {
  test.each([
    ['/opt/fence-1.sh', [], ['/opt/fence-1.sh']],
    ['/opt/fence.sh', [NOT_STARTED], ['/opt/fence.sh', 'bash -e -c /opt/fence.sh']],
    ['/opt/fence.sh now', [], ['bash -e -c /opt/fence.sh now']],
    ['sudo /opt/fence.sh', [], ['bash -e -c sudo /opt/fence.sh']],
    ['fence,,', [], ['bash -e -c fence']],
  ])('%s uses bash unless it is a program that can be started', async (command, results, lines) => {
    expect(await attempt(`shell(${command})`, results)).toMatchObject({ isFenced: true, lines });
  });

  test('reports the wait, and then the output and exit code', async () => {
    const { events, log } = await attempt('shell(fence)', [{ exitCode: 2, stdout: 'out', stderr: 'err' }]);
    const about = { target: 'nn1', method: 'org.apache.hadoop.ha.ShellCommandFencer(fence)' };
    const output = "Launched fencing command 'fence'\nfence: out\nfence: err\nexit code 2";
    expect(events).toEqual([
      {
        type: 'TimerStarted',
        timer: 'fence-method',
        ...about,
        key: 'dfs.ha.fencing.methods',
        timeoutMs: 0,
        elapsedMs: 0,
      },
      { type: 'TimerEnded', timer: 'fence-method', target: 'nn1' },
      { type: 'FencingAttempted', ...about, succeeded: false, output },
    ]);
    expect(log).toEqual(expect.arrayContaining(['info fence: out', 'warn fence: err']));
  });

  test.each([
    ['abcdefghijklmnopqrst', 'abcdefghijklmnopqrst'],
    ['abcdefghijklmnopqrstu', 'abcdefgh...mnopqrstu'],
  ])('logs the output of %s under the name %s', async (command, name) => {
    expect((await attempt(`shell(${command})`, [{ stdout: 'out' }])).log).toContain(`info ${name}: out`);
  });

  test('reports only the last 1000 characters of the output', async () => {
    const outputOf = async (length) => (await attempt('shell(a)', [{ stdout: 'x'.repeat(length) }])).output;
    expect(await outputOf(2000)).toBe(`...${'x'.repeat(985)}\nexit code 0`);
    expect(await outputOf(956)).toSatisfy((text) => text.length === 1000 && text.startsWith('Launched'));
  });

  test.each([
    ['a', [NOT_STARTED], 'Unable to execute a: not found'],
    ['a,b', [], 'Unexpected HA service state:null'],
    ['a,b,c', [], 'Expecting arguments size of at most two, getting [<redacted>, <redacted>, <redacted>]'],
  ])('%s fails in a ZKFC without running', async (command, results, reason) => {
    const { isFenced, events } = await attempt(`shell(${command})`, results);
    expect(isFenced).toBe(false);
    expect(events.at(-1)).toMatchObject({ succeeded: false, output: expect.stringContaining(reason) });
  });

  test('in a manual failover, the first command runs for the new active and the second for the old', async () => {
    const { commands } = await attempt('shell(first,second)', [], { subjects: BY_HAND });
    expect(commands).toMatchObject([
      { args: ['-e', '-c', 'first'], env: { target_host: 'm2', target_port: '9000', target_namenodeid: 'nn2' } },
      { args: ['-e', '-c', 'second'], env: { source_address: nn1.addressText, source_nameserviceid: 'hdfs-cluster' } },
    ]);
  });

  test('in a manual failover, the old active is not fenced if the command fails for the new one', async () => {
    const { isFenced, lines, log } = await attempt('shell(first,second)', exits(1), { subjects: BY_HAND });
    expect([isFenced, lines]).toEqual([false, ['bash -e -c first']]);
    expect(log).toContain('error ====== Fencing on target failed, skipping fencing on source ======');
  });
});

describe('sshfence', () => {
  test('without a user or keys, offers no default identity, and rounds its timeout up to seconds', async () => {
    const { lines } = await attempt('sshfence');
    expect(lines[0]).toMatch(/ -o ConnectTimeout=2 .* -o IdentityFile=none -p 22 -T -n m1 /);
    expect((await attempt('sshfence', [], { connectTimeoutMs: 0 })).lines[0]).toContain('ConnectTimeout=1 ');
  });

  test.each([
    [exits(0), true, /^Connecting to m1\.\.\.\nLooking for .* port 9000\n.*\nSuccessfully killed .* port 9000$/],
    [exits(1, 1), true, /Indeterminate response from trying to kill service.*Verified that the service is down/s],
    [exits(2), false, /\nrc: 2$/],
    [exits(255), false, /\nUnable to connect to m1$/],
    [exits(1, 255), false, /\nLost the connection to m1 /],
    [exits(1, 127, 127), false, /\nnc is not installed on m1.*neither nc nor bash is available/s],
    [[NOT_STARTED], false, /Unable to create SSH session: not found \(is the ssh program installed\?\)/],
    [[{ exitCode: 1 }, { error: new Error('broken') }], false, /Unable to create SSH session: broken\n/],
    [[{ stdout: '4711', stderr: '9000/tcp:' }], true, /via ssh: 4711\n.* via ssh: 9000\/tcp:\n/],
  ])('with the results %j, fenced is %s and the output explains why', async (results, isFenced, output) => {
    expect(await attempt('sshfence', results)).toMatchObject({ isFenced, output: expect.stringMatching(output) });
  });

  test.each([
    [255, 1500, true],
    [255, 1499, undefined],
    [0, 1500, undefined],
  ])('exit code %i after %i ms has expired=%s', async (exitCode, tookMs, expired) => {
    const [started, ended] = (await attempt('sshfence', [{ exitCode, tookMs }])).events;
    expect(started).toMatchObject({ key: 'dfs.ha.fencing.ssh.connect-timeout', timeoutMs: 1500 });
    expect(ended.expired).toBe(expired);
  });
});

test('powershell always fails', async () => {
  expect(await attempt('powershell(fence)')).toMatchObject({
    isFenced: false,
    commands: [],
    output: expect.stringContaining('requires Windows'),
  });
});

test('halab explain recognizes the log of each method', async () => {
  const { log } = await attempt('shell(a,b,c)\nshell(a)\nshell(b)', exits(1));
  expect(log).toContain('info Trying method 2/3: org.apache.hadoop.ha.ShellCommandFencer(a)');
  expect(log.flatMap(messagesIn)).toEqual([
    'fence-started',
    ...['method-started', 'method-failed'],
    ...['method-started', 'method-failed'],
    ...['method-started', 'fence-succeeded'],
  ]);
});
