/**
 * Draws network faults and pauses for the default cluster, alone or in pairs, each followed by its repair. As in
 * draw.mjs, the model only aims the steps and marks election races.
 */
import { SeededRandom } from '../../../dist/base/prng.js';
import { hdfs } from './draw.mjs';

const FAULTS = 6;
const LATENCIES = ['50ms', '200ms', '500ms', '1s'];
/** Shorter and longer than a ZooKeeper session. Both are shorter than the journal's timeout. */
const DURATIONS = ['4s', '15s'];
/** How long the consequences can take to show while writes go on: usually, and if a health check must time out. */
const WAIT_MS = { repair: 3000, short: 12_000, usual: 25_000, healthCheck: 60_000 };
/** Fencing an unreachable NameNode takes several timeouts. */
const SERVICE_MS = 60_000;

/** The links that carry traffic. `a` and `s` are the numbers of the active's and the standby's host. */
const linksOf = ({ a, s }, pick) => [
  [`nn${a}`, 'journalnode'],
  [`nn${a}`, `jn${pick([1, 2, 3])}`],
  [`nn${a}`, [`jn${s}`, 'jn3']],
  [`nn${s}`, 'journalnode'],
  [`nn${s}`, `jn${pick([1, 2, 3])}`],
  [`nn${s}`, `nn${a}`],
  [`zkfc${a}`, 'zookeeper'],
  [`zkfc${s}`, 'zookeeper'],
  [`zkfc${pick([a, s])}`, `nn${a}`],
  [`m${a}`, pick([`m${s}`, 'm3'])],
  [`m${a}`, [`m${s}`, 'm3']],
  [`m${s}`, [`m${a}`, 'm3']],
];

const targetsOf = ({ a, s }, pick) => [
  ...[`nn${a}`, `zkfc${a}`, `m${a}`, pick([`nn${s}`, `zkfc${s}`]), pick([`m${s}`, 'm3'])],
  ...[`jn${pick([1, 2, 3])}`, [`jn${pick([1, 2])}`, 'jn3'], `zk${pick([1, 2, 3])}`],
];

function drawFault(hosts, pick) {
  const [from, to] = pick(linksOf(hosts, pick));
  const target = pick(targetsOf(hosts, pick));
  const cut = { net: { cut: { from, to, ...(pick([false, false, false, true]) && { oneWay: true }) } } };
  const delay = { net: { delay: { from, to, by: pick(LATENCIES) } } };
  return pick([cut, cut, cut, delay, delay, delay, { net: { isolate: target } }, { pause: target }]);
}

function partiesOf({ net, pause, kill }) {
  const link = net?.cut ?? net?.delay;
  return [link ? [link.from, link.to] : (net?.isolate ?? pause ?? kill)].flat(2);
}

const involves = (step, pattern) => partiesOf(step).some((party) => pattern.test(party));

/** The second fault of a pair is often a kill of the active, which shows what the first one costs a failover. */
function drawSteps(hosts, pick) {
  const first = drawFault(hosts, pick);
  const kill = { kill: `nn${hosts.a}` };
  const second = drawFault(hosts, pick);
  if (first.net?.delay) return [first, pick([kill, kill, second])];
  const steps = pick([[first], [first], [{ ...first, for: pick(DURATIONS) }], [first, kill], [first, second]]);
  // The first fault may have made the active abort, and only a running process can be killed or paused.
  const mayAbort = involves(first, new RegExp(`^(nn|m)${hosts.a}`)) || Array.isArray(first.pause ?? first.net.isolate);
  return steps.filter((step, at) => at === 0 || step.net || !mayAbort);
}

function waitMsOf(step) {
  if (step.kill ?? step.net?.delay) return WAIT_MS.short;
  const cutsHealthCheck = step.net?.cut && involves(step, /^zkfc/) && involves(step, /^nn/);
  return cutsHealthCheck && step.for === undefined ? WAIT_MS.healthCheck : WAIT_MS.usual;
}

/** Faults, their heals, and the repairs after which the NameNode of host `next` is active and no JournalNode lags. */
function drawEpisode(active, next, index, pick) {
  const drawn = drawSteps({ a: active, s: 3 - active }, pick);
  const steps = drawn.map((step, at) => (step.net ? { name: `fault-${index + at}`, ...step } : step));
  const faults = steps.map((step) => ({ step, waitMs: waitMsOf(step), serviceMs: SERVICE_MS }));
  // The outcome depends on which server leads ZooKeeper. An election between equals never chooses zk1.
  if (steps.some((step) => involves(step, /^(zk|m)\d/))) faults[0].leader = pick(['zk2', 'zk3']);
  const lasting = steps.filter((step) => step.for === undefined);
  const names = lasting.flatMap(({ name }) => name ?? []);
  const paused = lasting.flatMap(({ pause }) => pause ?? []);
  const heals = [names.length > 0 && { heal: names }, paused.length > 0 && { resume: paused }].filter(Boolean);
  // Two faults can keep both ZKFCs out of the election, which they then join together.
  const race = steps.filter((step) => !step.net?.delay && involves(step, /^(zk|m)/)).length > 1 && { isRace: true };
  return [
    ...faults,
    ...heals.map((step) => ({ step, waitMs: WAIT_MS.short, ...race })),
    { step: { start: 'namenode' }, waitMs: WAIT_MS.repair, ...race },
    { step: hdfs(`haadmin -failover nn${3 - next} nn${next}`), waitMs: WAIT_MS.repair },
    { step: hdfs('dfsadmin -rollEdits'), waitMs: 0 },
  ];
}

export const isNetworkFault = ({ step }) => step.net !== undefined || step.pause !== undefined;

export function drawNetworkOperations(seed) {
  const random = new SeededRandom(seed, 1);
  const pick = (values) => values[random.below(values.length)];
  const operations = [];
  for (let active = 1; operations.filter(isNetworkFault).length < FAULTS;) {
    const next = pick([1, 2]);
    operations.push(...drawEpisode(active, next, operations.length + 1, pick));
    active = next;
  }
  return operations;
}
