/** `predict --measure` on real processes. */
import { readdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');

test('measures each failure with the values of --set, shows its progress, and leaves no lab', async () => {
  const [scratch, out] = [1, 2].map(() => mkdtempSync(join(tmpdir(), 'measure-')));
  const failures = ['active-frozen', 'graceful-failover', 'gc-pause'];
  const { stdout, stderr } = await execa(
    join(root, 'lab/bin/halab'),
    [
      ...['predict', 'configs/book', '--profile', 'fast', '--set', 'ha.health-monitor.rpc-timeout.ms=4000'],
      ...['--measure', '--json', '--markdown', join(out, 'report.md'), '--failure', ...failures],
    ],
    { cwd: root, env: { TMPDIR: scratch } },
  );
  const { predicted, measuredOn } = JSON.parse(stdout);
  expect(measuredOn).toBe("halab's own roles");
  expect(predicted.map(({ measured }) => measured.kind)).toEqual(['ends', 'ends', 'ends']);
  expect(predicted[0].measured.ms).toBeGreaterThanOrEqual(4000);
  expect(predicted[2].measured.ms).toBeGreaterThanOrEqual(4000);
  expect(stderr).toContain('measuring 2 of 3, graceful-failover: injecting the failure');
  expect(readFileSync(join(out, 'report.md'), 'utf8')).toContain('| failure | without writes | measured |');
  expect(readdirSync(scratch).filter((name) => name.startsWith('halab-'))).toEqual([]);
}, 180_000);
