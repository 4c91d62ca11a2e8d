/**
 * A run as something to be drawn: lanes, marks, faults, what was done, what clients saw; times in milliseconds since it
 * began. Made of the result and the entries alone.
 */
import { describeEvent, isDetail, type Weight } from '../base/event-text.js';
import type { RoleKind } from '../base/events.js';
import type { FaultKind } from '../base/fault-kinds/kind.js';
import { kindOf } from '../base/fault-kinds/kinds.js';
import { concerned, describeFault } from '../base/fault-text.js';
import type { FaultInForce } from '../base/fault.js';
import type { Entry } from '../recorder/entry.js';
import type { RunResult } from './result.js';
import { clientStory, type ClientStory, type Gap } from './client-strip.js';
import { shortWords } from './short-words.js';
import { stretchesOf, type Stretch } from './states.js';
import { isUninterrupted } from './outcome.js';

export interface Mark {
  readonly atMs: number;
  readonly text: string;
  readonly short: string;
  readonly weight: Weight;
}

export interface Lane {
  readonly role: string;
  readonly kind: RoleKind;
  readonly host: string;
  readonly stretches: readonly Stretch[];
  readonly marks: readonly Mark[];
}

export interface Band {
  readonly text: string;
  readonly fromMs: number;
  readonly toMs: number;
  readonly family: FaultKind['family'];
  readonly roles: ReadonlySet<string>;
}

/** Something that was done at one moment. */
export interface Flag {
  readonly atMs: number;
  readonly text: string;
}

export interface Story {
  readonly durationMs: number;
  readonly lanes: readonly Lane[];
  readonly bands: readonly Band[];
  readonly flags: readonly Flag[];
  readonly client: ClientStory;
}

export function storyOf(result: RunResult, entries: readonly Entry[]): Story {
  const { startedAtMs, hosts } = result;
  const lastMs = (entries.at(-1)?.wallMs ?? startedAtMs) - startedAtMs;
  const durationMs = Math.max(result.durationMs, lastMs, 1);
  const roles = hosts.flatMap((host) => host.roles.map((role) => ({ ...role, host: host.name })));
  const stretches = stretchesOf(entries, roles, startedAtMs, durationMs);
  const marks = marksOf(entries, startedAtMs);
  return {
    durationMs,
    lanes: roles.map(({ id, kind, host }) => ({
      role: id,
      kind,
      host,
      stretches: stretches.get(id) ?? [],
      marks: marks.get(id) ?? [],
    })),
    bands: [...bandsOf(entries, result, durationMs), ...safeModeBands(result, durationMs)],
    flags: flagsOf(entries, startedAtMs),
    client: {
      ...clientStory(entries, startedAtMs, outageOf(result), failoverSpans(result), result.client?.uncounted),
      ...(result.client && isUninterrupted(result.client) && { gaps: [] }),
      service: serviceOf(result),
    },
  };
}

const failoverSpans = ({ failovers }: RunResult): readonly Gap[] =>
  failovers.map(({ beganMs, times }) => ({ fromMs: beganMs, toMs: beganMs + times.totalMs }));

function serviceOf({ client }: RunResult): string | undefined {
  if (client?.hdfs !== undefined) return 'HDFS writes';
  return client?.zooKeeper === undefined ? undefined : 'ZK writes';
}

function safeModeBands({ safeMode = [] }: RunResult, durationMs: number): readonly Band[] {
  return safeMode.map(({ nameNode, fromMs, toMs = durationMs }) => ({
    text: `${nameNode} in safe mode`,
    fromMs,
    toMs,
    family: 'disk',
    roles: new Set([nameNode]),
  }));
}

function outageOf({ client, durationMs }: RunResult): Gap | undefined {
  if (client === undefined) return undefined;
  if (client.openSinceMs !== undefined) return { fromMs: client.openSinceMs, toMs: durationMs, open: true };
  const { longestOutageAtMs: fromMs, longestOutageMs } = client;
  return { fromMs, toMs: fromMs + longestOutageMs };
}

function marksOf(entries: readonly Entry[], startedAtMs: number): ReadonlyMap<string, readonly Mark[]> {
  const out = new Map<string, Mark[]>();
  for (const entry of entries) {
    if (entry.kind !== 'event' && entry.kind !== 'log') continue;
    if (entry.kind === 'event' && isDetail(entry.event)) continue;
    const role =
      entry.kind === 'event' && 'target' in entry.event && entry.role === 'lab' ? entry.event.target : entry.role;
    const { text, style } =
      entry.kind === 'event'
        ? describeEvent(entry.event)
        : { text: entry.text, style: entry.level === 'error' ? ('bad' as const) : ('wait' as const) };
    const mark = {
      atMs: entry.wallMs - startedAtMs,
      text,
      short: entry.kind === 'event' ? shortWords(entry.event) : '',
      weight: style,
    };
    const list = out.get(role);
    if (list === undefined) out.set(role, [mark]);
    else list.push(mark);
  }
  return out;
}

function bandsOf(entries: readonly Entry[], { hosts, startedAtMs }: RunResult, durationMs: number): readonly Band[] {
  const open = new Map<string, { fault: FaultInForce; fromMs: number }>();
  const out: Band[] = [];
  const close = ({ fault, fromMs }: { fault: FaultInForce; fromMs: number }, toMs: number): void => {
    const parties = new Set(concerned(fault));
    const roles = hosts.flatMap((host) =>
      host.roles.filter(({ id }) => parties.has('*') || parties.has(host.name) || parties.has(id)).map(({ id }) => id),
    );
    out.push({
      text: describeFault(fault.fault),
      fromMs: Math.max(0, fromMs),
      toMs: Math.min(toMs, durationMs),
      family: kindOf(fault.fault).family,
      roles: new Set(roles),
    });
  };
  for (const entry of entries) {
    if (entry.kind !== 'fault') continue;
    const atMs = entry.wallMs - startedAtMs;
    const before = open.get(entry.fault.id);
    if (entry.phase === 'begun') open.set(entry.fault.id, { fault: entry.fault, fromMs: atMs });
    else if (before !== undefined) {
      open.delete(entry.fault.id);
      close(before, atMs);
    }
  }
  for (const rest of open.values()) close(rest, durationMs);
  return out.sort((a, b) => a.fromMs - b.fromMs);
}

/** What was done to roles; where nobody wrote that down, the steps. */
function flagsOf(entries: readonly Entry[], startedAtMs: number): readonly Flag[] {
  const done = entries.filter((entry) => entry.kind === 'action');
  const told =
    done.length > 0 ? done : entries.filter((entry) => entry.kind === 'step').filter(({ phase }) => phase === 'begun');
  return told.map(({ wallMs, text }) => ({ atMs: wallMs - startedAtMs, text }));
}
