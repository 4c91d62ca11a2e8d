/** A lab's directory with event files that a test writes, and no processes. */
import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { narrowed } from '../../src/base/event-json.js';
import { readLabOutages } from '../../src/dashboard/sources/lab-outages.js';
import { outageRecords } from '../../src/report/outages.js';
import * as the from '../account/sequences.js';

export function labFiles(plan = the.mapOf()) {
  const dir = mkdtempSync(join(tmpdir(), 'halab-outages-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  mkdirSync(join(dir, 'events'));
  const lab = { dir, plan };
  const fileOf = (role) => join(dir, 'events', `${role}.ndjson`);
  const write = (...entries) => {
    for (const [role, own] of Map.groupBy(entries.flat(Infinity), (entry) => entry.role)) {
      const lines = own.map(({ event, wallMs }) => `${JSON.stringify({ wallMs, role, ...event }, narrowed)}\n`);
      appendFileSync(fileOf(role), lines.join(''));
    }
  };
  const listed = async () =>
    outageRecords(await readLabOutages(lab, [])).map((it) => `${it.startMs} ${it.to} ${it.cause}`);
  return { lab, fileOf, write, listed };
}
