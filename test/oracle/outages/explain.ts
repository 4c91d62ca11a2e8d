/** Compares the phases that `explain` finds in the logs of a run with those that the panel showed. */
import { PHASES } from '../../../src/account/failover.js';
import { explain } from '../../../src/api/explain.js';
import { mappedRoles } from '../../../src/base/cluster-map.js';
import { simulatedLogs } from '../../explain/truth/record.mjs';
import { TRANSIT_MS } from '../account-judge.js';
import { runOutages, takeoversOf } from './run.js';

/** A step is logged as it occurs, and a timestamp drops the fraction of its millisecond. */
const TIMESTAMP_MS = 1;
/** Two steps have no record of their own. */
const TOLERANCES_MS = {
  // `explain` dates the release of the lock from the request, if another record shows a commit within this time.
  expire: 500,
  // The next record also waits for the recovery of the NameNode's own directories, which takes a few syncs.
  recover: 50,
};
/** How long after a short cut TCP delivers what it has held up. */
const RETRANSMISSION_MS = 5000;
/** A process that wakes up has logged what it missed within this time. */
const REACTION_MS = 1000;
/** Logs do not show a client's first write. */
const LOGGED = PHASES.filter((phase) => phase !== 'serve');

const timeOf = (timestamp) => Date.parse(`${timestamp.replace(' ', 'T').replace(',', '.')}Z`);

/** The logs of a run, and the failovers that the panel showed. */
export async function recordRun(seed, options) {
  const { listener, textOf } = simulatedLogs();
  const run = await runOutages(seed, { ...options, listener });
  const logs = mappedRoles(run.map).map(({ id }) => ({ name: `${id}.log`, text: textOf(id) }));
  // If a ZKFC dies during a cut, or while its server is frozen, ZooKeeper logs the closed connection only afterwards.
  // No log shows that delay, or the time that the closing packet takes.
  const closings = logs.flatMap(({ text }) => text.match(/^.{23}(?=.*Unable to read additional data)/gm) ?? []);
  const repairsMs = run.entries.flatMap(({ kind, phase, event, wallMs }) =>
    (kind === 'fault' && phase === 'ended') || (event?.type === 'RoleResumed' && /^zk\d/.test(event.target))
      ? wallMs
      : [],
  );
  const injectedMs = run.injected.map(({ atMs }) => atMs);
  const follows = (atMs, timesMs, withinMs) => timesMs.some((ms) => ms <= atMs && atMs < ms + withinMs);
  const latenciesMs = run.drawn.faults.map(({ fault }) => (fault?.to?.includes('zookeeper') && fault.delayMs) || 0);
  const transitMs = TRANSIT_MS + Math.max(...latenciesMs);
  const delayedMs = closings
    .map(timeOf)
    .filter((atMs) => follows(atMs, repairsMs, RETRANSMISSION_MS) || follows(atMs, injectedMs, transitMs));
  const faultsMs = [...injectedMs, ...delayedMs, ...unloggedResumptionsOf(run, textOf)];
  return { seed, logs, takeovers: takeoversOf(run), faultsMs, entries: run.entries };
}

/**
 * A ZKFC checks nothing while it is frozen. If that was too short for it to log anything, its log is the same as if a
 * fault of its NameNode had occurred when it woke up.
 */
function unloggedResumptionsOf({ entries }, textOf) {
  return entries.flatMap(({ event, wallMs }, at) => {
    if (event?.type !== 'RoleResumed' || !event.target.startsWith('zkfc')) return [];
    const pause = entries
      .slice(0, at)
      .findLast((each) => each.event?.type === 'RolePaused' && each.event.target === event.target);
    const recordsMs = (textOf(event.target).match(/^\d{4}-.{18}/gm) ?? []).map(timeOf);
    return recordsMs.some((ms) => pause.wallMs < ms && ms < wallMs + REACTION_MS) ? [] : wallMs;
  });
}

/** When each phase ended. One that did not occur ended with the one before it. */
function endsOf(beganMs, lengthOf) {
  const endOf = (index) => LOGGED.slice(0, index + 1).reduce((atMs, phase) => atMs + (lengthOf(phase) ?? 0), beganMs);
  return Object.fromEntries(LOGGED.map((phase, index) => [phase, endOf(index)]));
}

