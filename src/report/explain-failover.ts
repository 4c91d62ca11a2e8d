/** One failover in sentences: phase by phase, each with the time-out that was waited for, if one was. Pure. */
import { controllerOf } from '../base/cluster-map.js';
import type { StampedEvent } from '../base/events.js';
import type { ExplainFacts } from './explain.js';
import type { Failover } from './result.js';
import { PHASES, type Phase } from './stopwatch.js';
import { timesText, timeText } from './time-text.js';

type Of<T extends StampedEvent['type']> = Extract<StampedEvent, { type: T }>;

/** Time-outs that can make up the wait of a phase, in the order in which they would be waited for. */
const WAITS: Readonly<Partial<Record<Phase, readonly string[]>>> = {
  detect: ['ha.health-monitor.rpc-timeout.ms', 'dfs.qjournal.write-txns.timeout.ms'],
  fence: [
    'ipc.client.connect.timeout',
    'ha.failover-controller.graceful-fence.rpc-timeout.ms',
    'dfs.ha.fencing.ssh.connect-timeout',
  ],
  recover: [
    'dfs.qjournal.new-epoch.timeout.ms',
    'dfs.qjournal.prepare-recovery.timeout.ms',
    'dfs.qjournal.accept-recovery.timeout.ms',
  ],
};
const THREAD_DUMP = 'dfs.ha.zkfc.nn.http.timeout.ms';
const SESSION = 'ha.zookeeper.session-timeout.ms';
/** A wait is taken for a time-out's if it is longer by no more than this part of it, and this much. */
const SLACK = 0.15;
const SLACK_MS = 250;

export function explainFailover(failover: Failover, facts: ExplainFacts): readonly string[] {
  return new FailoverStory(failover, facts).sentences();
}

class FailoverStory {
  readonly #failover: Failover;
  readonly #facts: ExplainFacts;
  readonly #events: readonly StampedEvent[];
  readonly #fromZkfc: string;
  readonly #toZkfc: string;

  constructor(failover: Failover, facts: ExplainFacts) {
    this.#failover = failover;
    this.#facts = facts;
    const { startedAtMs } = facts.result;
    const sinceMs = startedAtMs + failover.beganMs;
    this.#events = facts.events.filter(({ wallMs }) => wallMs >= sinceMs && wallMs <= sinceMs + failover.times.totalMs);
    this.#fromZkfc = this.#zkfcOf(failover.from);
    this.#toZkfc = this.#zkfcOf(failover.to);
  }

  sentences(): readonly string[] {
    return [this.#struck(), this.#noticed(), this.#fenced(), this.#recovered(), this.#longest()].filter(
      (sentence) => sentence !== undefined,
    );
  }

  #zkfcOf(nameNode: string | undefined): string {
    return controllerOf(this.#facts.map, nameNode)?.id ?? 'no ZKFC';
  }

