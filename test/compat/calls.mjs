/**
 * The command lines whose exit codes, JSON fields, table columns, JUnit names, metrics and times are recorded for each
 * release. Each group runs in order, in bash, in a scratch directory (see `runLines`). A line that ends in `# fails` is
 * recorded with its exit code; any other line is recorded only for the releases in which it succeeds. The output of a
 * line that contains `--json`, even in a comment, is read as JSON. Add lines freely, but never edit one.
 */

const ON_M1 = 'halab shell m1 --dir lab --';
const http = (url) => `${ON_M1} sh -c 'curl -fsS --noproxy "*" "http://$HALAB_ADDRESS:${url}"'`;

const FAILED_START = [
  '2027-01-05 10:00:0%d,000 ERROR org.apache.hadoop.hdfs.server.namenode.NameNode: Failed to start namenode.',
  'java.net.BindException: Address already in use',
].join('\\n');

const FORCED_PROMOTION = [
  'WARN org.apache.hadoop.hdfs.server.namenode.NameNode: Allowing manual HA control from 192.0.2.9 even though' +
    ' automatic HA is enabled, because the user specified the force flag',
  'INFO org.apache.hadoop.hdfs.server.namenode.FSNamesystem: Stopping services started for standby state',
  'INFO org.apache.hadoop.hdfs.server.namenode.FSNamesystem: Starting services required for active state',
  'INFO org.apache.hadoop.hdfs.qjournal.client.QuorumJournalManager: Successfully started new epoch 5',
  'INFO org.apache.hadoop.hdfs.server.namenode.FSEditLog: Starting log segment at 100',
].map((record) => `2027-01-05 10:00:03,000 ${record}`);

const WITHOUT_LAB = [
  'halab --version',
  'halab no-such-command # fails',
  'halab up --no-such-flag # fails',
  'halab up no-such-file.yaml --dir none # fails',
  'halab status --dir none # fails',
  'halab down --dir none --json',
  'halab sim --seed 1 --scenario qjm --json',
  'halab sim --seed 1 --scenario qjm --log',
  'halab sim --seed 1 --scenario qjm --trace',
  'halab sim --seed 9 --seeds 1..2 --scenario qjm --jobs 0 --log --stop-early --json',
  'halab sim --seeds 2..1 # fails',
  'halab sim --runs 2 --shard 0/2 --scenario qjm --jobs 1 --json | tee shard',
  'halab sim merge shard --json # fails',
  'halab drill list --json',
  'halab drill show kill-active --json',
  'halab drill new mine.yaml',
  'halab drill check mine.yaml --json',
  'halab drill run kill-active --sim --record --dir recorded --json',
  'halab drill run kill-active --sim --runs 2 --jobs 1 --json',
  'halab runs --dir recorded --json',
  'halab show latest --dir recorded --json',
  'halab show no-such-run --dir recorded # fails',
  'halab compare latest latest --dir recorded --json',
  'halab dash --replay latest --dir recorded --svg replay.svg',
  'halab predict configs/book --failure active-killed --runs 1 --jobs 1 --json',
  'halab recipe --json',
  'halab recipe lock --sim --for 500ms --json',
  'halab export kubernetes --runs 10 --shards 2',
  'halab drill list',
  'halab runs --dir recorded',
  'halab show latest --dir recorded --markdown -',
  'halab show latest --dir recorded --junit -',
  'halab predict configs/book --failure active-killed --runs 1 --jobs 1',
  'halab predict configs/book --failure active-killed --runs 1 --jobs 1 --vary ipc.client.connect.retry.interval=1,2',
  'halab explain logs --json',
  'halab explain logs --verbose',
  'halab explain logs --markdown -',
  'halab explain no-such-logs # fails',
  'halab learn --json',
  'halab learn znodes --json',
  'halab learn check node_modules/halab/lab/lessons/znodes.yaml --json',
  'halab learn no-such-lesson # fails',
  'halab doctor --json',
  'halab completion bash',
  'halab help up',
  'halab check --dir none # fails',
  'halab runbook',
  'halab runbook --json',
  'halab runbook rebuild-standby --json',
  'halab runbook no-such-runbook # fails',
  'halab dash --sim --seed 1 --once',
  'halab predict configs/book --hadoop 3.4 --namespace-size 1M --edit-rate 1k --failure active-killed --runs 1 --json',
  `halab explain <(printf '${FAILED_START}\\n' 1 7) --json`,
  'halab help --all',
  'halab bugs',
  'halab bugs --hadoop 3.3.6 --zookeeper 3.8.4 --json',
  'halab bugs HDFS-16689 --json',
  'halab bugs no-such-bug # fails',
  'halab predict configs/observer-reads --findings --hadoop 3.3.6 --zookeeper 3.8.4 --json',
  'halab runbook rolling-upgrade --downgrade --json',
  'halab runbook hand-over --cluster configs/book --script hand-over.sh && bash hand-over.sh --help',
  'bash hand-over.sh --no-such-option # fails',
  'halab runbook hand-over --cluster configs/book --ansible play && test -f play/playbook.yml -a -f play/inventory.yml',
  `halab explain <(echo '${FORCED_PROMOTION.join("'; echo '")}') --json`,
  'halab runbook restore-formatted-journal --json',
  'halab predict configs/book --failure host-stopped --runs 1 --jobs 1 --json',
  'halab drill run stop-host --sim --record --dir stopped --json',
];

