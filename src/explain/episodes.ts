/**
 * Splits the timeline of one nameservice into episodes. An episode begins with an alarm and ends with a promotion or a
 * long silence. What the deposed NameNode and its ZKFC log later, when they wake up, still belongs to it.
 */
import {
  beganAt,
  between,
  type Daemon,
  differ,
  firstFrom,
  lastBefore,
  lengthMs,
  type Member,
  MINUTE_MS,
  named,
  type Observation,
  spans,
} from './observation.js';

export interface Episode {
  readonly alarms: [Observation, ...Observation[]];
  /** The NameNode that was known to be active before. */
  readonly active: Member | undefined;
  /** The record that completes the promotion. */
  promotion?: Observation;
  /** Records of the deposed daemons after the promotion. */
  readonly aftermath: Observation[];
}

const QUIET_MS = 15 * MINUTE_MS;
/** A takeover this long after an unresolved failure is still its end. */
const OUTAGE_MS = 12 * 60 * MINUTE_MS;
/** A ZKFC logs a promotion within this time of its NameNode. */
const SERVED_MS = 5000;
const SHUTDOWN_MS = MINUTE_MS;
/** The default health check timeout. Shorter pauses are only evidence. */
const LONG_PAUSE_MS = 45_000;

export const mayBeActive = ({ standing }: Observation): boolean => standing === 'active' || standing === 'unknown';
const isSilentRestart = ({ pattern, standing }: Observation): boolean =>
  pattern.enters === 'starting' && standing === 'active';
export const isSerious = (seen: Observation): boolean =>
  seen.pattern.alarm === 'loss' || seen.pattern.alarm === 'fatal' || isSilentRestart(seen);

export function episodesOf(timeline: readonly Observation[]): readonly Episode[] {
  const splitter = new Splitter();
  const shutdowns = shutdownsIn(timeline);
  for (const seen of timeline) {
    if (shutdowns.has(seen)) splitter.reset();
    else splitter.add(seen);
  }
  return splitter.episodes;
}

/** The records from a stop of all NameNodes until the next start. Stopping a cluster is not an incident. */
export function shutdownsIn(timeline: readonly Observation[]): ReadonlySet<Observation> {
  const records = new Set<Observation>();
  const daemons = [...new Set(timeline.map(({ daemon }) => daemon))];
  const nameNodes = daemons.filter(({ kind }) => kind === 'namenode');
  // A ZKFC stands in for a NameNode whose log is missing.
  const standIns = daemons.filter(
    ({ kind, member }) => kind === 'zkfc' && nameNodes.every((nameNode) => differ(nameNode.member, member)),
  );
  // ZKFCs that never noticed a failure were stopped before their NameNodes, whatever the clocks say.
  const zkfcStops = timeline.filter(({ name, daemon }) => name === 'signal' && daemon.kind === 'zkfc');
  if (zkfcStops.length >= 2 && !timeline.some(named('health-failed', 'lock-won', 'promotion-started')))
    return new Set(timeline.filter((seen) => named('signal', 'shut-down')(seen) && seen.standing !== 'stopped'));
  const isRestart = named('started', 'image-loaded', 'zkfc-started', 'writing', 'activated');
  for (const [index, first] of timeline.entries()) {
    if (first.name !== 'signal' || records.has(first)) continue;
    let end = index;
    while (end < timeline.length && !isRestart(timeline[end] ?? first)) end++;
    const span = timeline.slice(index, end);
    const signals = span.filter(({ name, at }) => name === 'signal' && at - first.at < SHUTDOWN_MS);
    const isBothSides = ['namenode', 'zkfc'].some(
      (kind) => new Set(signals.flatMap(({ daemon }) => (daemon.kind === kind && daemon.member) || [])).size >= 2,
    );
    const isUnsignaled = (daemon: Daemon): boolean => !signals.some((signal) => signal.daemon === daemon);
    const goesOn =
      nameNodes.filter(isUnsignaled).some((nameNode) => !isDown(nameNode, first.at, signals)) ||
      standIns.filter(isUnsignaled).some((zkfc) => !foundItDown(zkfc.observations, first.at + SHUTDOWN_MS));
    const hasTakeover = span.some(
      ({ name, at }) => name === 'election-abandoned' && at < (signals.at(-1)?.at ?? 0) - SHUTDOWN_MS / 2,
    );
    // If the ZKFCs were left running and the NameNodes never return, then nothing shows a planned stop.
    const isLeftDown =
      end === timeline.length &&
      span.some(named('not-responding')) &&
      !span.some(({ name, daemon }) => name === 'signal' && daemon.kind !== 'namenode');
    if (isBothSides && !goesOn && !hasTakeover && !isLeftDown) for (const seen of span) records.add(seen);
  }
  return records;
}

