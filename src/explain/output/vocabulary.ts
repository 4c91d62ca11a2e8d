/**
 * Tells the words of Hadoop's messages from names. A message can have a name anywhere, so `--redact` keeps only what
 * it knows instead of removing only what it recognizes.
 */
import { LOG_PAIRS } from './log-pairs.js';
import { LOG_WORDS } from './log-words.js';

/** Words of the JDK, operating systems, shells and Kerberos, which the jars lack. */
const OTHER_WORDS = `ago aren avail bash broken busy caused cessation cms collection colon comma consumed couldn
  denied device didn directly doesn ergonomics eden elf exceeded finally fuser gss heap hasn haven icmp isn jce jdk jni
  kdc kex kinit krb likely limit metaspace mechanism nc negotiation obtain overhead parnew pipe please preauthentication
  privatekey publickey real reflect route secs sh shouldn skew sshfence sun sys tgt unix unreachable unresolved userauth
  wasn won young myid sid zxid txid txnid ugi nn jn zk zkfc dn qjm sbnn sigterm sigint sighup sigkill sigsegv ll ve
  mgr raise review contact administrator manually probably maybe perhaps reason somehow usually abnormally`;

let words: ReadonlySet<string> | undefined;

function isWord(text: string): boolean {
  words ??= new Set(`${LOG_WORDS} ${OTHER_WORDS}`.split(/\s+/));
  const word = text.toLowerCase();
  return word.length === 1 || words.has(word) || (word.length > 4 && words.has(word.replace(/(?:s|d|ed|ing|ly)$/, '')));
}

/** Pairs of the JDK, operating systems and halab's reports, which the jars lack. */
const OTHER_PAIRS = `core-site hdfs-site hadoop-ha stop-the the-world out-of of-memory in-progress read-only
  pool-thread client-thread non-zero`;

let pairs: ReadonlySet<string> | undefined;

/** Whether it joins words that no message joins, as the name `data-backup` does. Upper case is for constants. */
function hasUnknownPair(token: string): boolean {
  pairs ??= new Set(`${LOG_PAIRS} ${OTHER_PAIRS}`.split(/\s+/));
  const known = pairs;
  return token
    .matchAll(/(?<![a-z])([a-z]+)[_-](?=([a-z]+))/gi)
    .some(
      ([, first = '', second = '']) => /[a-z]/.test(first + second) && !known.has(`${first}-${second}`.toLowerCase()),
    );
}

/** A word, or a compound such as `rpc-timeout`, `a.b.C` or `host_1`. */
export const TOKEN = /[\p{L}\p{M}\d]+(?:[._$-]+[\p{L}\p{M}\d]+)*/gu;

const SAFE_FORMS = new RegExp(
  `^(?:${[
    // Numbers, quantities and times.
    String.raw`[\d._TZ-]+|[\d.-]+(?:[mn]?s|sec|[KMGT]i?B?|B|L|st|nd|rd|th)-?|0x[\da-f]+`,
    // Hadoop's numbered objects, and the ids of daemons.
    String.raw`(?:blk|edits|edits_inprogress|fsimage|fsimage\.ckpt|BP|DFSClient_NONMAPREDUCE|Thread|server)[\d._-]+`,
    String.raw`(?:nn|jn|zk|zkfc|dn)\d+|log4j|slf4j|[Kk]rb5|md5|MD5|IPv[46]|UTF-8|G1|SHA-?\d+|metrics2`,
    // Apache's and the JDK's classes.
    String.raw`(?:org\.apache\.(?:hadoop|zookeeper)|javax?|com\.jcraft)(?:\.[a-z\d]+)*\.[A-Z][\w$]*(?:\.[\w$]+)?`,
  ].join('|')})$`,
);

/** Whether a token may be a name: it has an unknown word or pair of words, or it mixes words and digits. */
export function isUnknown(token: string): boolean {
  if (SAFE_FORMS.test(token)) return false;
  if (hasUnknownPair(token)) return true;
  const parts = token.replace(/\$\d+/g, '').match(/\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|[^._$-]/gu) ?? [];
  return !parts.every((part) => /^[a-z]+$/i.test(part) && isWord(part));
}
