/** `explain` on excerpts of each bug's proof runs, which record-logs.mjs stores, and on the recorded incidents. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { explain } from '../../src/api/explain.js';
import { knownBugs } from '../../src/bugs/catalogue.js';
import { recordings } from '../explain/diagnosis/recorded.js';
import { isExtended } from '../extent.js';
import { logsIn, nameOf, namesOf, withoutVersions, wrongNames } from './named.mjs';

const ROOT = join(import.meta.dirname, 'logs');
const NOISE = '2026-01-01 00:00:00,000 INFO a.Unrelated: nothing of interest\n'.repeat(5000);

const bugs = knownBugs().filter(({ signature }) => signature.length > 0);

test('there are excerpts of exactly the bugs that have a signature', () => {
  expect(readdirSync(ROOT).sort()).toEqual(bugs.map(({ id }) => id).sort());
});

describe.each(bugs)('$id', (bug) => {
  const { id, proof, workaround, signature } = bug;
  const logsOf = (kind: string) => logsIn(join(ROOT, id, kind));

  test('is identified on the affected release, and resembled without a version', async () => {
    expect(await wrongNames(explain, logsOf('affected'), bug, 'affected')).toEqual([]);
  });

  test('is identified in large files', async () => {
    const large = logsOf('affected').map(({ name, text }) => ({ name, text: NOISE + text }));
    expect(namesOf(await explain(large))).toEqual([nameOf(bug)]);
  });

  test('keeps its name and advice in a redacted report', async () => {
    const bugsIn = async (redact: boolean) =>
      (await explain(logsOf('affected'), { redact })).problems
        .filter(({ knownBug }) => knownBug)
        .map(({ knownBug, summary, remedies }) => ({ knownBug, remedies, isNamed: summary.includes(id) }));
    expect(await bugsIn(true)).toEqual(await bugsIn(false));
  });

  test('is reported with the cost of its workaround', async () => {
    const { problems } = await explain(logsOf('affected'), { redact: true });
    expect(problems.find(({ knownBug }) => knownBug)?.knownBug?.workaroundCost).toEqual(workaround?.cost ?? null);
  });

  test('has a signature of one kind of daemon, which ends with the failure', () => {
    expect(new Set(signature.map(({ by }) => by)).size).toBe(1);
    expect(signature.at(-1)?.optional).toBeUndefined();
  });

  for (const kind of [...(proof.fixed ? ['fixed'] : []), ...(workaround ? ['workaround'] : [])])
    test(`is not wrongly named in the ${kind} run`, async () => {
      expect(await wrongNames(explain, logsOf(kind), bug, kind)).toEqual([]);
    });
});

/** In this recording, the standby aborts because the name of a JournalNode does not resolve. It has no version. */
const WITH_BUG: Readonly<Record<string, readonly string[]>> = { 'name-resolution': ['resembles HDFS-4957'] };

test.each(recordings)('the recorded incident $name shows no bug that did not occur', async ({ name, files }) => {
  // A version can only rule a bug out.
  for (const logs of [withoutVersions(files), ...(isExtended ? [files] : [])])
    expect(namesOf(await explain(logs))).toEqual(WITH_BUG[name] ?? []);
});
