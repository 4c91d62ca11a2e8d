/** The outages of a scene, as the Outages view and `show --outages RUN` list them. */
import { openOutageOf } from '../account/outages.js';
import type { ListedOutage, OutageList } from '../report/outages.js';
import { listedWithObserved, type ServiceObservation } from './history/outages.js';
import { isPolled, type Scene } from './scene.js';

const NOT_OBSERVED: readonly ServiceObservation[] = [];

/** With thousands of outages, merging the observations for every frame would keep a core busy. */
let lastMerge: { readonly inputs: readonly unknown[]; readonly outages: readonly ListedOutage[] } | undefined;

const inOrder = (list: ListedOutage[]): readonly ListedOutage[] =>
  list.sort((a, b) => a.outage.beganMs - b.outage.beganMs);

/** The history has complete events only from the dashboard's start on. A live source reads the earlier ones apart. */
function endedOutages({ history, earlier }: Scene, observed: readonly ServiceObservation[]): readonly ListedOutage[] {
  const isEarlier = ({ outage }: ListedOutage): boolean =>
    (outage.endedMs ?? Infinity) <= (earlier?.untilMs ?? -Infinity);
  const own = [...history.services].flatMap(([nameservice, { outages }]) =>
    outages.ended.map((outage) => ({ nameservice, outage })),
  );
  const all = [...(earlier?.list?.outages.filter(isEarlier) ?? []), ...own.filter((each) => !isEarlier(each))];
  return listedWithObserved(inOrder(all), observed).filter(
    ({ outage }) => outage.beganMs >= (earlier?.list?.sinceMs ?? -Infinity),
  );
}

/** Its `outages` are the same array for as long as they do not change. */
export function outageListOf(scene: Scene): OutageList {
  const { history, nowMs, earlier, observed = NOT_OBSERVED } = scene;
  const services = [...history.services.values()];
  const open = [...history.services].flatMap(([nameservice, { outages, account }]) => {
    const outage = openOutageOf(outages, account, nowMs);
    return outage === undefined ? [] : { nameservice, outage };
  });
  const isOfOpen = ({ nameservice, isOver, startMs, durationMs }: ServiceObservation): boolean =>
    !isOver && open.some((each) => each.nameservice === nameservice && each.outage.beganMs <= startMs + durationMs);
  const ofOpen = observed.filter(isOfOpen);
  const inputs = [earlier, observed, ofOpen.length, ...services.map(({ outages }) => outages.ended)];
  if (lastMerge?.inputs.length !== inputs.length || lastMerge.inputs.some((each, at) => each !== inputs[at]))
    lastMerge = {
      inputs,
      outages: endedOutages(
        scene,
        observed.filter((each) => !ofOpen.includes(each)),
      ),
    };
  const damage = [...(earlier?.list?.damage ?? []), ...(scene.damage ?? [])];
  return {
    outages:
      open.length === 0 ? lastMerge.outages : inOrder([...lastMerge.outages, ...listedWithObserved(open, ofOpen)]),
    nowMs,
    isPolled: isPolled(scene),
    sinceMs: earlier?.list?.sinceMs,
    dropped: services.reduce((sum, { outages }) => sum + (outages.dropped ?? 0), 0),
    damage: damage.filter(({ path }, at) => damage.findIndex((each) => each.path === path) === at),
  };
}
