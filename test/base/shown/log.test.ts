/** What is shown of the messages of Apache's ZKFC, and of recordings that have them. */
import { expect, test } from 'vitest';
import { LogFilter } from '../../../src/base/shown/log.js';

const FENCER = 'org.apache.hadoop.ha.ShellCommandFencer';

function shown(...messages) {
  const filter = new LogFilter();
  return messages.map((message) => filter.shown(message));
}

test.each([
  [
    `Trying method 1/2: ${FENCER}(/opt/fence -P 'a)b' off)`,
    `Trying method 1/2: ${FENCER}(/opt/fence -P <redacted> off)`,
  ],
  [
    'Fencing method com.example.Pdu(Hunter2) was unsuccessful.',
    'Fencing method com.example.Pdu(<redacted>) was unsuccessful.',
  ],
  ['zkfc2 fenced it with shell(f Hunter2). It took (1 s).', 'zkfc2 fenced it with shell(f <redacted>). It took (1 s).'],
  ["Launched fencing command 'f Hunter2' with unknown pid", "Launched fencing command 'f <redacted>' with unknown pid"],
  ["Unable to parse line: 'shell(f Hunter2'", "Unable to parse line: 'shell(f <redacted>'"],
  ['[PID 7] ipmitool...P Hunter2: Error', '[PID 7] <redacted>: Error'],
  [`Trying method 1/2: ${FENCER}(/bin/true)`],
  ['Trying method 1/2: org.apache.hadoop.ha.SshFenceByTcpPort(hdfs:22)'],
  ['Trying method 1/2: org.apache.hadoop.ha.SshFenceByTcpPort(null)'],
])('%s', (message, expected = message) => {
  expect(shown(message)).toEqual([expected]);
});

test("a hidden argument is removed from its command's output, and from no other message", () => {
  expect(
    shown(
      "Launched fencing command 'ipmitool -U master1 -P Hunter2' with pid 7",
      '[PID 7] ipmitool...P Hunter2: Hunter2 is wrong',
      'Retrying connect to server: master1/10.0.0.1:8020',
    ).slice(1),
  ).toEqual(['[PID 7] ipmitool...: <redacted> is wrong', 'Retrying connect to server: master1/10.0.0.1:8020']);
});
