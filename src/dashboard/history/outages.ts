/** The outages of all nameservices, and what remains of a nameservice's history when its lab stops. */
import { withObserved, type Observation } from '../../account/observed.js';
import type { Outage } from '../../account/outage.js';
import { NO_OUTAGES, openOutageOf, withoutOpenOutage } from '../../account/outages.js';
import { newAccount } from '../../account/state.js';
import type { ClusterMap } from '../../base/cluster-map.js';
import type { ListedOutage } from '../../report/outages.js';
import type { Service } from './clients.js';

export type ServiceObservation = Observation & { readonly nameservice: string };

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

/** The list, with what observers have stored about its outages and about others. */
export function listedWithObserved(
  listed: readonly ListedOutage[],
  observed: readonly ServiceObservation[],
): readonly ListedOutage[] {
  if (observed.length === 0) return listed;
  const nameOf = ({ nameservice }: { readonly nameservice: string }): string => nameservice;
  const [outages, observations] = [Map.groupBy(listed, nameOf), Map.groupBy(observed, nameOf)];
  return [...new Set([...outages.keys(), ...observations.keys()])]
    .flatMap((nameservice) =>
      withObserved(
        outages.get(nameservice)?.map(({ outage }) => outage) ?? [],
        observations.get(nameservice) ?? [],
      ).map((outage) => ({ nameservice, outage })),
    )
    .sort((a, b) => a.outage.beganMs - b.outage.beganMs);
}

/** A service that knows nothing but the outages of `before`. */
export const freshService = (map: ClusterMap, nameservice: string, before?: Service): Service => ({
  name: nameservice,
  account: newAccount(map, nameservice),
  outages: before === undefined ? NO_OUTAGES : withoutOpenOutage(before.outages),
});

const RECENT = 4;

/** The latest outages of a service that are over, as the list has them. */
export function recentOutages(
  { name, outages }: Service,
  observed: readonly ServiceObservation[] = [],
): readonly Outage[] {
  const recent = outages.ended.slice(-RECENT);
  const sinceMs = recent[0]?.beganMs ?? Infinity;
  return withObserved(
    recent,
    observed.filter(({ nameservice, startMs, durationMs }) => nameservice === name && startMs + durationMs >= sinceMs),
  );
}

/** The outage in which the last failover ended, once it is over. */
export const outageOfLast = (service: Service, observed?: readonly ServiceObservation[]): Outage | undefined =>
  recentOutages(service, observed).findLast(
    ({ takeovers }) => takeovers.at(-1)?.promotedMs === service.account.last?.promotedMs && takeovers.length > 0,
  );

/** The longest outage that a writer has measured during the last failover. The old active may have ended it. */
export function waitedMsOf(service: Service, observed?: readonly ServiceObservation[]): number | undefined {
  const { beganMs = Infinity, promotedMs = -Infinity } = service.account.last ?? {};
  const waits = recentOutages(service, observed).flatMap(({ measured }) =>
    measured && measured.toMs > beganMs && measured.fromMs <= promotedMs ? measured.toMs - measured.fromMs : [],
  );
  return waits.length === 0 ? undefined : Math.max(...waits);
}
