/** `halab status` on a small terminal, with the details and faults that a live lab has. */
import { expect, test } from 'vitest';
import { powerLossFaults } from '../../src/base/fault-parties.js';
import { statusText } from '../../src/dashboard/status-text.js';
import { assessReadiness } from '../../src/readiness/assess.js';
import { DEFAULT_SHAPE, inCase } from '../oracle/cases.js';
import { probe } from './sim-screen.js';

function statusAfter(inject, height) {
  const work = async ({ arena, pass }) => {
    await inject(arena);
    await pass(10_000);
    const found = await probe(arena);
    const hosts = found.hosts.map((host) => ({
      ...host,
      roles: host.roles.map((role) => ({ ...role, pid: 123_456, address: '127.100.100.11' })),
    }));
    const options = { height, logsDir: '/lab/logs', commandLine: (words) => `halab ${words}` };
    return statusText({ ...found, hosts }, assessReadiness(arena.map, found), 80, options);
  };
  return inCase(1, work, { shape: { ...DEFAULT_SHAPE, profile: 'fast' } });
}

const kill = (target) => async (arena) => arena.kill(await arena.resolve([target]));

async function cutPower(arena) {
  for (const fault of powerLossFaults('m1')) await arena.inflict(fault);
  await kill('m1')(arena);
}

test.for([
  ['a stored file', () => {}, 'Web UI'],
  ['a killed host', kill('m1'), 'halab start m1'],
  ['a power loss', cutPower, 'f1, f2  m1 has no power'],
])('with %s, it fits above the prompt of 24 rows', async ([, inject, kept]) => {
  const text = await statusAfter(inject, 24);
  expect(text.split('\n').length, text).toBeLessThan(24);
  expect(text).toContain(kept);
  expect(text).not.toContain('isolated');
});

test('nothing is left out without a terminal', async () => {
  expect(await statusAfter(kill('m1'), undefined)).toMatch(/1 block[\s\S]*Web UI/);
});
