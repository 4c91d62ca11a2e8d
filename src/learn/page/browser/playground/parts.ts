/** How each part of the picture looks at a moment, and the command that a click on it runs. */
import { durationText } from '../../../../base/duration.js';
import { covers, type Place } from '../../../../base/fault-parties.js';
import type { Picture } from '../../../../dashboard/sim/picture.js';
import { linkUseOf, type LinkUse } from '../../link-use.js';
import type { PictureHost, PictureRole } from './layout.js';
import type { PlaygroundWords } from './words.js';

/** What a click does to a healthy role. */
export type Tool = keyof PlaygroundWords['tools'];

export interface Look {
  /** Classes of the style sheet. */
  readonly tone: string;
  readonly name: string;
  readonly state: string;
  readonly detail?: string;
  readonly verb: keyof PlaygroundWords['verbs'];
  readonly command: readonly string[];
}

export type LinkTone = LinkUse | 'bad' | 'wait';

type Links = Picture['links'];

const repair = (faults: Links): Pick<Look, 'verb' | 'command'> => ({
  verb: 'heal',
  command: ['heal', ...faults.map(({ id }) => id)],
});

const isolationsOf = ({ links }: Picture, party: string): Links =>
  links.filter(({ type, from, to }) => type === 'cut' && from.includes(party) && to.includes('*'));

export function hostLook(picture: Picture, { name: host, powered, roles }: PictureHost, words: PlaygroundWords): Look {
  const name = words.host(host);
  if (!powered)
    return { tone: 'bad', name, state: words.noPower, verb: 'start', command: ['start', ...roles.map(({ id }) => id)] };
  const faults = isolationsOf(picture, host);
  if (faults.length > 0) return { tone: 'bad', name, state: words.isolated, ...repair(faults) };
  return { tone: '', name, state: '', verb: 'isolate', command: ['net', 'isolate', host] };
}

const TONES: Readonly<Record<string, string>> = {
  active: 'good filled',
  leader: 'leading',
  standalone: 'leading',
  looking: 'wait',
  initializing: 'wait',
  stopping: 'wait',
};

export function roleLook(picture: Picture, role: PictureRole, tool: Tool, words: PlaygroundWords): Look {
  const { id: name, kind, process, epoch, holdsLock, stale } = role;
  const marks = `${holdsLock ? ' locked' : ''}${picture.failover.wait?.role === name ? ' waiting' : ''}`;
  if (process === 'dead' || process === 'stopped')
    return { tone: `bad down${marks}`, name, state: `✕ ${words.dead}`, verb: 'start', command: ['start', name] };
  const epochText = epoch === undefined ? '' : `${kind === 'zookeeper' ? 'ZK' : 'JN'} epoch ${epoch}`;
  const detail = kind === 'zkfc' ? (holdsLock ? words.holdsLock : words.noLock) : epochText;
  if (process === 'paused')
    return { tone: `frozen${marks}`, name, state: words.frozen, detail, verb: 'resume', command: ['resume', name] };
  const faults = isolationsOf(picture, name);
  if (faults.length > 0) return { tone: `bad${marks}`, name, state: words.isolated, detail, ...repair(faults) };
  const command = tool === 'isolate' ? ['net', 'isolate', name] : [tool, name];
  const known = role.state ?? (role.reachable || detail ? '' : words.unreachable);
  const [tone, state] = stale ? ['wait', words.stale] : [role.reachable ? (TONES[known] ?? '') : 'soft', known];
  return { tone: tone + marks, name, state, detail, verb: tool, command };
}

export function linkLook(
  picture: Picture,
  ids: readonly [string, string],
  words: PlaygroundWords,
): Look & { readonly tone: LinkTone } {
  const { hosts, links } = picture;
  const [a, b] = ids.map((role) => ({
    role,
    host: hosts.find(({ roles }) => roles.some(({ id }) => id === role))?.name,
  })) as [Place, Place];
  const name = words.link(...ids);
  const faults = links.filter(({ from, to }) => covers(from, to, a, b) || covers(from, to, b, a));
  if (faults.length === 0)
    return { tone: linkUseOf(picture, ids), name, state: '', verb: 'cut', command: ['net', 'cut', ...ids] };
  const isCut = faults.some(({ type }) => type === 'cut');
  return { tone: isCut ? 'bad' : 'wait', name, state: isCut ? words.cutLink : words.slowLink, ...repair(faults) };
}

export function clientLook({ writer }: Picture, words: PlaygroundWords): Look {
  const name = words.client;
  if (writer === undefined) return { tone: '', name, state: words.idle, verb: 'write', command: ['writer', 'start'] };
  const { contacts, waitingMs } = writer;
  const look = { name, verb: 'rest', command: ['writer', 'stop'] } as const;
  const reached = Object.keys(contacts).find((id) => contacts[id] === 'acknowledged');
  if (reached !== undefined) return { ...look, tone: 'good', state: words.writing, detail: words.writingTo(reached) };
  const state = Object.values(contacts).some((contact) => contact !== 'pending') ? words.retrying : words.waiting;
  return { ...look, tone: 'wait', state, detail: waitingMs === undefined ? '' : durationText(waitingMs, 0) };
}
