/** A lab directory that an earlier release left behind starts with its data, and can be wiped. */
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'vitest';
import { filesOf, releases, root, sampledReleases } from './releases.js';
import { runLine } from './run-line.mjs';

/** Returns the unpacked lab, without its recordings, which a wipe keeps. */
function labOf(release, { expect, onTestFinished }) {
  const { dir, expected } = filesOf(release);
  rmSync(join(dir, 'lab/runs'), { recursive: true, force: true });
  onTestFinished(() => runLine(root, dir, 'halab down --dir lab'));
  const must = async (line) => {
    const { code, out, err } = await runLine(root, dir, line);
    expect(code, `${line}\n${err}`).toBe(0);
    return out;
  };
  const wipe = async () => {
    expect(JSON.parse(await must('halab down --wipe --dir lab --json'))).toMatchObject({ wiped: true });
    const lab = join(dir, 'lab');
    expect(existsSync(lab) && readdirSync(lab, { recursive: true })).toBe(false);
    expect(existsSync(join(dir, 'configs/book/zoo.cfg'))).toBe(true);
  };
  return { reads: Object.entries(expected.reads), must, wipe };
}

describe.each(releases)('a lab of release $name', (release) => {
  test('starts with its data, and is wiped completely', async (context) => {
    const { reads, must, wipe } = labOf(release, context);
    await must('halab up --dir lab --timeout 240');
    context.expect(reads.length).toBeGreaterThanOrEqual(2);
    for (const [line, text] of reads) context.expect(await must(line)).toContain(text);
    if (sampledReleases.includes(release)) await must('halab kill-active --dir lab && rm -r lab/runs');
    await wipe();
  });

  test('is wiped completely without being started', async (context) => {
    await labOf(release, context).wipe();
  });
});
