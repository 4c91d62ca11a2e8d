/** What may be shown of a Hadoop key, a ZooKeeper key or a system property. */
import { shownFencingMethods } from './fencing.js';
import { shownValue } from './value.js';

/** `value`, with what could be a secret replaced. `standard` is the key's default, if it has one. */
export const shownSetting = (key: string, value: string, standard?: string): string =>
  /^dfs\.ha\.fencing\.methods(\.|$)/.test(key) ? shownFencingMethods(value) : shownValue(key, value, standard);
