/** Random cases for the oracles: a topology, timers, stored blocks and up to three faults, all decided by one seed. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { simCommand } from '../../src/api/sim-commands.js';
import { openSimArena, runInSim } from '../../src/arena/sim.js';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { sleep } from '../../src/host/host.js';
import { isExtended } from '../extent.js';
import { writeShape } from './cluster-files.mjs';
import { diceOf } from './dice.mjs';
import { injectRandomFault } from './faults.js';
import { drawWithPlainIds, FIRST_PRODUCTION_SEED } from './production/draw.mjs';
import { drawVoting, FIRST_WEIGHTED_SEED, loseServers, votingKeys } from './voting.js';

/** Seeds with ZooKeeper groups and weights. The gate runs only the `offsets` that a count of servers gets wrong. */
export function weightedSeeds(...offsets) {
  if (process.env.ORACLE_SEEDS) return [];
  const more = isExtended ? Array.from({ length: 30 }, (_, index) => index) : [];
  return [...new Set([...offsets, ...more])].map((offset) => FIRST_WEIGHTED_SEED + offset);
}

const TIMERS = {
  'ha.zookeeper.session-timeout.ms': [4000, 6000, 9000],
  'ha.health-monitor.check-interval.ms': [300, 700],
  'ha.health-monitor.rpc-timeout.ms': [4000, 7000, 12_000],
  'dfs.ha.zkfc.nn.http.timeout.ms': [0, 1500, 4000],
  'ha.failover-controller.graceful-fence.rpc-timeout.ms': [1500, 4000],
  'ha.failover-controller.graceful-fence.connection.retries': [0, 1, 2],
  'ipc.client.connect.timeout': [2500, 4000],
  'ipc.client.connect.retry.interval': [300, 600],
  'dfs.ha.fencing.ssh.connect-timeout': [3000, 8000],
  'dfs.qjournal.write-txns.timeout.ms': [4000, 9000],
  'dfs.namenode.safemode.extension': [0, 8000, 20_000],
  'dfs.ha.tail-edits.period': ['2s', '15s'],
  'dfs.ha.log-roll.period': ['8s', '30s'],
  'dfs.ha.tail-edits.in-progress': [true],
  'dfs.ha.nn.not-become-active-in-safemode': [true],
};

const FENCING = [
  ...Array(26).fill('shell(/bin/true)'),
  ...Array(12).fill('sshfence\nshell(/bin/true)'),
  ...Array(6).fill('sshfence'),
  'shell(/bin/false)\nshell(/bin/true)',
  'shell(/opt/fence.sh)\nshell(/bin/true)',
  'shell(sleep 4)',
  'shell(/bin/false)',
  'shell(sleep infinity)\nshell(/bin/true)',
];

/** The cluster of a seed. `settings` maps Hadoop's keys to values. */
export function drawShape(seed) {
  if (seed >= FIRST_PRODUCTION_SEED) return drawWithPlainIds(seed);
  const { pick, chance } = diceOf(seed, 1);
  const timers = Object.entries(TIMERS).flatMap(([key, values]) => (chance(0.25) ? [[key, String(pick(values))]] : []));
  return {
    profile: pick(['fast', 'production']),
    zookeepers: pick([1, 3, 3, 3, 3, 5]),
    journalNodes: pick([3, 3, 3, 3, 5]),
    nameNodes: pick([2, 2, 2, 3]),
    dataNodes: pick([1, 2, 3, 3, 3]),
    /** Whether the NameNodes have hosts of their own. */
    dedicated: chance(0.25),
    files: pick([0, 1, 1, 3]),
    settings: {
      ...Object.fromEntries(timers),
      'dfs.ha.fencing.methods': pick(FENCING),
      'dfs.ha.automatic-failover.enabled': String(!chance(0.03)),
    },
    ...(seed >= FIRST_WEIGHTED_SEED && drawVoting(diceOf(seed, 3))),
  };
}

export const DEFAULT_SHAPE = {
  profile: 'production',
  zookeepers: 3,
  journalNodes: 3,
  nameNodes: 2,
  dataNodes: 3,
  dedicated: false,
  files: 1,
  settings: {},
};

/** What `openSimArena` and `runSimulated` take. */
export async function draftShape(shape) {
  const dir = mkdtempSync(join(tmpdir(), 'halab-oracle-'));
  try {
    return await draftPlan(writeShape(shape, dir, { name: 'oracle', zoo: votingKeys(shape) }));
  } finally {
    rmSync(dir, { recursive: true });
  }
}

/**
 * Runs `work` in virtual time, on a cluster with an active NameNode and stored files. `options` may set the `shape`,
 * and passes the rest to `openSimArena`. `injectFaults()` resolves with descriptions of what it did.
 */
export async function inCase(seed, work, { shape = drawShape(seed), ...options } = {}) {
  const dice = diceOf(seed, 2);
  const fencing = { unknownExitCode: dice.pick([0, 1]) };
  const arena = await openSimArena({
    drafted: await draftShape(shape),
    seed,
    runCommand: simCommand,
    fencing,
    ...options,
  });
  const pass = (ms) => sleep(arena.clock, ms);
  const hdfs = async (line, stdin = '') => {
    const result = await arena.command(['hdfs', ...line.split(' ')], { stdin });
    if (result.exitCode !== 0) throw new Error(`seed ${seed}: hdfs ${line}: ${result.stderr}`);
    return result.stdout;
  };
  const injectFaults = async (count = dice.pick([0, 1, 1, 1, 1, 2, 2, 2, 3])) => {
    const done = [];
    const faults = Array(count).fill(() => injectRandomFault(arena, dice));
    if (shape.groups) faults[0] = () => loseServers(arena, shape, dice);
    for (const inject of faults) {
      done.push(await inject());
      const waitMs = dice.below(dice.pick([500, 5000, 20_000, 40_000]));
      done[done.length - 1] += `, wait ${waitMs} ms`;
      await pass(waitMs);
    }
    return done;
  };
  try {
    return await runInSim(arena, async () => {
      if (!arena.map.automaticFailover) await hdfs('haadmin -transitionToActive nn1');
      await pass(500 + dice.below(2000));
      for (let file = 0; file < shape.files; file++) await hdfs(`dfs -put - /stored-${file}`, 'stored');
      // A restarted NameNode waits in safe mode only for the blocks in finalized segments.
      if (shape.files > 0) await hdfs('dfsadmin -rollEdits');
      return work({ arena, shape, dice, pass, hdfs, injectFaults });
    });
  } finally {
    await arena.close();
  }
}