  #first<T extends StampedEvent['type']>(type: T, role?: string): Of<T> | undefined {
    return this.#events.find((event): event is Of<T> => event.type === type && (role ?? event.role) === event.role);
  }

  // --- what struck

  #struck(): string {
    const { beganMs, cause, from, to, times } = this.#failover;
    // Its time is said once.
    const what = cause === undefined ? '' : `: ${cause.replace(/ at [\d.]+ m?s$/, '')}`;
    const change =
      from === undefined
        ? `${to} became active`
        : from === to
          ? `${to} became active again`
          : `${to} took over from ${from}`;
    return `At ${timeText(beganMs)}${what}. ${change}, ${timeText(times.totalMs)} later.`;
  }

  // --- who noticed

  #noticed(): string | undefined {
    const { from, times } = this.#failover;
    const zkfc = this.#fromZkfc;
    if (from === undefined) return `Nobody was active before; ${this.#toZkfc} took the lock.`;
    const { detect, expire } = times.phases;
    const health = this.#first('HealthChanged', zkfc);
    const lock = this.#lockText();
    if (health !== undefined && health.to !== 'SERVICE_HEALTHY' && detect !== undefined) {
      const waited = this.#waitText('detect', detect);
      const how =
        waited !== undefined
          ? `waited for an answer of ${from} until ${waited} was over, and took it for dead after ${timeText(detect)}`
          : health.to === 'SERVICE_UNHEALTHY'
            ? `was told by ${from}, after ${timeText(detect)}, that it is not healthy`
            : `saw after ${timeText(detect)} that ${from} was gone: its connection broke`;
      return `${zkfc} ${how}.${this.#leftText(zkfc, expire)}${lock}`;
    }
    if (
      this.#events.some((event) => event.role === zkfc && isExpiry(event)) &&
      this.#first('SessionExpired') === undefined
    )
      return `The ensemble ended the session of ${zkfc}, and its lock went with it.${lock}`;
    if (this.#first('StandbyRequested', zkfc) !== undefined && this.#first('SessionExpired') === undefined)
      return `${zkfc} ceded: it asked ${from} to become standby, and gave the lock back in order.${lock}`;
    if (this.#first('SessionExpired') !== undefined)
      return (
        `Nobody could say that ${from}'s ZKFC was gone: its session ran out ` +
        `${timeText((detect ?? 0) + (expire ?? 0))} after the blow. It lasts for ${this.#key(SESSION)} from the last ` +
        `ping that ZooKeeper heard.${lock}`
      );
    if (this.#first('SessionClosed') !== undefined || this.#first('LockLost', zkfc) !== undefined)
      return `The session of ${zkfc} was over, and its lock with it.${lock}`;
    return lock === '' ? undefined : lock.trim();
  }

  /** Between the news and the end of the session the ZKFC may still have waited for something. */
  #leftText(zkfc: string, expireMs: number | undefined): string {
    if (expireMs === undefined) return '';
    const dump = this.#value(THREAD_DUMP);
    const waited = dump !== undefined && isNear(expireMs, dump);
    return waited
      ? ` It first asked for a dump of its threads, for ${this.#key(THREAD_DUMP)}, then closed its session.`
      : ` ${zkfc} left the election and closed its session ${timeText(expireMs)} later.`;
  }

  #lockText(): string {
    const { elect } = this.#failover.times.phases;
    if (elect === undefined) return '';
    return ` ${this.#toZkfc} had the lock ${timeText(elect)} later.`;
  }

  // --- fencing

  #fenced(): string | undefined {
    const { from, times } = this.#failover;
    const began = this.#first('FencingStarted', this.#toZkfc);
    const failures = this.#events.filter((event) => event.type === 'FencingFailed').length;
    const fenced = this.#events.findLast(
      (event): event is Of<'ActiveFenced'> => event.type === 'ActiveFenced' && event.role === this.#toZkfc,
    );
    if (this.#failover.to === from && failures > 0) {
      const [first] = this.#events.filter((event): event is Of<'FencingFailed'> => event.type === 'FencingFailed');
      const often = timesText(failures);
      return `Meanwhile ${first!.role} held the lock and could not fence ${first!.target}, ${often}: ${first!.reason}`;
    }
    if (began === undefined)
      return from === undefined || from === this.#failover.to
        ? undefined
        : 'The breadcrumb named nobody else any more, so nobody had to be fenced.';
    if (fenced === undefined) return undefined;
    const tookMs = fenced.wallMs - began.wallMs;
    const tries = failures === 0 ? '' : ` Fencing had failed ${timesText(failures)} before.`;
    if (fenced.method === 'transitionToStandby')
      return `${this.#toZkfc} asked ${fenced.target} to become standby; it obeyed, in ${timeText(tookMs)}.${tries}`;
    const waited = this.#waitText('fence', times.phases.fence ?? tookMs);
    const asked =
      waited === undefined
        ? `${fenced.target} could not be asked to become standby`
        : `${this.#toZkfc} tried to ask ${fenced.target} to become standby, and waited for ${waited}`;
    return `${asked}; then ${shortMethod(fenced.method)} fenced it. That took ${timeText(tookMs)} in all.${tries}`;
  }

  // --- the journal

  #recovered(): string | undefined {
    const { to, times } = this.#failover;
    const epoch = this.#first('WriterEpochEstablished', to);
    if (epoch === undefined) return undefined;
    const { recover } = times.phases;
    const recovered = this.#first('SegmentsRecovered', to);
    const caughtUp = this.#first('EditsCaughtUp', to);
    const waited = recover === undefined ? undefined : this.#waitText('recover', recover);
    const took =
      recover === undefined
        ? ''
        : ` That took ${timeText(recover)}${waited === undefined ? '' : `: ${waited} was waited for`}.`;
    const edits = caughtUp === undefined ? '' : `, read ${caughtUp.edits} edits that it lacked`;
    const until = recovered === undefined ? '' : `, closed what was written up to transaction ${recovered.lastTxid}`;
    return `${to} had a majority of the JournalNodes promise epoch ${epoch.epoch}${until}${edits}, and served.${took}`;
  }

  // --- what to turn

  #longest(): string | undefined {
    const { phases, totalMs } = this.#failover.times;
    const lengths = PHASES.map((phase) => [phase, phases[phase] ?? 0] as const);
    const [phase, lengthMs] = lengths.reduce((most, each) => (each[1] > most[1] ? each : most));
    if (lengthMs < totalMs / 3 || lengthMs < 300) return undefined;
    const isSession = phase === 'expire' && this.#first('SessionExpired') !== undefined;
    const waited = isSession ? this.#key(SESSION) : this.#waitText(phase, lengthMs);
    const share = Math.round((100 * lengthMs) / totalMs);
    const by = waited === undefined ? '' : `, by ${waited}`;
    return `Longest was the phase ${phase}: ${timeText(lengthMs)} of it, ${share} %${by}.`;
  }

  // --- keys

  /** The time-outs that a wait of this length was made of, in words; undefined: none fits. */
  #waitText(phase: Phase, lengthMs: number): string | undefined {
    const keys = (WAITS[phase] ?? []).filter((key) => this.#value(key) !== undefined);
    let best: { readonly keys: readonly string[]; readonly offMs: number } | undefined;
    for (let chosen = 1; chosen < 1 << keys.length; chosen++) {
      const some = keys.filter((_, index) => (chosen & (1 << index)) !== 0);
      const sum = some.reduce((total, key) => total + this.#value(key)!, 0);
      const offMs = Math.abs(lengthMs - sum);
      // Of two that fit equally, the simpler one.
      if (isNear(lengthMs, sum) && (best === undefined || offMs < best.offMs - SLACK_MS / 5))
        best = { keys: some, offMs };
    }
    return best?.keys.map((key) => this.#key(key)).join(' and ');
  }

  #value(key: string): number | undefined {
    const { conf } = this.#facts;
    return conf.get(key) === undefined ? undefined : conf.getTimeMs(key);
  }

  #key(key: string): string {
    const { whence } = this.#facts;
    return `${key} (${timeText(this.#value(key) ?? 0)}, ${whence(key)})`;
  }
}

function isNear(lengthMs: number, sumMs: number): boolean {
  if (sumMs < 100) return false;
  return lengthMs >= sumMs * 0.95 && lengthMs <= sumMs * (1 + SLACK) + SLACK_MS;
}

function isExpiry(event: StampedEvent): boolean {
  return event.type === 'ZooKeeperSessionChanged' && event.to === 'expired';
}

/** `ShellCommandFencer(/bin/true)` of its whole name. */
function shortMethod(method: string): string {
  return method.replace(/^(?:[a-z]+\.)+/, '');
}
