/** What a cluster that has already run needs, besides a restart, when the effective value of a key changes. */
import { citeRunbook } from '../base/runbooks.js';
import { AUTOMATIC, DIRECTORIES } from './keys.js';

const HAS_RUN = 'If the cluster has run with these files';

const STEPS: readonly { readonly keys: readonly string[]; readonly step: string }[] = [
  // The election's breadcrumb records the address of the last active.
  {
    keys: ['dfs.namenode.rpc-address', 'dfs.namenode.servicerpc-address'],
    step: citeRunbook('change-rpc-address', HAS_RUN),
  },
  { keys: ['ha.zookeeper.parent-znode', 'ha.zookeeper.acl'], step: citeRunbook('reset-election', HAS_RUN) },
  { keys: [AUTOMATIC], step: citeRunbook('enable-automatic-failover', 'If the cluster has run with manual failover') },
  {
    keys: [...DIRECTORIES, 'dfs.namenode.edits.dir', 'hadoop.tmp.dir', 'dataDir', 'dataLogDir'],
    step:
      `${HAS_RUN}, its data is in the directory that has applied so far. Stop each daemon, and copy its data to ` +
      'the new directory before it starts.',
  },
];

/** `name` is a key without the suffix of a nameservice or NameNode. */
export const stepsToChange = (name: string): readonly string[] =>
  STEPS.filter(({ keys }) => keys.includes(name)).map(({ step }) => step);
