/**
 * Replaces host names, addresses, users and paths in log text, and every other word that Hadoop's messages do not
 * have. A name gets the same alias wherever it appears.
 */
import { isIPv6 } from 'node:net';
import { isUnknown, TOKEN } from './vocabulary.js';

export type NameKind = 'host' | 'user' | 'cluster' | 'domain' | 'command';

const NAME = String.raw`[\p{L}\d_][\p{L}\d_.-]{0,252}(?<![.-])`;
const START = String.raw`(?<![\p{L}\d_.-])`;
const IPV4 = String.raw`(?<!\d\.?)\d{1,3}(?:\.\d{1,3}){3}(?!\d)`;
/** A pod or virtual machine can be named by its address, with dashes. A date begins with four digits. */
const DASHED_ADDRESS =
  /(?<![\p{L}\d]-?)(?:\d{1,3}(?:-\d{1,3}){3,}|\d{4}(?:-\d{1,4})*--\d{1,4}(?:-\d{1,4})*|\d{4}(?:-\d{1,4}){7})(?!\d)/gu;

/** The places where a message shows what kind of name it has. */
const CONTEXTS = (
  [
    ['host', String.raw`${START}(?<name>${NAME})/(?:${IPV4}|<unresolved>|\[?[\da-f]*:[\da-f]*:)`],
    ['host', String.raw`${START}(?<!(?:TcpPort|sshfence)\()(?<name>${NAME})"?:\d{4,5}(?![\d.]\d)`],
    [
      'host',
      String.raw`(?:://|[Hh]ost(?:\.?name)? ?= ?|host is: "|resolve (?:address:|host(?:name)?:?) )(?<name>${NAME})`,
    ],
    ['host', `(?:UnknownHostException: (?![A-Z][a-z]+ )|Connected to |added '|connect to host )(?<name>${NAME})`],
    ['host', String.raw`(?:onnect(?:ing)? to )(?<name>${NAME})(?:\.\.\.| as user| port \d)`],
    ['host', `/(?<name>${NAME})@[A-Z]`],
    ['user', String.raw`(?:\b(?:ugi|[Uu]ser(?:\.?[Nn]ame)?|[Oo]wner|fsOwner) *[=:] ?)['"]?(?<name>${NAME})`],
    ['user', String.raw`\b(?:(?:as|for|by) user|User) ['"]?(?<name>${NAME})`],
    ['user', String.raw`\bthe user (?=\d)(?<name>${NAME})`],
    ['user', String.raw`${START}(?<name>${NAME})(?:(?:/${NAME})?@(?![\da-f]+\b(?![.-]))| \(auth:)`],
    ['user', String.raw`(?:/home/|/user/|(?:SshFenceByTcpPort|sshfence)\(|compiled by ')(?<name>${NAME})`],
    ['host', String.raw`\w@(?![\da-f]+\b(?![.-]))(?=[a-z])(?<name>${NAME})`],
    ['domain', String.raw`\w@(?<name>[A-Z][A-Z\d.-]+[A-Z\d])\b`],
    [
      'cluster',
      String.raw`(?:/hadoop-ha/|[Jj]ournal ?[iI]d[:=] ?|jid=|qjournal://[^/\s]+/|nameservice ID: )(?<name>${NAME})`,
    ],
    ['user', `(?:[Pp]rincipal:? |[Ll]ogin failure for (?:user )?|renewer=|realUser=)(?<name>${NAME})`],
    ['user', `":(?<name>${NAME}):${NAME}:[d-][r-]`],
    ['user', `":${NAME}:(?<name>${NAME}):[d-][r-]`],
    ['domain', String.raw`\b[Rr]ealm[ :=]+\(?(?<name>[A-Z][A-Z\d.-]+[A-Z\d])\b`],
    ['host', `${START}(?<![$])(?!file:|hdfs:)(?<name>${NAME}):/(?!/)`],
    ['cluster', `(?:Namenode for |[Nn]ameservice(?: ?I[Dd])?[:=] ?|ha-hdfs:)(?<name>${NAME})`],
    [
      'cluster',
      String.raw`\bdfs\.(?:ha\.namenodes|client\.failover\.proxy\.provider|namenode\.[a-z-]+-address)\.(?<name>[\w-]+)`,
    ],
    // A fencing command can contain a password.
    ['command', String.raw`(?:ShellCommandFencer|\bshell)\((?<name>.+)\)`],
    ['command', "fencing command '(?<name>.+)'"],
  ] as const
).map(([kind, pattern]) => ({ kind, pattern: new RegExp(pattern, 'dgu') }));

/** These identify nobody, and the meaning of a message depends on them. */
const PUBLIC =
  /^(?:null|nn|zkfc|jn|zk|localhost|_HOST|0\.0\.0\.0|127\.0\.0\.1|((\/usr)?\/bin\/)?(?:true|false)|\/dev\/null)$/;
