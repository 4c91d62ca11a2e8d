/**
 * Draws what operators do to the default cluster, as steps of a drill. The model of the cluster here only aims the
 * steps and marks election races. It is not an expected result: those come from Apache's daemons.
 */
import { SeededRandom } from '../../../dist/base/prng.js';

const COUNT = 20;
const HOSTS = {
  m1: ['zk1', 'jn1', 'nn1', 'zkfc1', 'dn1'],
  m2: ['zk2', 'jn2', 'nn2', 'zkfc2', 'dn2'],
  m3: ['zk3', 'jn3', 'dn3'],
};
const TARGETS = Object.entries(HOSTS).flat(2);
const SIGNALS = ['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGQUIT'];
/** How long the consequences of an operation can take to show: usually, with a session's expiry, and with aborts. */
const WAIT_MS = { usual: 6000, session: 18_000, majority: 60_000 };

const rolesOf = (target) => HOSTS[target] ?? [target];
export const hdfs = (line) => ({ run: { command: `hdfs ${line}`, on: 'client', stdin: 'Y\n', exit: [0, 1, 255] } });

/** `holder` is the number of the ZKFC with the lock. `lagging` JournalNodes have missed a part of the segment. */
const START = { down: [], lagging: [], holder: 1 };

const canLead = ({ down }, n) => !down.includes(`nn${n}`) && !down.includes(`zkfc${n}`);

function elected(model, preferred) {
  const holder = [preferred, 3 - preferred].find((n) => canLead(model, n));
  return { ...model, holder };
}

function drawEnd(model, pick) {
  const { down, holder } = model;
  const target = pick(
    holder && pick([true, true, false]) ? [`nn${holder}`, `nn${holder}`, `zkfc${holder}`, `m${holder}`] : TARGETS,
  );
  const ids = rolesOf(target);
  if (ids.every((id) => down.includes(id))) return undefined;
  const signal = { kill: target, signal: pick(SIGNALS) };
  const step = pick([
    { stop: target },
    { stop: target },
    { restart: target },
    { restart: target },
    signal,
    signal,
    { kill: target },
  ]);
  if (step.signal === 'SIGQUIT') return { step, model };
  const lagging = [...new Set([...model.lagging, ...ids.filter((id) => id.startsWith('jn'))])];
  const during = [...new Set([...down, ...ids])];
  const next = { lagging, down: step.restart ? down.filter((id) => !ids.includes(id)) : during };
  const losesSession = ids.includes(`zkfc${holder}`);
  const losesMajority = lagging.length > 1 || during.filter((id) => /^zk\d/.test(id)).length > 1;
  return {
    step,
    model: elected(next, losesSession || ids.includes(`nn${holder}`) ? 3 - holder : (holder ?? 1)),
    waitMs: WAIT_MS[losesMajority ? 'majority' : losesSession ? 'session' : 'usual'],
    // Both ZKFCs wait for the old session to expire.
    isRace: losesSession && canLead(next, 1) && canLead(next, 2),
    isLast: losesMajority,
    // The outcome would depend on how fast a process starts, or on when the standby last rolled the edit log.
    isUnfit: losesMajority && (step.restart !== undefined || model.lagging.some((id) => !down.includes(id))),
  };
}

function drawStart(model, pick) {
  if (model.down.length === 0) return undefined;
  const id = pick(model.down);
  const target = pick([id, `m${id.at(-1)}`, `m${id.at(-1)}`]);
  const down = model.down.filter((each) => !rolesOf(target).includes(each));
  return { step: { start: target }, model: elected({ ...model, down }, model.holder ?? 1) };
}

const failover = (model, to) => ({
  step: hdfs(`haadmin -failover nn${3 - to} nn${to}`),
  model: elected(model, to),
});

function drawCommand(model, pick) {
  const n = pick([1, 2]);
  const demotion = `-transitionToStandby --forcemanual nn${n}`;
  const line = pick([
    `-getServiceState nn${n}`,
    `-checkHealth nn${n}`,
    '-getAllServiceState',
    `-transitionToActive nn${n}`,
    demotion,
    demotion,
  ]);
  // The ZKFC of a demoted NameNode leaves the election and joins it again.
  const isRace = line === demotion && n === model.holder && canLead(model, 3 - n);
  return { step: hdfs(`haadmin ${line}`), model, isRace };
}

function drawRoll(model) {
  const lagging = model.lagging.filter((id) => model.down.includes(id));
  const helps = model.holder !== undefined && lagging.length < model.lagging.length;
  return helps ? { step: hdfs('dfsadmin -rollEdits'), model: { ...model, lagging } } : undefined;
}

const drawFailover = (model, pick) => failover(model, pick([1, 2, 3 - (model.holder ?? 1)]));

const DRAWS = [
  ...Array(6).fill(drawEnd),
  ...Array(12).fill(drawStart),
  drawFailover,
  drawFailover,
  drawCommand,
  drawRoll,
];

/** Only the last operation may take a majority away. A race is followed by a failover, which decides it. */
export function drawOperations(seed) {
  const random = new SeededRandom(seed, 0);
  const pick = (values) => values[random.below(values.length)];
  const operations = [];
  // A third of the sequences end without repairs.
  const repairedUntil = pick([COUNT, COUNT, COUNT - 7]);
  let model = START;
  while (operations.length < COUNT) {
    const draw = pick(operations.length < repairedUntil ? DRAWS : [drawEnd, drawRoll]);
    const drawn = operations.at(-1)?.isRace ? failover(model, pick([1, 2])) : draw(model, pick);
    if (drawn === undefined || drawn.isUnfit || (drawn.isLast && operations.length < COUNT / 2)) continue;
    const { step, waitMs = WAIT_MS.usual, isRace } = drawn;
    operations.push({ step, waitMs, ...(isRace && { isRace }) });
    if (drawn.isLast) break;
    model = drawn.model;
  }
  return operations;
}
