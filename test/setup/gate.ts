/**
 * The gate runs the main path of every feature. A file is left out of it only as a variation of a file that is in it,
 * so every new file runs in the gate. test/tidy/tiers.test.ts checks this, and that the gate runs every command.
 */

/** By the file that has the main path: the files that vary it. */
export const VARIATIONS = {
  'api/start-lab.live': ['api/shapes.live'],
  'examples/vitest.live': ['examples/examples.live'],
  'cli/drill.live': ['api/drill-start.live', 'cli/drill-existing.live'],
  'cli/every-command.live': ['cli/run-drills.live', 'cli/completion-shells.live', 'apache/client-drills'],
  'cli/one-lab.live': [
    'cluster/bad-input.live',
    'cluster/cycles.live',
    'cluster/first-active.live',
    'cluster/plain.live',
    'cluster/strangers.live',
    'apache/change-settings',
  ],
  'book/chapter.live': ['cluster/alone.live', 'cluster/zk-server.live'],
  'cluster/faults.live': [
    'cluster/full-disk.live',
    'cluster/holds.live',
    'cluster/sshfence.live',
    'apache/arena',
    'apache/drills',
    'apache/expire-session',
    'apache/holds',
    'apache/partition',
  ],
  'cluster/generated-repositories/intent.live': ['cluster/generated-repositories/older-labs.live'],
  'cluster/signals.live': ['apache/signals'],
  'readiness/next/wiring.live': ['cluster/closed-acls.live', 'cluster/damaged.live', 'cluster/exit-cause.live'],
  'sim/hostile/frames.slow': ['cluster/hostile.live'],
  'dashboard/terminal.live': [
    'dashboard/large-cluster.live',
    'dashboard/sim/drill.live',
    'dashboard/sim/terminal.live',
  ],
  'lab/walkthrough.live': ['lab/experiments.live', 'lab/readme.live'],
  'learn/player/lessons.slow': ['learn/live/build-it.live', 'learn/player/terminal.live'],
  'learn/page/first-click.live': ['learn/page/page.live'],
  'wire/protobuf': ['wire/hadoop/generated.live'],
  'runbook/generated/main-paths.live': [
    'runbook/generated/failovers.live',
    'runbook/generated/formats.live',
    'runbook/generated/journals.live',
    'runbook/generated/restarts.live',
    'runbook/generated/standbys.live',
    'runbook/generated/released.live',
    'runbook/rehearsals.live',
    'runbook/script.live',
    'runbook/without-repair.live',
  ],
  'observe/watch.live': ['apache/observe', 'apache/watch-cluster', 'apache/watch-kerberos'],
  'compat/apache-labs.live': ['apache/released-labs'],
  'apache/runtime': [
    'apache/agent',
    'apache/decoys',
    'apache/host-conf',
    'apache/kill-scripts',
    'apache/older-releases',
  ],
  'apache/reproduce': ['apache/bugs'],
  'apache/runbook-bed': [
    'apache/directory-spellings',
    'apache/runbook-kerberos',
    'apache/runbook-outdated',
    'apache/runbooks',
  ],
  'apache/upgrade-rehearsal': [
    'apache/datanode-upgrade',
    'apache/upgrade',
    'apache/upgrade-downgrade',
    'apache/upgrade-failure',
    'apache/upgrade-prepared',
    'apache/upgrade-rollback',
    'apache/upgrade-runbook',
    'apache/upgrade-runbook-newest',
  ],
  'apache/kerberos': ['apache/kerberos-clients', 'apache/kerberos-faults', 'apache/security-refusals'],
  'apache/defaults': ['apache/release-defaults', 'apache/release-messages'],
  'apache/lab': [
    'apache/balancer',
    'apache/federation',
    'apache/foreign-clients',
    'apache/python-client',
    'apache/recipes',
    'apache/watcher',
    'apache/zookeeper-clients',
  ],
  'apache/fs-shell': [
    'apache/dfsadmin',
    'apache/dfsadmin-datanodes',
    'apache/exit-codes',
    'apache/fs-shell-data',
    'apache/offline-tools',
    'apache/tools',
  ],
  'apache/namenode-differential': [
    'apache/content-differential',
    'apache/hdfs-differential',
    'apache/metadata-calls',
    'apache/webhdfs',
  ],
  'apache/journal-exchange': [
    'apache/blocks',
    'apache/datanode',
    'apache/hdfs-mixed',
    'apache/namenode-exchange',
    'apache/plain',
  ],
  'apache/zookeeper-disk': [
    'apache/zookeeper-admin',
    'apache/zookeeper-differential',
    'apache/zookeeper-log-options',
    'apache/zookeeper-read-only',
    'apache/zookeeper-reconfig',
    'apache/zookeeper-security',
    'apache/zookeeper-throttles',
  ],
};

export const testFile = (name: string) => `test/${name}.test.ts`;

export const OUTSIDE_GATE = Object.values(VARIATIONS).flat().map(testFile);

export const isInGate = (file: string) => !OUTSIDE_GATE.includes(file);
