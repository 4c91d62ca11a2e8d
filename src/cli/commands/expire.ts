/** `halab expire TARGET…`: ends the ZooKeeper session of a ZKFC, as the ensemble does when it hears no more of it. */
import { openLiveArena } from '../../arena/live.js';
import { mappedRoles } from '../../base/cluster-map.js';
import { openLab } from '../../cluster/lab.js';
import { resolveTargets } from '../../cluster/targets.js';
import { placeOf } from '../../cluster/state/state-dir.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { print, printJson } from '../../tools/shared/terminal.js';

export async function expire(targets: readonly string[], options: PlaceOptions & { json?: boolean }): Promise<void> {
  const lab = openLab(placeOf(options));
  const roles = await resolveTargets(lab, targets);
  for (const { id, nameservices: [nameservice = lab.plan.nameservice] = [] } of roles) {
    const arena = await openLiveArena(lab, nameservice);
    try {
      await arena.expireSession(mappedRoles(arena.map).find((role) => role.id === id)!);
    } finally {
      await arena.close();
    }
    if (options.json !== true) print(`${id}: its ZooKeeper session is over`);
  }
  if (options.json === true) printJson({ name: lab.plan.name, action: 'expire', roles: roles.map(({ id }) => id) });
}
