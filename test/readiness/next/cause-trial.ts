/** One case of the oracle for causes. Each experiment runs on its own copy of the broken cluster. */
import { groupFindings } from '../../../src/readiness/groups.js';
import { readinessLine } from '../../../src/readiness/text.js';
import { hasOneFault, openCase } from './cause-cases.js';
import { isSilent, observe, promote, repair, revive } from './repairs.js';

/** Longer than a roll period and a tail period together. */
const LIMIT_MS = 300_000;
/** After a partial repair, a ZKFC may first have to wait 60 s for a paused NameNode. */
const PARTIAL_LIMIT_MS = 90_000;

/** The ways in which a repair can make a difference, the cheapest first. */
const TRIALS = [
  { limitMs: PARTIAL_LIMIT_MS },
  // A promotion that has begun does not ask a repaired JournalNode again, and can take 120 s to give up.
  { limitMs: LIMIT_MS },
  // On a lossy link, a finding comes and goes.
  { limitMs: LIMIT_MS, mustLast: true },
  // A promotion over a connection that is already open times out after 60 s. The repair ends the outage sooner.
  { limitMs: 20_000, isRace: true },
];

const subsetsOf = (items) => items.reduce((all, item) => all.flatMap((some) => [[...some, item], some]), [[]]);

/** A copy of the case has taken another course than the original, so it shows nothing about that. */
class NotComparableError extends Error {}

async function inCopy(seed, work, options = {}) {
  const cluster = await openCase(seed, options);
  try {
    return await work(cluster, await observe(cluster));
  } finally {
    await cluster.arena.close();
  }
}

/** Resolves with nothing once `holds` does, and otherwise with the last headline. */
async function unless(cluster, holds, { limitMs = LIMIT_MS, meanwhile = async (_) => {} } = {}) {
  for (let waitedMs = 0; ;) {
    const now = await observe(cluster);
    if (await holds(now)) return undefined;
    if (waitedMs > limitMs) return readinessLine(now, Infinity);
    await meanwhile(now);
    const pauseMs = Math.max(1000, Math.floor(waitedMs / 2));
    await cluster.pass(pauseMs);
    waitedMs += pauseMs;
  }
}

/** A finding about a link can name either end, so one with the same fault is the same finding. */
const subjectsOf = ({ roles, rootCauses }) => [
  ...roles,
  ...rootCauses.flatMap(({ type, target }) => (type === 'fault' ? target : [])),
];

const isSame = (a, b) =>
  a.id === b.id && a.severity === b.severity && subjectsOf(a).some((it) => subjectsOf(b).includes(it));

const lacks =
  (finding) =>
  ({ findings, active }) =>
    finding.id === 'no-active' ? active !== undefined : !findings.some((each) => isSame(each, finding));

/** The worse findings that take the place of one whose causes remain. */
const REPLACED_BY = { 'slow-detection': ['two-actives', 'lock-mismatch'], 'zookeeper-degraded': ['zookeeper-quorum'] };

/** Fencing is assessed only while the ZKFC runs. */
const isHidden = (finding, { roles, findings }) =>
  finding.id === 'fencing'
    ? roles.some(({ kind, exit }) => kind === 'zkfc' && exit)
    : findings.some(({ id }) => REPLACED_BY[finding.id]?.includes(id));

const leaveSafeMode = ({ address, port }) => `hdfs dfsadmin -fs hdfs://${address}:${port} -safemode leave`;

/** Besides the root causes, a headline can name a setting or a state that a command ends. */
function causesIn(headline, finding, { findings, roles }) {
  // The printed step may only prepare for this command.
  const commandOf = (each) => {
    const isOfSafeMode = ['standby-safe-mode', 'standby-unhealthy'].includes(each.id);
    const role = roles.find(({ id, safeModeReason }) => each.roles.includes(id) && safeModeReason === 'manual');
    if (!isOfSafeMode || role === undefined) return each.command;
    return leaveSafeMode(role);
  };
  const states = findings.filter(
    (each) =>
      each.rootCauses.length === 0 &&
      (each.id === 'no-active' ? /^haadmin -transitionToStandby/ : /^(hdfs|haadmin|restart)/).test(commandOf(each)),
  );
  // The step may begin another plan than the one that needs the observer.
  const observers = roles
    .filter(({ id }) => finding.otherCauses?.includes(`${id} is in the observer state`))
    .map(({ id }) => ({ type: 'command', target: `haadmin -transitionToStandby --forcemanual ${id}`, summary: id }))
    .filter(({ target }) => states.every((each) => commandOf(each) !== target));
  return [
    ...finding.rootCauses,
    ...observers,
    ...(headline.includes('fencing command') ? [{ type: 'fencing', summary: 'the fencing command' }] : []),
    ...states
      .filter((each) => each === finding || each.blocksPromotion)
      .map((each) => ({ type: 'command', target: commandOf(each), summary: each.summary })),
  ];
}

const writerEpochOf = (roles) => Math.max(...roles.map(({ writerEpoch = 0 }) => Number(writerEpoch)));

