/** Conditions of a cluster's layout: how many of each daemon there are, on which hosts, and where their data is. */
import { citeRunbook } from '../base/runbooks.js';
import type { ConditionTable } from './condition.js';
import { DIRECTORIES, RPC_ADDRESS, SHARED_EDITS, ZOOKEEPER_QUORUM } from './keys.js';

const NEW_JOURNALNODE = 'A new JournalNode does not count towards the quorum until it has a copy of the journal.';

export const PLACEMENT = {
  'zookeeper-without-redundancy': {
    name: 'ZooKeeper quorum that depends on one host',
    consequence:
      'One failure loses the quorum, so no ZKFC can take the lock. If the same host runs the active NameNode, HDFS ' +
      'stays down.',
    remedies: ['Run three servers on three hosts. Add one at a time, so that empty servers never form a majority.'],
    keys: ['server.N'],
    variants: {
      'shared-host': { remedies: ['Run each ZooKeeper server on a separate host.'] },
      'weights': {
        remedies: ['Choose groups and weights with which the servers on the other hosts are a quorum.'],
        keys: ['group.N', 'weight.N'],
      },
    },
  },
  'journal-without-redundancy': {
    name: 'JournalNode quorum that depends on one host',
    consequence: 'One failure loses the quorum. The active aborts, and no NameNode can become active until it is back.',
    remedies: ['Run three JournalNodes on three hosts.', NEW_JOURNALNODE],
    keys: [SHARED_EDITS],
    variants: {
      'shared-host': { remedies: ['Run each JournalNode on a separate host.', citeRunbook('move-journalnode')] },
    },
  },
  'even-quorum': {
    name: 'Even number of voters',
    consequence: 'Every write waits for one more acknowledgement, and no additional failure is tolerated.',
    remedies: ['Run {fewer} or {more} servers, or make one an observer.'],
    keys: ['server.N'],
    variants: { journal: { remedies: ['Run {fewer} or {more} JournalNodes.', NEW_JOURNALNODE], keys: [SHARED_EDITS] } },
  },
  'namenodes-share-host': {
    name: 'NameNodes on one host',
    consequence: 'If this host fails, both NameNodes are lost.',
    remedies: ['Run each NameNode on a separate host.'],
    keys: [RPC_ADDRESS],
  },
  'namenode-with-zookeeper': {
    name: 'NameNode beside a ZooKeeper server',
    consequence:
      'Followers wait syncLimit ticks for an unresponsive leader, and the new leader resets every session timer. ' +
      "The failed ZKFC's session expires only after that.",
    remedies: ['Run ZooKeeper on separate hosts, or lower syncLimit.'],
    keys: ['syncLimit'],
  },
  'journal-shared': {
    name: 'Journal of two nameservices',
    consequence:
      'If both use this journal on the same JournalNodes, formatting the second is refused or erases the first.',
    remedies: [
      'Before {nameservice} is formatted, end its address with /{nameservice}. Renaming a journal in use leaves its ' +
        'edits behind.',
    ],
    keys: [SHARED_EDITS],
  },
  'zookeeper-list-differs': {
    name: 'ZKFCs that cannot use every ZooKeeper server',
    consequence: 'If the servers that they can use fail, the ZKFCs have no session although ZooKeeper is available.',
    remedies: [`List the host and clientPort of every server in ${ZOOKEEPER_QUORUM}, as zoo.cfg has them.`],
    keys: [ZOOKEEPER_QUORUM, 'clientPort'],
    variants: {
      tls: {
        remedies: [`List each server's secureClientPort in ${ZOOKEEPER_QUORUM}, or enable client.portUnification.`],
        keys: [ZOOKEEPER_QUORUM, 'secureClientPort'],
      },
    },
  },
  'zookeeper-standalone': {
    name: 'ZooKeeper servers without an ensemble',
    consequence:
      'A ZKFC exits if it reaches a server on which the election was not formatted. If all were, each ZKFC can win ' +
      'the election on a different server.',
    remedies: [
      "Add a line server.N=host:2888:3888 for each server to every zoo.cfg, and write each server's N to its " +
        'dataDir/myid.',
    ],
    keys: ['server.N'],
  },
  'data-in-tmp': {
    name: 'Data in a temporary directory',
    consequence:
      'A reboot empties /tmp, and many systems delete files there after ten days. The NameNode then reports that it ' +
      '"is not formatted", DataNodes restart empty, and ZooKeeper loses its record of the active NameNode.',
    remedies: ['Stop each daemon, copy its data to a persistent disk, and configure that directory before it starts.'],
    keys: [...DIRECTORIES, 'dataDir'],
  },
  'under-replicated': {
    name: 'Fewer DataNodes than replicas',
    consequence: 'Reports and alerts always list every block, which hides the blocks that are really at risk.',
    remedies: ['Add DataNodes until there are {count}, unless the workers file is incomplete.'],
    keys: ['dfs.replication'],
  },
} as const satisfies ConditionTable;
