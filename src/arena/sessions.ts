/** Expires ZooKeeper sessions by ZKFC, by session id, or as `client`. The CLI, the API and drills all use this. */
import { OUTSIDE } from '../base/client-commands.js';
import { LabError } from '../base/errors.js';
import { checkHasSession } from '../cluster/expire-session.js';
import { isFixedTarget } from '../observe/targets.js';
import { sessionText } from '../zookeeper/server/session-id.js';
import type { Arena, ZooKeeperSession } from './arena.js';

export interface Expired {
  readonly of: 'role' | 'session';
  /** `zkfc1`, or `0x1000a3c5e2f0001`. */
  readonly id: string;
}

/** A shorter word of hexadecimal digits is more likely to be a mistyped name. */
const BARE_HEX = /^[\da-f]{9,}$/i;
const LISTED_SESSIONS = 20;

/**
 * The ids that a word can mean, or undefined if it is not a number. Clients print an id as signed or unsigned decimal,
 * or as hexadecimal with or without `0x`. The id 0 is left out, because it asks a server for a new session.
 */
export function sessionIdsOf(word: string): readonly bigint[] | undefined {
  const numbers = [
    ...(/^(-?\d+|0x[\da-f]+)$/i.test(word) ? [BigInt(word)] : []),
    ...(BARE_HEX.test(word) ? [BigInt(`0x${word}`)] : []),
  ];
  if (numbers.length === 0) return undefined;
  return numbers.filter((id) => id !== 0n && id >= -(2n ** 63n) && id < 2n ** 64n).map((id) => BigInt.asIntN(64, id));
}

/**
 * `onExpired` receives each session once the ensemble has ended it. Rejects as `Arena.resolve` and
 * `Arena.expireSession` do, and with LabError `NOT_FOUND` for a session that is not open.
 */
export async function expireSessions(
  arena: Arena,
  targets: readonly string[],
  onExpired?: (expired: Expired) => void,
): Promise<readonly Expired[]> {
  const all: Expired[] = [];
  for await (const expired of expireEach(arena, targets)) {
    all.push(expired);
    onExpired?.(expired);
  }
  return all;
}

async function* expireEach(arena: Arena, targets: readonly string[]): AsyncGenerator<Expired> {
  const { map } = arena;
  const words = [...new Set(targets)];
  // A host named `client` without roles has no other sessions that could be meant.
  const isClients = (word: string): boolean =>
    word === OUTSIDE && !map.hosts.some(({ name, roles }) => name === word && roles.length > 0);
  const idWords = words.filter((word) => !isFixedTarget(map, word) && sessionIdsOf(word) !== undefined);
  const roles = await arena.resolve(words.filter((word) => !isClients(word) && !idWords.includes(word)));
  for (const role of roles.map(checkHasSession)) {
    await arena.expireSession(role);
    yield { of: 'role', id: role.id };
  }
  for (const word of idWords) yield { of: 'session', id: sessionText(await expireById(arena, word)) };
  if (words.some(isClients)) yield* expireClients(arena);
}

/** This also works if the sessions cannot be listed. */
async function expireById(arena: Arena, word: string): Promise<bigint> {
  const listed = await arena.sessions().catch((error: unknown) => {
    if (error instanceof LabError) return error;
    throw error;
  });
  const open = listed instanceof LabError ? [] : listed;
  for (const id of sessionIdsOf(word) ?? [])
    if (await arena.expireSessionById(open.find((each) => each.id === id) ?? { id })) return id;
  throw new LabError('NOT_FOUND', `ZooKeeper has no open session ${word}`, {
    remedy: listed instanceof LabError ? `The open sessions cannot be listed: ${listed.message}.` : listText(listed),
  });
}

async function* expireClients(arena: Arena): AsyncGenerator<Expired> {
  const sessions = await arena.sessions();
  let count = 0;
  for (const session of sessions.filter((each) => isOfClient(arena, each))) {
    // A client can close its session at any time.
    if (!(await arena.expireSessionById(session))) continue;
    count++;
    yield { of: 'session', id: sessionText(session.id) };
  }
  if (count === 0) throw new LabError('NOT_FOUND', 'no client has a ZooKeeper session', { remedy: listText(sessions) });
}

/** The address also excludes a ZKFC's session that is so new that the ZKFC has not reported it. */
function isOfClient({ map }: Arena, { role, from }: ZooKeeperSession): boolean {
  const isOnHost = from !== '127.0.0.1' && map.hosts.some(({ address, roles }) => address === from && roles.length > 0);
  return role === undefined && !isOnHost;
}

function listText(sessions: readonly ZooKeeperSession[]): string {
  if (sessions.length === 0) return 'No session is open.';
  const owner = ({ role, from }: ZooKeeperSession): string => role ?? (from ? `from ${from}` : 'not connected');
  const listed = sessions.slice(0, LISTED_SESSIONS).map((each) => `${sessionText(each.id)} (${owner(each)})`);
  const rest = sessions.length - listed.length;
  return `Open sessions: ${listed.join(', ')}${rest > 0 ? `, and ${rest} more` : ''}.`;
}
