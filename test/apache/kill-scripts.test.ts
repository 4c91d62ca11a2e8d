/** People's own kill scripts on Apache's daemons. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { masters } from '../cluster/lab-fixture.js';
import { expectFailoverBy, pidsOf, startDecoy } from '../tools/kill-scripts.js';
import { TestLab } from './lab.js';

const [lab, second] = [new TestLab(), new TestLab()];
const decoy = startDecoy();
const JOURNAL_TIMEOUT_MS = 10_000;

beforeAll(async () => {
  // The last test needs time for several repeated calls, and no roll, which would block them with the namespace's lock.
  const settings = [`dfs.qjournal.write-txns.timeout.ms=${JOURNAL_TIMEOUT_MS}`, 'dfs.ha.log-roll.period=1h'];
  await lab.well('up', masters, '--hadoop', '3.3.6', ...settings.flatMap((each) => ['--set', each]));
  await second.well('up', masters);
}, 600_000);
afterAll(async () => {
  decoy.kill();
  await Promise.all([lab.end(), second.end()]);
});

test.for(['jps and awk', 'pkill over ssh, with a command behind it', 'ps -ef and a loop'])(
  'kills exactly the active: %s',
  async (name) => expectFailoverBy(lab, name, [decoy.pid, ...(await pidsOf(second))]),
);

test('writes that the active acknowledges from memory end no outage, and their loss is explained', async () => {
  const { code, out } = await lab.halab('kill-active', '--json', '--with', 'halab net cut active journalnode');
  const [{ outageMs, missing, lossCause }] = JSON.parse(out).rounds;
  expect([code, lossCause]).toMatchObject([1, { bug: 'mkdirs-not-synced', writes: missing.length }]);
  expect(outageMs).toBeGreaterThan(JOURNAL_TIMEOUT_MS);
});
