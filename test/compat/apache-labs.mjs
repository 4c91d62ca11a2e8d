/**
 * The labs of Apache's daemons that are recorded for a release, by the name of their archive. Each recorder gets
 * a function that runs a line, leaves the lab stopped in `lab`, and returns what the release itself reports about it.
 */

const UP = 'halab up --profile fast --datanodes 1 --hadoop 3.3.6 --zookeeper 3.8.4 --timeout 600 --dir lab';
const ready = (must) => must('halab check --wait 600 --dir lab');
export const hdfs = (words) => `halab hdfs --dir lab ${words}`;

/** The release of each role and the upgrades in progress, from the output of `status --json`. */
export function releasesIn(status) {
  const { hosts, upgrades = [] } = JSON.parse(status);
  const roles = hosts.flatMap((host) => host.roles);
  return { versions: Object.fromEntries(roles.map(({ id, runtime }) => [id, runtime.version])), upgrades };
}

/** Each file contains its own name. */
const put = (must, file) => must(`echo ${file} | ${hdfs(`dfs -put - ${file}`)}`);

async function stop(must, files) {
  const releases = releasesIn(await must('halab status --timeout 60000 --dir lab --json'));
  await must('halab down --dir lab');
  return { files, releases };
}

/** The daemons' key has been rotated once, and `conf` has a client's copy of its keytab. */
async function recordKerberos(must) {
  await must(`${UP} --kerberos`);
  await ready(must);
  await put(must, '/secret');
  await must('halab stale-keytab standby --dir lab && halab heal --dir lab && halab conf conf --dir lab');
  return stop(must, ['/secret']);
}

/** The standby, its ZKFC, one JournalNode and one ZooKeeper server have moved. */
async function recordUpgrade(must) {
  await must(UP);
  await ready(must);
  await put(must, '/before');
  await must(hdfs('dfsadmin -rollingUpgrade prepare'));
  const query = hdfs('dfsadmin -rollingUpgrade query');
  await must(`until [[ $(${query}) = *Proceed* ]]; do ((SECONDS < 600)) && sleep 1 || exit; done`);
  await must('halab restart jn3 standby standby-zkfc --hadoop 3.4.3 --dir lab');
  await must('halab restart zk1 --zookeeper 3.9.7 --dir lab');
  await ready(must);
  await put(must, '/during');
  return { query: await must(query), ...(await stop(must, ['/before', '/during'])) };
}

/** `down` removes the record of faults. It remains when halab is upgraded while the lab runs. */
async function recordReaddress(must) {
  await must(UP);
  await must('halab net readdress m3 --old refusing --dir lab && cp lab/faults/in-force.json .');
  const { faults } = JSON.parse(await must('halab status --dir lab --json'));
  return { faults, ...(await stop(must, [])) };
}

export const APACHE_LABS = {
  readdress: recordReaddress,
  kerberos: recordKerberos,
  upgrade: recordUpgrade,
};
