/** `halab runbook --rehearse --to` as a user runs it, from their own metadata. */
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { strayProcesses } from '../../src/cluster/process/strays.js';
import { LabFixture } from '../cluster/lab-fixture.js';
import { copyRichMetadata } from '../cluster/rich-metadata.js';
import { LIMIT_MS, topologyFor } from '../runbook/clusters.js';

function fixture() {
  const at = new LabFixture();
  onTestFinished(() => at.end());
  const rehearse = (id, ...args) =>
    at.halab('runbook', id, '--rehearse', topologyFor(id), '--hadoop', '3.3.6', ...args);
  return { at, rehearse };
}

/** Resolves with a name directory that also has files with blocks, as a real cluster's has. */
async function productionMetadata() {
  const { at } = fixture();
  const current = join(at.dir, 'm1/data/name/current');
  copyRichMetadata(current, -66);
  expect(await at.halab('up', topologyFor('rolling-upgrade'), '--profile', 'fast')).toMatchObject({ code: 0 });
  const write = 'for n in 1 2 3; do echo "$n" | hdfs dfs -put - "/production-$n" || exit; done';
  const save = 'hdfs dfsadmin -safemode enter && hdfs dfsadmin -saveNamespace';
  expect(await at.on('m1', `${write}; ${save}`)).toMatchObject({ code: 0 });
  await at.halab('down');
  return current;
}

test("an upgrade of the user's metadata reports its steps, its outage and its data", {
  timeout: LIMIT_MS,
}, async () => {
  const { at, rehearse } = fixture();
  const current = join(at.dir, 'm1/data/name/current');
  cpSync(await productionMetadata(), current, { recursive: true });
  const { code, out, err } = await rehearse('rolling-upgrade', '--to', '3.4.3', '--json');
  expect(out, err).not.toBe('');
  const { verdict, reason, steps, upgrade } = JSON.parse(out);
  expect({ code, verdict, reason }).toEqual({ code: 0, verdict: 'passed', reason: undefined });
  const printed = steps.filter(({ number }) => number !== undefined);
  expect(upgrade).toMatchObject({
    from: '3.3.6',
    to: '3.4.3',
    lost: 'no',
    differenceCount: 0,
    pointOfNoReturn: { step: printed.find(({ text }) => text.endsWith(' finalize')).number, passed: true },
  });
  expect(upgrade.stepTimes.map(({ number }) => number)).toEqual([...new Set(printed.map(({ number }) => number))]);
  expect(upgrade.longestOutage.lengthMs).toBeGreaterThan(0);
  // The samples alone have 59 paths.
  expect(upgrade.comparedPaths).toBeGreaterThan(70);
  const images = readdirSync(current).filter((name) => /^fsimage_\d+$/.test(name));
  const namesIn = (image) =>
    ['production-1', 'in-image', 'in-edits'].filter((name) => readFileSync(join(current, image)).includes(name));
  expect(images.sort().map(namesIn)).toEqual([
    ['production-1', 'in-image'],
    ['production-1', 'in-image', 'in-edits'],
  ]);
  expect(strayProcesses(at.dir)).toEqual([]);
});
