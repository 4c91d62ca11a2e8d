/** The options of a lab host's process commands, on a table of processes. No signal is sent. */
import { expect, test, vi } from 'vitest';
import { killall, pgrep, pidof, pkill } from '../../src/tools/hosts/processes/by-name.js';
import { daemonCommandLine } from '../../src/tools/hosts/processes/daemon-names.js';
import { psRequest } from '../../src/tools/hosts/processes/ps-request.js';
import { saidBy } from './said.js';

const uid = process.getuid();
const role = (pid, kind) => ({
  pid,
  ppid: 1,
  uid,
  started: -pid,
  name: 'java',
  command: daemonCommandLine(kind),
  isRole: true,
});
const TABLE = [
  role(11, 'namenode'),
  role(12, 'zkfc'),
  role(13, 'zookeeper'),
  { pid: 20, ppid: 19, uid, started: 0, name: 'sleep', command: 'sleep 100', isRole: false },
];

const said = (command, line) =>
  saidBy(async () => {
    process.exitCode = await command(line.split(' '), TABLE);
  });

test.for([
  ['NameNode', ''],
  ['-f NameNode', '11'],
  ['-fi NAMENODE', '11'],
  ['-f [-]Dproc_(zkfc|namenode)', '11\n12'],
  ['-f -- -Dproc_zkfc', '12'],
  ['-f *Quorum[[:alpha:]]+', '13'],
  ['-f \\<100\\>', '20'],
  ['-x jav', ''],
  ['-d, java', '11,12,13'],
  ['-c java', '3'],
  ['-n java', '11'],
  ['--oldest java', '13'],
  ['-lv java', '20 sleep'],
  ['-a -P 19', '20 sleep 100'],
  ['-u hdfs -f zkfc', '12'],
  ['-u nobody-else java', ''],
])('pgrep %s', async ([line, out]) => {
  expect(await said(pgrep, line)).toMatchObject({ code: out === '' ? 1 : 0, out: out && `${out}\n` });
});

test.for([
  [pkill, '-f NameNode', [[11, 15]]],
  [pkill, '-9 -f NameNode', [[11, 9]]],
  [pkill, '-f NameNode -SIGSTOP', [[11, 19]]],
  [pkill, '--signal kill -io JAVA', [[13, 9]]],
  [killall, '-s HUP /bin/sleep', [[20, 1]]],
  [killall, '-9 -r ^sl', [[20, 9]]],
  [killall, 'NameNode', []],
  [killall, 's.eep', []],
])('signals: %$', async ([command, line, sent]) => {
  const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
  const { code } = await said(command, line);
  const { calls } = kill.mock;
  expect([code, [...calls]]).toEqual([sent.length > 0 ? 0 : 1, sent]);
  kill.mockRestore();
});

test.for(['-g 0', '-f', 'java sleep', '-f (', '-f [[:graph:]]', '--signal NONE java'])(
  'pkill %s is an error',
  (line) => {
    const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
    expect(() => pkill(line.split(' '), TABLE)).toThrow(expect.objectContaining({ code: 'USAGE' }));
    expect(kill).not.toHaveBeenCalled();
    kill.mockRestore();
  },
);

test('pidof lists the newest pid first', async () => expect((await said(pidof, 'java')).out).toBe('13 12 11\n'));

test.for([
  ['-ef', [11, 12, 13, 20], 'user pid ppid c stime tty time args'],
  ['-aux', [11, 12, 13, 20], 'user pid %cpu %mem vsz rss tty stat stime time args'],
  ['axww', [11, 12, 13, 20], 'pid tty stat time args'],
  ['-f', [20], 'user pid ppid c stime tty time args'],
  ['-Lf -p 11', [11], 'user pid ppid pid c nlwp stime tty time args'],
  ['11', [11], 'pid tty stat time args'],
  ['-p11,12 -o pid,etime', [11, 12], 'pid etime'],
  ['-C java -o pid= -o args:200= --sort=-rss', [11, 12, 13], 'pid args'],
  ['-fu hdfs', [11, 12, 13, 20], 'user pid ppid c stime tty time args'],
  ['--ppid 19 --no-headers', [20], 'pid tty time comm'],
])('ps %s', ([line, pids, keys]) => {
  const { selects, columns, hasHeader } = psRequest(line.split(' '));
  expect(TABLE.filter(selects).map(({ pid }) => pid)).toEqual(pids);
  expect([columns.map(({ key }) => key).join(' '), hasHeader]).toEqual([keys, !/=( |$)|no-headers/.test(line)]);
});

test('ps refuses an option that it does not know', () =>
  expect(() => psRequest(['-eZ'])).toThrow('-Z is not supported'));
