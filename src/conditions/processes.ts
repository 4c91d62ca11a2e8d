/** Conditions of any daemon's process and host: why it ends, stalls or does not start. */
import { citeRunbook } from '../base/runbooks.js';
import { CONNECT_TIMEOUT, HEALTH_TIMEOUT, JOURNAL_TIMEOUT, SESSION_TIMEOUT } from '../base/timer-keys.js';
import type { ConditionTable } from './condition.js';
import { DIRECTORIES, FENCING_METHODS, NAME_DIR } from './keys.js';
import { DO_NOT_FORMAT } from './metadata.js';

const RESTART = 'Restart the NameNode, and run it under a supervisor.';
const REMOVE_PAUSE = 'Remove the pause before raising timeouts: longer timeouts also delay every real failover.';
const CHECK_FREEZE = 'Check the host for swapping, CPU throttling and virtual machine suspension.';
const CHECK_HOST = "Check the host's power, kernel log and network. Shorter connect timeouts speed up this failover.";

export const PROCESSES = {
  'namenode-died': {
    name: 'NameNode process ended',
    consequence: 'If it was active, HDFS is unavailable until a standby has taken over.',
    remedies: [RESTART],
    keys: [],
    variants: {
      killed: {
        remedies: [
          "Check the end of the NameNode's .log and .out files, hs_err files, and dmesg for the OOM killer.",
          RESTART,
        ],
      },
      signal: { remedies: [citeRunbook('hand-over', 'Next time'), RESTART] },
      aborted: { remedies: ['Read the exception before the exit.', RESTART] },
    },
  },
  'epoch-fenced': {
    name: 'Old active rejected by the JournalNodes',
    consequence: 'The old active aborts, and none of its later edits is committed.',
    remedies: ['Restart the NameNode as standby. The rejection protected the edit log and needs no repair.'],
    keys: [],
  },
  'promotion-failed': {
    name: 'Failed promotion',
    consequence: 'The NameNode aborts instead of becoming active.',
    remedies: ['Fix the error that the cited exception names, then restart the NameNode.'],
    keys: [],
  },
  'requested-failover': {
    name: 'Failover on request',
    consequence: 'Clients wait while the active role moves.',
    remedies: [],
    keys: [],
  },
  'transition-refused': {
    name: 'Refused manual transition',
    consequence: 'The NameNodes keep their HA states.',
    remedies: ["Check the target with `hdfs haadmin -checkHealth ID`, and read its log and its ZKFC's."],
    keys: [],
    variants: {
      'automatic-failover': {
        remedies: [
          'If no NameNode is active, check that the ZKFCs are running and read their logs. A forced transition can ' +
            'leave two active NameNodes.',
          citeRunbook('hand-over'),
        ],
        keys: ['dfs.ha.automatic-failover.enabled'],
      },
      'observer': {
        remedies: [
          'An observer must become a standby before it can be active.',
          'From Hadoop 3.4, set dfs.namenode.observer.enabled only in the files of the observers.',
        ],
        keys: ['dfs.namenode.observer.enabled'],
      },
    },
  },
  'jvm-pause': {
    name: 'Paused process',
    consequence: 'The daemon answers nothing while it is paused, so its peers time out.',
    remedies: [REMOVE_PAUSE],
    keys: [HEALTH_TIMEOUT, JOURNAL_TIMEOUT],
    variants: {
      gc: { remedies: ["Enlarge the NameNode's heap or tune its garbage collector.", REMOVE_PAUSE] },
      host: { remedies: [CHECK_FREEZE, REMOVE_PAUSE] },
    },
  },
  'host-lost': {
    name: 'Lost host',
    consequence: 'Its daemons are unavailable, and their peers notice that only after a timeout.',
    remedies: [CHECK_HOST],
    keys: [SESSION_TIMEOUT, CONNECT_TIMEOUT, FENCING_METHODS],
    variants: {
      partitioned: {
        remedies: ['The host kept running, so check its network interface, switch and firewall first.', CHECK_HOST],
      },
      frozen: { remedies: [CHECK_FREEZE, CHECK_HOST] },
    },
  },
  'out-of-memory': {
    name: 'Out of memory',
    consequence: 'The process stalls or exits.',
    remedies: ['Enlarge the heap, on every NameNode alike, or raise the limit that the error names.'],
    keys: [],
    variants: { host: { remedies: ["Compare the daemon's -Xms and -Xmx with `free -m` and the container's limit."] } },
  },
  'resource-limit': {
    name: 'Exceeded limit',
    consequence: 'Whatever exceeds the limit is refused.',
    remedies: ['Compare /proc/PID/limits with the use of the process, and raise nofile or nproc for its user.'],
    keys: [],
    variants: {
      'rpc-size': {
        remedies: [
          'If the sender is a DataNode, its block report is too large: raise the limit. Otherwise the sender may ' +
            'speak another protocol.',
        ],
        keys: ['ipc.maximum.data.length'],
      },
    },
  },
  'port-in-use': {
    name: 'Port in use',
    consequence: 'The daemon cannot listen on it.',
    remedies: ['Find the listener with `ss -ltnp`. It is often an earlier instance of the same daemon.'],
    keys: [],
    variants: {
      'admin-server': {
        remedies: ['Choose a free admin.serverPort in zoo.cfg, or set admin.enableServer=false.'],
        keys: ['admin.serverPort'],
      },
      'or-not-local': {
        remedies: [
          'Read the last "Caused by". Look for a listener with `ss -ltnp`, and compare `getent hosts NAME` with ' +
            '`ip address`. In a container, listen on all addresses.',
        ],
      },
    },
  },
  'address-not-local': {
    name: 'Address of another host',
    consequence: 'The daemon cannot listen on it.',
    remedies: [
      'Compare `getent hosts NAME` with `ip address` on this host. Behind NAT, bind to 0.0.0.0 with the bind-host ' +
        'keys or quorumListenOnAllIPs. A ZooKeeper server with the wrong myid also picks the wrong address.',
    ],
    keys: ['dfs.namenode.rpc-bind-host', 'dfs.namenode.http-bind-host', 'quorumListenOnAllIPs'],
  },
  'already-running': {
    name: 'Live process in the pid file',
    consequence: 'The start script starts nothing.',
    remedies: [
      'Check with `ps -p PID` whether that process is the daemon. After a reboot or in a restarted container, the ' +
        'pid file is stale and can name an unrelated process.',
    ],
    keys: [],
  },
  'storage-unusable': {
    name: 'Unusable directory',
    consequence: 'The daemon cannot store its data there, and stops if it has no other directory.',
    remedies: [
      'Check the owner and mode with `namei -l PATH`, and that the volume is mounted and writable. Files often ' +
        'belong to root because the daemon was once started as root.',
    ],
    keys: DIRECTORIES,
    variants: {
      locked: {
        remedies: [
          'The file in_use.lock names the process. Check whether the daemon is already running, and whether two ' +
            'daemons share the directory. Do not delete the lock of a running process.',
        ],
      },
      missing: {
        remedies: [
          'Check the path, its mount and its owner. The default is below /tmp, which a reboot can clear.',
          DO_NOT_FORMAT,
          citeRunbook('rebuild-standby', 'If another NameNode is active'),
        ],
        keys: [NAME_DIR, 'hadoop.tmp.dir'],
      },
      volumes: {
        remedies: ['The warnings before this error name each directory and the reason. Check their mounts and owners.'],
        keys: ['dfs.datanode.data.dir', 'dfs.datanode.failed.volumes.tolerated'],
      },
      inconsistent: {
        remedies: [
          'Back up the directory, and compare its current/VERSION with those of the other directories and hosts.',
        ],
      },
    },
  },
  'installation': {
    name: 'Incomplete installation',
    consequence: 'The program does not start.',
    remedies: ['Check that the script and the installed release belong together, and that no mount hides the file.'],
    keys: [],
    variants: {
      environment: {
        remedies: [
          'Export the variable in hadoop-env.sh, because the start scripts do not pass your shell environment on.',
        ],
      },
    },
  },
  'installation-lost': {
    name: 'Installation removed or replaced under running processes',
    consequence: 'They load code and fencing scripts from it on demand, so a failover can fail.',
    remedies: ['Stop the lab and start it again. The data is kept.'],
    keys: [],
  },
  'missing-class': {
    name: 'Missing class or library',
    consequence: 'The program fails when it needs that code.',
    remedies: [
      "Check the class's name, that its jar is on the class path of every host, and `java -version`. Do not mix " +
        'releases, and install a binary, not a source, archive.',
    ],
    keys: [],
    variants: {
      'misspelt': { remedies: ['Write {meant}.'] },
      'native-library': {
        remedies: ["Run `hadoop checknative -a` as the daemon's user, and check java.library.path for mixed releases."],
      },
    },
  },
  'version-mismatch': {
    name: 'Incompatible releases',
    consequence: 'The program refuses the data or the calls of the other release.',
    remedies: ["Compare `hadoop version` on both sides, and the client's Hadoop jars."],
    keys: [],
    variants: {
      'layout': {
        remedies: [
          'Compare `hadoop version` and the layoutVersion in current/VERSION on all hosts. Start the release that ' +
            "wrote the data, or back it up and follow Hadoop's upgrade guide. Do not format.",
        ],
      },
      'upgrade-needed': {
        remedies: [
          'If no upgrade is intended, start the release that wrote the data. Do not format.',
          'Otherwise the start needs one of the two options that the message names. The one for a rolling upgrade ' +
            "applies only if that was prepared on the old release. For the other, follow Hadoop's upgrade guide.",
          citeRunbook('rolling-upgrade'),
        ],
      },
      'not-finalized': {
        remedies: [
          'The directory named previous holds the state before the last upgrade. Do not delete it, and do not format.',
          "Start the release that last ran, without the upgrade option, and finalize that upgrade as Hadoop's " +
            'upgrade guide describes. Rolling it back instead discards every write since.',
        ],
      },
      'standby-behind': {
        remedies: [
          'Only one NameNode is started with the upgrade option. While it is active, bootstrap the others from it, ' +
            "as the section on upgrades in Hadoop's HA guide describes. Do not format.",
        ],
      },
    },
  },
} as const satisfies ConditionTable;
