/** What is typed at zkCli.sh and what it answers: zk-cli.txt. test/apache holds the same against ZooKeeper's own. */
import { expect, test } from 'vitest';
import { noLabHint } from '../../src/tools/shared/default-lab.js';
import { zkCliOptions } from '../../src/tools/zookeeper/zk-cli.js';
import { splitLine } from '../../src/tools/zookeeper/zk-cli/shell.js';
import { ZK_CLI_LINES } from './zk-cli-lines.js';
import { startZooKeeper, transcript, typeAt } from './zk-fixture.js';

test('every command, as it is typed', async () => {
  let text = '';
  for (const [group, lines] of Object.entries(ZK_CLI_LINES)) {
    const { server, stop } = await startZooKeeper();
    try {
      text += `# ${group}\n\n${transcript(await typeAt(server, lines), server)}\n`;
    } finally {
      await stop();
    }
  }
  await expect(text).toMatchFileSnapshot('zk-cli.txt');
});

test('a server that is not there: the command fails, and what to look at is said', async () => {
  const { server, stop } = await startZooKeeper();
  await stop();
  const [answer] = await typeAt(server, ['ls /'], 100, noLabHint('zkCli.sh'));
  expect(answer).toEqual({
    line: 'ls /',
    code: 1,
    out: '',
    err:
      'KeeperErrorCode = ConnectionLoss for /\n' +
      `  no server answered at ${server}; check it with \`zkServer.sh status\`\n` +
      'halab: No lab is running. Start one with `halab up`, or specify -server.\n',
  });
});

test('an answer that is too long for the client: what to set is said', async () => {
  const { server, stop } = await startZooKeeper();
  try {
    const long = 'x'.repeat(900_000);
    const lines = ['create /a', ...['b', 'c'].map((name) => `create /a/${name}${long}`), 'ls /a'];
    const answer = (await typeAt(server, lines)).at(-1)!;
    expect(answer.err).toMatch(
      /^KeeperErrorCode = ConnectionLoss for \/a\n.*its answer has 18000\d\d bytes, and -Djute.maxb/,
    );
  } finally {
    await stop();
  }
});

test('quit ends with what the command before ended with', async () => {
  const { server, stop } = await startZooKeeper();
  try {
    expect((await typeAt(server, ['help', 'exit'])).map(({ code }) => code)).toEqual([127, 127]);
    expect((await typeAt(server, ['help', 'ls /', 'quit'])).map(({ code }) => code)).toEqual([127, 0, 0]);
  } finally {
    await stop();
  }
});

// ZOOKEEPER-4850
test('data that are no text go in and out in base64', async () => {
  const { server, stop } = await startZooKeeper();
  try {
    const said = await typeAt(server, ['create /b', 'set -b /b /wCA', 'get -b /b']);
    expect(said.at(-1)!.out).toBe('/wCA\n');
  } finally {
    await stop();
  }
});

test.each([
  ['ls /', ['ls', '/']],
  ['  create   /a "two words"  ', ['create', '/a', 'two words']],
  ['set /a \'it "is"\'', ['set', '/a', 'it "is"']],
  ['set /a ""', ['set', '/a', '']],
  ['set /a it"s', ['set', '/a', 'it"s']],
  ['get "open', ['get', 'open']],
  ['   ', []],
  ['"', []],
])('words of the line %j', (line, words) => {
  expect(splitLine(line)).toEqual(words);
});

test.each([
  [['-server', 'h:1', 'ls', '/'], { server: 'h:1', command: ['ls', '/'] }],
  [
    ['-timeout', '5', '-r', '-waitforconnection', 'get', '-s', '/'],
    { timeout: '5', waits: true, command: ['get', '-s', '/'] },
  ],
  [['-unknown', 'ls', '-server', 'x'], { server: undefined, command: ['ls', '-server', 'x'] }],
  [['-client-configuration', 'f'], { clientFile: 'f', command: [] }],
])('options in front of a command: %j', (argv, wanted) => {
  expect(zkCliOptions(argv, () => {})).toMatchObject(wanted);
});

test('an option without its value is told, and passed over', () => {
  const told: string[] = [];
  expect(zkCliOptions(['-server'], (line) => told.push(line))).toMatchObject({ server: undefined, command: [] });
  expect(told).toEqual(['Error: no argument found for option -server']);
});