const STAMP = 'date +%s%3N >> stamps';
const KILL_SCRIPT = 'node_modules/halab/lab/examples/kill-namenode.sh';

const OTHER_SETTING = '<property><name>dfs.qjournal.start-segment.timeout.ms</name><value>77000</value></property>';

const WITH_LAB = [
  'halab up configs/fast --dir lab --timeout 240 --json',
  // This comes first, so that the fields of `status` do not depend on findings that end by themselves.
  'halab check --dir lab --wait 240 --timeout 60000 --json',
  'halab check --dir lab --wait 240 --timeout 60000 --prometheus',
  'halab status --dir lab --timeout 60000 --json',
  'halab status --dir lab --timeout 0',
  'halab status --dir lab --timeout 60000',
  'halab list',
  'halab list --json',
  'halab logs nn1 -n 1 --dir lab --json',
  'HALAB_DIR=lab halab haadmin -getAllServiceState',
  'HALAB_DIR=lab halab hdfs dfs -ls /',
  'halab conf conf --dir lab --json',
  'halab status --cluster conf --single-poll --timeout 60000 --json',
  'halab runbook rebuild-standby --cluster conf --json',
  'halab check --cluster conf --strict --dry-run --json',
  `cp -r conf edited && sed -i 's|</configuration>|${OTHER_SETTING}&|' edited/hdfs-site.xml`,
  'halab status --cluster edited --single-poll --timeout 60000 --json',
  `${ON_M1} sh -c 'halab status --cluster "http://$HALAB_ADDRESS:50070" --single-poll --timeout 60000 --json'`,
  'halab shell m1 --dir lab --paths',
  `${ON_M1} docker exec m2 hostname`,
  `halab shell m2 --dir lab -c 'echo "export MINE=1" >> "$HADOOP_CONF_DIR/hadoop-env.sh"'`,
  'halab status --json --dir lab --timeout 60000',
  'halab up --reset --dir lab --timeout 240 --json',
  'halab stale-keytab nn1 --dir lab # fails',
  'halab net readdress m3 --old refusing --dir lab # fails',
  'halab dash --dir lab --once',
  'halab shell m1 --dir lab -c "exit 7" # fails',
  'halab kill no-such-role --dir lab # fails',
  `${ON_M1} hdfs haadmin -getAllServiceState`,
  `${ON_M1} hdfs haadmin -no-such-command # fails`,
  `${ON_M1} hdfs getconf -namenodes`,
  `${ON_M1} hdfs dfs -mkdir /directory`,
  `${ON_M1} hdfs dfs -ls /no-such-path # fails`,
  `${ON_M1} zkCli.sh get /no-such-node # fails`,
  `${ON_M1} zkServer.sh status`,
  ...['50070/', '50070/dfshealth.html', '50070/jmx', '50070/conf', '8480/', '8480/jmx'].map(http),
  ...['50070/stacks', '50070/startupProgress', '50070/logs/', '9864/jmx', '8080/commands/ruok'].map(http),
  'halab kill-active --dir lab --json',
  'halab show latest --dir lab --json',
  'halab runs --dir lab --json',
  'halab kill-active --rounds 2 --dir lab',
  `halab kill-active --with '${STAMP}; ${KILL_SCRIPT}; ${STAMP}' --on standby --dir lab --json`,
  'halab pause zk-follower --dir lab --json',
  'halab resume all --dir lab --json',
  'halab kill jn3 --dir lab --json',
  'halab start jn3 --dir lab --json',
  'halab restart jn3 --dir lab --json',
  'halab stop jn3 --dir lab --json',
  'halab disk copy jn1 jn3 --dir lab --json',
  'halab disk wipe jn3 --dir lab --json',
  'halab net delay m2 m3 1ms --for 10m --dir lab --json',
  'halab disk slow zk3 1ms --dir lab --json',
  'halab clock step zk3 +1s --dir lab --json',
  'halab heal f1 f2 f3 --dir lab --json',
  'halab net unresolve dn3 --from dn1 --dir lab --json',
  'halab hold safe-mode --dir lab --json',
  'halab check --dir lab --timeout 60000 --json # fails',
  'halab check --dir lab --timeout 60000 --prometheus # fails',
  'halab expire zkfc1 --dir lab --json',
  'halab down --wipe --dir lab --json',
  'halab down --all --json',
];

