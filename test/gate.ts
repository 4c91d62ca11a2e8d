/**
 * What .ci/run leaves to `npm run test:full`, so that it ends within 20 minutes on two cores. Everything else runs in
 * the gate, including every new file outside test/apache.
 */

const LIVE_IN_FULL_ONLY = [
  // Many labs, one after the other. The gate starts a lab of each kind in another file.
  'api/drill-start',
  'api/shapes',
  'cli/default-lab',
  'cli/drill-existing',
  'cli/drill-storm',
  'cli/run-drills',
  'cluster/alone',
  'cluster/bad-input',
  'cluster/closed-acls',
  'cluster/cycles',
  'cluster/damaged',
  'cluster/exit-cause',
  'cluster/first-active',
  'cluster/plain',
  'cluster/strangers',
  'cluster/zk-server',
  'runbook/generated/released',
  'runbook/rehearsals',
  'runbook/script',
  'runbook/without-repair',
  // The gate runs the same behaviour in the simulator.
  'cluster/full-disk',
  'cluster/holds',
  'cluster/hostile',
  'cluster/sshfence',
  'dashboard/sim/drill',
  // Long sessions in a terminal or a browser. The gate has the live dashboard and the playground's first click.
  'cli/completion-shells',
  'dashboard/large-cluster',
  'dashboard/sim/terminal',
  'lab/experiments',
  'lab/readme',
  'learn/live/build-it',
  'learn/page/page',
  'learn/player/terminal',
  // It downloads and compiles clients in four languages.
  'examples/examples',
  // It downloads the protobuf compiler.
  'wire/hadoop/generated',
];

/** Each role beside Apache's or compared with it, the commands of a failover, and a lab with --hadoop. */
const APACHE_IN_GATE = [
  'defaults',
  'fs-shell',
  'haadmin',
  'image',
  'journal-differential',
  'journal-exchange',
  'kerberos',
  'lab',
  'namenode-differential',
  'runbook-bed',
  'runtime',
  'smoke',
  'sshfence',
  'zk-cli',
  'zkfc-exchange',
  'zoo',
  'zookeeper-disk',
];

/** By tier: what replaces its settings under `--mode gate`. */
export const GATE = {
  live: ({ exclude }) => ({ exclude: [...exclude, ...LIVE_IN_FULL_ONLY.map((name) => `test/${name}.live.test.ts`)] }),
  apache: () => ({ include: APACHE_IN_GATE.map((name) => `test/apache/${name}.test.ts`) }),
};
