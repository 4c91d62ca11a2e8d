/** The lesson files that a release bundled still pass `halab learn check`, which plays them. */
import { expect, test } from 'vitest';
import { filesOf, root, sampledReleases, since } from './releases.js';
import { runLine } from './run-line.mjs';

test.each(sampledReleases.filter(since('0.3.0')))('lessons of release $name', async (release) => {
  const { dir, expected } = filesOf(release);
  const { out } = await runLine(root, dir, 'halab learn check lessons/*.yaml --json');
  const outcomes = (lessons) => lessons.map(({ id, ok, problems }) => ({ id, ok, problems }));
  expect(outcomes(JSON.parse(out))).toEqual(outcomes(expected.lessons));
});
