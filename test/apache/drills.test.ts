/** Bundled drills on Apache's daemons. Their time limits need an idle machine, so they run alone. */
import { expect, test } from 'vitest';
import { runDrill } from '../../src/index.js';

const APACHE = { hadoop: '3.3.6', zookeeper: '3.8.4' };

test.each(['kill-zkfc', 'stop-host', 'graceful-failover', 'one-way-zkfc', 'wiped-journalnode', 'formatzk-missing'])(
  '%s passes',
  async (name) => {
    const { verdict, error, expectations, violations, notChecked } = await runDrill(name, APACHE);
    const failed = expectations.filter(({ held }) => !held);
    expect({ verdict, error, failed, violations }).toEqual({ verdict: 'passed', failed: [], violations: [] });
    expect(expectations.length).toBeGreaterThan(0);
    // Only Apache's daemons leave invariants unchecked.
    expect(notChecked).toContainEqual(expect.objectContaining({ of: 'invariant' }));
  },
);

const KERBEROS_DRILLS = [
  ...['delegation-token', 'kdc-down', 'stale-keytab'].map((name) => [name, {}]),
  ...['formatzk-missing', 'wiped-journalnode'].map((name) => [name, { hadoop: '3.3.6' }]),
];

test.each(KERBEROS_DRILLS)('%s passes with Kerberos', async (name, release) => {
  const { verdict, error, expectations, violations } = await runDrill(name, { kerberos: true, ...release });
  const failed = expectations.filter(({ held }) => !held);
  expect({ verdict, error, failed, violations }).toEqual({ verdict: 'passed', failed: [], violations: [] });
});

test('a drill with a disk fault is refused', async () => {
  await expect(runDrill('full-disk', APACHE)).rejects.toMatchObject({ code: 'UNSUPPORTED' });
});
