/** Partitions, a dark host and lost power in a lab of plain processes, under writes: takeover, healing, no loss. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { hasCode } from '../../src/base/errors.js';
import { clientHost } from '../../src/cluster/client-host.js';
import { healFaults, inflictFault, readFaults } from '../../src/cluster/faults/faults.js';
import { openLab } from '../../src/cluster/lab.js';
import { hostOf, rolesOfPlan, type Lab, type PlannedRole } from '../../src/cluster/plan/plan.js';
import { healAll, losePower, restorePower } from '../../src/cluster/power.js';
import { createProber, probeLab, type Prober } from '../../src/cluster/probe.js';
import { faultsFile } from '../../src/cluster/state/state-dir.js';
import { writableTogether, type Workload } from '../../src/workload/writer.js';
import { readEvents } from '../../src/cluster/runtime/events.js';
import { isSettled } from '../../src/observe/cluster-state.js';
import { freePort } from '../network.js';
import { lostOf, writerOn } from './lab-writer.js';
import { LabFixture, masters, root, run } from './lab-fixture.js';
import { endOf, until } from '../host/live/breaking.js';

const at = new LabFixture();
const directory = '/faults';
let lab: Lab;
let prober: Prober;
let workload: Workload;
let begunMs = 0;

beforeAll(async () => {
  const up = await at.halab('up', masters);
  expect(up.code, up.err).toBe(0);
  lab = openLab({ dir: at.dir, name: undefined });
  prober = createProber(lab);
  begunMs = Date.now();
  workload = writerOn(lab, directory, 20);
  await workload.begin();
});

afterAll(async () => {
  await workload?.stop();
  await prober?.close();
  await at.end();
});

const LIMIT = { timeout: 90_000 };
const settled = () => expect.poll(async () => isSettled(await prober.probe({ memory: false })), LIMIT).toBe(true);
const activeNow = async (): Promise<PlannedRole> => {
  await settled();
  const { active } = await prober.probe({ memory: false });
  return rolesOfPlan(lab.plan).find(({ id }) => id === active)!;
};
const zkfcOf = (nameNode: PlannedRole): PlannedRole =>
  rolesOfPlan(lab.plan).find(({ kind, nameNodeId }) => kind === 'zkfc' && nameNodeId === nameNode.nameNodeId)!;
/** Somebody else acknowledges writes. */
const takenOver = async (from: PlannedRole): Promise<void> => {
  const sinceMs = Date.now();
  await expect
    .poll(() => workload.acknowledged.some(({ by, issuedAtMs }) => by !== from.id && issuedAtMs > sinceMs), LIMIT)
    .toBe(true);
};

test("`halab relay` forwards a connection, until a fault of its role's link", async ({ onTestFinished }) => {
  const route = `127.0.0.1:${await freePort()}`;
  const child = spawn(join(root, 'lab/bin/halab'), ['relay', 'jn3', `${route}=m1:8480`, '--dir', at.dir]);
  onTestFinished(() => child.kill());
  expect(`${await once(child.stdout, 'data')}`).toBe(`jn3: ${route} -> m1:8480\n`);
  const answers = async () => (await run('curl', ['-fsS', '--noproxy', '*', `http://${route}/jmx`])).code === 0;
  expect(await answers()).toBe(true);
  expect(await at.halab('net', 'refuse', 'jn1', '--from', 'jn3')).toMatchObject({ code: 0 });
  await expect.poll(answers).toBe(false);
  expect(await at.halab('heal')).toMatchObject({ code: 0 });
});

test("the active's ZKFC cannot be heard by the ensemble: its session expires, the other takes over", async () => {
  const active = await activeNow();
  const { id } = zkfcOf(active);
  const ensemble = rolesOfPlan(lab.plan).flatMap((role) => (role.kind === 'zookeeper' ? [role.id] : []));
  const fault = await inflictFault(lab, { type: 'cut', from: [id], to: ensemble, oneWay: true });
  expect(readFaults(lab)).toEqual([fault]);
  expect((await prober.probe({ memory: false })).faults).toEqual([fault]);
  await takenOver(active);
  await healFaults(lab, [fault.id]);
  expect(readFaults(lab)).toEqual([]);
  await settled();
});

test('a host goes dark: taken over, and what dies there is not noticed before the healing', async () => {
  const active = await activeNow();
  const { address } = hostOf(lab.plan, active.host);
  const watching = endOf((handler) =>
    clientHost(lab, 'client-watch').net.connect(
      { host: address, port: active.ports[0]! },
      { timeoutMs: 5000 },
      handler,
    ),
  );
  await until(() => watching.opened);
  const dark = await at.halab('net', 'dark', active.host, '--json');
  expect(dark.code, dark.err).toBe(0);
  const { faults } = JSON.parse(dark.out) as { faults: { id: string }[] };
  await takenOver(active);
  const killed = await at.halab('kill', active.host);
  expect(killed.code, killed.err).toBe(0);
  const late = endOf((handler) =>
    clientHost(lab, 'client-watch').net.connect({ host: address, port: active.ports[0]! }, { timeoutMs: 300 }, handler),
  );
  await until(() => late.over !== undefined);
  expect(late.over).toBe('CONNECT_TIMEOUT');
  expect(watching.over).toBeUndefined();
  const { faults: ended, started } = await healAll(lab);
  expect(ended.map(({ id }) => id)).toEqual([faults[0]!.id]);
  expect(started.map(({ id }) => id)).toEqual(hostOf(lab.plan, active.host).roles.map(({ id }) => id));
  await until(() => watching.over !== undefined);
  await settled();
}, 180_000);

