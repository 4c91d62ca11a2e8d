/** Tests the advice for half of a cluster's worst outage by pasting it into the files and using them. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openSimArena, runInSim } from '../../../dist/arena/sim.js';
import { draftPlan } from '../../../dist/cluster/plan/draft.js';
import { FailoverProxyShell, HADOOP_CLIENT } from '../../../dist/hdfs-client/failover-proxy-shell.js';
import { sleep } from '../../../dist/host/host.js';
import { parseBudget } from '../../../dist/predict/budget.js';
import { adviceXml } from '../../../dist/predict/output/words.js';
import { predict } from '../../../dist/predict/predict.js';
import { simulate } from '../../../dist/predict/simulate.js';
import { diceOf } from '../dice.mjs';
import { drawProduction } from './draw.mjs';
import { performFailures } from './perform.mjs';
import { withFiles } from './simulate.mjs';

/** Every run of the product is made once for each set of files. */
function predictor(hadoop) {
  const answers = new Map();
  const run = (job) => answers.getOrInsertComputed(JSON.stringify(job), () => simulate(job));
  return (source, { budgetMs, failures, ...more } = {}) =>
    predict({
      ...{ source, hadoop, env: {}, runs: 3, seed: 1, threads: 1, begin: () => ({ run, end: () => {} }) },
      failures: failures ?? [...parseBudget(['1s'], undefined).keys()],
      budget: budgetMs && parseBudget([`${budgetMs}ms`], failures),
      ...more,
    });
}

/** Does what the XML says: each property replaces the one of its name in the file that is named above it. */
export function paste(xml, dir, omitted) {
  for (const part of xml.split('\n\n')) {
    const file = join(dir, /^<!-- (\S+) -->/.exec(part)[1]);
    for (const [property, name] of part.matchAll(/<property>[\s\S]*?<name>(.*?)<\/name>[\s\S]*?<\/property>/g)) {
      if (name === omitted) continue;
      const text = readFileSync(file, 'utf8');
      const old = text.match(/<property>[\s\S]*?<\/property>/g).find((each) => each.includes(`<name>${name}</name>`));
      if ((old !== undefined) !== property.includes('replaces')) throw new Error(`${name}: wrong place`);
      writeFileSync(file, text.replace(old ?? '</configuration>', old ? property : `${property}\n</configuration>`));
    }
  }
}

async function inSim(source, seed, work) {
  const arena = await openSimArena({ drafted: await draftPlan(source, { omitsWarnings: true }), seed });
  try {
    return await runInSim(arena, () => work(arena), { limitMs: 1e8 });
  } finally {
    await arena.close();
  }
}

/** The outage that independent writers see, at a random phase of the timers. Null if it does not end. */
const outageOf = (source, failure, seed) =>
  inSim(source, seed, async (arena) => {
    await sleep(arena.clock, diceOf(seed, 2).below(10_000));
    return (await performFailures(arena, [failure]))[0].outageMs;
  });

const PAUSES = {
  'gc-pause': async (arena) => arena.pause(await arena.resolve(['active'])),
  'zkfc-pause': async (arena) => arena.pause(await arena.resolve(['active-zkfc'])),
  'network-pause': async (arena) => {
    const [{ host }] = await arena.resolve(['active']);
    const to = arena.map.hosts.map(({ name }) => name).filter((name) => name !== host);
    await arena.inflict({ type: 'cut', from: [host], to });
  },
};

/** Returns how to end the write. */
function writeOnce(arena, { id, address, ports }) {
  const options = { ...HADOOP_CLIENT, user: 'hdfs', maxFailovers: 0, maxRetries: 0 };
  const proxy = new FailoverProxyShell(arena.client('oracle'), [{ id, host: address, port: ports[0] }], options);
  const request = { src: `/oracle/${arena.clock.wallMs()}`, masked: { perm: 0o755 }, createParent: true };
  proxy.call('mkdirs', request).catch(() => {});
  return () => proxy.close();
}

