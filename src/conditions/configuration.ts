/** Conditions of the configuration files themselves: settings that are refused, ignored, misread or inconsistent. */
import { citeRunbook } from '../base/runbooks.js';
import type { ConditionTable } from './condition.js';
import {
  AUTOMATIC,
  DIRECTORIES,
  JOURNAL_DIR,
  NAMENODE_IDS,
  RPC_ADDRESS,
  SHARED_EDITS,
  ZOOKEEPER_QUORUM,
} from './keys.js';

const HA_KEYS = ['dfs.nameservices', NAMENODE_IDS, RPC_ADDRESS];
const MOVE_COMMENT = 'Move the comment to its own line.';

export const CONFIGURATION = {
  'invalid-configuration': {
    name: 'Invalid configuration',
    consequence: 'A program that cannot use the setting does not start.',
    remedies: ['Correct the value in that file.'],
    keys: [],
    variants: {
      'xml': {
        remedies: [
          'Find the line with `xmllint --noout FILE`, or with `halab predict` on the configuration directory.',
        ],
      },
      'default-fs': {
        remedies: ['Set it in core-site.xml, and check that HADOOP_CONF_DIR names the directory of that file.'],
        keys: ['fs.defaultFS'],
      },
      'address': {
        remedies: [
          'Use host:port. Look for underscores in the host name, stray spaces, and commas between JournalNodes.',
        ],
      },
      'uri': {
        remedies: ['Write a local directory as file:///path, with three slashes.'],
        keys: [...DIRECTORIES, 'fs.defaultFS'],
      },
      'journal-directory': {
        remedies: ['Use a plain path such as /data/journal. Unlike the name directory, it is not a file: URI.'],
        keys: [JOURNAL_DIR],
      },
      'cache-fraction': {
        remedies: ["Write a fraction of the JournalNode's heap, such as 0.5."],
        keys: ['dfs.journalnode.edit-cache-size.fraction'],
      },
      'zkfc-tls': {
        remedies: ['Set the location and the password of both hadoop.zk.ssl.keystore and hadoop.zk.ssl.truststore.'],
        keys: ['dfs.ha.zkfc.client.ssl.enabled', 'hadoop.zk.ssl.enabled'],
      },
      'time-unit': {
        remedies: [
          "Correct the value. Hadoop 2 does not accept time units such as 30s, which Hadoop 3's defaults have.",
        ],
      },
    },
  },
  'ha-misconfigured': {
    name: 'Incomplete HA configuration',
    consequence: 'The daemon or command refuses to run as part of an HA nameservice.',
    remedies: [
      'On this host, run `hdfs getconf -confKey dfs.nameservices` and `hdfs getconf -nnRpcAddresses`. The ' +
        'nameservice must be spelled the same in dfs.nameservices, dfs.ha.namenodes.* and the address keys.',
    ],
    keys: HA_KEYS,
    variants: {
      'own-id': {
        remedies: [
          'Check that this is a NameNode host, and that `getent hosts` resolves its configured name to a local ' +
            "address. Otherwise set dfs.ha.namenode.id, in this host's files only.",
        ],
        keys: [...HA_KEYS, 'dfs.ha.namenode.id'],
      },
      'ambiguous-id': {
        remedies: [
          'Correct the addresses or /etc/hosts, or set dfs.ha.namenode.id and dfs.nameservice.id on this host only.',
        ],
        keys: ['dfs.ha.namenode.id', 'dfs.nameservice.id'],
      },
      'http-address': {
        remedies: ['Give every NameNode an HTTP address with a host name and a port.'],
        keys: ['dfs.namenode.http-address.NAMESERVICE.ID'],
      },
      'shared-edits': {
        remedies: [
          'For JournalNodes, use the form qjournal://host1:8485;host2:8485;host3:8485/NAMESERVICE, with semicolons ' +
            'and no spaces.',
        ],
        keys: [SHARED_EDITS],
      },
      'zookeeper-quorum': {
        remedies: ["List the ZooKeeper servers' client addresses in core-site.xml, separated by commas."],
        keys: [ZOOKEEPER_QUORUM],
      },
    },
  },
  'config-drift': {
    name: 'Hosts with different settings',
    consequence: 'The daemons refuse each other, or do not act as one cluster.',
    remedies: [
      'If the hosts belong to one cluster, use the same value on all. `hdfs getconf -confKey KEY` prints it.',
      citeRunbook('rolling-restart', "Once Hadoop's files agree"),
    ],
    keys: [],
    variants: {
      'automatic-failover': {
        remedies: [`Use the same value of ${AUTOMATIC} on every host.`, citeRunbook('enable-automatic-failover')],
        keys: [AUTOMATIC],
      },
      'ensemble': { remedies: ['Use the same server.N lines on all servers.'], keys: ['server.N'] },
    },
  },
  'running-settings-differ': {
    name: 'NameNodes that run with different settings',
    consequence: 'HDFS behaves differently after the next failover or restart.',
    remedies: [
      'A daemon keeps the settings with which it started. On its host, ' +
        '`hdfs getconf -confKey KEY` prints the next value.',
      citeRunbook('rolling-restart', 'Once the files agree, and unless an address has changed'),
    ],
    keys: [],
  },
  'host-specific-files': {
    name: 'Files for one NameNode only',
    consequence: "If they are copied to another host, its NameNode and ZKFC assume this NameNode's id.",
    remedies: ['Remove dfs.ha.namenode.id, unless this NameNode cannot determine its id from its rpc-address.'],
    keys: ['dfs.ha.namenode.id'],
  },
  'setting-ignored': {
    name: 'Ignored setting',
    consequence: 'The setting is silently ignored, so the intended key keeps its value.',
    remedies: ['Correct its name, or remove it. src/KEYS.md lists the keys.'],
    keys: [],
    variants: {
      'misspelt': { remedies: ['Write {meant}.'] },
      'suffix': { remedies: ['Write {meant}, in the files of the hosts that it is meant for.'] },
      'unknown-id': { remedies: ['Remove it, or add {suffix} to dfs.nameservices.'] },
      'later-zookeeper': { remedies: ['If the servers run a later release, specify it with --zookeeper {version}.'] },
      'later-release': { remedies: ['If the cluster runs a later release, specify it with --hadoop {version}.'] },
    },
  },
  'unit-unsupported': {
    name: 'Unsupported time unit',
    consequence: 'A daemon that reads the key as a number fails with a NumberFormatException.',
    remedies: ['Write a number of seconds, without a unit.'],
    keys: [],
  },
  'setting-overridden': {
    name: 'Overridden setting',
    consequence: 'The value in the file is not the effective value.',
    remedies: ['Set the key once, in the file where it takes effect.'],
    keys: [],
    variants: {
      'suffix': { remedies: ['If {key} has the intended value, write that in {keys}.'] },
      'several-values': {
        remedies: [
          'Write one <value>. Put fencing methods on separate lines in it, and commas between the items of a list.',
        ],
      },
    },
  },
  'setting-misread': {
    name: 'Stray text in a setting',
    consequence: 'The daemon reads another key or value than the one that was meant.',
    remedies: ['Write the value on one line, without white space or invisible characters around it.'],
    keys: [],
    variants: {
      'fence-variable': {
        remedies: ['The variable is called {meant}. Every release also sets target_host and target_port.'],
      },
      'comment': { remedies: [MOVE_COMMENT] },
      'comment-in-directory': {
        remedies: [
          MOVE_COMMENT,
          'If a server has already run with this file, stop it first and move its data out of the directory whose ' +
            'name includes the comment.',
        ],
      },
    },
  },
  'deprecated-key': {
    name: 'Deprecated key',
    consequence: 'Deprecated names still work. If both names are set, the later one wins, which is easy to overlook.',
    remedies: ['Write {meant}.'],
    keys: [],
  },
} as const satisfies ConditionTable;
