/** The stored Compose projects and answers of shell-labs.mjs mean what they meant to their release. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'vitest';
import { filesOf, releasesWith, root } from './releases.js';
import { COMPOSE_LABS, withStandIns } from './shell-labs.mjs';
import { runLine } from './run-line.mjs';

function labOf(release, archive, { expect, onTestFinished }) {
  const { dir, expected } = filesOf(release, archive);
  onTestFinished(() => runLine(root, dir, 'halab down --dir lab'));
  const must = async (line) => {
    const { code, out, err } = await runLine(root, dir, line);
    expect(code, `${line}\n${err}`).toBe(0);
    return out;
  };
  return { dir, expected, must };
}

describe.each(Object.keys(COMPOSE_LABS))('the %s lab', (archive) => {
  test.for(releasesWith(archive))(
    'of release $name keeps its services, settings and data',
    async (release, context) => {
      const { expect } = context;
      const { dir, expected, must } = labOf(release, archive, context);
      for (const [line, out] of Object.entries(expected.queries)) expect(await must(line), line).toBe(out);
      // The first `up` uses the stored project, and the second reads its files again.
      for (const path of ['', 'project']) {
        const { compose } = JSON.parse(await must(`halab up ${path} --timeout 240 --dir lab --json`));
        expect(compose).toMatchObject(expected.compose);
        for (const [line, text] of Object.entries(expected.reads)) expect(await must(line)).toContain(text);
      }
      await must('halab down --wipe --dir lab');
      expect([existsSync(join(dir, 'lab')), existsSync(join(dir, 'project/compose.yaml'))]).toEqual([false, true]);
    },
  );
});

test.for(releasesWith('consents'))('the answers of release $name cover the same commands', async (release, context) => {
  const { dir, expected, must } = labOf(release, 'consents', context);
  await must(withStandIns([...expected.allowed, ...expected.others].join('; ')));
  context.expect(readFileSync(join(dir, 'ran'), 'utf8').trim().split('\n')).toEqual(expected.allowed);
});
