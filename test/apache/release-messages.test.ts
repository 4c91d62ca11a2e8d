/** Every log pattern whose words are in the classes of Hadoop 3.3.6 or ZooKeeper 3.8.4 also fits the later releases. */
import { expect, test } from 'vitest';
import { ENSEMBLE_MESSAGES } from '../../src/logs/messages/ensemble-members.js';
import type { Wordings } from '../../src/logs/messages/pattern.js';
import { PATTERNS } from '../../src/logs/messages/patterns.js';
import { ROUTINE_MESSAGES } from '../../src/logs/messages/routine.js';
import { MILESTONES } from '../../src/logs/problems/milestones.js';
import { KNOWN_PROBLEMS } from '../../src/logs/problems/table.js';
import { contentsOf } from './release-contents.js';

const ROWS: readonly Wordings[] = [
  ...[PATTERNS, ROUTINE_MESSAGES, ENSEMBLE_MESSAGES, MILESTONES].flatMap((table) => Object.values(table)),
  ...KNOWN_PROBLEMS,
];

const withoutSpace = (text: string): string => text.replace(/\s/g, '');

/** Tests whether each literal part of a wording is in some constant of the release. */
function wordingsOf(product: string, version: string): (wording: string) => boolean {
  const constants = [...contentsOf(product, version).texts].map(withoutSpace).join('\n');
  return (wording) => wording.split(/\{\w+\}/).every((part) => constants.includes(withoutSpace(part)));
}

test.each([
  ['hadoop', '3.3.6', '3.4.3'],
  ['hadoop', '3.3.6', '3.5.0'],
  ['zookeeper', '3.8.4', '3.9.7'],
])('a pattern of %s %s that %s lacks has a wording that is new there', (product, base, later) => {
  const [isInBase, isInLater] = [wordingsOf(product, base), wordingsOf(product, later)];
  const rows = ROWS.filter(({ text }) => text.some(isInBase));
  expect(rows.length).toBeGreaterThan(30);
  const lost = rows
    .filter(({ text }) => !text.some((wording) => isInLater(wording) && !isInBase(wording)))
    .flatMap(({ text, details = [] }) => [...text, ...details])
    .filter((wording) => isInBase(wording) && !isInLater(wording));
  expect(lost).toEqual([]);
});
