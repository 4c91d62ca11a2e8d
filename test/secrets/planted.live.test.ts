/** No command, route or written file shows a secret that was planted in the user's input. */
import { expect, test } from 'vitest';
import { isExtended } from '../extent.js';
import * as lines from './lines.js';
import { searchRoutes, user } from './user.js';

/** With three seeds, each input has had a secret of each alphabet. */
const SEEDS = isExtended ? [1, 2, 3] : [1];

test.for(SEEDS)('commands without a lab show no planted secret, seed %i', async (seed) => {
  const me = user(seed);
  await me.ready;
  const printed = await me.run(lines.WITHOUT_LAB);
  await me.run(lines.OF_REFUSED_FILES, { mayFail: true });
  me.searchFiles();
  expect(me.leaks).toEqual([]);
  expect(printed).toContain(`${me.here}/bin/fence $target_host -P<redacted> <redacted>`);
});

test.for(SEEDS)('a lab, its routes and its reports show no planted secret, seed %i', async (seed) => {
  const me = user(seed);
  await me.ready;
  await me.run(lines.START);
  const pages = await searchRoutes(me);
  const printed = await me.run(lines.WITH_LAB);
  const verdicts = await me.run(lines.VERDICTS, { mayFail: true });
  await me.run([...lines.otherLines(), 'halab down'], { mayFail: true });
  me.searchFiles();
  expect(me.leaks).toEqual([]);
  expect(pages).toContain('"key":"dfs.ha.namenodes.hdfs-cluster","value":"nn1,nn2"');
  expect(printed).toMatch(/powering off m\d -P<redacted> <redacted>, logged in as <redacted>/);
  expect(verdicts).not.toContain('disagree');
});

test.for(SEEDS)('a Compose project and a private lab show no planted secret, seed %i', async (seed) => {
  const me = user(seed);
  await me.ready;
  await me.run(lines.WITH_OTHER_LABS);
  const refused = ['bad-env-file', 'bad-acl', 'unclosed-fence'];
  for (const lab of refused)
    await me.run([`halab up refused/${lab} --profile fast --scripts run --timeout 200; halab down`], {
      mayFail: true,
      lab,
    });
  me.searchFiles();
  expect(me.leaks).toEqual([]);
});
