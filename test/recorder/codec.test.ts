import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { entryKey, entryOf, entryValue } from '../../src/recorder/codec.js';
import type { Entry } from '../../src/recorder/entry.js';

describe('keys', () => {
  test('are in the order of time, then of telling, fractions and all', async () => {
    const place = fc.record({ wallMs: fc.double({ min: 0, max: 4e12, noNaN: true }), sequence: fc.nat(1e6) });
    await fc.assert(
      fc.property(place, place, (a, b) => {
        const wanted = a.wallMs - b.wallMs || a.sequence - b.sequence;
        expect(Math.sign(entryKey(a.wallMs, a.sequence).compare(entryKey(b.wallMs, b.sequence)))).toBe(
          Math.sign(wanted),
        );
      }),
    );
  });
});

describe('values', () => {
  test('64 bits come back whole, and only in events', () => {
    const entries: Entry[] = [
      { kind: 'event', wallMs: 1, role: 'zk1', event: { type: 'SessionExpired', session: 0x2000_0000_a3f0_001n } },
      {
        kind: 'operation',
        wallMs: 2.5,
        role: 'client-1',
        operation: { operation: 'mkdirs', path: '12', tookMs: 1, outcome: 'failed', retries: 2, error: '34' },
      },
      { kind: 'state', wallMs: 3, role: 'nn1', state: 'ACTIVE', detail: '77' },
    ];
    for (const entry of entries) expect(entryOf(entryValue(entry))).toEqual(entry);
  });

  test('anything else is refused', () => {
    for (const text of ['', '{', '[]', '7', 'null', '{"kind":"event"}'])
      expect(() => entryOf(Buffer.from(text)), text).toThrow(/not an entry/);
  });
});
