/** The playground links that a release wrote open with the same settings, cluster and actions. */
import { describe, expect, test } from 'vitest';
import { pictureOf } from '../../src/dashboard/sim/picture.js';
import { prepare } from '../../src/dashboard/sim/program.js';
import { SimSource } from '../../src/dashboard/sim/source.js';
import { clusterTexts } from '../../src/learn/page/page.js';
import { type PlaygroundScene, sceneOf } from '../../src/learn/page/scene-link.js';
import { draftedOf } from '../../src/learn/page/worker/cluster.js';
import { releases } from './releases.js';

interface RecordedLink {
  readonly fragment: string;
  readonly scene: PlaygroundScene;
  readonly roles: readonly string[];
}

const withLinks = releases.filter(({ links = {} }) => Object.keys(links).length > 0);

test('links without a version and links of version 2 are recorded', () => {
  const fragments = withLinks.flatMap(({ links }) => Object.values<RecordedLink>(links).map((link) => link.fragment));
  expect(fragments).toEqual(expect.arrayContaining(['#playground?seed=1', '#playground?version=2&seed=1']));
});

describe.each(withLinks)('links of release $name', ({ links }) => {
  test.each(Object.entries<RecordedLink>(links))('%s', async (_name, { fragment, scene, roles }) => {
    const { settings, isWriting, actions, atMs } = sceneOf(fragment);
    expect(settings).toMatchObject(scene.settings);
    expect(isWriting).toBe(scene.isWriting === true);
    expect({ actions, atMs }).toEqual({ actions: scene.actions, atMs: scene.atMs });
    // A line that the parser refuses is a query too.
    for (const { command } of actions)
      expect(prepare(command).isQuery, command.join(' ')).toBe(command[0] === 'status');
    const { hosts } = draftedOf(settings, await clusterTexts()).draft;
    expect(hosts.flatMap((host) => host.roles.map(({ id }) => `${id} on ${host.name}`))).toEqual(roles);
  });
});

// A run is too slow to repeat for every release.
test.for([withLinks[0], withLinks.at(-1)])(
  'the failover of release $name plays',
  async ({ links }, { onTestFinished }) => {
    const { settings, actions, atMs = 0 } = sceneOf(links.failover.fragment);
    const drafted = draftedOf(settings, await clusterTexts());
    const source = await SimSource.open({ drafted, seed: settings.seed, actions, paused: true });
    onTestFinished(() => source.stop());
    expect(pictureOf(source).lock?.zkfc).toBe('zkfc1');
    await source.seek(atMs);
    expect(pictureOf(source).lock?.zkfc).toBe('zkfc2');
  },
);
