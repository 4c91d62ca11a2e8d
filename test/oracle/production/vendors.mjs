/**
 * What Apache's HA guide, Ambari, Cloudera Manager, Stackable's operator and EMR (Bigtop's templates) configure.
 *
 * `hostOf(group, n)` is a host's full name. `styles` are those that the vendor always has. `settings` and `zoo` affect
 * a failover, and `tuning` does not.
 */
const twoDigits = (n) => String(n).padStart(2, '0');
const GROUPS = ['master', 'namenode', 'journalnode', 'zookeeper', 'datanode'];

export const VENDORS = {
  apache: {
    nameservice: 'mycluster',
    idOf: (n) => ['east', 'west', 'north'][n - 1],
    hostOf: (group, n) => `machine${GROUPS.indexOf(group) || ''}${n}.example.com`,
    root: '/var/lib/hadoop',
    ports: { rpc: 8020, http: 9870, service: 8021, lifeline: 8023, client: 2181, peers: '2888:3888' },
    styles: [],
    zoo: { tickTime: 2000, initLimit: 10, syncLimit: 5 },
    tuning: { 'dfs.namenode.handler.count': 100, 'io.file.buffer.size': 131_072 },
  },
  ambari: {
    nameservice: 'prodha',
    hostOf: (group, n) => `hdp-${group}${twoDigits(n)}.dc1.example.net`,
    root: '/hadoop',
    ports: { rpc: 8020, http: 50_070, service: 8040, lifeline: 8050, client: 2181, peers: '2888:3888' },
    styles: ['fullNames', 'tuning'],
    zoo: { 'tickTime': 3000, 'initLimit': 10, 'syncLimit': 5, 'autopurge.purgeInterval': 24 },
    settings: {
      'ha.failover-controller.active-standby-elector.zk.op.retries': '120',
      'ipc.client.connect.max.retries': '50',
      'ipc.client.connection.maxidletime': '30000',
    },
    tuning: {
      'dfs.namenode.avoid.read.stale.datanode': true,
      'dfs.namenode.avoid.write.stale.datanode': true,
      'dfs.namenode.accesstime.precision': 0,
      'dfs.namenode.name.dir.restore': true,
      'dfs.namenode.safemode.threshold-pct': 0.99,
      'dfs.journalnode.http-address': '0.0.0.0:8480',
      'dfs.datanode.address': '0.0.0.0:50010',
      'dfs.datanode.http.address': '0.0.0.0:50075',
      'dfs.datanode.ipc.address': '0.0.0.0:8010',
      'dfs.cluster.administrators': ' hdfs',
      'dfs.http.policy': 'HTTP_ONLY',
      'fs.trash.interval': 360,
      'ipc.server.tcpnodelay': true,
    },
  },
  cloudera: {
    nameservice: 'nameservice1',
    idOf: (n) => `namenode${[127, 39, 85][n - 1]}`,
    hostOf: (group, n) => `cdh-${group}-${n}.corp.example.org`,
    root: '/dfs',
    ports: { rpc: 8020, http: 9870, service: 8022, lifeline: 8024, client: 2181, peers: '3181:4181' },
    styles: ['fullNames', 'servicePort', 'suffixes', 'tuning', 'ownIds'],
    zoo: { tickTime: 2000, initLimit: 10, syncLimit: 5, minSessionTimeout: 4000, maxSessionTimeout: 60_000 },
    tuning: {
      'dfs.namenode.service.handler.count': 30,
      'dfs.client.use.datanode.hostname': false,
      'dfs.namenode.acls.enabled': true,
      'fs.permissions.umask-mode': '022',
      'fs.trash.interval': 1,
      'hadoop.security.auth_to_local': 'DEFAULT',
    },
  },
  stackable: {
    nameservice: 'lake',
    idOf: (n) => `lake-namenode-default-${n - 1}`,
    hostOf: (group, n) => `lake-${group}-default-${n - 1}.lake-${group}-default.storage.svc.cluster.local`,
    root: '/stackable/data',
    ports: { rpc: 8020, http: 9870, service: 8022, lifeline: 8050, client: 2282, peers: '2888:3888' },
    layout: 'separate',
    styles: ['fullNames', 'chroot', 'tuning', 'ownIds'],
    zoo: { tickTime: 3000, initLimit: 5, syncLimit: 2 },
    tuning: {
      'dfs.datanode.sync.behind.writes': true,
      'dfs.datanode.synconclose': true,
      'dfs.namenode.handler.count': 50,
      'dfs.datanode.handler.count': 50,
      'dfs.namenode.replication.max-streams': 4,
      'dfs.namenode.replication.max-streams-hard-limit': 8,
      'dfs.datanode.max.transfer.threads': 8192,
    },
  },
  emr: {
    nameservice: 'ha-nn-uri',
    hostOf: (group, n) => `ip-10-0-${GROUPS.indexOf(group)}-${[201, 17, 94, 8, 130][n - 1]}.ec2.internal`,
    root: '/mnt',
    ports: { rpc: 8020, http: 9870, service: 8021, lifeline: 8050, client: 2181, peers: '2888:3888' },
    layout: 'masters',
    styles: ['fullNames', 'deprecatedKeys', 'tuning'],
    zoo: { tickTime: 2000, initLimit: 10, syncLimit: 5, maxClientCnxns: 50 },
    tuning: { 'dfs.permissions.superusergroup': 'hadoop', 'dfs.datanode.max.xcievers': 4096 },
  },
};
