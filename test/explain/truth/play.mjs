// Plays a plan on an arena. The truth comes from what was injected, the processes' states and the roles' events.
import { mappedRoles } from '../../../dist/base/cluster-map.js';
import { FailoverProxyShell } from '../../../dist/hdfs-client/failover-proxy-shell.js';
import { sleep } from '../../../dist/host/host.js';
import { nameNodesOf, PATIENT } from '../../../dist/workload/writer.js';
import { TIMERS } from './cases.mjs';
import { diceOf } from '../../oracle/dice.mjs';
import { DISTRACTIONS, ids, OBSTACLES, ROUTINES, TRIGGERS } from './faults.mjs';
import { Stage } from './stage.mjs';

/** Writes once a second, so that the active notices a lost quorum. Returns the function that stops it. */
export function startWriter(arena, user) {
  const proxy = new FailoverProxyShell(arena.client('client-1'), nameNodesOf(arena.map), {
    ...PATIENT,
    user,
    sleepBaseMs: 1000,
    sleepMaxMs: 2000,
  });
  let isStopped = false;
  void (async () => {
    for (let count = 0; !isStopped; count++) {
      await proxy.call('mkdirs', { src: `/d${count}`, masked: { perm: 0o755 }, createParent: true }).catch(() => {});
      await sleep(arena.clock, 1000);
    }
  })();
  return () => {
    isStopped = true;
    proxy.close();
  };
}

async function settledStage(arena, cluster, seed) {
  const stage = new Stage(arena, TIMERS[cluster.timers], diceOf(seed, 3));
  await stage.settle();
  await stage.pass(2000 + stage.dice.below(3000));
  return stage;
}

export async function playRoutine(arena, cluster, { seed, routines }) {
  const stage = await settledStage(arena, cluster, seed);
  const { active } = stage;
  for (const name of routines) await ROUTINES[name](stage);
  await stage.pass(5000 + stage.dice.below(20_000));
  await stage.settle();
  if (stage.active !== active) stage.discard('routine operation caused a failover');
  return null;
}

/** What keeps every standby out of the election now, as lists of right names. */
function electionObstacles(stage) {
  const standbys = stage.standbys.map(({ id }, index) => {
    const [nameNode, zkfc] = [id, stage.standbyZkfcs[index].id].map((role) => stage.conditions.get(role));
    if (nameNode === 'unreachable') return ['host-lost', 'namenode-died', 'no-zkfc'];
    return nameNode ? ['namenode-died'] : zkfc && [zkfc === 'down' ? 'no-zkfc' : 'zk-session-lost'];
  });
  // A standalone server on an isolated host still serves, although no standby can reach it.
  const [server, ...others] = stage.all('zookeeper');
  const isCutOff = others.length === 0 && stage.arena.isRunning(server.id);
  return [
    ...(stage.hasLostQuorum('zookeeper') ? [[isCutOff ? 'zk-session-lost' : 'zk-quorum-lost']] : []),
    ...(standbys.every(Boolean) ? [standbys.flat()] : []),
  ];
}

/**
 * Resolves with the truth:
 * - `trigger`: the right names for the trigger.
 * - `obstacles`: for each obstacle that the takeover met, its right names.
 * - `present`: the names of all injected faults that could have been obstacles, whether or not one was met.
 * - `effects`: the names of what the faults caused, such as the exit of a NameNode that lost its quorum.
 */
