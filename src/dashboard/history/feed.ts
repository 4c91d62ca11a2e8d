/** The event list: everything that happened, and the few events that matter with repeats merged. */
import type { ClusterMap } from '../../base/cluster-map.js';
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
  /** The id of the fault that it reports. */
  readonly fault?: string;
}

export interface Feed {
  /** Described only when they are shown. */
  readonly all: readonly Entry[];
  readonly major: readonly FeedItem[];
}

export const NO_FEED: Feed = { all: [], major: [] };

const KEPT = 2000;
const KEPT_MAJOR = 300;
/** An item is merged into one of the last few, if that is recent enough. */
const MERGE_ITEMS = 4;
const MERGE_PEERS_MS = 2000;
const ONE_COMMAND_MS = 200;
const MERGE_REPEATS_MS = 30_000;

const MAJOR = new Set<LabEvent['type']>([
  'OutsideCommand',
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

/** The parts of a history that tell what was done to a whole host. */
interface Hosts {
  readonly map: ClusterMap;
  readonly powerFaults: ReadonlyMap<string, string>;
}

const LISTED = new Set<Entry['kind']>(['event', 'fault', 'action', 'verdict', 'log']);

/** `ownerOf` names the role that an expired session belonged to. */
export function addToFeed(
  feed: Feed,
  entries: readonly Entry[],
  ownerOf: (session: bigint) => string | undefined,
  hosts: Hosts,
): Feed {
  const listed = entries.filter(({ kind }) => LISTED.has(kind));
  if (listed.length === 0) return feed;
  const major = [...feed.major];
  for (const entry of listed) {
    if (!isMajor(entry) && entry.kind !== 'log') continue;
    const whole = wholeHostItem(entry, hosts);
    if (whole !== undefined) {
      const isListed = ({ text, wallMs }: FeedItem): boolean =>
        text === whole.text && whole.wallMs - wallMs < ONE_COMMAND_MS;
      if (!major.some(isListed)) major.push(whole);
      continue;
    }
    const item = itemOf(entry);
    const owner = entry.kind === 'event' && entry.event.type === 'SessionExpired' && ownerOf(entry.event.session);
    merge(major, owner ? { ...item, text: `expired the session of ${owner}` } : item);
  }
  const named = major.filter(({ fault = '' }) => !hosts.powerFaults.has(fault));
  return { all: [...feed.all, ...listed].slice(-KEPT), major: named.slice(-KEPT_MAJOR) };
}

/** One command on a whole host is one item, however many signals and faults it takes. */
function wholeHostItem(entry: Entry, { map, powerFaults }: Hosts): FeedItem | undefined {
  const item = (text: string, style: Description['style']): FeedItem => ({
    text,
    style,
    wallMs: entry.wallMs,
    roles: [entry.role],
    count: 1,
  });
  if (entry.kind === 'fault') {
    const host = entry.phase === 'ended' ? powerFaults.get(entry.fault.id) : undefined;
    return host === undefined ? undefined : item(`${host} has power again`, 'good');
  }
  const event = entry.kind === 'event' ? entry.event : undefined;
  // The simulator reports a host's power as the end and the launch of the host.
  if (
    (event?.type === 'RoleGone' || event?.type === 'RoleLaunched') &&
    map.hosts.some(({ name }) => name === event.target)
  )
    return event.type === 'RoleGone'
      ? item(`${event.target} lost power`, 'bad')
      : item(`${event.target} has power again`, 'good');
  if ((event?.type !== 'RoleKilled' && event?.type !== 'RolePaused') || event.host === undefined) return undefined;
  if (event.type === 'RoleKilled' && event.cause === 'power') return item(`${event.host} lost power`, 'bad');
  const { text, style } = describeEvent({ ...event, target: event.host });
  return item(text, style);
}

export function itemOf(entry: Entry): FeedItem {
  const { text, style } = describeEntry(entry);
  const fault = entry.kind === 'fault' && { fault: entry.fault.id };
  return { text, style, wallMs: entry.wallMs, roles: [entry.role], count: 1, ...fault };
}

function describeEntry(entry: Entry): Description {
  switch (entry.kind) {
    case 'event':
      return describeEvent(entry.event);
    case 'fault': {
      const text = `${describeFault(entry.fault.fault)} (fault ${entry.fault.id})`;
      return entry.phase === 'begun' ? { text, style: 'bad' } : { text: `ended: ${text}`, style: 'good' };
    }
    case 'action':
      return { text: entry.text, style: 'mark' };
    case 'verdict':
      return { text: `${entry.verdict}: ${entry.text}`, style: entry.verdict === 'passed' ? 'good' : 'bad' };
    default:
      return { text: 'text' in entry ? entry.text : entry.kind, style: 'plain' };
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

/** `jn1-3` for jn1, jn2 and jn3; `jn1,3` with a gap; `jn1+4` for five roles of several kinds. */
export function rolesText(roles: readonly string[]): string {
  const prefix = roles[0]?.replace(/\d+$/, '') ?? '';
  const numbers = roles.map((role) => (role.startsWith(prefix) ? Number(role.slice(prefix.length) || NaN) : NaN));
  if (roles.length === 1) return roles.join();
  if (numbers.some(Number.isNaN)) return roles.length > 2 ? `${roles[0]}+${roles.length - 1}` : roles.join(',');
  const [least, most] = [Math.min(...numbers), Math.max(...numbers)];
  const isRange = roles.length > 2 && most - least + 1 === roles.length;
  return prefix + (isRange ? `${least}-${most}` : numbers.sort((a, b) => a - b).join(','));
}
