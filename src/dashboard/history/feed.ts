/** The event list: everything that happened, and the few events that matter with repeats merged. */
import { describeEvent, type Description } from '../../base/event-text.js';
import type { LabEvent } from '../../base/events.js';
import { describeFault } from '../../base/fault-text.js';
import type { Entry } from '../../recorder/entry.js';

export interface FeedItem extends Description {
  readonly wallMs: number;
  /** Several, if peers reported the same. */
  readonly roles: readonly string[];
  /** How often the same roles reported it. */
  readonly count: number;
}

export interface Feed {
  readonly all: readonly FeedItem[];
  readonly major: readonly FeedItem[];
}

export const NO_FEED: Feed = { all: [], major: [] };

const KEPT = 2000;
/** An item is merged into one of the last few, if that is recent enough. */
const MERGE_ITEMS = 4;
const MERGE_PEERS_MS = 2000;
const MERGE_REPEATS_MS = 30_000;

const MAJOR = new Set<LabEvent['type']>([
  'RoleKilled',
  'RolePaused',
  'RoleResumed',
  'RoleLaunched',
  'RoleGone',
  'RoleStopped',
  'LookingStarted',
  'LeaderEstablished',
  'EnsembleChanged',
  'SessionExpired',
  'EpochPromised',
  'WriterRefused',
  'SegmentsRecovered',
  'HaStateChanged',
  'QuorumLost',
  'CheckpointFailed',
  'DataNodeLost',
  'ReplyLost',
  'HealthChanged',
  'LockCreated',
  'ActiveFenced',
  'FencingFailed',
  'ActivationFailed',
]);

/** Whether the entry is one of those that the overview lists by default. */
export const isMajor = (entry: Entry): boolean =>
  entry.kind === 'event' ? MAJOR.has(entry.event.type) : entry.kind === 'fault' || entry.kind === 'verdict';

export function addToFeed(feed: Feed, entries: readonly Entry[]): Feed {
  const all: FeedItem[] = [];
  let major: FeedItem[] | undefined;
  for (const entry of entries) {
    const description = describeEntry(entry);
    if (description === undefined) continue;
    const item = { ...description, wallMs: entry.wallMs, roles: [entry.role], count: 1 };
    all.push(item);
    if (!isMajor(entry)) continue;
    major ??= [...feed.major];
    merge(major, item);
  }
  if (all.length === 0) return feed;
  return { all: [...feed.all, ...all].slice(-KEPT), major: major?.slice(-KEPT) ?? feed.major };
}

export function describeEntry(entry: Entry): Description | undefined {
  switch (entry.kind) {
    case 'event':
      return describeEvent(entry.event);
    case 'fault': {
      const text = `${entry.fault.id} (${describeFault(entry.fault.fault)})`;
      return entry.phase === 'begun'
        ? { text: `injected fault ${text}`, style: 'bad' }
        : { text: `ended fault ${text}`, style: 'good' };
    }
    case 'action':
      return { text: entry.text, style: 'mark' };
    case 'verdict':
      return { text: `${entry.verdict}: ${entry.text}`, style: entry.verdict === 'passed' ? 'good' : 'bad' };
    default:
      return undefined;
  }
}

function merge(items: FeedItem[], item: FeedItem): void {
  const [role = ''] = item.roles;
  for (let at = items.length - 1; at >= Math.max(items.length - MERGE_ITEMS, 0); at--) {
    const earlier = items[at];
    if (earlier?.text !== item.text) continue;
    const ageMs = item.wallMs - earlier.wallMs;
    if (!earlier.roles.includes(role) && ageMs < MERGE_PEERS_MS) {
      items[at] = { ...earlier, roles: [...earlier.roles, role] };
      return;
    }
    // A retry loop stays in its few lines, which move to the end.
    if (earlier.roles.includes(role) && ageMs < MERGE_REPEATS_MS && role !== 'lab') {
      items.splice(at, 1);
      items.push({ ...item, count: earlier.count + 1 });
      return;
    }
  }
  items.push(item);
}

/** `jn1-3` for jn1, jn2 and jn3; `jn1,3` with a gap. */
export function rolesText(roles: readonly string[]): string {
  const prefix = roles[0]?.replace(/\d+$/, '') ?? '';
  const numbers = roles.map((role) => (role.startsWith(prefix) ? Number(role.slice(prefix.length) || NaN) : NaN));
  if (roles.length === 1 || numbers.some(Number.isNaN)) return roles.join(',');
  const [least, most] = [Math.min(...numbers), Math.max(...numbers)];
  const isRange = roles.length > 2 && most - least + 1 === roles.length;
  return prefix + (isRange ? `${least}-${most}` : numbers.sort((a, b) => a - b).join(','));
}
