/** What consecutive polls of one NameNode show of its traffic with the JournalNodes. */
import type { RoleState } from '../cluster-state.js';
import { journalLags, type JournalLag } from '../name-node-facts.js';
import { RisingCounter } from './rising-counter.js';
import type { Bean } from './web-client.js';

/** The slowest JournalNode of a busy quorum is always behind for a moment, so a lag counts only if it lasts. */
const MIN_LAG_MS = 1000;

export class JournalTraffic {
  readonly #loads = new RisingCounter();
  readonly #listings = new RisingCounter();
  /** By address: the lag that a JournalNode has not made up since `atMs`. */
  #lags = new Map<string, JournalLag & { readonly atMs: number }>();

  /** `bean` has the attributes of NameNodeInfo and NameNodeActivity. */
  add(bean: Bean, txid: string | undefined, atMs: number): Pick<RoleState, 'tailing' | 'journalsBehind'> {
    const isStandby = bean.State === 'standby' || bean.State === 'observer';
    const tailing = {
      sinceLoadMs: this.#loads.add(isStandby ? Number(txid) : NaN, atMs),
      sinceListingMs: this.#listings.add(isStandby ? Number(bean.EditLogFetchTimeNumOps) : NaN, atMs),
      listingMs: typeof bean.EditLogFetchTimeAvgTime === 'number' ? bean.EditLogFetchTimeAvgTime : undefined,
    };
    const lags = journalLags(bean).map((now) => {
      const before = this.#lags.get(now.address);
      const isSame = before !== undefined && now.written < before.written + before.txns;
      return { now, first: isSame ? before : { ...now, atMs } };
    });
    this.#lags = new Map(lags.map(({ first }) => [first.address, first]));
    const journalsBehind = lags
      .filter(({ first }) => atMs - first.atMs >= MIN_LAG_MS)
      .map(({ now: { address, txns, written }, first }) => ({ address, txns, isStalled: written === first.written }));
    return { ...(isStandby && { tailing }), ...(journalsBehind.length > 0 && { journalsBehind }) };
  }
}