/** Where a message marks a name of these kinds, it is one whatever its form: a login can be an employee number. */
const ANY_FORM: readonly string[] = ['user', 'cluster'];
/** A shorter name of digits is replaced only where it is marked, because it is also a common quantity. */
const SHORT_NUMBER = /^\d{1,4}$/;
/** Names that are also terms of the report are replaced only where the context shows a name. */
const TERMS =
  /^(?:hdfs|hadoop|ha|root|namenode|journal(?:node)?|zookeeper|active|standby|cluster|(?:nn|jn|zkfc|zk)\d*)$/;
/** A context can misread one of these as a name. That must not replace the word everywhere. */
const COMMON_WORDS =
  /^(?:an|and|as|at|by|for|from|in|is|no|not|of|on|or|the|to|was|default|local|name|quorum|time|server|host|user)$/;
/** Classes, source files and configuration keys look like names. */
const CODE = [/^(?:org|com|javax?|sun|jdk|io|dfs|ha|ipc|fs|hadoop|zookeeper|jute)\./, /\.(?:java|xml|cfg|log|jar|sh)$/];
const NO_HOST = /\.[A-Z]+[a-z]|^[\d.T_-]+$|^(?:myid|id|zxid|sid|txid|port)$/;
/** The CPU time in a GC log, and the process id in a lock file, are written like a user. */
const NO_USER = { after: /^(?:,\d+s?)? [Ss]ys=/, before: /\b(?:nodename|node|process) $/ };
const DOMAIN_NAME =
  /\.(?:com|net|org|edu|gov|io|cn|de|uk|ru|jp|fr|in|local|localdomain|internal|corp|lan|svc|test|example)$/i;

/** A path begins a word, or follows the authority of a URL. */
const PATH_START = String.raw`(?:(?<![\p{L}\d_./<*)\]-])(?:~|\.\.?)?|(?<=:\d{2,5}|://${NAME}|file://))/`;
const PATH = String.raw`${PATH_START}(?!${IPV4}|[\da-f]*:[\da-f]*:)[\p{L}\d_.][^\s,;:'"()[\]<>]*(?<!\.)`;

interface Span {
  readonly start: number;
  readonly end: number;
  readonly alias: () => string;
}

const isCode = (name: string, kind: NameKind): boolean =>
  (CODE.some((form) => form.test(name)) || (!ANY_FORM.includes(kind) && NO_HOST.test(name))) && !DOMAIN_NAME.test(name);

const isPublic = (kind: string, name: string): boolean =>
  PUBLIC.test(name) || (/^\d+$/.test(name) && !ANY_FORM.includes(kind));

export class Redactor {
  /** By name in lower case. */
  readonly #known = new Map<string, { readonly kind: NameKind; readonly pattern: RegExp }>();
  readonly #aliases = new Map<string, Map<string, number>>();
  readonly #literals = new Map<string, string>();
  /** The unknown words of the input, and their parts, in lower case. halab's own words are not among them. */
  readonly #unknown = new Set<string>();
  readonly #knownTokens = new Set<string>();

  /** Registers a name, so that it is also replaced where no context marks it. */
  add(kind: NameKind, given: string): void {
    const name = given.toLowerCase();
    if (
      this.#known.has(name) ||
      COMMON_WORDS.test(name) ||
      isPublic(kind, given) ||
      SHORT_NUMBER.test(name) ||
      TERMS.test(name) ||
      name.length < 2 ||
      isAddress(name)
    )
      return;
    // A paste may be wrapped inside the name. "master election" is a message, whatever the hosts are called.
    const letters = [...name].map((letter) => letter.replace(/[\\^$.*+?()[\]{}|]/, '\\$&'));
    const body = letters.join(name.length > 5 ? String.raw`\s*` : String.raw`\n?`);
    this.#known.set(name, { kind, pattern: new RegExp(String.raw`(?<![a-z\d])${body}(?![a-z\d]| election)`, 'gi') });
    const [short = '', ...domain] = name.split('.');
    if (kind !== 'host' || domain.length === 0) return;
    this.add('host', short);
    if (domain.length > 1) this.add('domain', domain.join('.'));
  }

  /** Registers exact text with a replacement of the caller's choice. */
  addLiteral(text: string, replacement: string): void {
    this.#literals.set(text, replacement);
  }

