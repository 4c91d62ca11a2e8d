/** Completes ../wrong-side.live.test.ts for the two runbooks that need another host or another release. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { allCommands } from '../../../src/runbook/runbook.js';
import { asideIn } from '../printed.js';
import { PROCEDURES } from '../scripts.js';
import { withoutGuards } from '../without-guards.js';
import { StubCluster } from './stub-cluster.js';

test('these are the runbooks that replace storage', () => {
  const replaces = ({ setsAside }) => setsAside !== undefined && setsAside.name !== 'kept-for-rollback';
  expect(PROCEDURES.flatMap((each) => (allCommands(each).some(replaces) ? each.id : [])).sort()).toEqual([
    ...['move-journalnode', 'rebuild-standby', 'repair-corrupt-segment', 'repair-edits-gap', 'replace-journal-disk'],
    ...['restore-formatted-journal', 'restore-formatted-namenode', 'resync-zookeeper', 'roll-back-upgrade'],
  ]);
});

test.each([
  ['move-journalnode', 'JN_HOST=m3 NEW_HOST=m2', 'm2/journal/ns1/current'],
  ['roll-back-upgrade', 'OLD_VERSION=3.3.6', 'm2/name2/current'],
])('the steps with which %s replaces storage keep it', (id, choices, directory) => {
  const mutant = withoutGuards(id);
  const repair = mutant.repair.filter((step) => /incoming|newest-journal/.test(JSON.stringify(step.commands ?? [])));
  const cluster = new StubCluster({ ...mutant, backup: [], repair });
  cluster.write(`${directory}/edits_1-9`, 'precious');
  const { code, out } = cluster.follow('m1', choices);
  expect([code, cluster.has(`${directory}/edits_1-9`)], out).toEqual([0, false]);
  const [, kept] = asideIn(out).find(([, path]) => path.includes(directory));
  expect(readFileSync(`${kept}/edits_1-9`, 'utf8')).toBe('precious');
});
