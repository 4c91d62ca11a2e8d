/** The commands report what a live lab does differently from its files. */
import { expect, onTestFinished, test } from 'vitest';
import { LabFixture } from '../cluster/lab-fixture.js';
import { directoryWith } from '../predict/files.js';

test('up, check, kill-active and the API name an error that the lab hides', async () => {
  const fixture = new LabFixture();
  onTestFinished(() => fixture.end());
  const topology = directoryWith({
    hadoop: { 'dfs.ha.fencing.methods': 'shell(true)', 'dfs.ha.namenodes.ns1': 'nn2,nn1', 'dfs.replication': '1' },
    zoo: { 'server.1': null, 'server.2': null, 'server.3': null },
  });
  const lab = await fixture.start({ topology, profile: 'fast' });
  expect(lab.env.HALAB_ACTIVE).toBe('nn2');
  const notRehearsed = [{ id: 'servers-stand-alone' }];
  expect(await lab.check()).toMatchObject({ notRehearsed });
  for (const words of [['up'], ['check', '--wait', '60'], ['kill-active']]) {
    const { code, out } = await fixture.halab(...words);
    expect([code, out.match(/^Not rehearsed.*standalone servers/gm)?.length], out).toEqual([0, 1]);
    expect(JSON.parse((await fixture.halab(...words, '--json')).out)).toMatchObject({ notRehearsed });
  }
});