  /** Registers the names that text from the input shows in context, and its unknown words. */
  learn(text: string): void {
    for (const { kind, name } of namesIn(text)) this.add(kind, name);
    for (const token of text.match(TOKEN) ?? []) {
      if (this.#knownTokens.has(token) || this.#unknown.has(token.toLowerCase())) continue;
      if (!isUnknown(token)) this.#knownTokens.add(token);
      else for (const part of [token, ...partsOf(token)].filter(isUnknown)) this.#unknown.add(part.toLowerCase());
    }
  }

  alias(kind: NameKind | 'path' | 'name', name: string): string {
    if (isPublic(kind, name)) return name;
    if (isIPv6(name)) return `2001:db8::${this.#number('ipv6', name)}`;
    if (isAddress(name)) {
      const number = this.#number('ipv4', name);
      return `198.18.${number >> 8}.${number & 255}`;
    }
    if (kind === 'path') return `/path-${this.#number(kind, name)}`;
    return `${kind}-${this.#number(kind, kind === 'host' ? this.#fullName(name.toLowerCase()) : name.toLowerCase())}`;
  }

  redact(text: string): string {
    let result = '';
    let at = 0;
    for (const { start, end, alias } of this.#spans(text).sort((a, b) => a.start - b.start || b.end - a.end)) {
      if (start >= at) result += text.slice(at, start) + alias();
      at = Math.max(at, end);
    }
    return result + text.slice(at);
  }

  /** Of two equal spans, the earlier in this list wins. */
  #spans(text: string): Span[] {
    const spans: Span[] = [];
    const mark = (pattern: RegExp, alias: (found: string) => string, accepts?: (found: string) => boolean): void => {
      for (const { 0: found, index } of text.matchAll(pattern))
        if (accepts?.(found) !== false)
          spans.push({ start: index, end: index + found.length, alias: () => alias(found) });
    };
    for (const [literal, replacement] of this.#literals)
      for (let start = text.indexOf(literal); start >= 0; start = text.indexOf(literal, start + 1))
        spans.push({ start, end: start + literal.length, alias: () => replacement });
    mark(/https?:\/\/\w+\.apache\.org\/[\w/]*/g, (found) => found);
    // The lock's data encodes a host name.
    mark(
      /(?<=node\s*exists:\s*)[\da-f]+(?:\s+[\da-f]+\b)*|[\da-f]{24,}|(?<=digest:)\S+|(?<=PID \d+\] ).*/g,
      () => '[redacted]',
    );
    // A word that was cut off cannot be recognized.
    mark(/(?<!\S)\S+(?=…)/g, () => '');
    mark(new RegExp(IPV4, 'g'), (found) => this.alias('host', found));
    mark(DASHED_ADDRESS, (found) => this.alias('host', found));
    mark(
      /(?:[\da-f]{1,4}:){7}[\da-f]{1,4}|(?<![\w:])[\da-f:]*::[\da-f:]+/gi,
      (found) => this.alias('host', found),
      isIPv6,
    );
    mark(
      new RegExp(PATH, 'gu'),
      (found) => this.alias('path', found),
      (found) => !/^\/hadoop-ha(?:\/|$)/.test(found),
    );
    mark(/\b[A-Z]:\\\S+/g, (found) => this.alias('path', found));
    const squeezed = text.toLowerCase().replace(/\s/g, '');
    for (const [name, { kind, pattern }] of this.#known)
      if (kind === 'command' || squeezed.includes(name)) mark(pattern, () => this.alias(kind, name));
    for (const { kind, name, start } of namesIn(text))
      spans.push({ start, end: start + name.length, alias: () => this.alias(kind, name) });
    const isPrivate = (token: string): boolean =>
      isUnknown(token) && [token, ...partsOf(token)].some((part) => this.#unknown.has(part.toLowerCase()));
    // What the spans above leave of a token, such as the domain after a short host name, is a token again.
    const rest = text.split('');
    for (const { start, end } of spans) rest.fill(' ', start, end);
    for (const { 0: token, index: start } of rest.join('').matchAll(TOKEN))
      if (isPrivate(token) && !/^@[\da-f]{5,8}$/.test(text.slice(start - 1, start + token.length)))
        spans.push({ start, end: start + token.length, alias: () => this.alias('name', token) });
    return spans;
  }

  /** A short host name shares the alias of its qualified name. */
  #fullName(name: string): string {
    return [...this.#known].find(([full, { kind }]) => kind === 'host' && full.startsWith(`${name}.`))?.[0] ?? name;
  }

  #number(kind: string, name: string): number {
    const numbers = this.#aliases.get(kind) ?? new Map<string, number>();
    const number = numbers.get(name) ?? numbers.size + 1;
    this.#aliases.set(kind, numbers.set(name, number));
    return number;
  }
}

const partsOf = (token: string): string[] => token.split(/[._$-]+/);

const isAddress = (name: string): boolean => /^\d+(?:\.\d+){3}$/.test(name) || isIPv6(name);

function* namesIn(text: string): Generator<{ kind: NameKind; name: string; start: number }> {
  for (const { kind, pattern } of CONTEXTS)
    for (const { groups, indices } of text.matchAll(pattern)) {
      const name = groups?.name ?? '';
      const [start = 0, end = 0] = indices?.groups?.name ?? [];
      const isOther = (): boolean =>
        NO_USER.after.test(text.slice(end, end + 16)) ||
        NO_USER.before.test(text.slice(Math.max(0, start - 16), start));
      if (kind === 'user' && /^\d/.test(name) && isOther()) continue;
      if (kind === 'command' || !isCode(name, kind)) yield { kind, name, start };
    }
  for (const { 0: name, index } of text.matchAll(/(?<![\w.$-])[\w-]+(?:\.[a-z][\w-]*)+/gi))
    if (DOMAIN_NAME.test(name) || (name.split('.').length > 2 && !isCode(name, 'host')))
      yield { kind: 'host', name, start: index };
}