export async function playIncident(arena, cluster, plan, onBegin) {
  const stage = await settledStage(arena, cluster, plan.seed);
  const { dice, active, standbys, standbyZkfcs, timers } = stage;
  const trigger = TRIGGERS[plan.trigger];
  const obstacles = plan.obstacles.map((name) => OBSTACLES[name]);
  const events = [];
  const count = (type, roles) => events.filter((it) => it.type === type && ids(roles).includes(it.role)).length;
  const hasExited = ({ id }) => !arena.isRunning(id) && !stage.conditions.has(id);
  const tookOver = () => count('BecameActive', standbys) > 0;
  const met = new Map();
  const present = new Set(obstacles.flatMap(({ causes = [] }) => causes));
  let journal = [];
  const earlier = [];

  /** Waits until the takeover has ended or is blocked. */
  async function follow() {
    const blocking = electionObstacles(stage);
    for (const names of blocking) met.set(names.join(), names);
    if (stage.hasLostQuorum('journalnode')) journal = stage.journalCauses();
    const isSlow = trigger.ends === 'responses' || trigger.ends === 'host';
    if (blocking.length > 0) return stage.pass((isSlow ? timers.noticeMs : 2000) + 12_000 + dice.below(10_000));
    const isOver = () =>
      tookOver() ||
      count('FencingFailed', standbyZkfcs) >= 2 ||
      standbys.some(hasExited) ||
      (trigger.mayRecover && count('LockCreated', [stage.activeZkfc]) > 0);
    await stage.until(isOver);
    await stage.pass(6000 + dice.below(3000));
  }

  onBegin?.();
  const stopListening = arena.listen({ onEvent: (event) => events.push(event) });
  try {
    await DISTRACTIONS[plan.distraction]?.(stage);
    await stage.pass(plan.distraction ? 5000 : 0);
    // Commands need the standby, so the faults that remove it come last.
    for (const obstacle of obstacles.toSorted((a, b) => (a.step === 'election') - (b.step === 'election')))
      await obstacle.before?.(stage);
    await stage.pass(300 + dice.below(arena.kind === 'sim' ? dice.pick([3000, 30_000]) : 5000));
    if ([active, stage.activeZkfc].some(hasExited) || tookOver() || count('HealthChanged', [stage.activeZkfc]) > 0)
      stage.discard('the active failed before the trigger');
    // An outage of ZooKeeper that is injected first can cost the active its session before the planned trigger.
    if (count('LockLost', [stage.activeZkfc]) > 0) earlier.push('zk-session-lost');
    stage.causes = trigger.causes;
    await trigger.inject(stage, plan);
    for (const obstacle of obstacles) await obstacle.beside?.(stage);
    await follow();
    if (plan.repairs && met.size > 0) {
      await stage.repair([...stage.all('zookeeper'), ...standbys, ...standbyZkfcs].filter(isNotOn(active, trigger)));
      for (const role of standbyZkfcs.filter(hasExited)) {
        present.add('no-zkfc');
        await arena.start([role]).catch(() => {});
      }
      await follow();
    }
    const wasBlocked = !tookOver();
    const repair = trigger.afterwards?.(stage);
    if (repair) {
      await repair;
      await stage.pass(8000);
      if (wasBlocked && count('ActivationRequested', standbyZkfcs) > 0) await follow();
    }
  } finally {
    stopListening();
  }

  if (count('FencingFailed', standbyZkfcs) > 0) met.set('fence', ['fence-failed']);
  if (count('FencingFailed', [stage.activeZkfc]) > 0) present.add('fence-failed');
  const promotion = obstacles.filter(({ step, causes }) => step === 'promotion' && causes);
  const isPromotionBlocked = !tookOver() || count('ActivationFailed', standbyZkfcs) > 0;
  if (count('ActivationRequested', standbyZkfcs) > 0 && isPromotionBlocked) {
    // A promotion ends at the first fault that it meets: names, then the quorum, then the edits.
    const first = promotion.some(({ isFirst }) => isFirst) || journal.length === 0;
    const lists = first ? promotion.map(({ causes }) => causes) : journal;
    if (lists.length === 0 && trigger.ends === 'journal') lists.push(stage.causes);
    if (lists.length === 0) stage.discard('the promotion failed without an injected cause');
    for (const names of lists) met.set(names.join(), names);
  }
  if (tookOver() && present.has('safe-mode') && !met.has('namenode-died')) met.set('safe', ['safe-mode']);
  if (!tookOver() && met.size === 0 && !trigger.mayRecover) stage.discard('no takeover, and no injected obstacle');
  const lostSession = events.some(({ to, role }) => to === 'expired' && ids(standbyZkfcs).includes(role));
  if (lostSession && ![...met.keys()].some((names) => names.startsWith('zk-')))
    stage.discard("the standby's session expired without an injected cause");
  if (count('BecameActive', standbys) > 1) stage.discard('a second failover followed');

  if (standbyZkfcs.some(hasExited)) present.add('no-zkfc');
  // A fault of the active's host also takes the leader, if that runs there.
  const firstStep = events.find(({ type }) => type === 'LeaderEstablished' || type === 'LockCreated');
  if (firstStep?.type === 'LeaderEstablished' && trigger.causes?.includes('host-lost') && !met.has('zk-quorum-lost'))
    present.add('zk-leader-lost');
  for (const name of [...met.values(), ...journal, trigger.ends === 'journal' ? stage.causes : []].flat())
    present.add(name);
  const effects = [...[trigger, ...obstacles].map((fault) => fault.effects ?? []), ...stage.journalCauses()].flat();
  if (plan.distraction?.includes('journalnode')) effects.push('journal-down');
  if (stage.all('namenode').some((role) => !arena.isRunning(role.id))) effects.push('namenode-died');
  if (standbys.some(hasExited)) effects.push('promotion-failed');
  const hasExpired = events.some(({ to, role }) => to === 'expired' && role === stage.activeZkfc.id);
  if (met.has('zk-quorum-lost') || hasExpired) effects.push('zk-session-lost');
  // An orderly stop of all NameNodes is a planned shutdown. The incident then begins with the start that fails.
  const isShutdown = [active, ...standbys].every(({ id }) => stage.stoppedInOrder.has(id));
  const failedStart = isShutdown && standbys.some(hasExited) ? promotion.flatMap(({ causes }) => causes) : [];
  return {
    trigger: [...stage.causes, ...earlier, ...failedStart],
    obstacles: [...met.values()],
    present: [...present],
    effects,
    tookOver: tookOver(),
  };
}

/** A repair of the obstacles leaves the trigger's host alone. */
const isNotOn = (active, trigger) => (role) => role.host !== active.host || !/host/.test(trigger.causes ?? '');

/** Ends every fault, as an operator would after an incident. */
export async function recover(arena, cluster) {
  const stage = new Stage(arena, TIMERS[cluster.timers]);
  const isUp = async () => {
    await arena.heal().catch(() => {});
    await stage.pass(3000);
    return mappedRoles(arena.map).every(({ id }) => arena.isRunning(id));
  };
  if (!(await stage.until(isUp)))
    stage.discard(`${ids(mappedRoles(arena.map).filter(({ id }) => !arena.isRunning(id)))} did not start again`);
  await stage.safeMode(stage.all('namenode'), 'leave');
  await stage.pass(5000);
}
