/** Which timers a drill has on the user's files, and the limits that follow them. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { allowanceOf, withAllowance } from '../../../src/api/client-test-timers.js';
import { findDrill } from '../../../src/api/drills.js';
import { runDrill } from '../../../src/api/run-drill.js';
import { readDrill } from '../../../src/drill/file/read.js';
import { htmlReport } from '../../../src/report/html.js';
import { junitXml } from '../../../src/report/junit.js';
import { markdown } from '../../../src/report/markdown.js';
import { plainReport } from '../../../src/report/text.js';
import { ownFiles } from './own-files.js';

const SESSION = 'ha.zookeeper.session-timeout.ms';
const HEALTH = 'ha.health-monitor.rpc-timeout.ms';
const ZOO_KEYS = ['tickTime', 'initLimit', 'syncLimit'];
const IDLE = ['workload: none', 'steps: [{wait: 1s}]', 'expect: [{failovers: {atMost: 0}}]'];

test.each([
  [[], 'fast', undefined],
  [['topology: book'], 'fast', undefined],
  [['topology: {nameNodes: 3}'], 'fast', undefined],
  [['topology: conf'], 'production', undefined],
  [['topology: plain.yaml'], 'production', undefined],
  [['topology: missing'], 'production', undefined],
  [['topology: short.yaml', 'profile: production'], 'production', undefined],
  [['topology: short.yaml'], 'fast', [SESSION, ...ZOO_KEYS]],
  [['topology: conf', 'profile: fast'], 'fast', [SESSION, ...ZOO_KEYS]],
  [['topology: conf', 'profile: fast', `config: {hadoop: {${SESSION}: 4000}}`], 'fast', ZOO_KEYS],
])('a drill with %j has the profile %s, which replaces %j', (lines, profile, replaced) => {
  // The second value equals the profile's.
  const { conf, drill } = ownFiles({ [SESSION]: '30000', [HEALTH]: ' 3000 ' });
  const topology = 'hadoop: conf\nzookeeper: conf/zoo.cfg\nhosts: {m1: [namenode]}\n';
  writeFileSync(join(conf, '../plain.yaml'), topology);
  writeFileSync(join(conf, '../short.yaml'), `${topology}profile: fast\n`);
  const read = readDrill(drill(...lines, ...IDLE));
  expect([read.profile, read.replacedByProfile]).toEqual([profile, replaced]);
});

test('every report names the values that a profile replaced', async () => {
  const file = ownFiles({ [SESSION]: '30000' }).drill('topology: conf', 'profile: fast', ...IDLE);
  const result = await runDrill(file, { sim: true });
  expect(result.replacedByProfile).toEqual([SESSION, ...ZOO_KEYS]);
  for (const report of [plainReport(result), markdown(result), htmlReport(result, []), junitXml([result])])
    expect(report.replace(/\s+/g, ' ')).toContain(`The profile fast replaces your values of ${SESSION}, tickTime`);
});

test("a drill has the user's timers, and its default limits allow for them", async () => {
  const file = ownFiles({ [HEALTH]: '100000' }).drill(
    'topology: conf',
    'workload: none',
    'steps: [{pause: active}, {after: {event: BecameActive}, resume: $active}]',
    'expect: [{event: BecameActive, never: true, for: 99s}]',
  );
  const { verdict, error, failovers } = await runDrill(file, { sim: true });
  expect([verdict, error, failovers.length]).toEqual(['passed', undefined, 1]);
});

test.each([
  [{}, 'fast', 0],
  [{}, 'production', 129_400],
  [{ [SESSION]: '30000' }, 'production', 149_400],
  [{ 'ha.failover-controller.graceful-fence.connection.retries': '2' }, 'production', 150_400],
  [{ [HEALTH]: '2147483647' }, 'production', 900_000],
])('with %j and the profile %s, a client test allows %d ms more', async (settings, profile, expectedMs) => {
  const drill = readDrill(ownFiles(settings).drill('topology: conf', `profile: ${profile}`, ...IDLE));
  expect(await allowanceOf(drill, {})).toBe(expectedMs);
});

test.each([
  ['freeze-active', 114_000],
  ['lose-host', 120_000],
  ['kill-active', 6000],
  ['safe-mode', 5000],
])('with 100 s more, the fault of %s lasts %d ms', (name, forMs) => {
  expect(withAllowance(findDrill(name), 100_000).steps[0]?.forMs).toBe(forMs);
});
