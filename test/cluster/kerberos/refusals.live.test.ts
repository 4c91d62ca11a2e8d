/** Where there is no Kerberos, a request for it is refused before anything changes. None of this needs Java. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { expandDrillSets, findDrill } from '../../../src/api/drills.js';
import { openOrMakeLab } from '../../../src/cluster/lab.js';
import { checkRunnable } from '../../../src/drill/runner/runnable.js';
import { runDrill } from '../../../src/index.js';
import { Sandbox } from '../sandbox-fixture.js';

test('a lab that was made without Kerberos is not converted, and runs no Kerberos drill', async () => {
  const box = new Sandbox();
  const { lab } = await openOrMakeLab(box.place, { topology: box.conf });
  const stored = () => readFileSync(join(box.dir, 'lab.json'), 'utf8');
  const before = stored();
  await expect(openOrMakeLab(box.place, { runtimes: { kerberos: true } })).rejects.toThrow('created without Kerberos');
  expect(stored()).toBe(before);
  expect(() => checkRunnable(findDrill('kdc-down'), lab.plan)).toThrow('kdc-down needs Kerberos');
});

test('the simulator refuses the Kerberos drills, which are therefore not in the set `all`', async () => {
  const names = expandDrillSets(['kerberos']);
  expect(names).toEqual(['delegation-token', 'kdc-down', 'stale-keytab']);
  for (const name of names) await expect(runDrill(name, { sim: true })).rejects.toThrow('the simulator has none');
  await expect(runDrill('kill-active', { sim: true, kerberos: true })).rejects.toMatchObject({ code: 'USAGE' });
  expect(expandDrillSets(['all']).filter((name) => findDrill(name).kerberos)).toEqual([]);
});
