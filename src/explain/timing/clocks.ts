/**
 * Aligns the daemons' clocks. Every linked pair of records votes for a range of offsets, and daemons are placed one by
 * one, the best supported first. An offset that results is applied only if the records prove it.
 */
import type { ClockOffset } from '../incident.js';
import {
  type Daemon,
  differ,
  evidenceOf,
  groupBy,
  isTimed,
  MINUTE_MS,
  named,
  type Observation,
} from '../observation.js';
import { shortHost } from '../sources/names.js';
import { allows, LOOSE_MS, type Proof, proofOf, type Vote, ZONE_STEP_MS } from './clock-proof.js';
import { type Link, LINKS } from './links.js';

interface Placement {
  readonly offsetMs: number;
  readonly score: number;
  readonly votes: readonly Vote[];
}

const MAX_ZONE_MS = 26 * 60 * MINUTE_MS;
const MAX_SKEW_MS = 125 * MINUTE_MS;
const ZONE_SLACK_MS = 5 * MINUTE_MS;
/** Only this many records of each message and daemon are paired without a key, and this many pairs with one. */
const SAMPLE = 12;
const WEIGHTS = { keyed: 3, unkeyed: 1, loose: 0.1, sameHost: 1.2, sameFile: 2.5, agreement: 0.5 };

function zoneOf(offsetMs: number): number {
  const zoneMs = Math.round(offsetMs / ZONE_STEP_MS) * ZONE_STEP_MS;
  return (Math.abs(offsetMs - zoneMs) <= ZONE_SLACK_MS && Math.abs(zoneMs) <= MAX_ZONE_MS && zoneMs) || 0;
}

/** Sets each daemon's offset, corrects the times of its observations, and returns the offsets other than 0. */
export function alignClocks(daemons: readonly Daemon[]): readonly ClockOffset[] {
  const votes = groupBy(
    LINKS.flatMap((link) => votesOf(link, daemons)),
    ({ own }) => own.daemon,
  );
  const pending = new Set(daemons.toSorted((a, b) => (votes.get(b)?.length ?? 0) - (votes.get(a)?.length ?? 0)));
  const offsets: ClockOffset[] = [];
  for (const first of pending) {
    const placed = new Map<Daemon, Placement>([[first, { offsetMs: 0, score: 0, votes: [] }]]);
    for (pending.delete(first); ;) {
      const [best] = [...pending]
        .map((daemon) => ({ daemon, placement: place(daemon, votes.get(daemon) ?? [], placed) }))
        .sort((a, b) => b.placement.score - a.placement.score);
      if (best === undefined || best.placement.score <= WEIGHTS.agreement) break;
      placed.set(best.daemon, best.placement);
      pending.delete(best.daemon);
    }
    offsets.push(...apply(placed, votes));
  }
  return offsets;
}

function votesOf(link: Link, daemons: readonly Daemon[]): readonly Vote[] {
  const select = (names: Link['causes']): readonly Observation[][] =>
    daemons.map(({ observations }) => observations.filter(named(...names)).filter(isTimed));
  const effects = select(link.effects);
  const pairs = select(link.causes).flatMap((causes, index) =>
    effects.flatMap((others, otherIndex) => (index === otherIndex ? [] : pairsOf(link, causes, others))),
  );
  const [least, most] = link.lagMs;
  const weight = link.key ? WEIGHTS.keyed : most > LOOSE_MS ? WEIGHTS.loose : WEIGHTS.unkeyed;
  return pairs.flatMap(([cause, effect]) => {
    const likely = effect.at - cause.at;
    const slack = Math.max(...[cause, effect].map(({ daemon }) => daemon.logs[0]?.resolutionMs ?? 1));
    const [low, high] = [likely - most - slack, likely - least + slack];
    return [
      { link, own: effect, other: cause, isCause: false, low, high, likely, weight },
      { link, own: cause, other: effect, isCause: true, low: -high, high: -low, likely: -likely, weight },
    ];
  });
}

type Pair = readonly [cause: Observation, effect: Observation];

function pairsOf(
  { key, when }: Link,
  causes: readonly Observation[],
  effects: readonly Observation[],
): readonly Pair[] {
  const serviceOf = ({ values, daemon }: Observation): string | undefined =>
    values.nameservice ?? daemon.member?.nameservice;
  const fits = ([cause, effect]: Pair): boolean =>
    (Math.abs(effect.at - cause.at) <= MAX_SKEW_MS || zoneOf(effect.at - cause.at) !== 0) &&
    new Set([cause, effect].map(serviceOf).filter(Boolean)).size <= 1 &&
    (when?.(cause, effect) ?? true);
  if (key !== undefined) {
    const byKey = groupBy(causes, key);
    byKey.delete(undefined);
    const pairs = effects.flatMap((effect) =>
      (byKey.get(key(effect)) ?? []).slice(0, SAMPLE).map((cause): Pair => [cause, effect]),
    );
    return pairs.filter(fits).slice(-SAMPLE);
  }
  return effects.slice(-SAMPLE).flatMap((effect) => {
    const pairs = causes.map((cause): Pair => [cause, effect]).filter(fits);
    // A message that is logged all the time would fit any offset.
    return pairs.length > SAMPLE ? [] : pairs;
  });
}

const rebased = (vote: Vote, baseMs: number): Vote => ({
  ...vote,
  low: vote.low + baseMs,
  high: vote.high + baseMs,
  likely: vote.likely + baseMs,
});