const failedText = (phase, nameNodes, ms) => `${nameNodes} failed for ${ms} ms of ${phase}`;

function failedDifferences(panel, logs = []) {
  const isSame = ({ phase, candidates, fromMs, toMs }, index) =>
    phase === logs[index].phase &&
    `${candidates}` === `${logs[index].daemons}` &&
    Math.abs(toMs - fromMs - logs[index].durationMs) <=
      2 * (phase === 'catchUp' ? TOLERANCES_MS.recover : TIMESTAMP_MS);
  if (panel.length === logs.length && panel.every(isSame)) return [];
  const shown = panel.map(({ phase, candidates, fromMs, toMs }) => failedText(phase, candidates, toMs - fromMs));
  const found = logs.map(({ phase, daemons, durationMs }) => failedText(phase, daemons, durationMs));
  return [`the panel has [${shown}], but explain [${found}]`];
}

/**
 * The panel has no phase detect for a ZKFC that is cut off from ZooKeeper, but no log shows such a cut. `explain` ends
 * that phase when the ZKFC leaves the election, so the simulator's own event is the truth.
 */
function leavingOf({ beganMs, phases }, entries) {
  if (phases.some(({ phase }) => phase === 'detect')) return undefined;
  const holder = entries.findLast(({ event, wallMs }) => event?.type === 'LockCreated' && wallMs <= beganMs)?.role;
  const isLeaving = ({ event, role }) => role === holder && event?.type === 'ElectionLeft';
  return entries.find((entry) => isLeaving(entry) && beganMs <= entry.wallMs && entry.wallMs <= phases[0].endedMs);
}

function differencesOf(takeover, incident, { faultsMs, entries }) {
  const { beganMs, phases, failedPromotions } = takeover;
  const { startMs, startUncertaintyMs, unknownPhases = [] } = incident;
  const panel = endsOf(beganMs, (name) => {
    const ended = phases.find(({ phase }) => phase === name);
    return ended && ended.endedMs - ended.beganMs;
  });
  if (incident.phases.some(({ phase }) => phase === 'detect'))
    panel.detect = leavingOf(takeover, entries)?.wallMs ?? panel.detect;
  const logs = endsOf(startMs, (name) => incident.phases.find(({ phase }) => phase === name)?.durationMs);
  // No log marks most faults, so the first phase is compared from the later of the two starts.
  const fromMs = Math.max(beganMs, startMs);
  const differences = LOGGED.flatMap((phase, index) => {
    if (unknownPhases.includes(phase) && unknownPhases.includes(LOGGED[index + 1])) return [];
    if (![...phases, ...incident.phases].some((each) => each.phase === phase)) return [];
    const errorMs = Math.max(fromMs, logs[phase]) - Math.max(fromMs, panel[phase]);
    const isClose = Math.abs(errorMs) <= (TOLERANCES_MS[phase] ?? TIMESTAMP_MS);
    return isClose ? [] : `the end of ${phase} differs by ${Math.round(errorMs)} ms`;
  });
  differences.push(...failedDifferences(failedPromotions, incident.failedPromotions));
  // The start dates the trigger, which can be any of the faults. Without an uncertainty, that is said to be earlier.
  const isDated = [beganMs, ...faultsMs].some(
    (atMs) =>
      (startUncertaintyMs === null ? atMs - startMs : Math.abs(atMs - startMs) - startUncertaintyMs) <= TIMESTAMP_MS,
  );
  return isDated ? differences : [`the start differs by ${Math.round(startMs - beganMs)} ms`, ...differences];
}

/** For each of the panel's failovers: how `explain` differs, and the phases of which it says that it cannot tell. */
export async function judgeExplain({ logs, takeovers, ...run }) {
  const { incidents } = await explain(logs);
  return takeovers.map((takeover) => {
    const [incident] = incidents
      .filter(({ to, startMs }) => to === takeover.to && startMs <= takeover.promotedMs)
      .filter(({ endMs }) => endMs >= takeover.beganMs)
      .sort((a, b) => Math.abs(a.endMs - takeover.promotedMs) - Math.abs(b.endMs - takeover.promotedMs));
    if (incident === undefined) return { differences: [`no takeover by ${takeover.to}`], unknownPhases: [] };
    return { differences: differencesOf(takeover, incident, run), unknownPhases: incident.unknownPhases ?? [] };
  });
}