/** Pauses at random moments, with a write under way, until one causes a failover. Resolves with whether one did. */
function failsOver(source, pause, ms, tries, seed) {
  const { below } = diceOf(seed, 3);
  let takeovers = 0;
  const listener = { onEvent: ({ type }) => (takeovers += Number(type === 'BecameActive')) };
  const work = async (arena) => {
    arena.listen(listener);
    await sleep(arena.clock, 1000 + below(15_000));
    for (let count = 0; count < tries && takeovers === 0; count++) {
      const [active] = await arena.resolve(['active']);
      await PAUSES[pause](arena);
      const stopWriting = writeOnce(arena, active);
      await sleep(arena.clock, ms);
      await arena.heal();
      await sleep(arena.clock, 20_000 + below(15_000));
      stopWriting();
    }
    return takeovers > 0;
  };
  return inSim(source, seed, work);
}

const BELOW_MS = 100;
const TRIES = { below: 8, above: 120 };
/**
 * The figures of a ZKFC and the network allow 1 s for a reconnection. Only the least favourable moment fails just above
 * that, so a tenth is added to find one by chance.
 */
const aboveMs = (pause, ms) => (pause === 'gc-pause' ? ms + 400 : ms + 1000 + Math.max(1000, ms / 10));

async function judgePauses(source, pauses, seed) {
  const problems = [];
  for (const { pause, after } of pauses) {
    if (await failsOver(source, pause, after.ms - BELOW_MS, TRIES.below, seed))
      problems.push(`${pause}: a failover below the stated ${after.ms} ms`);
    if (!(await failsOver(source, pause, aboveMs(pause, after.ms), TRIES.above, seed)))
      problems.push(`${pause}: no failover above the stated ${after.ms} ms`);
  }
  return problems;
}

const SLOW = ['host-dark', 'active-frozen', 'host-killed'];
/** What the manual says that Apache's daemons add to a takeover. */
const ADDED_MS = 2500;

async function judgeChanges({ predicting, copyWith, seed, budgetMs }, { advice, budget, findings }) {
  const xml = adviceXml(advice);
  const source = copyWith(xml);
  const again = await predicting(source, { seed });
  const longer = ({ predicted }) => predicted.filter(({ withoutWrites: { ms } }) => !(ms <= budgetMs));
  const problems = longer(again).map(({ failure }) => `${failure} misses the budget with another seed`);
  const idsOf = (all) => all.filter(({ severity }) => severity !== 'note').map(({ id }) => id);
  for (const id of idsOf(again.findings)) if (!idsOf(findings).includes(id)) problems.push(`a new finding: ${id}`);
  for (const failure of SLOW) {
    const ms = await outageOf(source, failure, seed);
    // The writers can miss one write at each end.
    if (ms === null || ms + ADDED_MS > budgetMs + 300) problems.push(`writers saw ${ms} ms for ${failure}`);
  }
  const failures = budget.failures.filter(({ isMet }) => !isMet).map(({ failure }) => failure);
  for (const { from } of advice.changes)
    if (longer(await predicting(copyWith(xml, from.key), { seed, failures })).length === 0)
      problems.push(`the budget is met without ${from.key}`);
  return [...problems, ...(await judgePauses(source, advice.pauses, seed))];
}

