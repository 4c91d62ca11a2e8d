/** What may be shown of the value of a Hadoop key, a ZooKeeper key or a system property. */
import { shownFencingMethods } from './fencing.js';
import { isHarmlessForm, REDACTED, shownUrl, wordsOf } from './forms.js';

const QUANTITY = /^([+-]?[\d.]+(e-?\d+)? ?[a-z]{0,7}|0x[\da-f]+)$/i;
const SWITCH = /^(true|false|yes|no|\*)$/i;
/** A name, an address or a path, but not `user:password@host` or a query. */
const NAME = /^(?!.*:.*@)[\p{L}\d_@.:/*${}<>[\]%+~()-]+$/u;

/** A key that ends with one of these words has numbers. A password can be a number too, so the form is not enough. */
const QUANTITIES = wordsOf(`age attempts buffer bytes capacity cnxns connections count delay depth factor fraction
  handlers idle interval length level levels limit max maxbuffer millis min minimum minutes ms msec num pct percent
  period port ratio replication reserved retained retries sec seconds secs size sleep threads threshold time timeout
  timeouts ttl txns umask weight weights`);
/** A key that ends with one of these words has names, addresses or paths. */
const NAMES = wordsOf(`address addresses administrators algorithm authentication bindaddress class classes classname
  codec codecs dir directory dirs enable enabled endpoint exclude file files groups host hostname hosts impl interface
  keytab location method mode nameservices path policy principal protection protocol protocols provider qop quorum
  resolver superusergroup type user users whitelist znode`);
/** Keys with names or addresses that end with an id, or with another word. */
const NAMING_KEYS = new RegExp(
  `^(${[
    String.raw`fs\.(defaultFS|default\.name|viewfs\.mounttable\..+\.link.*)`,
    String.raw`dfs\.(nameservice\.id|ha\.namenode\.id|ha\.namenodes|client\.failover\.proxy\.provider)(\..+)?`,
    String.raw`dfs\.(namenode|journalnode|datanode)\.([a-z.]+[.-])?(address|bind-host|dir)(\..+)?`,
    String.raw`ha\.zookeeper\.(quorum|parent-znode)\..+|security\.[a-z.-]+\.acl(\.blocked)?|(server|group|weight)\.\d+`,
  ].join('|')})$`,
);
/** Keys with patterns or rules, which can have any character. */
const RULE_KEYS =
  /^(hadoop\.security\.auth_to_local|dfs\.[a-z.]+\.pattern|hadoop\.user\.group\.static\.mapping\.overrides)$/;
/** Keys with numbers that end with an id, or with another word. */
const QUANTITY_KEYS = /^(dfs\.ha\.zkfc\.port\..+|electionAlg)$/;
/** An ACL entry without a digest, or the file that has the value. */
const ZOOKEEPER_ENTRY = /^(@\S+|(world|sasl|ip|auth|x509):[^:]*:[a-z]*)$/;

const lastWordOf = (key: string): string => /(?:[A-Z]?[a-z]+|[A-Z]+)$/.exec(key)?.[0].toLowerCase() ?? '';

/**
 * `value`, with what could be a secret replaced. `standard` is the key's default, if it has one: no credential has a
 * default, and the default shows what kind of value the key takes.
 */
export function shownSetting(key: string, value: string, standard = ''): string {
  if (value === standard || RULE_KEYS.test(key)) return value;
  if (/^dfs\.ha\.fencing\.methods(\.|$)/.test(key)) return shownFencingMethods(value);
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
