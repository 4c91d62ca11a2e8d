/** The format of a message pattern, and its translation into a regular expression. */
import type { RoleKind } from '../../base/events.js';

/** What a NameNode, or the ZKFC beside it, considers itself to be. */
export type Standing = 'unknown' | 'starting' | 'standby' | 'promoting' | 'active' | 'withdrawn' | 'stopped';

export interface Pattern {
  /** Alternative wordings, with `{name}` for a value. The longest literal part of each is its prefilter fragment. */
  readonly text: readonly string[];
  /** Optional values, searched for from the message to the end of its exception. */
  readonly details?: readonly string[];
  /** What the message shows. A message without a meaning only identifies a daemon or aligns clocks. */
  readonly meaning?: string;
  /** The daemons that log it. The first is assumed if the log gives no other hint. */
  readonly by: readonly Exclude<RoleKind, 'datanode' | 'kdc' | 'client'>[];
  /** Other programs log it too, so it counts only in a log that is known to come from one of `by`. */
  readonly generic?: true;
  /** It is the text of an exception, which usually belongs to another message. */
  readonly nested?: true;
  /** The rest of its record quotes a client's error or repeats an earlier message, and is ignored. */
  readonly exclusive?: true;
  /** The daemon logs it only in this state. */
  readonly during?: Standing;
  /** The daemon's state afterwards. */
  readonly enters?: Standing;
  /**
   * How it starts an incident. `loss`: if it concerns the active NameNode. `fatal`: always. `warning`: unless a
   * NameNode is known to be serving. `takeover`: it is a step of an election or promotion.
   */
  readonly alarm?: 'loss' | 'fatal' | 'warning' | 'takeover';
}

/** The part of a pattern that finds a message. */
export type Wordings = Pick<Pattern, 'text' | 'details' | 'meaning' | 'nested' | 'exclusive'>;

/** One or more of `characters`, with at most one line break among them. */
const wrapped = (characters: string): string => `${characters}{1,200}(?:\\n\\s*${characters}{1,200})??`;
const NUMBER = wrapped('\\d');
const NAME = '[\\w.-]{1,200}';
const ENDPOINT = '[\\w./<>*\\n-]{1,300}:\\n?\\d{2,5}';

const VALUES = {
  /** The length of a wait that ended with the message. */
  ms: NUMBER,
  seconds: '\\d+(?:[.,]\\d+)?',
  timeout: NUMBER,
  count: NUMBER,
  epoch: NUMBER,
  txid: NUMBER,
  lastTxid: NUMBER,
  /** ZooKeeper's server numbers. */
  sid: NUMBER,
  leader: NUMBER,
  sids: '[\\d[\\], ]{1,200}',
  round: '[\\da-f]{1,16}',
  zxid: '[\\da-f]{1,16}',
  status: '-?\\d+',
  session: '0x[\\da-f]{1,16}',
  hex: '[\\da-f]+',
  /** The NameNode that logs the message, or whose ZKFC does. */
  self: ENDPOINT,
  /** Another NameNode. */
  target: ENDPOINT,
  peer: ENDPOINT,
  host: NAME,
  peerHost: NAME,
  nameservice: NAME,
  version: '\\d[\\w.]*',
  word: '\\w+',
  method: '[\\w.$\\n]{1,200}',
  argument: '[^\\n]{0,300}',
  path: `[^\\s,;:'"()][^\\s,;'"()]{0,300}`,
  port: '\\d{2,5}',
  addresses: '[\\w.:,/-]{1,300}',
  /** A user, a configuration key or a variable. */
  name: '[\\w.@/-]{1,200}',
  /** Two ids that should be equal. */
  ours: '[\\w.:-]{1,100}',
  theirs: '[\\w.:-]{1,100}',
  /** Any text, which is not kept. */
  _: '[^]{0,240}?',
} as const;

export type Values = Readonly<Partial<Record<keyof typeof VALUES, string>>>;

/** Matches `literal` with any white space, because pastes are wrapped even inside words. */
export function tolerant(literal: string): string {
  return [...literal.replace(/\s/g, '')].map((each) => each.replace(/[\\^$.*+?()[\]{}|]/, '\\$&')).join('\\s*');
}

export function expressionOf(template: string): string {
  const parts = template.split(/\{(\w+)\}/).map((part, index) => {
    if (index % 2 === 0) return tolerant(part);
    if (!Object.hasOwn(VALUES, part)) throw new Error(`unknown value {${part}} in the pattern "${template}"`);
    return part === '_' ? VALUES._ : `(?<${part}>${VALUES[part as keyof Values]})`;
  });
  return parts.filter((part) => part !== '').join('\\s{0,40}');
}

export function fragmentOf(template: string): string {
  const literals = template.split(/\{\w+\}/).map((part) => part.trim());
  return literals.reduce((longest, part) => (part.length > longest.length ? part : longest));
}