function place(daemon: Daemon, all: readonly Vote[], placed: ReadonlyMap<Daemon, Placement>): Placement {
  const votes = all.flatMap((vote) => {
    const base = placed.get(vote.other.daemon)?.offsetMs;
    return base === undefined ? [] : rebased(vote, base);
  });
  const priors = new Map<number, number>();
  for (const [other, { offsetMs }] of placed)
    priors.set(offsetMs, Math.max(priors.get(offsetMs) ?? 0, priorOf(daemon, other)));
  const candidates = new Set([...priors.keys(), ...votes.map(({ likely }) => likely)]);
  const placements = [...candidates].map((offsetMs) => {
    const agreeing = votes.filter((vote) => allows(vote, offsetMs));
    // A record counts once, however many other daemons logged its counterpart.
    const weights = new Map(agreeing.toSorted((a, b) => a.weight - b.weight).map(({ own, weight }) => [own, weight]));
    const sum = [...weights.values()].reduce((total, weight) => total + weight, 0);
    const prior = priors.get(offsetMs);
    return { offsetMs, votes: agreeing, score: prior === undefined ? sum : 3 * sum + prior };
  });
  const errorOf = ({ offsetMs, votes: agreeing }: Placement): number =>
    agreeing.reduce((sum, { likely }) => sum + Math.abs(likely - offsetMs), 0) + Math.abs(offsetMs) / 1000;
  return placements.reduce((best, each) =>
    (each.score - best.score || errorOf(best) - errorOf(each)) > 0 ? each : best,
  );
}

/** How strongly two daemons are expected to share a clock. */
function priorOf(a: Daemon, b: Daemon): number {
  if (a.logs.some((log) => b.logs.includes(log)))
    return differ(a.member, b.member) ? WEIGHTS.agreement + 0.1 : WEIGHTS.sameFile;
  const isSameHost = a.host !== undefined && b.host !== undefined && shortHost(a.host) === shortHost(b.host);
  return isSameHost || (a.member !== undefined && a.member === b.member) ? WEIGHTS.sameHost : WEIGHTS.agreement;
}

/** The clock that most daemons share becomes the reference. A group whose offset is not proven keeps its times. */
function apply(
  placed: ReadonlyMap<Daemon, Placement>,
  votes: ReadonlyMap<Daemon, readonly Vote[]>,
): readonly ClockOffset[] {
  const groups = [...groupBy([...placed.keys()], (daemon) => placed.get(daemon)?.offsetMs ?? 0)];
  const [[baseMs, references] = [0, []], ...rest] = groups.sort(([, a], [, b]) => b.length - a.length);
  const others = rest.map(([ms, daemons]) => [ms, withEvidence(daemons, baseMs, placed, votes)] as const);
  const known = new Map(references.map((daemon) => [daemon, 0]));
  const proven = new Map<readonly Daemon[], Proof>();
  // A proven group can prove the next one.
  for (let count = -1; count < proven.size;) {
    count = proven.size;
    for (const [placedMs, daemons] of others.filter(([, group]) => !proven.has(group))) {
      const crossing = daemons
        .flatMap((daemon) => votes.get(daemon) ?? [])
        .flatMap((vote) => (known.has(vote.other.daemon) ? rebased(vote, known.get(vote.other.daemon) ?? 0) : []));
      const proof = proofOf(placedMs - baseMs, crossing);
      if (proof === undefined) continue;
      proven.set(daemons, proof);
      for (const daemon of daemons) known.set(daemon, placedMs - baseMs);
    }
  }
  for (const [daemon, offsetMs] of known) {
    daemon.offsetMs = offsetMs;
    for (const seen of daemon.observations) seen.at -= offsetMs;
  }
  // Some daemons share the reference clock only for lack of evidence. The one that is named is part of a proof.
  const witnesses = new Set([...proven.values()].flatMap((proof) => proof.votes.map(({ other }) => other.daemon)));
  const reference = references.find((daemon) => witnesses.has(daemon));
  return [...proven].map(([daemons, proof]) => describe(daemons, reference, proof));
}

/** The daemons of a group whose own records, or those of their host, do not fit the reference clock. */
function withEvidence(
  group: readonly Daemon[],
  baseMs: number,
  placed: ReadonlyMap<Daemon, Placement>,
  votes: ReadonlyMap<Daemon, readonly Vote[]>,
): readonly Daemon[] {
  const sharesClock = (a: Daemon, b: Daemon): boolean => a === b || priorOf(a, b) >= WEIGHTS.sameHost;
  const isEvidence = (vote: Vote): boolean => {
    const { own, other } = vote;
    const [ownMs = baseMs, otherMs = baseMs] = [own, other].map(({ daemon }) => placed.get(daemon)?.offsetMs);
    const isWithinHost = ownMs === otherMs && sharesClock(own.daemon, other.daemon);
    return !isWithinHost && !vote.link.isWeak && allows(vote, ownMs - otherMs) && !allows(vote, baseMs - otherMs);
  };
  const shown = group.filter((daemon) => votes.get(daemon)?.some(isEvidence));
  return group.filter((daemon) => shown.some((other) => sharesClock(daemon, other)));
}

function describe(daemons: readonly Daemon[], reference: Daemon | undefined, proof: Proof): ClockOffset {
  const offsetMs = daemons[0]?.offsetMs ?? 0;
  const low = Math.max(...proof.votes.map((vote) => vote.low));
  const high = Math.min(...proof.votes.map((vote) => vote.high));
  const [vote] = proof.votes.toSorted((a, b) => Math.abs(a.likely - offsetMs) - Math.abs(b.likely - offsetMs));
  return {
    daemons: daemons.map(({ id }) => id).sort(),
    reference: reference?.id ?? '',
    offsetMs,
    uncertaintyMs: proof.isBounded ? Math.max(offsetMs - low, high - offsetMs) : null,
    zoneMs: zoneOf(offsetMs),
    evidence: vote === undefined ? [] : [vote.other, vote.own].map(evidenceOf),
  };
}