/** A former active that returns without a journal calls itself active until its next edit, and then aborts. */
async function survivesWrite(cluster, active) {
  await cluster.apache(`hdfs dfs -mkdir /write-${cluster.arena.clock.wallMs()}`);
  return (await observe(cluster)).active === active;
}

/** Roles that abort or are fenced are started in every experiment, unless they are named as causes themselves. */
function experiment(
  { seed, finding, named, isFenceHidden, epoch, exited, pastGap, given = [] },
  repaired,
  { limitMs, mustLast, isRace },
) {
  const left = named.filter((cause) => !repaired.includes(cause)).map(({ target }) => target);
  const work = async (cluster, { active, roles, hasActiveLock }) => {
    // With a working fence from the start, the promotion may be over already. One that aborted has a new epoch too.
    const hasFailed = roles.some(({ kind, id, exit }) => kind === 'namenode' && exit && !exited.includes(id));
    if (finding.id === 'no-active' && writerEpochOf(roles) > epoch && !hasFailed) return undefined;
    if (roles.some(({ id, exit }) => exit?.condition === 'edits-gap' && pastGap.includes(id)))
      throw new NotComparableError();
    await repair(cluster, [...given, ...repaired]);
    const running = roles.filter(({ state }) => state === 'running').map(({ id }) => id);
    const paused = roles.filter(({ state }) => state === 'paused').map(({ id }) => id);
    const meanwhile = async ({ roles }) => {
      // Nothing shows that a request to enter safe mode awaits a paused NameNode.
      for (const role of roles)
        if (role.safeModeReason === 'manual' && paused.includes(role.id)) await cluster.halab(leaveSafeMode(role));
      const aborted = roles
        .filter(({ id, state, exit }) => exit || (state === 'dead' && running.includes(id)))
        .filter(({ id, host }) => !left.includes(id) && !left.includes(host));
      if (repaired.length > 0)
        await revive(
          cluster,
          aborted.map(({ id }) => id),
        );
      if (finding.id === 'no-active' && !cluster.arena.map.automaticFailover) await promote(cluster, roles);
    };
    // Nothing shows whether a silent NameNode is still active, so what it would need for an election is a cause too.
    // Without ZKFCs, it would need an answer from every other NameNode that has not exited.
    const isElected = (now) =>
      left.length === 0 || (cluster.arena.map.automaticFailover ? now.hasActiveLock : !now.roles.some(isSilent));
    // Without a full repair, a finding can also vanish because its cause has ended the active's term. The ensemble's
    // quorum does not depend on that, and its return can start a failover.
    const isSameTerm = (now) =>
      finding.id === 'zookeeper-quorum' || (now.active === active && (now.hasActiveLock || !hasActiveLock));
    const isGone = async (now) =>
      lacks(finding)(now) &&
      !(left.length > 0 && isHidden(finding, now)) &&
      (finding.id === 'no-active'
        ? writerEpochOf(now.roles) > epoch || (isElected(now) && (await survivesWrite(cluster, now.active)))
        : left.length === 0 || isSameTerm(now));
    const last = await unless(cluster, isGone, {
      meanwhile,
      limitMs: left.length === 0 && !isRace ? LIMIT_MS : limitMs,
    });
    if (last !== undefined || !mustLast) return last;
    const hasLasted = await unless(cluster, (now) => !lacks(finding)(now), { limitMs });
    return hasLasted ? undefined : 'the finding came back';
  };
  return inCopy(seed, work, { hasWorkingFence: isFenceHidden || repaired.some(({ type }) => type === 'fencing') });
}

/** The named causes are sufficient, and each makes the difference together with some of the others. */
async function judgeCauses(claim) {
  const { named } = claim;
  const results = new Map();
  const after = async (some, trial = TRIALS[0]) => {
    const limit = some.length === named.length && !trial.isRace ? 'all' : trial.limitMs;
    const key = [limit, trial.mustLast, ...named.map((cause) => some.includes(cause))].join();
    if (!results.has(key)) results.set(key, await experiment(claim, some, trial));
    return results.get(key);
  };
  const last = await after(named);
  if (last && claim.inDoubt.length > 0) return judgeCauses({ ...claim, given: claim.inDoubt, inDoubt: [] });
  if (last) return [`after the repair of its causes: ${last}`];
  // A finding that is its own cause, such as a JournalNode out of sync, blames nothing else.
  if (named.length === 1 && named[0].type === 'command' && named[0].summary === claim.finding.summary) return [];
  const matters = async (cause) => {
    for (const trial of TRIALS)
      for (const others of subsetsOf(named.filter((each) => each !== cause)))
        if ((await after(others, trial)) && !(await after([...others, cause], trial))) return true;
    return false;
  };
  const errors = [];
  for (const cause of named) if (!(await matters(cause))) errors.push(`not a cause: ${cause.summary}`);
  return errors;
}

