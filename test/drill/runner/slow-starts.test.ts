import { expect, test } from 'vitest';
import { parseDrill } from '../../../src/drill/file/drill.js';
import { SlowStarts } from '../../../src/drill/runner/slow-starts.js';
import { runDrill } from '../../../src/drill/runner/run.js';
import { metaOf } from '../../../src/drill/runner/words.js';
import { FakeArena, MAP } from './fake-arena.js';

test('only the starts of JVMs count, and overlapping ones count once', async () => {
  const roles = [
    { id: 'nn1', host: 'm1', runtime: { version: '3.3.6' } },
    { id: 'zk1', host: 'm1' },
  ];
  let nowMs = 0;
  const starts = new SlowStarts({ hosts: [{ name: 'm1', roles }] }, () => nowMs);
  const begin = (atMs, target) => {
    nowMs = atMs;
    let finish = () => {};
    const done = starts.measure(
      [target],
      new Promise((resolve) => {
        finish = resolve;
      }),
    );
    return (endMs) => {
      nowMs = endMs;
      finish();
      return done;
    };
  };
  await begin(0, 'zk1')(10);
  expect(starts.spentSince(0)).toBe(0);
  const [role, host] = [begin(20, 'nn1'), begin(30, 'm1')];
  await role(40);
  expect(starts.spentSince(0)).toBe(20);
  await host(50);
  nowMs = 100;
  expect([0, 45, 60].map((sinceMs) => starts.spentSince(sinceMs))).toEqual([30, 5, 0]);
});

test.each([
  ['jn1', '3s', true, /including 10 s to start JVMs/],
  ['jn1', '2050ms', true, /including 10 s to start JVMs/],
  ['jn1', '1500ms', false, /jn1/],
  ['jn2', '3s', false, /jn1/],
])('with %s as a JVM, a start of 10 s after 2 s and a limit of %s: %s', async (jvm, limit, held, detail) => {
  const hosts = MAP.hosts.map((host) => ({
    ...host,
    roles: host.roles.map((role) => (role.id === jvm ? { ...role, runtime: { version: '1' } } : role)),
  }));
  const arena = Object.assign(new FakeArena(), { map: { ...MAP, hosts } });
  arena.start = () => new Promise((resolve) => arena.in(10_000, () => resolve(arena.down.clear())));
  const drill = parseDrill(
    'drill: d\ntitle: t\nlesson: l\nworkload: none\nsteps: [{kill: jn1, for: 2s}]\n' +
      `expect: [{state: {jn1: up}, within: ${limit}}]`,
    'd.yaml',
  );
  const options = {
    probeWrite: async () => ({ by: 'nn1', errors: [] }),
    meta: metaOf(drill, MAP, { mode: 'sim', repeat: '' }),
  };
  const { expectations } = await arena.clock.until(runDrill(drill, arena, options));
  expect(expectations).toMatchObject([{ held, detail: expect.stringMatching(detail) }]);
});
