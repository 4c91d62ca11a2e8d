/** A live lab keeps what its dashboards and its runs have measured. one-outage.slow.test.ts compares all views. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { durationText } from '../../src/base/duration.js';
import { openLab } from '../../src/cluster/lab.js';
import { outageListOf } from '../../src/dashboard/outage-list.js';
import { readLabOutages } from '../../src/dashboard/sources/lab-outages.js';
import { LiveSource } from '../../src/dashboard/sources/live.js';
import { startLab } from '../../src/index.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { outageRecords } from '../../src/report/outages.js';
import { Keyboard } from './keyboard.js';

const until = (condition) => vi.waitUntil(condition, { timeout: 30_000, interval: 50 });
const briefly = (outages) => outages.map((it) => `${it.startMs} ${it.durationMs} ${it.durationFrom} ${it.cause}`);

test("the list and a reopened dashboard have a closed dashboard's outage, and that of a script", async () => {
  await using running = await startLab({ profile: 'fast' });
  const lab = openLab({ dir: running.dir, name: undefined });
  const opened = () => {
    const source = new LiveSource(lab, []);
    onTestFinished(() => source.stop());
    source.start(() => {});
    return source;
  };
  const shownBy = (source) => outageRecords(outageListOf(source.scene('Outages')));

  const first = opened();
  first.toggleWriter();
  await until(() => [...first.scene('Overview').history.services.values()][0].acks);
  const activeNow = async () => rolesOf(await running.status()).find(({ haState }) => haState === 'ACTIVE');
  const active = await activeNow();
  process.kill(active.pid, 'SIGKILL');
  await until(() => shownBy(first).some(({ durationFrom }) => durationFrom === 'writer'));
  await first.stop();
  const [measured] = shownBy(first);
  expect(measured.cause).toBe(`${active.id} died`);
  expect(briefly(outageRecords(await readLabOutages(lab, [])))[0]).toBe(briefly([measured])[0]);

  const second = opened();
  await until(() => new Keyboard(second.scene('Overview')).text.includes('writer waited'));
  expect(new Keyboard(second.scene('Overview')).text).toContain(`writer waited ${durationText(measured.durationMs)}`);

  await running.start(active.id);
  const { rounds } = await running.killActive({ with: `kill -9 ${(await activeNow()).pid}` });
  const [{ outages, outageMs, from }] = rounds;
  // A busy machine can also stall the writer, without a failover.
  expect(outages.filter(({ to }) => to !== from).map(({ cause }) => cause)).toEqual([`${from} killed`]);
  expect(outages.map(({ durationMs }) => durationMs)).toContain(outageMs);
  const expected = expect.arrayContaining(briefly([measured, ...outages]));
  expect(briefly(outageRecords(await readLabOutages(lab, [])))).toEqual(expected);
  expect(briefly(shownBy(second))).toEqual(expected);
});