test('a host loses its power: taken over; restored, it takes part again', async () => {
  const active = await activeNow();
  await losePower(lab, [active.host]);
  const status = await probeLab(lab, { timeoutMs: 200 });
  const { roles } = status.hosts.find(({ name }) => name === active.host)!;
  expect(roles.map(({ state }) => state)).toEqual(roles.map(() => 'dead'));
  await takenOver(active);
  await restorePower(lab, [active.host]);
  expect(readFaults(lab)).toEqual([]);
  await settled();
}, 180_000);

test("a ZKFC's session is ended: its NameNode's lock is gone, and one of the two takes it", async () => {
  const active = await activeNow();
  const { lockHolder } = await prober.probe({ memory: false });
  const ended = await at.halab('expire', zkfcOf(active).id);
  expect([ended.code, ended.out]).toEqual([0, expect.stringMatching(/session expired/)]);
  await expect
    .poll(async () => {
      const now = await prober.probe({ memory: false });
      return isSettled(now) && now.lockHolder?.session !== lockHolder!.session;
    }, LIMIT)
    .toBe(true);
  const refused = await at.halab('expire', 'jn1');
  expect(refused.code).not.toBe(0);
});

test('--for: a fault ends by itself, a pause is undone', async () => {
  const cut = await at.halab('net', 'isolate', 'nn1', '--for', '300ms', '--json');
  expect(cut.code, cut.err).toBe(0);
  await expect.poll(() => readFaults(lab), LIMIT).toEqual([]);
  const paused = await at.halab('pause', 'jn3', '--for', '200ms');
  expect([paused.code, paused.out]).toEqual([0, expect.stringMatching(/^jn3 paused \(pid \d+\)$/m)]);
  const jn3 = (await prober.probe({ memory: false })).hosts
    .flatMap(({ roles }) => roles)
    .find(({ id }) => id === 'jn3');
  expect(jn3!.state).toBe('running');
  await settled();
});

test.each([
  [['net', 'cut', 'nn1', 'nn1'], 1, /this would affect no connection/],
  [['net', 'cut', 'm1', 'm9'], 2, /unknown target m9/],
  [['net', 'unresolve', 'm1', '--from', 'nn1'], 1, /always resolves its own name/],
  [['net', 'dark', 'nn1'], 2, /nn1 is not a host/],
  [['net', 'halves', 'm1,m2', 'm2'], 2, /m2 is on both sides of the partition/],
  [['net', 'loss', 'm1', 'm2', '200%'], 2, /probability must be between/],
  [['net', 'delay', 'm1', 'm2', '200'], 2, /Expected a duration with a unit/],
  [['disk', 'wipe', 'jn1'], 1, /jn1 is running/],
  [['disk', 'wipe', 'zkfc1'], 1, /./],
  [['kill', 'nn1', '--power-loss'], 2, /whole hosts/],
  [['heal', 'f999'], 1, /fault f999 is not active/],
] as const)('halab %j is refused', async (words, code, why) => {
  const [command, ...rest] = words;
  const ran = await at.halab(command, ...rest);
  expect([ran.code, ran.err]).toEqual([code, expect.stringMatching(why)]);
  expect(readFaults(lab)).toEqual([]);
});

test('heal refuses a fault file of a newer release and keeps it, but replaces a damaged one', async () => {
  const path = faultsFile(lab.dir);
  writeFileSync(path, '{"format": 99}');
  expect(await at.halab('heal')).toMatchObject({ code: 1, err: expect.stringContaining('newer release') });
  expect(readFileSync(path, 'utf8')).toBe('{"format": 99}');
  writeFileSync(path, '{');
  expect(await at.halab('heal')).toMatchObject({ code: 0 });
  expect(readFaults(lab)).toEqual([]);
});

test('after all of it: nothing acknowledged is lost, and never were two writable', async () => {
  await expect.poll(() => workload.acknowledged.length, LIMIT).toBeGreaterThan(100);
  await workload.stop();
  expect(await lostOf(lab, directory, workload)).toEqual([]);
  const handovers = readEvents(lab.dir, begunMs)
    .filter(({ type }) => type === 'BecameActive')
    .map(({ role, wallMs }) => ({ nameNode: role, atMs: wallMs }));
  expect(writableTogether(workload.acknowledged, handovers)).toEqual([]);
});

test('a lab that is down carries nothing, and starts without faults', async () => {
  await inflictFault(lab, { type: 'delay', from: ['m1'], to: ['m2'], delayMs: 10 });
  expect((await at.halab('down')).code).toBe(0);
  expect(readFaults(lab)).toEqual([]);
  const refused = await inflictFault(lab, { type: 'fullDisk', on: ['m1'] }).catch((error: unknown) => error);
  expect(hasCode(refused, 'NOT_RUNNING')).toBe(true);
});
