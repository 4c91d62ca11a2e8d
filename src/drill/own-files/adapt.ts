/** Adapts a bundled drill to the user's cluster, by comparing that with the cluster that the drill was written for. */
import { isDeepStrictEqual } from 'node:util';
import { mappedRoles } from '../../base/cluster-map.js';
import { durationText } from '../../base/duration.js';
import { shownHadoopValue } from '../../config/hadoop/shown.js';
import { FAILOVER_TIMERS, recoveryAllowanceMs } from '../../config/timer-allowance.js';
import type { Drill } from '../file/drill.js';
import type { Expectation } from '../file/expect.js';
import type { Step } from '../file/steps.js';
import { notRunError } from '../runner/runnable.js';
import { expectationsFor } from './expectations.js';
import { whyUnfit } from './needs.js';
import { countOf, FENCING, type Site } from './site.js';
import { isOfStandby, targetsOfStep } from './targets.js';

/** For the timers that the allowance does not count, such as ZooKeeper's and the clients'. */
const SLACK_MS = 30_000;

/** Throws as `notRunError` if `own` lacks something that the drill needs. */
export function adapt(drill: Drill, written: Site, own: Site): Drill {
  const unfit = whyUnfit(drill, written, own);
  if (unfit !== undefined)
    throw notRunError(drill, unfit, `Run it without --topology, or adapt a copy of ${drill.file}.`);
  const { overrides, notes } = settingsOn(own, drill);
  const setsFencing = [...overrides.hadoop.map(([key]) => key), ...overrides.unset].includes(FENCING);
  const fencing = !setsFencing && !isDeepStrictEqual(written.fencing, own.fencing);
  const timers = fencing || !isDeepStrictEqual(written.timers, own.timers);
  const choosesStandby =
    own.electable > written.electable &&
    drill.steps.some((step) => step.action.does === 'run' && targetsOfStep(step).some(isOfStandby));
  const standbys = own.electable > 2 && !choosesStandby;
  const mayKill =
    fencing && drill.steps.some(({ action }) => action.does === 'pause' && action.targets.includes('active'));
  const { expectations, leftOut } = expectationsFor(drill.expectations, { timers, fencing, mayKill, standbys });
  const graceMs = timers ? recoveryAllowanceMs(own.conf) + SLACK_MS : 0;
  const ofLimits =
    "The drill's time limits assume other timers and are left out: after each step, it keeps its faults and waits " +
    `up to ${durationText(graceMs)} for what it expects.`;
  return {
    ...drill,
    overrides,
    steps: drill.steps.map((step) => withOwnNames(step, written, own)),
    expectations: expectations.map((expectation) => withOwnCount(expectation, written, own)),
    adapted: { graceMs, choosesStandby, leftOut, notes: [...(timers ? [ofLimits] : []), ...notes] },
  };
}

/** A drill's settings are part of its failure, and apply. Its failover timers only shorten it, and do not. */
function settingsOn(
  { conf, keys, map }: Site,
  { overrides }: Drill,
): Pick<Drill, 'overrides'> & { readonly notes: readonly string[] } {
  const hadoop = overrides.hadoop.filter(([key]) => !FAILOVER_TIMERS.includes(key));
  // Hadoop prefers a key with a suffix to the drill's plain one.
  const suffixed = (key: string): readonly string[] =>
    keys.filter((each) => `${each}.`.startsWith(`${key}.${map.nameservice}.`));
  const changes = [
    ...hadoop
      .filter(([key, value]) => conf.get(key) !== value || suffixed(key).length > 0)
      .map(([key, value]) => `sets ${key} to ${shownHadoopValue(key, value).replaceAll('\n', ' ')}`),
    ...overrides.zoo.map(([key]) => `sets ${key} in zoo.cfg`),
    ...overrides.unset.map((key) => `removes ${key}`),
  ];
  const unset = [...overrides.unset, ...[...hadoop.map(([key]) => key), ...overrides.unset].flatMap(suffixed)];
  return {
    overrides: { hadoop, zoo: overrides.zoo, unset },
    notes: changes.length === 0 ? [] : [`Unlike your files, the drill ${changes.join(', and ')}.`],
  };
}

/** A command can name the election's znode and the NameNodes' RPC port. */
function withOwnNames(step: Step, written: Site, own: Site): Step {
  if (step.action.does !== 'run') return step;
  const portOf = ({ map }: Site): string => `:${mappedRoles(map).find(({ kind }) => kind === 'namenode')?.ports[0]}`;
  const argv = step.action.argv.map((word) => {
    if (word === written.map.electionZnode) return own.map.electionZnode;
    return word.startsWith('hdfs://$') ? word.replace(portOf(written), portOf(own)) : word;
  });
  return { ...step, action: { ...step.action, argv } };
}

/** An event that is expected once for each role of a kind. */
function withOwnCount(expectation: Expectation, written: Site, own: Site): Expectation {
  const { claim, times, timing } = expectation;
  if (claim.claims !== 'event' || timing.holds !== 'within' || times !== countOf(written, claim.role))
    return expectation;
  return { ...expectation, times: countOf(own, claim.role) };
}
