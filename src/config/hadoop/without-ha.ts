/** What is said of a configuration with one NameNode, where a failover is asked for. */
import { LabError } from '../../base/errors.js';
import type { LoadedConfiguration } from './load.js';

const WHAT_HA_NEEDS =
  'HA needs dfs.nameservices, two NameNodes in dfs.ha.namenodes.<nameservice>, and dfs.namenode.shared.edits.dir: ' +
  'see configs/book';

export function withoutHa(): LabError {
  return new LabError('BAD_CONFIG', 'this configuration has only one NameNode, so it cannot fail over', {
    remedy: WHAT_HA_NEEDS,
  });
}

/** Of files whose every nameservice has one NameNode. */
export function whyNobodyTakesOver(conf: LoadedConfiguration): string {
  const named = conf.getList('dfs.nameservices');
  const pairs = [...conf.settings().keys()].filter(
    (key) => key.startsWith('dfs.ha.namenodes.') && conf.getList(key).length > 1,
  );
  const stray = pairs.find((key) => !named.includes(key.slice('dfs.ha.namenodes.'.length)));
  const why =
    stray === undefined
      ? WHAT_HA_NEEDS
      : `${conf.sourceOf(stray)}: ${stray} refers to a nameservice that is not in dfs.nameservices ` +
        `(${named.join(',')})`;
  return `failover is not possible: no nameservice has a second NameNode; ${why}`;
}
