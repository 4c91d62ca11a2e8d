/** Collects the evidence of a drill's run, and derives its failovers and its explanation. */
import type { ExpiredTimer } from '../../account/ledger.js';
import { prolongedBy } from '../../account/outage.js';
import { accountOfRun, eventEvidence, outageOf, writeEvidence } from '../../account/run.js';
import type { Evidence, RunStart } from '../../account/run.js';
import { withUnknownPhases } from '../../account/failover.js';
import { failoverOf } from '../../account/takeover.js';
import type { Arena } from '../../arena/arena.js';
import type { Configuration } from '../../config/hadoop/contract.js';
import type { FaultInForce, Party } from '../../base/fault.js';
import type { ObservedOutage } from '../../base/observed-outage.js';
import { HEALTH_TIMEOUT, isInTicks, SESSION_TIMEOUT, THREAD_DUMP_TIMEOUT } from '../../base/timer-keys.js';
import { OVERLAYS } from '../../config/profile.js';
import type { ClusterState } from '../../observe/cluster-state.js';
import { explain } from '../../report/explain.js';
import { CALM_MS } from '../../report/outcome.js';
import type { ClientView, RunResult } from '../../report/result.js';
import type { Acknowledged } from '../../workload/writer.js';
import type { Drill } from '../file/drill.js';
import { outagesOfRun } from './outages.js';
import type { Story } from './story.js';
import { unknownPhases } from './unobservable.js';
import type { Gap } from './workload.js';

interface RunEnd {
  readonly before: ClusterState | undefined;
  /** The length of the run, without the healing after it. */
  readonly runMs: number;
  readonly acknowledged: readonly Acknowledged[];
  readonly client: ClientView | undefined;
  readonly gaps: readonly Gap[];
  /** The roles that the run has killed. */
  readonly killed: readonly string[];
}

/** The end of a process that a user's command has killed is only seen from outside, and reports call it a kill. */
function withKill(evidence: Evidence, killed: readonly string[]): Evidence {
  if (evidence.kind !== 'event' || evidence.event.type !== 'RoleGone') return evidence;
  const { event } = evidence;
  return killed.includes(event.target) ? { ...evidence, event: { ...event, type: 'RoleKilled' } } : evidence;
}

export class RunAccount {
  readonly #arena: Arena;
  readonly #conf: Configuration;
  readonly #story: Story;
  readonly #drill: Drill;
  readonly #evidence: Evidence[] = [];

  constructor(arena: Arena, conf: Configuration, story: Story, drill: Drill) {
    this.#conf = conf;
    this.#arena = arena;
    this.#story = story;
    this.#drill = drill;
    const noteFault = (phase: 'begun' | 'ended', fault: FaultInForce, wallMs: number): void =>
      void this.#evidence.push({ kind: 'fault', role: 'lab', phase, fault, wallMs });
    for (const fault of arena.faults()) noteFault('begun', fault, fault.sinceMs);
    story.hear((heard) => {
      if (heard.what === 'event') this.#evidence.push(eventEvidence(heard.event));
      else if (heard.what === 'fault')
        noteFault(heard.phase, heard.fault, heard.phase === 'begun' ? heard.fault.sinceMs : arena.clock.wallMs());
    });
  }

  /** Call this just before a step acts. */
  injected(text: string, targets?: readonly Party[]): void {
    this.#evidence.push({ kind: 'injection', wallMs: this.#arena.clock.wallMs(), text, targets });
  }

  finish(end: RunEnd): Required<Pick<RunResult, 'failovers' | 'outages' | 'explanation'>> {
    const { before, runMs, acknowledged, client, killed } = end;
    const { map } = this.#arena;
    const { startedAtMs } = this.#story;
    const endedAtMs = startedAtMs + runMs;
    const evidence = [
      ...this.#evidence.map((each) => withKill(each, killed)),
      ...acknowledged.map(writeEvidence),
    ].filter(({ wallMs }) => wallMs <= endedAtMs);
    const account = accountOfRun(map, { startedAtMs, before, timeouts: this.#timeouts() }, evidence);
    const events = this.#story.events.filter(({ wallMs }) => wallMs >= startedAtMs && wallMs <= endedAtMs);
    const ends = this.#story.ends.filter(({ atMs }) => atMs >= 0 && atMs <= runMs);
    return {
      failovers: account.finished.map((takeover) => {
        const failover = failoverOf(takeover, startedAtMs, (timer) => this.#sourceOf(timer));
        const outage = outageOf(account, takeover);
        return {
          ...withUnknownPhases(failover, unknownPhases(map, takeover, events)),
          prolongedBy: outage === undefined ? [] : prolongedBy(outage),
        };
      }),
      outages: this.#outages(evidence, end),
      explanation: explain({ ...account, startedAtMs, events, ends, map, client }),
    };
  }

  /** Like a dashboard and the lab's list, this does not know the steps, so that all three name a cause alike. */
  #outages(evidence: readonly Evidence[], { before, runMs, gaps, client }: RunEnd): readonly ObservedOutage[] {
    const { map } = this.#arena;
    const { startedAtMs } = this.#story;
    const waits = (client?.outageOpen ? gaps.slice(0, -1) : gaps)
      .filter(({ lengthMs }) => lengthMs > CALM_MS)
      .map(({ sinceMs, lengthMs }): Evidence => ({ kind: 'gap', fromMs: sinceMs, wallMs: sinceMs + lengthMs }));
    const seen = [...evidence.filter(({ kind }) => kind !== 'injection'), ...waits];
    const { outages, finished } = accountOfRun(map, { startedAtMs, before, timeouts: this.#timeouts() }, seen);
    const activeAt = (wallMs: number): string =>
      finished.findLast(({ promotedMs }) => promotedMs <= wallMs)?.to ?? before?.active ?? 'unknown';
    const endedAtMs = startedAtMs + runMs;
    return outagesOfRun(outages, { nameservice: map.nameservice, endedAtMs, gaps, client, activeAt });
  }

  #timeouts(): RunStart['timeouts'] {
    const [sessionTimeoutMs, healthTimeoutMs, threadDumpTimeoutMs] = [
      SESSION_TIMEOUT,
      HEALTH_TIMEOUT,
      THREAD_DUMP_TIMEOUT,
    ].map((key) => this.#conf.getTimeMs(key));
    return { sessionTimeoutMs, healthTimeoutMs, threadDumpTimeoutMs };
  }

  #sourceOf({ key, valueMs }: ExpiredTimer): string {
    const { overrides, profile } = this.#drill;
    const conf = this.#conf;
    const file = isInTicks(key) ? 'zoo' : 'hadoop';
    if (key === SESSION_TIMEOUT && valueMs !== conf.getTimeMs(key)) return 'negotiated with ZooKeeper';
    if (overrides[file].some(([name]) => name === key)) return 'the drill';
    const ofProfile = OVERLAYS[profile][file][key];
    if (ofProfile !== undefined && (file === 'zoo' || Number(ofProfile) === valueMs)) return `profile ${profile}`;
    if (file === 'zoo') return 'zoo.cfg';
    return conf.sourceOf(key) === 'default' ? 'default' : 'configured';
  }
}