/** The manual's floors. A value that is lower already stays. */
function floors({ settings }, { nameservice }, sessionMs) {
  const hasPowerOff = settings['dfs.ha.fencing.methods'].includes('power-off');
  const session = Math.min(sessionMs, settings['ha.zookeeper.session-timeout.ms'] ?? 10_000);
  const lowest = {
    'ha.health-monitor.rpc-timeout.ms': 10_000,
    'ha.health-monitor.check-interval.ms': 1000,
    'dfs.ha.zkfc.nn.http.timeout.ms': 1000,
    'ha.failover-controller.graceful-fence.rpc-timeout.ms': 5000,
    'ha.failover-controller.graceful-fence.connection.retries': 0,
    'ipc.client.connect.timeout': 5000,
    ...(hasPowerOff && { 'dfs.ha.fencing.ssh.connect-timeout': 5000 }),
    'ha.zookeeper.session-timeout.ms': session,
    [`ha.zookeeper.session-timeout.ms.${nameservice}`]: session,
  };
  return Object.fromEntries(
    Object.entries(lowest).map(([key, floor]) => [key, `${Math.min(floor, settings[key] ?? Infinity)}`]),
  );
}

async function judgeObstacles(trial, report) {
  const { predicting, source, seed, budgetMs, cluster } = trial;
  const { obstacles } = report.advice;
  const { tickTimeMs, syncLimit } = await draftPlan(source).then(({ zooConfig, ensemble: { servers } }) =>
    zooConfig(servers[0].host, servers[0].sid),
  );
  const hadoop = floors(cluster, report, Math.max(5000, Math.max(3, syncLimit) * tickTimeMs));
  const failures = obstacles.map(({ failure }) => failure);
  const { predicted } = await predicting(source, { seed, failures, keys: { hadoop } });
  const problems = [];
  for (const [index, { failure, withoutWrites }] of obstacles.entries()) {
    const { kind, ms } = predicted[index].withoutWrites;
    if (kind !== withoutWrites.kind || ms <= budgetMs || Math.abs(ms - withoutWrites.ms) > 300)
      problems.push(`${failure} is said to take ${withoutWrites.ms} ms at the floors, and takes ${ms} ms`);
    if (kind === 'repair' && (await outageOf(source, failure, seed)) !== null) problems.push(`${failure} ends`);
  }
  if (obstacles.some(({ withoutWrites }) => withoutWrites.kind !== 'ends')) return problems;
  // The budget that is said to be within reach must be so.
  const reachableMs = 1000 * Math.ceil(Math.max(...obstacles.map(({ withoutWrites }) => withoutWrites.ms)) / 1000);
  const next = await predicting(source, { budgetMs: reachableMs });
  if (next.advice?.isPossible === false) return [...problems, `${reachableMs} ms cannot be met either`];
  return next.advice ? [...problems, ...(await judgeChanges({ ...trial, budgetMs: reachableMs }, next))] : problems;
}

/** Calls `work` with the files of a seed's cluster, and with the prediction for half of their worst outage. */
export function withAdvice(seed, hadoop, work) {
  const cluster = drawProduction(seed);
  return withFiles(cluster, async (source, dir) => {
    const predicting = predictor(hadoop);
    const worstMs = Math.max(...(await predicting(source)).predicted.map(({ withoutWrites: { ms = 0 } }) => ms));
    const budgetMs = 1000 * Math.floor(worstMs / 2000);
    let copies = 0;
    const copyWith = (xml, omitted) => {
      const copy = join(dir, `copy${++copies}`);
      cpSync(join(dir, 'conf'), copy, { recursive: true });
      paste(xml, copy, omitted);
      return source.replace(join(dir, 'conf'), copy);
    };
    const trial = { cluster, source, seed, predicting, copyWith, worstMs, budgetMs };
    return work(trial, await predicting(source, { budgetMs }));
  });
}

/** Resolves with the `problems`, and with what was advised. */
export const tryAdvice = (seed) =>
  withAdvice(seed, undefined, async (trial, report) => {
    const { advice } = report;
    const problems = await (advice.isPossible ? judgeChanges : judgeObstacles)(trial, report);
    const changes = advice.changes?.map(({ from, value }) => `${from.key}=${value}`);
    const obstacles = advice.obstacles?.map(({ failure, withoutWrites: { ms, kind } }) => `${failure} ${ms ?? kind}`);
    return { worstMs: trial.worstMs, budgetMs: trial.budgetMs, changes, obstacles, problems };
  });
