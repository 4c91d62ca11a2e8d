/** What the NameNode's page takes from the configuration. */
import { expect, test } from 'vitest';
import { pageAnswer } from '../../../src/namenode/web/page/page.js';
import { inSimulatedCluster } from '../../arena/sim-session.js';
import { directoryWith } from '../../predict/files.js';

test('the page links to the address of the other NameNode, and has the static user', () =>
  inSimulatedCluster(
    async ({ arena }) => {
      const { body: page } = await pageAnswer(arena.client('client'), arena.lab.roles.get('nn1').config);
      expect(JSON.parse(/id="about">(.*?)</.exec(page)[1])).toMatchObject({
        staticUser: 'alice',
        others: [{ id: 'nn2', url: `http://${arena.world.machine('m2').address}:9870/` }],
      });
    },
    directoryWith({ hadoop: { 'hadoop.http.staticuser.user': 'alice' } }),
  ));
