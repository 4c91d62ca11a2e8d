/** Charges the time of an outage to the faults that were awaited, from one entry to the next. */
import { awaitedOf } from './awaited.js';
import type { Charge, Culprit } from './outage.js';
import { causeText, names, type Named } from './parts.js';
import { stageOf } from './progress.js';
import { partsOf, type Account, type Disturbance } from './state.js';
import type { Period } from './takeover.js';

/** A time in which the account did not change. */
export interface Interval extends Period {
  readonly account: Account;
}

const KEPT_CHARGES = 256;

/** A process that aborted or was fenced is not a fault. It stands for those in force that led to its end. */
function faultsBehind(account: Account, disturbance: Disturbance): readonly Culprit[] {
  const { parts, disturbanceIds, isEffect, origins } = disturbance;
  if (!isEffect) return [{ parts, disturbanceIds }];
  return partsOf(account, { disturbanceIds: origins })
    .filter(({ endedMs }) => endedMs === undefined)
    .flatMap((each) => faultsBehind(account, each))
    .map((each) => ({ ...each, effect: causeText(disturbance) }));
}

function withCharge(charges: readonly Charge[], added: Charge): readonly Charge[] {
  const at = charges.findLastIndex((each) => each.toMs >= added.fromMs && names(each, added));
  const { fromMs = Infinity, effect = added.effect } = charges[at] ?? {};
  const charge = { ...added, fromMs: Math.min(fromMs, added.fromMs), effect };
  return at < 0 ? [...charges, charge].slice(-KEPT_CHARGES) : charges.with(at, charge);
}

export function charged(
  charges: readonly Charge[],
  { account, fromMs, toMs }: Interval,
  cause: Named,
): readonly Charge[] {
  return awaitedOf(account, stageOf(account), cause)
    .flatMap(({ faults, sinceMs = fromMs }) =>
      faults.flatMap((fault) => {
        const period = { fromMs: Math.max(fromMs, sinceMs, fault.atMs), toMs };
        return period.fromMs < toMs ? faultsBehind(account, fault).map((each) => ({ ...each, ...period })) : [];
      }),
    )
    .reduce(withCharge, charges);
}
