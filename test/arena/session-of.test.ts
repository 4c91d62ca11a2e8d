/** Whose ZooKeeper session it is: by a ZKFC's own word; of one that says nothing, only if it holds the lock. */
import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { sessionOf } from '../../src/arena/session-of.js';
import { mappedRoles } from '../../src/base/cluster-map.js';
import type { Lab } from '../../src/cluster/plan/plan.js';
import { sampleMap, sampleState } from '../observe/sample.js';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'halab-session-'));
  mkdirSync(join(dir, 'events'));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

let wallMs = 1;
function tells(role: string, to: string, session: bigint): void {
  const event = { wallMs: wallMs++, role, type: 'ZooKeeperSessionChanged', to, session: session.toString() };
  appendFileSync(join(dir, 'events', `${role}.ndjson`), `${JSON.stringify(event)}\n`);
}
const found = (id: string, lockHolder?: { id: string; session: string }): Promise<bigint> =>
  sessionOf(
    { dir, plan: sampleMap } as unknown as Lab,
    mappedRoles(sampleMap).find((role) => role.id === id)!,
    async () => ({
      ...sampleState({}),
      lockHolder,
    }),
  );

test('its own last word', async () => {
  tells('zkfc1', 'connected', 1n);
  tells('zkfc2', 'connected', 2n);
  tells('zkfc1', 'expired', 1n);
  tells('zkfc1', 'connected', -3n);
  tells('zkfc2', 'disconnected', 2n);
  expect(await found('zkfc1')).toBe(-3n);
  // It may well live on.
  expect(await found('zkfc2')).toBe(2n);
  tells('zkfc2', 'expired', 2n);
  await expect(found('zkfc2')).rejects.toMatchObject({ code: 'NO_SUCH_ROLE_NOW' });
});

test('of one that says nothing: the session that holds its lock', async () => {
  expect(await found('zkfc1', { id: 'nn1', session: '0xffffffffffffffff' })).toBe(-1n);
  await expect(found('zkfc1', { id: 'nn2', session: '0x1' })).rejects.toMatchObject({ code: 'UNSUPPORTED' });
  await expect(found('zkfc1')).rejects.toMatchObject({ code: 'UNSUPPORTED' });
});

test('who has none', async () => {
  for (const id of ['nn1', 'jn1', 'zk1']) await expect(found(id)).rejects.toMatchObject({ code: 'UNSUPPORTED' });
});
