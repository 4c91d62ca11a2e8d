/** Finds the values of the user's files that a profile replaces. */
import { orElse } from '../base/or-else.js';
import { currentName } from '../config/hadoop/deprecated.js';
import { zooSource } from '../config/manifests.js';
import { OVERLAYS, type Profile } from '../config/profile.js';
import { parseJavaProperties } from '../config/properties.js';
import { sitesOf } from '../config/repository/selection.js';
import { readZooText } from '../config/zoo.js';
import { bundledPath, originOf } from './plan/bundled.js';
import { chosenProfile, type Plan } from './plan/plan.js';
import { selectFiles, selectionOf, type Selected } from './plan/select-files.js';

interface Origin {
  readonly topology: string;
  readonly selected?: Selected | undefined;
  /** Keys that `--set` or a drill overrides, so that the profile has no effect on them. */
  readonly overridden?: readonly string[];
}

type Values = ReadonlyMap<string, string | undefined>;

/** The keys, in the profile's order. Files that cannot be read have none, because running them reports the error. */
export function replacedByProfile(profile: Profile, origin: Origin): readonly string[] {
  const { hadoop, zoo } = OVERLAYS[profile];
  const overlay = Object.entries({ ...hadoop, ...zoo });
  if (overlay.length === 0) return [];
  const files = orElse(() => userValues(origin), []);
  const overridden = origin.overridden?.map(currentName) ?? [];
  return overlay
    .filter(([key, value]) => !overridden.includes(key) && files.some((file) => (file.get(key) ?? value) !== value))
    .map(([key]) => key);
}

export function replacedInLab(plan: Plan): readonly string[] {
  // A copy of the default cluster has only the lab's own values.
  if (plan.byHand || (plan.shape !== undefined && plan.shape.topology === undefined)) return [];
  const overridden = Object.keys({ ...plan.shape?.config, ...plan.shape?.zoo });
  return replacedByProfile(chosenProfile(plan), { topology: originOf(plan), selected: selectionOf(plan), overridden });
}

/** The values of each copy of the site files and of each zoo.cfg, apart from the bundled ones. */
function userValues({ topology, selected }: Origin): readonly Values[] {
  const { sites, zoo } = selectFiles(topology, selected);
  const isUsers = (path: string): boolean => bundledPath(path) === undefined;
  const ofSites = sites
    .filter(({ dir }) => isUsers(dir))
    .map(sitesOf)
    .map(({ core, hdfs }) => new Map([...core, ...hdfs].map(({ name, value }) => [currentName(name), value?.trim()])));
  const ofZoo = [zoo.shared ?? [], Object.values(zoo.byHost)]
    .flat()
    .filter(isUsers)
    .map((file) => parseJavaProperties(readZooText(file, zooSource(file)), file))
    .map((properties) => new Map(properties.map(({ key, value }) => [key, value.trim()])));
  return [...ofSites, ...ofZoo];
}
