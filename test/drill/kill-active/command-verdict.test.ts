/** The error of a round with a user's command. */
import { expect, test } from 'vitest';
import { commandError } from '../../../src/drill/kill-active/command-verdict.js';
import { mapOf, stateOf } from './states.js';

const REMEDY = 'See the logs.';

/** By default, the command has killed nn1 and exited with code 0, and no NameNode has taken over. */
function errorOf({ killed = ['nn1'], roles = { nn1: 'down' }, exitCode = 0, timedOut = false, ...end }) {
  const effects = killed.map((role) => ({ role, effect: 'killed', by: 'command', atMs: 0 }));
  const command = { exitCode, timedOut, effects, faults: [] };
  const state = stateOf(mapOf(), roles);
  return commandError({ command, state, active: 'nn1', limitMs: 3000, wasReplaced: false, ...end }, REMEDY);
}

test.each([{}, { crlfIn: 'kill.sh' }, { exitCode: null }])('there is none if service has resumed: %j', (end) => {
  expect(errorOf({ outcome: 'resumed', ...end })).toBeUndefined();
});

test.each([
  [{ timedOut: true, exitCode: null }, 'did not exit within 3 s, so its processes were killed', 'raise --timeout'],
  [{ exitCode: 1 }, 'exited with code 1', '`halab shell`'],
  [{ exitCode: 126 }, 'exited with code 126', 'chmod +x'],
  [{ exitCode: 127 }, 'exited with code 127', 'not found'],
  [{ exitCode: 137 }, 'exited with code 137', 'SIGKILL'],
  [{ exitCode: 127, crlfIn: 'kill.sh' }, 'exited with code 127; kill.sh has Windows line ends (CRLF)', 'with LF'],
])('a command that ends with %j fails, although service has resumed', (end, what, remedy) => {
  expect(errorOf({ outcome: 'resumed', ...end })).toMatchObject({
    code: 'UNEXPECTED_RESULT',
    message: `the command ${what}`,
    remedy: expect.stringContaining(remedy),
  });
});

const undisturbed = (...killed) => ({ outcome: 'undisturbed', roles: {}, killed });
const replaced = (roles) => ({ outcome: 'open', wasReplaced: true, roles });

test.each([
  ['nn1 stayed active', undisturbed('nn2'), 'HALAB_ACTIVE'],
  ['nn1 returned before another NameNode took over', undisturbed('nn2', 'nn1'), 'Wait for the failover'],
  ['no other NameNode was left to take over', { outcome: 'no-successor' }],
  ['failover is manual, and nn1 was not fenced', { outcome: 'unfenced' }, 'hdfs haadmin -failover'],
  ['failover is manual, and the standby could not be promoted', { outcome: 'vacant' }],
  ['no other NameNode acknowledged a write within 3 s', { outcome: 'open' }],
  ['in the end, nn1 was active, but in safe mode', { outcome: 'safe-mode', roles: { nn1: 'safe-mode' } }],
  ['in the end, nn2 was active, but acknowledged no write', { outcome: 'open', roles: { nn1: 'down', nn2: 'active' } }],
  ['in the end, every NameNode was down', replaced({ nn1: 'down', nn2: 'down' })],
  ['in the end, nn1 was standby and nn2 was down', replaced({ nn1: 'standby', nn2: 'down' })],
  ['in the end, nn1 was paused and nn2 was not answering', replaced({ nn1: 'paused', nn2: 'silent' })],
])('a missing takeover is explained: %s', (what, end, remedy = REMEDY) => {
  expect(errorOf(end)).toMatchObject({
    code: 'NO_TAKEOVER',
    message: `${what}: the command killed ${end.killed?.join(', ') ?? 'nn1'}`,
    remedy: expect.stringContaining(remedy),
  });
});
