/** Finds ZooKeeper servers that look for a leader and find none. */
import { durationText } from '../../base/duration.js';
import { distinctNames, listText, namesText } from '../words.js';
import { isExcerpt, nameOf } from './circumstances.js';
import { type Marked, markedLogs, milestone } from './marks.js';
import type { Finding, ProblemInput } from './problem.js';

/** An election takes less, and so does stopping or restarting the servers of an ensemble one after another. */
const LONG_ELECTION_MS = 30_000;
/** A server that keeps running has a new leader sooner, unless the ensemble has no quorum. */
const LONG_REELECTION_MS = 10_000;

interface Search {
  readonly records: Marked[];
  /** The server had a leader before, and has not been restarted since. */
  readonly hadLeader: boolean;
  end?: Marked;
}

export function serversWithoutQuorum({ entries, incidents, isExplained }: ProblemInput): readonly Finding[] {
  if (incidents.some(({ claims }) => claims.some(({ name }) => name === 'zk-quorum-lost'))) return [];
  const isCovered = ({ records }: Search): boolean => records.some(({ entry }) => isExplained(entry));
  const searches = markedLogs(entries).flatMap((log) =>
    searchesIn(log)
      .filter((search) => isFailure(search) && !isCovered(search))
      .slice(-1),
  );
  const [first] = searches.toSorted((a, b) => lengthOf(b) - lengthOf(a));
  if (first === undefined) return [];
  const records = searches.flatMap((search) => search.records);
  const peers = new Map(
    records.flatMap((marked) => {
      const { sid, peer } = milestone(marked, 'zk-peer-unreachable')?.values ?? {};
      return sid === undefined ? [] : [[`server ${sid} (${peer})`, marked] as const];
    }),
  );
  const names = distinctNames(records.map(({ entry }) => nameOf(entry, 'ZooKeeper server')));
  const length = lengthOf(first) >= 1000 ? ` for ${durationText(Math.round(lengthOf(first) / 1000) * 1000)}` : '';
  return [
    {
      cause: 'zk-no-quorum',
      summary:
        `${namesText(names, true)} could not form or join a quorum${length}.` +
        (peers.size > 0 ? ` The election port of ${listText(peers.keys())} could not be reached.` : '') +
        (searches.every(({ end }) => end) ? ' A leader was elected later.' : ' The logs show no leader afterwards.'),
      entries: [...new Set([...peers.values(), ...searches.flatMap((search) => search.records.slice(-1))])].map(
        ({ entry }) => entry,
      ),
      explains: records.map(({ entry }) => entry),
      missingLogs: searches.length < 2 ? ["the other ZooKeeper servers' logs"] : [],
    },
  ];
}

function searchesIn(log: readonly Marked[]): readonly Search[] {
  const searches: Search[] = [];
  let open: Search | undefined;
  let hadLeader = false;
  for (const marked of log) {
    const isLooking = milestone(marked, 'zk-looking') !== undefined;
    if (milestone(marked, 'zk-elected')) {
      if (open !== undefined) open.end = marked;
      open = undefined;
      hadLeader = true;
    } else if (milestone(marked, 'launched')) {
      hadLeader = false;
      if (open?.hadLeader) open = undefined;
      // A server with a leader keeps trying to reach a peer that is down.
    } else if (isLooking || (milestone(marked, 'zk-peer-unreachable') && (open !== undefined || !hadLeader))) {
      if (open === undefined) {
        open = { records: [], hadLeader };
        searches.push(open);
      }
      open.records.push(marked);
    }
  }
  return searches;
}

function lengthOf({ records, end }: Search): number {
  const [from, to] = [records[0], end ?? records.at(-1)].map((marked) => marked?.entry.at);
  return from === undefined || to === undefined ? 0 : to - from;
}

/** The first server of an ensemble waits for the others, however long they take to start. */
function isFailure(search: Search): boolean {
  const { records, hadLeader, end } = search;
  if (hadLeader) return lengthOf(search) >= (end === undefined ? LONG_ELECTION_MS : LONG_REELECTION_MS);
  if (end !== undefined) return false;
  const isWaiting = records.some(
    (marked) => Number(milestone(marked, 'zk-looking')?.values.ms) >= LONG_ELECTION_MS / 10,
  );
  const peers = new Set(records.flatMap((marked) => milestone(marked, 'zk-peer-unreachable')?.values.sid ?? []));
  const isChosen = records.some(({ entry }) => isExcerpt(entry.log));
  const isLooking = records.some((marked) => milestone(marked, 'zk-looking'));
  return isLooking ? isWaiting || peers.size > 0 || lengthOf(search) >= LONG_ELECTION_MS : isChosen;
}
