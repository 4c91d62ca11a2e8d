/** Steps and expectations in words: what is printed while a drill runs, and what its report says. Pure. */
import { durationText } from '../../base/duration.js';
import type { ClusterMap } from '../../base/cluster-map.js';
import type { Fault } from '../../base/fault.js';
import { describeFault } from '../../base/fault-text.js';
import { printableLine } from '../../base/printable.js';
import { shownArguments } from '../../base/shown/command.js';
import { shownFenceCommand } from '../../base/shown/fencing.js';
import type { EventClaim, LogClaim, StateClaim, WantedState } from '../file/claims.js';
import type { Claim, Expectation, Range, Timing } from '../file/expect.js';
import type { RunMeta } from '../../recorder/run-file.js';
import type { Drill } from '../file/drill.js';
import type { Action, RunAction, Step, When } from '../file/steps.js';
import { replacedKeys } from '../../base/replaced-keys.js';

/** Expands a `$name` to the roles that it stands for. Any other word, and an unknown name, is returned unchanged. */
export type Expand = (word: string) => readonly string[];

const unexpanded: Expand = (word) => [word];

const list = (names: readonly string[]): string => names.join(', ');

function expandFault(fault: Fault, expand: Expand): Fault {
  if ('on' in fault) return { ...fault, on: fault.on.flatMap(expand) };
  return { ...fault, from: fault.from.flatMap(expand), to: fault.to.flatMap(expand) };
}

function commandText({ argv, host, shell }: RunAction, expand: Expand): string {
  const first = (name: string): string => expand(name)[0] ?? name;
  const embedded = (written: string, name: string): string => {
    const role = first(`$${name}`);
    return role.startsWith('$') ? written : role;
  };
  const words = shell
    ? argv.map((line) => printableLine(shownFenceCommand(line)))
    : shownArguments(argv).map((word) => first(word).replace(/\$\{([^}]*)\}/g, embedded));
  return `run ${words.join(' ')}${host === undefined ? '' : ` on ${first(host)}`}`;
}

export function actionText(action: Action, expand: Expand = unexpanded): string {
  const targets = 'targets' in action ? list(action.targets.flatMap(expand)) : '';
  switch (action.does) {
    case 'fault':
      return describeFault(expandFault(action.fault, expand));
    case 'heal':
      return action.steps.length === 0 ? 'heal all faults' : `heal the faults of step ${list(action.steps)}`;
    case 'storm':
      if (action.faults !== undefined) return `inject the listed faults (${action.faults.length})`;
      return `inject a random fault about every ${durationText(action.everyMs)}`;
    case 'wait':
      return `wait ${durationText(action.forMs)}`;
    case 'call':
      return action.text;
    case 'run':
      return commandText(action, expand);
    case 'powerLoss':
      return `cut power to ${targets}`;
    case 'restorePower':
      return `restore power to ${targets}`;
    case 'expire':
      return `expire the ZooKeeper session of ${targets}`;
    case 'dropSegment':
      return `delete the newest finalized edit log segment of ${targets}`;
    default:
      return `${action.signal ? `send ${action.signal} to` : action.does} ${targets}`;
  }
}

/** A step as the drill file has it, with its variables. */
export const stepText = (step: Step): string => expandedStepText(step, unexpanded);

export function expandedStepText({ action, when, forMs, fails }: Step, expand: Expand): string {
  const lasting = forMs === undefined ? '' : ` for ${durationText(forMs)}`;
  const refused = fails === undefined ? '' : `, expected to fail with "${fails.written}"`;
  return `${actionText(action, expand)}${lasting}${whenText(when, expand)}${refused}`;
}

function whenText(when: When, expand: Expand): string {
  const after = (plusMs: number): string => (plusMs === 0 ? ' after' : `, ${durationText(plusMs)} after`);
  switch (when.when) {
    case 'next':
      return '';
    case 'at':
      return ` at ${durationText(when.atMs)}`;
    case 'step':
      return `${after(when.plusMs)} step ${when.step}`;
    case 'seen':
      return `${after(when.plusMs)} ${seenText(when.claim, expand)}`;
  }
}

/** States whose keyword does not read well after "is". */
const STATE_TEXTS: Partial<Record<WantedState['is'], string>> = {
  leader: 'the leader',
  follower: 'a follower',
  observer: 'an observer',
  'safe-mode': 'in safe mode',
  headless: 'without an active NameNode',
};

function stateText(state: WantedState, expand: Expand, holds: Timing['holds']): string {
  const subjects = state.of === 'cluster' ? ['the cluster'] : expand(state.target);
  const [is, stays] = subjects.length === 1 ? ['is', 'stays'] : ['are', 'stay'];
  const verb = holds === 'always' ? stays : holds === 'never' ? `${is} never` : is;
  return `${list(subjects)} ${verb} ${STATE_TEXTS[state.is] ?? state.is}`;
}

