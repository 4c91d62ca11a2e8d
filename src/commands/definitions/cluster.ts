/** What `check`, `dash` and `status` share for watching a real cluster. */
import { Option } from 'commander';
import { LabError } from '../../base/errors.js';

export const clusterOption = (source = "its configuration directory or a NameNode's web address"): Option =>
  new Option('--cluster <dir>', `Read a real cluster, given ${source} (read-only)`).conflicts([
    'name',
    'dir',
    'replay',
    'speed',
  ]);

const CLUSTER_FLAGS = { ns: '--ns', interval: '--interval', dryRun: '--dry-run', singlePoll: '--single-poll' };

/** Throws LabError `USAGE` for an option that needs `--cluster`. */
export function selectsCluster(options: object): boolean {
  if ('cluster' in options) return true;
  const [, flag] = Object.entries(CLUSTER_FLAGS).find(([name]) => name in options) ?? [];
  if (flag === undefined) return false;
  throw new LabError('USAGE', `${flag} applies only to a real cluster.`, { remedy: 'Add --cluster CONFDIR.' });
}