/** Whether the NameNode's own log, or that of its ZKFC if that is being stopped, shows that it had already ended. */
function isDown({ observations, member }: Daemon, at: number, signals: readonly Observation[]): boolean {
  const zkfc = signals.find(({ daemon }) => daemon.member === member)?.daemon.observations ?? [];
  return (
    lastBefore(observations, at, ({ pattern }) => pattern.enters !== undefined)?.pattern.enters === 'stopped' ||
    foundItDown(zkfc, at)
  );
}

const foundItDown = (zkfc: readonly Observation[], at: number): boolean =>
  lastBefore(zkfc, at, named('healthy', 'not-responding'))?.name === 'not-responding';

/** Whether the winner of an election found its own breadcrumb, so that no other NameNode had taken over. */
const wasLastActive = ({ daemon, at }: Observation): boolean =>
  firstFrom(daemon.observations, at, named('own-breadcrumb', 'should-fence', 'activating'))?.name === 'own-breadcrumb';

/** Whether a ZKFC's request to become active returned only after that ZKFC had begun to leave the election. */
const isAfterQuitting = ({ name, daemon, at }: Observation): boolean =>
  name === 'activated' &&
  lastBefore(daemon.observations, at + 1, named('activating', 'election-quit'))?.name === 'election-quit';

/** Whether the ZKFC's request failed without a timeout, and the NameNode's next record is that of a new process. */
function showsDeathAfter({ daemon, at }: Observation, failure: Observation): boolean {
  if (failure.name !== 'activation-failed' || failure.daemon.member !== daemon.member) return false;
  const next = firstFrom(daemon.observations, Math.max(at, failure.at) + 1);
  return failure.values.ms === undefined && next !== undefined && named('started', 'image-loaded')(next);
}

/** Whether the NameNode and its ZKFC were both restarted before the request to become active had returned. */
function isCutShort({ name, daemon, at }: Observation, { alarms }: Episode): boolean {
  const request = alarms.findLast((it) => it.name === 'activating' && it.daemon.member === daemon.member);
  const isRestarted = ({ observations }: Daemon, afterMs: number): boolean =>
    firstFrom(observations, afterMs + 1)?.pattern.enters === 'starting';
  return name === 'writing' && !!request && isRestarted(daemon, at) && isRestarted(request.daemon, request.at);
}

class Splitter {
  readonly episodes: Episode[] = [];
  #open: Episode | undefined;
  #closed: Episode | undefined;
  #active: Member | undefined;
  /** The record with which the failed NameNode returned as standby, while no takeover is in the logs. */
  #rejoined: Observation | undefined;
  /** Members that are known not to be active, even if one of their two logs does not show it. */
  readonly #passive = new Set<Member | undefined>();
  /** Daemons that have changed their state since the last promotion. */
  readonly #settled = new Set<Daemon>();
  /** The kinds of the active's daemons that have started again since then, and had logged no end. */
  readonly #restarted = new Set<Daemon['kind']>();

  /** NameNodes that run without HA. They enter the active state at every start. */
  readonly #standalone = new Set<Daemon>();

  reset(): void {
    this.#rejoined = this.#open = this.#closed = this.#active = undefined;
  }

