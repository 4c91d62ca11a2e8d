/** A damaged lab.json is reported with its field and a remedy. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openLab } from '../../src/cluster/lab.js';
import { stateDir } from '../../src/cluster/state/state-dir.js';
import { labOnDisk } from './host-conf/fixture.js';

test.each([
  ['hosts[0].roles is missing', (plan) => delete plan.hosts[0].roles],
  ['hosts[1] is not an object', (plan) => plan.hosts.splice(1, 1, null)],
  ['hosts[2].roles[0].ports is not a list', (plan) => Object.assign(plan.hosts[2].roles[0], { ports: 2181 })],
  ['hosts[0].roles[1].kind is not one of', (plan) => Object.assign(plan.hosts[0].roles[1], { kind: 'yarn' })],
  ['source is missing', (plan) => delete plan.source],
  ['profile is not one of production, fast', (plan) => Object.assign(plan, { profile: 'quick' })],
  ['compose.files is missing', (plan) => Object.assign(plan, { compose: { name: 'project' } })],
  ['selection.path is missing', (plan) => Object.assign(plan, { selection: {} })],
])('%s', async (message, damage) => {
  const { dir } = (await labOnDisk()).lab;
  const { labFile } = stateDir(dir);
  const plan = JSON.parse(readFileSync(labFile, 'utf8'));
  damage(plan);
  writeFileSync(labFile, JSON.stringify(plan));
  expect(() => openLab({ dir, name: undefined })).toThrow(
    expect.objectContaining({ code: 'BAD_LAB', message: expect.stringContaining(`${labFile}: ${message}`) }),
  );
});