/** A claim as a clause. `holds` selects the verb: "occurs" or "does not occur"; "is", "stays" or "is never". */
export function seenText(
  claim: EventClaim | LogClaim | StateClaim,
  expand: Expand = unexpanded,
  holds: Timing['holds'] = 'within',
): string {
  const never = holds === 'never';
  const anyOf = (word: string): string => expand(word).join(' or ');
  switch (claim.claims) {
    case 'event': {
      const where = claim.where.map(([field, { written }]) => `${field}: ${anyOf(written)}`).join(', ');
      const on = claim.role === undefined ? '' : ` on ${anyOf(claim.role)}`;
      return `${claim.event}${where === '' ? '' : ` (${where})`} ${never ? 'does not occur' : 'occurs'}${on}`;
    }
    case 'log':
      if (claim.role === undefined) return `${never ? 'no' : 'a'} role logs "${claim.log.written}"`;
      return `${anyOf(claim.role)} ${never ? 'does not log' : 'logs'} "${claim.log.written}"`;
    case 'state': {
      const all = (each: Timing['holds']): string =>
        claim.states.map((state) => stateText(state, expand, each)).join(' and ');
      return never && claim.states.length > 1 ? `it never happens that ${all('within')}` : all(holds);
    }
  }
}

function rangeText({ atLeast, atMost }: Range, text: (value: number) => string): string {
  if (atLeast === undefined) return `at most ${text(atMost!)}`;
  if (atLeast === atMost) return `exactly ${text(atLeast)}`;
  return atMost === undefined ? `at least ${text(atLeast)}` : `${text(atLeast)} to ${text(atMost)}`;
}

const OUTAGES = { hdfs: 'HDFS outage', files: 'file write outage', ensemble: 'ZooKeeper outage' } as const;

function claimText(claim: Claim, expand: Expand, holds: Timing['holds']): string {
  const never = holds === 'never';
  switch (claim.claims) {
    case 'ends': {
      const code = claim.code === undefined ? '' : ` with code ${claim.code}`;
      const reason = claim.reason === undefined ? '' : ` ("${claim.reason.written}")`;
      return `${expand(claim.role).join(' or ')} ${never ? 'does not exit' : 'exits'}${code}${reason}`;
    }
    case 'error':
      return `the client ${never ? 'does not receive' : 'receives'} the error "${claim.error.written}"`;
    case 'output':
      return `${never ? 'no' : 'a'} command prints "${claim.output.written}"`;
    case 'outage':
      if (claim.rangeMs.atMost === Infinity) return `every ${OUTAGES[claim.writer]} ends`;
      return `the longest ${OUTAGES[claim.writer]} is ${rangeText(claim.rangeMs, limitName)}`;
    case 'writes':
      return `the number of ${claim.what} writes is ${rangeText(claim.range, String)}`;
    case 'phase': {
      const subject = claim.phase === 'total' ? 'failover' : `${claim.phase} phase`;
      return `the ${subject} takes ${rangeText(claim.rangeMs, limitName)}`;
    }
    case 'failovers':
      return `the number of failovers is ${rangeText(claim.range, String)}`;
    default:
      return seenText(claim, expand, holds);
  }
}

function timingText(timing: Timing, hasLimits: boolean): string {
  switch (timing.holds) {
    case 'within':
      return hasLimits ? ` within ${limitName(timing.limitMs)}` : '';
    case 'never':
    case 'always':
      return timing.forMs === undefined ? '' : ` for ${limitName(timing.forMs)}`;
    case 'atEnd':
      return '';
  }
}

/** An expectation as the drill file has it, with its variables. */
export const expectationText = (expectation: Expectation): string => expandedExpectationText(expectation, unexpanded);

export const timesText = (count: number): string => (count === 1 ? 'once' : `${count} times`);

/** Without `hasLimits`, the time of `within` does not apply and is not named. */
export function expandedExpectationText(
  { claim, timing, after, times }: Expectation,
  expand: Expand,
  hasLimits = true,
): string {
  const text = `${claimText(claim, expand, timing.holds)}${times === undefined ? '' : ` ${timesText(times)}`}`;
  if (timing.holds === 'atEnd' && claim.claims === 'state') return `${text} at the end`;
  const since = after === undefined ? '' : ` after ${after === 'start' ? 'the start' : `step ${after}`}`;
  return `${text}${timingText(timing, hasLimits)}${since}`;
}

/** What is known of a run before it begins. */
export function metaOf(
  drill: Drill,
  map: ClusterMap,
  how: { readonly mode: 'live' | 'sim'; readonly seed?: number; readonly repeat: string },
): Omit<RunMeta, 'startedAtMs'> {
  return {
    drill: drill.name,
    title: drill.title,
    profile: drill.profile,
    ...replacedKeys(drill.replacedByProfile),
    source: topologyText(drill),
    hosts: map.hosts.map(({ name, roles }) => ({ name, roles: roles.map(({ id, kind }) => ({ id, kind })) })),
    lesson: drill.lesson,
    plan: drill.steps.map(stepText),
    ...how,
  };
}

/** A limit in an expectation's name. These names identify JUnit cases, so they do not follow durationText. */
function limitName(ms: number): string {
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 60_000) return `${Number((ms / 1000).toFixed(ms < 10_000 ? 1 : 0))} s`;
  const seconds = Math.round(ms / 1000);
  return `${Math.floor(seconds / 60)} m${seconds % 60 === 0 ? '' : ` ${seconds % 60} s`}`;
}

/** Where a drill's cluster comes from, for people. */
export function topologyText({ topology }: Drill): string {
  if (topology.kind === 'named') return topology.name;
  const { zookeepers, journalNodes, nameNodes } = topology;
  return `${zookeepers} ZooKeeper servers, ${journalNodes} JournalNodes, ${nameNodes} NameNodes`;
}