  add(seen: Observation): void {
    const { member } = seen.daemon;
    if (this.#isWithoutHa(seen)) return;
    if (seen.standing === 'unknown' && this.#passive.has(member) && !this.#open && !this.#closed)
      seen.standing = 'standby';
    if (seen.standing === 'standby') this.#passive.add(member);
    if (seen.name === 'roll-received' && this.#closed === undefined) this.#active = member;

    this.#followRejoin(seen);
    if (this.#reopens(seen) || this.#completesPromotion(seen)) return;
    if (this.#isAftermath(seen)) {
      this.#closed?.aftermath.push(seen);
      if (seen.pattern.enters === 'starting' || seen.name === 'standby-started') this.#settled.add(seen.daemon);
    } else if (this.#isAlarm(seen)) this.#raise(seen);
  }

  /** Without HA nothing can take over, so only failures count. */
  #isWithoutHa(seen: Observation): boolean {
    const { name, daemon, values, pattern } = seen;
    if (name === 'ha-setting' && values.word?.startsWith('false')) this.#standalone.add(daemon);
    else if (name === 'ha-setting' || name === 'standby-started') this.#standalone.delete(daemon);
    if (!this.#standalone.has(daemon)) return false;
    if (seen.standing === 'promoting') seen.standing = 'active';
    return pattern.alarm !== 'fatal' && pattern.alarm !== 'warning';
  }

  /** With one side's logs only, the takeover is not visible. The episode ends once that side is standby again. */
  #followRejoin(seen: Observation): void {
    const alarms = this.#open?.alarms ?? [];
    if (
      named('standby-started', 'election-lost')(seen) &&
      !differ(seen.daemon.member, this.#open?.active) &&
      alarms.some((alarm) => isSerious(alarm) && alarm.daemon.member === seen.daemon.member)
    )
      this.#rejoined ??= seen;
    if (this.#rejoined === undefined) return;
    const isOver =
      this.#rejoined.name === 'election-lost' &&
      seen.name === 'lock-won' &&
      seen.daemon === this.#rejoined.daemon &&
      !wasLastActive(seen);
    if (alarms.some(({ pattern }) => pattern.alarm === 'takeover')) this.#rejoined = undefined;
    else if (isOver || seen.at - this.#rejoined.at > 2 * MINUTE_MS) this.reset();
  }

  /** The NameNode logs its promotion before its ZKFC does. */
  #completesPromotion(seen: Observation): boolean {
    const closed = this.#closed;
    const first = closed?.promotion;
    if (closed === undefined || first === undefined || this.#open !== undefined) return false;
    if (differ(seen.daemon.member, first.daemon.member) || seen.at - first.at > QUIET_MS) return false;
    // If the ZKFC's log begins after the NameNode has served, then it shows a later election.
    const isNewWitness = !closed.alarms.some(({ daemon }) => daemon === seen.daemon);
    if (isNewWitness && between(first.daemon.observations, first.at, seen.at - SERVED_MS).some(named('roll-received')))
      return false;
    const isRest =
      seen.pattern.alarm === 'takeover' &&
      !closed.alarms.some(({ name, daemon }) => daemon === seen.daemon && (name === 'activated' || name === 'writing'));
    if (!isRest) return false;
    closed.alarms.push(seen);
    if (seen.name === 'activated') {
      closed.promotion = seen;
      this.#active = seen.daemon.member;
    }
    return true;
  }

  /** A NameNode can still abort or die during its promotion after it has taken over the edit log. */
  #reopens(seen: Observation): boolean {
    const closed = this.#closed;
    if (closed?.promotion?.name !== 'writing' || seen.at - closed.promotion.at > MINUTE_MS) return false;
    const isAbort = closed.promotion.daemon === seen.daemon && named('transition-aborted', 'txid-taken')(seen);
    if (!isAbort && !showsDeathAfter(closed.promotion, seen)) return false;
    seen.standing = 'promoting';
    closed.alarms.push(seen);
    this.#open = closed;
    closed.promotion = this.#closed = this.#active = undefined;
    return true;
  }

  #isAftermath(seen: Observation): boolean {
    const promotion = this.#closed?.promotion;
    const { member } = seen.daemon;
    if (promotion === undefined || this.#open !== undefined || seen.pattern.alarm === 'takeover') return false;
    const isRecent = beganAt(seen) - promotion.at < QUIET_MS;
    if (member === undefined) return isRecent && seen.name === 'epoch-refused';
    if (this.#settled.has(seen.daemon) || (seen.daemon.kind === 'zkfc' && seen.standing === 'standby')) return false;
    if (differ(member, promotion.daemon.member))
      return seen.standing === 'active' || (isRecent && seen.standing !== 'starting');
    // In a paste, one unnamed daemon can stand for both NameNodes.
    return isRecent && member.host === undefined && (member !== promotion.daemon.member || seen.at === promotion.at);
  }

  /** If the active's host took ZooKeeper with it, the start of both its daemons is the first sign of the failure. */
  #endsHostRestart(seen: Observation): boolean {
    const { member, kind } = seen.daemon;
    if (!isSilentRestart(seen) || this.#open !== undefined || !member || member !== this.#active) return false;
    return this.#restarted.add(kind).size > 1;
  }

  #isAlarm(seen: Observation): boolean {
    const { member } = seen.daemon;
    if (this.#endsHostRestart(seen)) return true;
    switch (seen.pattern.alarm) {
      case 'loss':
        if (seen.name === 'exited' && seen.values.status === '0') return false;
        // Stopping a ZKFC matters only if it holds the lock. If that is unknown, the takeover will show it.
        if (seen.daemon.kind === 'zkfc' && seen.pattern.enters === 'stopped' && seen.standing === 'unknown')
          return member === this.#active;
        return member !== undefined && mayBeActive(seen) && !differ(member, this.#active);
      case 'warning':
        if (seen.name === 'pause') return member !== undefined && mayBeActive(seen) && lengthMs(seen) >= LONG_PAUSE_MS;
        return this.#active === undefined;
      case 'fatal':
        // A failed promotion can leave a minority of the JournalNodes with a higher epoch. The active then only warns.
        if (seen.name === 'epoch-refused' && seen.record.level === 'WARN' && member && member === this.#active)
          return false;
        return member !== undefined || this.#active === undefined;
      default:
        return seen.pattern.alarm === 'takeover' || (seen.name === 'replaying' && seen.standing === 'promoting');
    }
  }

  #raise(seen: Observation): void {
    if (this.#open !== undefined && continues(this.#open, seen)) this.#open.alarms.push(seen);
    else {
      this.#open = { alarms: [seen], active: this.#active, aftermath: [] };
      this.episodes.push(this.#open);
    }
    if (seen.pattern.enters !== 'active' || isAfterQuitting(seen) || isCutShort(seen, this.#open)) return;
    this.#open.promotion = seen;
    this.#closed = this.#open;
    this.#open = undefined;
    this.#active = seen.daemon.member;
    this.#settled.clear();
    this.#restarted.clear();
    this.#rejoined = undefined;
  }
}

function continues({ alarms }: Episode, seen: Observation): boolean {
  const last = alarms.at(-1) ?? seen;
  const quietMs = beganAt(seen) - last.at;
  if (quietMs < QUIET_MS) return true;
  // The reader drops only the middle of a series of repetitions, so such a silence is not real.
  if (seen.record.omitted && alarms.some(({ name, daemon }) => name === seen.name && daemon === seen.daemon))
    return true;
  // Unless one file spans the silence, the end of the first episode can be in a file that is missing.
  if (![...new Set([seen, ...alarms].map(({ daemon }) => daemon))].some((each) => spans(each, last.at, seen.at)))
    return false;
  const isOutage = alarms.some(
    (alarm) => alarm.pattern.alarm === 'takeover' || (isSerious(alarm) && alarm.standing === 'active'),
  );
  return isOutage && quietMs < OUTAGE_MS;
}
