/** How the whole cluster is configured in a campaign. What is done to it, ha-scenario.ts says. */
import { configurationOf, type LoadedConfiguration } from '../config/hadoop/load.js';
import { nameNodeConfigFrom } from '../namenode/config.js';
import { zkfcConfigFrom } from '../zkfc/config.js';
import { NAME_NODES } from './ha-clients.js';
import { MACHINES } from './machines.js';
import { CONNECT_STRING } from './zk-scenario.js';

export const NAMESERVICE = 'hdfs-cluster';
export const REPLICATION = 2;
export const CHUNK_BYTES = 64;
const JOURNAL_NODES = MACHINES.map((machine) => `${machine}:8485`).join(';');

/** The book's files, with the timers of a storm. */
const confWith = (fencing: string): LoadedConfiguration =>
  configurationOf(
    {
      'fs.defaultFS': `hdfs://${NAMESERVICE}`,
      'ha.zookeeper.quorum': CONNECT_STRING,
      'dfs.namenode.name.dir': '/root/hdfs/namenode',
      'dfs.nameservices': NAMESERVICE,
      [`dfs.ha.namenodes.${NAMESERVICE}`]: 'nn1,nn2',
      [`dfs.namenode.rpc-address.${NAMESERVICE}.nn1`]: 'm1:9000',
      [`dfs.namenode.rpc-address.${NAMESERVICE}.nn2`]: 'm2:9000',
      [`dfs.namenode.http-address.${NAMESERVICE}.nn1`]: 'm1:50070',
      [`dfs.namenode.http-address.${NAMESERVICE}.nn2`]: 'm2:50070',
      'dfs.journalnode.sync.interval': '3000',
      'dfs.journalnode.edits.dir': '/root/journalnode/data',
      'dfs.namenode.shared.edits.dir': `qjournal://${JOURNAL_NODES}/${NAMESERVICE}`,
      'dfs.ha.automatic-failover.enabled': 'true',
      'dfs.ha.fencing.methods': fencing,
      'dfs.permissions.enabled': 'false',
      'ha.zookeeper.session-timeout.ms': '1500',
      'ha.health-monitor.check-interval.ms': '400',
      'ha.health-monitor.connect-retry-interval.ms': '250',
      'ha.health-monitor.sleep-after-disconnect.ms': '250',
      'ha.health-monitor.rpc-timeout.ms': '1500',
      'ha.failover-controller.graceful-fence.rpc-timeout.ms': '1000',
      'ha.failover-controller.new-active.rpc-timeout.ms': '8000',
      'ipc.client.connect.timeout': '1000',
      'ipc.client.connect.retry.interval': '200',
      'dfs.ha.tail-edits.period': '1s',
      'dfs.ha.log-roll.period': '3s',
      'dfs.namenode.checkpoint.txns': '150',
      'dfs.namenode.checkpoint.check.period': '3s',
      // Of three DataNodes, so that there is a place for another replica.
      'dfs.replication': String(REPLICATION),
      'dfs.datanode.synconclose': 'true',
      'dfs.datanode.data.dir': '/root/hdfs/datanode',
      'dfs.heartbeat.interval': '1s',
      'dfs.namenode.heartbeat.recheck-interval': '1000',
      'dfs.namenode.redundancy.interval.seconds': '1s',
      'dfs.namenode.reconstruction.pending.timeout-sec': '5',
      'dfs.namenode.safemode.extension': '200',
      'dfs.namenode.lease-hard-limit-sec': '10',
      'dfs.namenode.fs-limits.min-block-size': '512',
      'dfs.blocksize': '1024',
      'dfs.bytes-per-checksum': String(CHUNK_BYTES),
      'dfs.client.socket-timeout': '3000',
      'dfs.client.block.write.replace-datanode-on-failure.best-effort': 'true',
      'dfs.qjournal.write-txns.timeout.ms': '3000',
      'dfs.qjournal.start-segment.timeout.ms': '3000',
      'dfs.qjournal.finalize-segment.timeout.ms': '3000',
      'dfs.qjournal.new-epoch.timeout.ms': '3000',
      'dfs.qjournal.prepare-recovery.timeout.ms': '3000',
      'dfs.qjournal.accept-recovery.timeout.ms': '4000',
      'dfs.qjournal.get-journal-state.timeout.ms': '3000',
      'dfs.qjournal.select-input-streams.timeout.ms': '3000',
      'dfs.image.transfer.timeout': '3000',
    },
    'simulation',
  );

/** The book's, which does nothing, and one that ends the process or says that it could not. */
export const POWER_SWITCH = 'power-off $target_namenodeid';
export const BOOK = confWith('shell(/bin/true)');
export const SWITCHED = confWith(`shell(${POWER_SWITCH})`);
/** For clients: a pipeline that loses a DataNode gets another, though it has only two. */
export const REPLACING = BOOK.saying({
  properties: [['dfs.client.block.write.replace-datanode-on-failure.policy', 'ALWAYS']],
});

/** What the processes of the NameNodes' hosts are started with: the same in every run. */
export const CONFIGURED = new Map(
  [BOOK, SWITCHED].map((conf) => [
    conf,
    NAME_NODES.map(({ id, rpc }) => ({
      id,
      machine: rpc.host,
      config: nameNodeConfigFrom(conf, { nameserviceId: NAMESERVICE, nameNodeId: id, user: 'hdfs', address: rpc.host }),
      zkfc: zkfcConfigFrom(conf, { nameserviceId: NAMESERVICE, nameNodeId: id, user: 'hdfs' }),
    })),
  ]),
);
