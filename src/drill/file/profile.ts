/** Completes a drill's profile from the files of its topology, which the parser cannot read. */
import { orElse } from '../../base/or-else.js';
import { replacedKeys } from '../../base/replaced-keys.js';
import { topologyPathOf } from '../../cluster/cluster-files.js';
import { replacedByProfile } from '../../cluster/replaced-by-profile.js';
import type { Profile } from '../../config/profile.js';
import { locateTopology, readTopology } from '../../config/topology.js';
import { isBundledCluster, type Drill } from './drill.js';

/** Call it again after changing a drill's topology, profile or overrides. */
export function withProfileInForce({ replacedByProfile: _earlier, ...drill }: Drill): Drill {
  if (isBundledCluster(drill.topology)) return drill;
  const topology = topologyPathOf(drill);
  const profile = drill.namesProfile ? drill.profile : declaredProfile(topology);
  const { hadoop, zoo } = drill.overrides;
  const overridden = [...hadoop, ...zoo].map(([key]) => key);
  return { ...drill, profile, ...replacedKeys(replacedByProfile(profile, { topology, overridden })) };
}

/** A topology that cannot be read is reported when the drill runs. */
function declaredProfile(path: string): Profile {
  return orElse(() => {
    const located = locateTopology(path);
    return located.kind === 'file' ? readTopology(located.file).profile : 'production';
  }, 'production');
}
