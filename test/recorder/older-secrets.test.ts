/** A recording of a release that stored commands in full is shown without their secrets. */
import { expect, test } from 'vitest';
import { OlderSecrets } from '../../src/recorder/older-secrets.js';

const LINE = "own-fence -P 'Hunter2 with'";
const METHOD = 'org.apache.hadoop.ha.ShellCommandFencer(ipmitool -P Hunter2fence)';
const OUTSIDE = { command: 'fence command ipmitool -P Hunter2fence (hdfs-site.xml: line 3)', outcome: 'stubbed' };

test('its result and its entries keep all but the secrets', () => {
  const plan = [`run ${LINE} on m1, 2 s after the start`, 'run own-login Hunter2step at 3 s'];
  const older = new OlderSecrets({
    meta: { title: `${LINE}, under load`, repeat: `halab kill-active --with '${LINE.replaceAll("'", "'\\''")}'`, plan },
    result: {
      command: { line: LINE, output: 'wrong password Hunter2' },
      outside: [OUTSIDE],
      explanation: ['zkfc2 fenced it with shell(ipmitool -P Hunter2fence).'],
      replay: 'config:\n  hadoop:\n    fs.obs.key: Hunter2drill\n    dfs.replication: 2\n',
    },
  });
  const output = "Launched fencing command 'ipmitool -P Hunter2fence'\nipmitool...ter2fence: Hunter2fence is wrong";
  const events = [
    { type: 'FencingAttempted', method: METHOD, output },
    { type: 'OutsideCommand', ...OUTSIDE },
  ];
  const text = JSON.stringify([older.file(), ...events.map((event) => older.entry({ kind: 'event', event }))]);
  expect(text).not.toContain('ter2');
  for (const kept of ['ShellCommandFencer(ipmitool -P <redacted>)', '(hdfs-site.xml: line 3)', 'dfs.replication: 2'])
    expect(text).toContain(kept);
});
