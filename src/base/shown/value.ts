/** What may be shown of a key's value that is not a command. Callers use `shownSetting`. */
import { isHarmlessForm, REDACTED, shownUrl, wordsOf } from './forms.js';

const QUANTITY = /^([+-]?[\d.]+(e-?\d+)? ?[a-z]{0,7}|0x[\da-f]+)$/i;
const SWITCH = /^(true|false|yes|no|\*)$/i;
/** A name, an address or a path, but not `user:password@host` or a query. */
const NAME = /^(?!.*:.*@)[\p{L}\d_@.:/*${}<>[\]%+~()-]+$/u;

/** A key that ends with one of these words has numbers. A password can be a number too, so the form is not enough. */
const QUANTITIES = wordsOf(`age attempts backlog buffer bytes capacity cnxns connections count decrease delay depth
  extrasize factor fraction frequency handlers idle increase interval kb length level levels limit max maxbuffer
  millis min minimum minute minutes ms msec num pct percent period port ratio replication requests reserved retained
  retries retry sec seconds secs size sleep syncs threads threshold time timeout timeouts ttl txns umask version
  warningthresholdms weight weights`);
/** A key that ends with one of these words has names, addresses or paths. */
const NAMES = wordsOf(`address addresses administrators alg algorithm authentication bindaddress ciphersuites class
  classes classname cmdlist codec codecs context dir directory dirs enable enabled endpoint exclude factory file files
  groups host hostname hosts impl interface keytab location logger method mode name nameservice nameservices path
  policy principal protection protocol protocols provider qop quorum realm resolver schemes superusergroup type uri
  url user users volumes whitelist znode`);
/** Keys with names or addresses that end with an id, or with another word. */
const NAMING_KEYS = new RegExp(
  `^(${[
    String.raw`fs\.(defaultFS|default\.name|viewfs\.mounttable\..+\.link.*)`,
    String.raw`dfs\.(nameservice\.id|ha\.namenode\.id|ha\.namenodes|client\.failover\.proxy\.provider)(\..+)?`,
    String.raw`dfs\.(namenode|journalnode|datanode)\.([a-z.]+[.-])?(address|bind-host|dir|file|principal)(\..+)?`,
    String.raw`ha\.zookeeper\.(quorum|parent-znode)\..+|security\.[a-z.-]+\.acl(\.blocked)?|(server|group|weight)\.\d+`,
  ].join('|')})$`,
);
/** Keys with patterns or rules, which can have any character. */
const RULE_KEYS =
  /^(hadoop\.security\.auth_to_local|dfs\.[a-z.]+\.pattern|hadoop\.user\.group\.static\.mapping\.overrides)$/;
/** Keys with numbers that end with an id, or with another word. */
const QUANTITY_KEYS = /^(dfs\.ha\.zkfc\.port\..+|electionAlg)$/;
/** An ACL entry without a digest, or the file that has the value. */
export const ZOOKEEPER_ENTRY = /^(@\S+|(world|sasl|ip|auth|x509):[^:]*(:[a-z]*)?)$/;

const lastWordOf = (key: string): string => /(?:[A-Z]?[a-z]+|[A-Z]+)$/.exec(key)?.[0].toLowerCase() ?? '';

/**
 * `value`, with what could be a secret replaced. `standard` is the key's default, if it has one: no credential has a
 * default, and the default shows what kind of value the key takes.
 */
export function shownValue(key: string, value: string, standard = ''): string {
  if (value === standard || RULE_KEYS.test(key)) return value;
  const items = value.split(/[\s,;]+/).filter((item) => item !== '');
  if (/^ha\.zookeeper\.(acl|auth)(\.|$)/.test(key))
    return items.every((item) => ZOOKEEPER_ENTRY.test(item)) ? value : REDACTED;
  const word = lastWordOf(key);
  const hasNames = standard !== '' || NAMES.has(word) || NAMING_KEYS.test(key);
  const hasNumbers = QUANTITIES.has(word) || QUANTITY_KEYS.test(key);
  const isHarmless = (item: string): boolean =>
    SWITCH.test(item) ||
    isHarmlessForm(item) ||
    (hasNumbers && QUANTITY.test(item)) ||
    (hasNames && NAME.test(item) && !/^https?:\/\/.*\/./.test(item));
  if (items.every(isHarmless)) return value;
  return (hasNames ? shownUrl(value.trim()) : undefined) ?? REDACTED;
}