const WORKLOAD = `sh -c '${STAMP}; hdfs dfs -mkdir -p /$HALAB_RUN && ${STAMP}'`;

const WITH_PRIVATE_LABS = [
  'node api-program.mjs --json',
  'halab run --start-timeout 240 -- sh -c "exit 7" # fails',
  // Its input must stay open until it is ready.
  'mkfifo ready; read -r < ready | halab up --profile fast --foreground --json | { head -n 1; echo > ready; cat >&2; }',
  `halab run --drill kill-active --json --junit client.xml -- ${WORKLOAD}`,
  // The XML includes the table that `halab run --drill` prints.
  "sed 's/<system-out>/\\n/' client.xml",
];

const IN_PROJECT = 'cd project && halab shell namenode1 --dir ../lab --';
/** The first command would leave the lab, and is stubbed. */
const COMPOSE_SCRIPT = 'docker compose stop grafana; halab kill $HALAB_ACTIVE';

const WITH_COMPOSE = [
  'cp -R node_modules/halab/lab/examples/compose project',
  // Only a container with a health check has `State.Health`.
  `sed -i 's/^x-namenode.*/&\\n  healthcheck: {test: jps}/' project/compose.yaml`,
  'halab up project --compose project/compose.yaml --profile fast --scripts stub --dir lab --timeout 240 --json',
  `${IN_PROJECT} docker ps`,
  `${IN_PROJECT} docker compose ps`,
  `${IN_PROJECT} docker inspect hdfs-namenode1-1 # prints --json`,
  `${IN_PROJECT} docker compose ps --format json # prints --json`,
  `${IN_PROJECT} systemctl is-active hadoop-hdfs-namenode`,
  `cd project && halab kill-active --with '${COMPOSE_SCRIPT}' --dir ../lab --json`,
  'halab down --wipe --dir lab',
];

export const CALLS = {
  'without a lab': WITHOUT_LAB,
  'with a lab': WITH_LAB,
  'with private labs': WITH_PRIVATE_LABS,
  'with a Compose project': WITH_COMPOSE,
};
