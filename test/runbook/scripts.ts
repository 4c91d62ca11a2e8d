/** Every procedure, with its script for a cluster of three hosts. */
import { RUNBOOK_IDS, readRunbook } from '../../src/runbook/file.js';
import { runbookScript } from '../../src/runbook/script/script.js';

export const PROCEDURES = [
  ...RUNBOOK_IDS.map((id) => readRunbook(id).runbook),
  readRunbook('rolling-upgrade', { downgrade: true }).runbook,
];

const HOSTS = ['m1', 'm2', 'm3'];

export const scriptOf = (runbook, values = {}) =>
  runbookScript(runbook, {
    values: {
      NAMESERVICE: 'ns1',
      NAMENODE_IDS: 'nn1,nn2',
      SHARED_EDITS: 'qjournal://m1;m2;m3/ns1',
      DATANODE_HOSTS: HOSTS.join(),
      ZK_QUORUM: HOSTS.join(),
      ...values,
    },
    nameNodeHosts: HOSTS.slice(0, 2),
    journalNodeHosts: HOSTS,
    zooKeeperHosts: HOSTS,
  });