async function judgeWait(cluster, { next, findings }) {
  const awaited = findings.find(({ nextStep, transient }) => transient && nextStep === next.nextStep);
  const last = await unless(cluster, awaited ? lacks(awaited) : (now) => now.next?.nextStep !== next.nextStep);
  return last ? [`after waiting: ${last}`] : [];
}

/** Waiting is no step. After one command, the cluster becomes ready with all its roles. */
async function judgeOneStep(cluster) {
  const steps = [];
  await unless(cluster, ({ next }) => {
    steps.push(next);
    return !next?.transient;
  });
  const next = steps.at(-1);
  if (next === undefined) return [];
  if (next.command === undefined) return [`no command: ${next.nextStep}`];
  const { exitCode, stderr } = await cluster.halab(next.command);
  if (exitCode !== 0) return [`${next.command} fails: ${stderr}`];
  const isWhole = ({ verdict, roles }) => verdict === 'ready' && roles.every(({ state }) => state === 'running');
  const last = await unless(cluster, isWhole);
  return last ? [`after ${next.command}: ${last}`] : [];
}

/** Fencing cannot be assessed without the breadcrumb and the ZKFC's settings, so such a case gets a working method. */
const hidesFence = ({ active, isElectionRead, roles, findings }) =>
  active === undefined &&
  !findings.some(({ id, severity }) => id === 'fencing' && severity === 'not-ready') &&
  (!isElectionRead || roles.some(({ kind, answers }) => kind === 'zkfc' && !answers));

/** If halab reports that it does not know whether a quorum works, its causes assume that the latency is bearable. */
function latenciesInDoubt({ arena }, { unverified }, named) {
  if (!unverified.some(({ id, decisive }) => decisive && /^(zookeeper|journal)-quorum$/.test(id))) return [];
  return arena
    .faults()
    .filter(({ id, fault }) => fault.delayMs !== undefined && named.every(({ target }) => target !== id))
    .map(({ id }) => ({ type: 'fault', target: id }));
}

/** A step that starts, resumes or heals something repairs at least one cause that the headline names, if it has any. */
function strayStep(next, named, { roles }) {
  const [verb, ...targets] = next?.command?.split(' ') ?? [];
  if (!['start', 'resume', 'heal'].includes(verb) || targets.length === 0 || named.length === 0) return [];
  // The repair of storage or of a state is prepared by other steps, which say so.
  if (/, (so that|because) | before /.test(next.nextStep)) return [];
  const hosts = roles.flatMap(({ id, host }) => (targets.includes(id) ? host : []));
  const isAddressed = named.some(({ target }) => [...targets, ...hosts].includes(target));
  return isAddressed ? [] : [`the step does not address the headline: ${next.command}`];
}

/** `judged` lists the rules that applied to this case. */
export function causeTrial(seed) {
  return inCopy(seed, async (cluster, now) => {
    const { verdict, findings, next } = now;
    const group = groupFindings(findings).find(({ severity }) => severity === verdict);
    const [finding] = group?.findings ?? [];
    const result = { seed, done: cluster.done, line: readinessLine(now, Infinity), next, judged: [], errors: [] };
    const judge = async (rule, trial) => {
      const errors = await trial.catch((error) =>
        error instanceof NotComparableError ? undefined : Promise.reject(error),
      );
      result.judged.push(errors === undefined ? `${rule}: not judged` : rule);
      result.errors.push(...(errors ?? []));
    };
    // No experiment can repair a cause that needs a decision.
    const isNamed = (cause) =>
      cause.type === 'storage' && finding.rootCauses.some(({ target }) => target === cause.target);
    const isOpen = (each) =>
      each.needsDecision &&
      (each === finding || each.rootCauses.some(isNamed) || (finding.id === 'no-active' && each.blocksPromotion));
    if (finding !== undefined && !finding.transient && !findings.some(isOpen)) {
      const named = causesIn(group.summary, finding, now);
      const omitted = named.filter(
        ({ type, target }) => /down|paused|host/.test(type) && !group.summary.includes(target),
      );
      result.errors.push(...omitted.map(({ summary }) => `the headline omits: ${summary}`));
      await judge('step', Promise.resolve(strayStep(next, named, now)));
      if (finding.id === 'no-active' && group.summary === finding.impact) result.errors.push('no cause is named');
      else if (named.length > 0 || finding.id === 'no-active')
        await judge(
          'causes',
          judgeCauses({
            seed,
            finding,
            named,
            isFenceHidden: hidesFence(now),
            inDoubt: latenciesInDoubt(cluster, now, named),
            epoch: writerEpochOf(now.roles),
            // These have read the lost edits from the JournalNodes' memory. A copy with an earlier promotion differs.
            pastGap: now.roles
              .filter(({ txid = '-1', stored }) => Number(txid) >= Number(stored?.missingTxid))
              .map(({ id }) => id),
            exited: now.roles.filter(({ exit }) => exit).map(({ id }) => id),
          }),
        );
    }
    if (next?.nextStep.startsWith('Wait')) await judge('wait', judgeWait(cluster, now));
    if (hasOneFault(seed) && next !== undefined) await judge('one step', judgeOneStep(cluster));
    return result;
  });
}
