/** The outages of all nameservices, and what remains of a nameservice's history when its lab stops. */
import type { Outage } from '../../account/outage.js';
import { NO_OUTAGES, openOutageOf, withoutOpenOutage } from '../../account/outages.js';
import { newAccount } from '../../account/state.js';
import type { ClusterMap } from '../../base/cluster-map.js';
import type { ListedOutage } from '../../report/outages.js';
import type { Service } from './clients.js';

/** Oldest first, including those that are under way. */
export function outagesOf(services: ReadonlyMap<string, Service>, nowMs: number): readonly ListedOutage[] {
  return [...services]
    .flatMap(([nameservice, { outages, account }]) =>
      [...outages.ended, openOutageOf(outages, account, nowMs)].flatMap((outage) =>
        outage ? { nameservice, outage } : [],
      ),
    )
    .sort((a, b) => a.outage.beganMs - b.outage.beganMs);
}

/** A service that knows nothing but the outages of `before`. */
export const freshService = (map: ClusterMap, nameservice: string, before?: Service): Service => ({
  account: newAccount(map, nameservice),
  outages: before === undefined ? NO_OUTAGES : withoutOpenOutage(before.outages),
});

/** The outage in which the last failover ended, once it is over. */
export const outageOfLast = ({ outages, account }: Service): Outage | undefined =>
  outages.ended
    .slice(-2)
    .findLast(({ takeovers }) => takeovers.at(-1)?.promotedMs === account.last?.promotedMs && takeovers.length > 0);
