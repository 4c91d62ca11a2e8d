/** The names and settings of a lab's own Kerberos realm, which its daemons and its clients share. */
import { hostPortText } from '../../base/host-port.js';
import type { Configuration } from '../../config/hadoop/contract.js';
import { THE_LAB } from '../../config/hadoop/for-lab.js';
import { hostOf, rolesOfPlan, type Plan, type PlannedRole } from './plan.js';

/** `.test` is reserved, so no real realm has this name. */
export const REALM = 'HALAB.TEST';
/** In place of a host name, so that a client needs no DNS to name a service. */
export const INSTANCE = 'lab';
/** The short name of the daemons and of the client, which is therefore the superuser. */
export const KERBEROS_USER = 'hdfs';

export const KDC_ID = 'kdc';

export const principalOf = (service: string, instance = INSTANCE): string => `${service}/${instance}@${REALM}`;

export const CLIENT_PRINCIPAL = `${KERBEROS_USER}@${REALM}`;
export const HDFS_PRINCIPAL = principalOf(KERBEROS_USER);
export const ZOOKEEPER_PRINCIPAL = principalOf('zookeeper');

export const kdcOf = (plan: Plan): PlannedRole | undefined => rolesOfPlan(plan).find(({ kind }) => kind === 'kdc');

/** `nameOf` gives the name by which the reader reaches the KDC's host. Default: its address. */
export function krb5Conf(plan: Plan, nameOf = (host: Plan['hosts'][number]): string => host.address): string {
  const kdcs = rolesOfPlan(plan).filter(({ kind }) => kind === 'kdc');
  const lines = kdcs.map(
    ({ host, ports: [port = 0] }) => `    kdc = ${hostPortText(nameOf(hostOf(plan, host)), port)}`,
  );
  return `[libdefaults]
  default_realm = ${REALM}
  default_tkt_enctypes = aes256-cts-hmac-sha1-96
  default_tgs_enctypes = aes256-cts-hmac-sha1-96
  ticket_lifetime = 24h
  udp_preference_limit = 1
  dns_lookup_kdc = false
  dns_lookup_realm = false
  dns_uri_lookup = false
  dns_canonicalize_hostname = false
  rdns = false
  qualify_shortname = ""

[realms]
  ${REALM} = {
${lines.join('\n')}
  }
`;
}

/** The user's own principals, keytabs, tickets, tokens and rules, none of which applies in the lab's realm. */
export const isRealmKey = (key: string): boolean =>
  /kerberos\.(principal|internal|keytab)|keytab\.file|auth_to_local|ticket\.cache|^hadoop\.token/.test(key);

const PROTECTION_KEYS = ['hadoop.rpc.protection', 'dfs.data.transfer.protection'];
const ENCRYPTION_KEY = 'dfs.encrypt.data.transfer';
const AUTHENTICATION = 'authentication';

/** What daemons and clients must agree on. */
export const KERBEROS_SETTINGS: readonly (readonly [key: string, value: string])[] = [
  ['hadoop.security.authentication', 'kerberos'],
  ['dfs.block.access.token.enable', 'true'],
  ...PROTECTION_KEYS.map((key) => [key, AUTHENTICATION] as const),
  ...['namenode', 'journalnode', 'datanode'].map((kind) => [`dfs.${kind}.kerberos.principal`, HDFS_PRINCIPAL] as const),
];

/** The files with which a program outside halab logs in. */
export interface ClientCredentials {
  readonly config: string;
  readonly keytab: string;
  readonly ticketCache: string;
}

/** Java splits a variable of options at spaces outside quotes. */
const JAVA_OPTION = /\s*(?:"[^"]*"|'[^']*'|\S)+/g;
const REALM_OPTION = /^\s*["']?-D(java\.security\.(krb5\.|auth\.login\.config)|hadoop\.token)/;

const withoutRealm = (options: string): string =>
  options.replace(JAVA_OPTION, (option) => (REALM_OPTION.test(option) ? '' : option));

/** Variables that replace the user's own realm, keytabs and tickets with the lab's, for MIT's library and for Java. */
export function kerberosEnvironment(files: ClientCredentials, env: NodeJS.ProcessEnv): Record<string, string> {
  // Java ignores KRB5_CONFIG.
  const config = /[\s'"]/.test(files.config) ? `"${files.config.replaceAll('"', `"'"'"`)}"` : files.config;
  // HADOOP_OPTS, JDK_JAVA_OPTIONS and the like take precedence over JAVA_TOOL_OPTIONS.
  const cleaned = Object.entries(env).flatMap(([name, value = '']) =>
    /_OPT(ION)?S$/.test(name) && withoutRealm(value) !== value ? [[name, withoutRealm(value).trim()]] : [],
  );
  return {
    ...Object.fromEntries(cleaned),
    // With these, Hadoop logs in from a keytab instead of the ticket cache.
    ...((env.KRB5KEYTAB ?? env.KRB5PRINCIPAL) !== undefined && {
      KRB5KEYTAB: files.keytab,
      KRB5PRINCIPAL: CLIENT_PRINCIPAL,
    }),
    KRB5_CONFIG: files.config,
    KRB5CCNAME: `FILE:${files.ticketCache}`,
    KRB5_KTNAME: `FILE:${files.keytab}`,
    KRB5_CLIENT_KTNAME: `FILE:${files.keytab}`,
    JAVA_TOOL_OPTIONS: `${withoutRealm(env.JAVA_TOOL_OPTIONS ?? '')} -Djava.security.krb5.conf=${config}`.trimStart(),
    HALAB_PRINCIPAL: CLIENT_PRINCIPAL,
    HALAB_KEYTAB: files.keytab,
  };
}

interface Protection {
  readonly key: string;
  readonly value: string | undefined;
  /** What halab's clients need. */
  readonly instead: string;
}

/** The settings that require signed or encrypted traffic. `conf` has the lab's adjustments. */
export function unsupportedProtection(conf: Configuration): readonly Protection[] {
  const keys = PROTECTION_KEYS.filter((key) => {
    const levels = conf.getList(key).map((level) => level.toLowerCase());
    return levels.length > 0 && !levels.includes(AUTHENTICATION);
  });
  const levels = keys.map((key) => ({ key, value: conf.get(key), instead: AUTHENTICATION }));
  // The lab sets this key only to turn encryption off.
  const isEncrypted = conf.sourceOf(ENCRYPTION_KEY) === THE_LAB;
  return isEncrypted ? [...levels, { key: ENCRYPTION_KEY, value: 'true', instead: 'false' }] : levels;
}
