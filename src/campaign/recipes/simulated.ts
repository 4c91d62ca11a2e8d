/** A play in virtual time: an ensemble of three servers and as many clients as wanted, in one thread. */
import { SimCluster } from '../../arena/sim-cluster.js';
import { createWorld } from '../../host/sim/index.js';
import type { RecipeSession } from '../../zookeeper/recipes/recipe-session.js';
import { addMachines } from '../machines.js';
import { addEnsemble, CONNECT_STRING } from '../zk-scenario.js';
import { joinPlays } from './company.js';
import { nameOf, SETTLE_MS } from './play.js';
import type { Said } from './play.js';
import type { PlayName } from './plays.js';
import { shownOf } from './shown.js';
import type { Shown } from './shown.js';

/** An ensemble comes up in less. */
const UP_MS = 1000;

export async function playSimulated(
  recipe: PlayName,
  { clients, seed, forMs }: { readonly clients: number; readonly seed: number; readonly forMs: number },
): Promise<Shown> {
  const world = createWorld({ seed });
  const cluster = new SimCluster(world);
  addMachines({ world });
  for (const server of addEnsemble({ cluster }, {})) cluster.start(server);
  await world.run({ untilMs: UP_MS });
  const said: Said[] = [];
  const sessions: RecipeSession[] = [];
  let working = true;
  for (let index = 0; index < clients; index++) {
    const client = nameOf(index);
    world.addMachine(client, `127.1.${index >> 8}.${index & 255}`);
    world.machine(client).launch(client, (host) => {
      const session = joinPlays(host, {
        connectString: CONNECT_STRING,
        sessionTimeoutMs: 10_000,
        plays: [recipe],
        index,
        clients,
        working: () => working,
        say: (_play, what, about) => said.push({ atMs: world.nowMs, client, what, ...about }),
      });
      sessions.push(session);
    });
  }
  await world.run({ untilMs: UP_MS + forMs });
  working = false;
  await world.run({ untilMs: UP_MS + forMs + SETTLE_MS });
  return shownOf(
    recipe,
    said,
    sessions.map(({ counts }) => counts),
    { clients, seed },
  );
}
