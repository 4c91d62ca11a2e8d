/** What the JVMs of a Kerberized lab get in addition. Every path is the lab's, so no real ticket or keytab is read. */
import { join } from 'node:path';
import type { LoadedConfiguration } from '../../../config/hadoop/load.js';
import { HDFS_PRINCIPAL, KERBEROS_SETTINGS, KERBEROS_USER, krb5Conf } from '../../plan/kerberos.js';
import { ZOOKEEPER_PRINCIPAL } from '../../plan/kerberos.js';
import type { Lab, PlannedRole } from '../../plan/plan.js';
import { jvmDir, keytabFile } from '../../state/state-dir.js';
import { SCALAR } from './hadoop-keys.js';
import { jvmName } from './hosts.js';

type Entries = readonly (readonly [key: string, value: string])[];

const GROUPS = 'hadoop.user.group.static.mapping.overrides';
const ACL = 'ha.zookeeper.acl';

/** The user's timers for tokens and logins, which matter only with Kerberos. */
const TIMERS = [
  'dfs.block.access.key.update.interval',
  'dfs.block.access.token.lifetime',
  'dfs.namenode.delegation.key.update-interval',
  'dfs.namenode.delegation.token.max-lifetime',
  'dfs.namenode.delegation.token.renew-interval',
  'hadoop.kerberos.min.seconds.before.relogin',
];

/** `plain` is what the daemon would get without Kerberos. */
export function hadoopKerberosSettings(
  lab: Lab,
  role: PlannedRole,
  conf: LoadedConfiguration,
  plain: ReadonlyMap<string, string>,
): Entries {
  const keytab = keytabFile(lab.dir, role.id);
  const isOpen = lab.plan.kerberos?.zookeeper === true && /^world:anyone:\w{5}$/.test(plain.get(ACL) ?? '');
  const superusers = plain.get('dfs.permissions.superusergroup') ?? 'supergroup';
  return [
    ...KERBEROS_SETTINGS,
    ...TIMERS.flatMap((key): Entries => {
      const value = conf.settings().get(key) ?? '';
      return SCALAR.test(value) ? [[key, value]] : [];
    }),
    ...['namenode', 'journalnode', 'datanode'].map((kind) => [`dfs.${kind}.keytab.file`, keytab] as const),
    // `*` accepts every HTTP principal in the keytab.
    ...['namenode', 'journalnode'].map((kind) => [`dfs.${kind}.kerberos.internal.spnego.principal`, '*'] as const),
    ['dfs.web.authentication.kerberos.principal', '*'],
    ['dfs.web.authentication.kerberos.keytab', keytab],
    // Without these, WebHDFS believes `user.name`.
    ['hadoop.http.authentication.type', 'kerberos'],
    ['hadoop.http.authentication.kerberos.principal', '*'],
    ['hadoop.http.authentication.kerberos.keytab', keytab],
    ['hadoop.http.authentication.kerberos.endpoint.whitelist', '/jmx,/prom'],
    // A DataNode otherwise needs HTTPS, or ports that only root may open.
    ['ignore.secure.ports.for.testing', 'true'],
    // The machine need not have this user.
    [GROUPS, `${KERBEROS_USER}=${superusers};${(plain.get(GROUPS) ?? 'dr.who=;').replace(/(^|;)\s*hdfs=[^;]*/, '')}`],
    // `status` reads the lock without a login.
    ...(isOpen ? [[ACL, `sasl:${KERBEROS_USER}:cdrwa,world:anyone:r`] as const] : []),
  ];
}

export const ZOOKEEPER_SASL_SETTINGS: Entries = [
  ['authProvider.1', 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider'],
  ['kerberos.removeHostFromPrincipal', 'true'],
  ['kerberos.removeRealmFromPrincipal', 'true'],
];

function jaasSection(name: string, principal: string, keytab: string): string {
  return `${name} {
  com.sun.security.auth.module.Krb5LoginModule required
  useKeyTab=true storeKey=true useTicketCache=false doNotPrompt=true
  principal="${principal}"
  keyTab=${JSON.stringify(keytab)};
};
`;
}

/** The files in the JVM's directory, and the system properties that name them. */
export function jvmKerberos(
  lab: Lab,
  role: PlannedRole,
): { files: Record<string, string>; options: readonly string[] } {
  if (lab.plan.kerberos === undefined) return { files: {}, options: [] };
  const directory = jvmDir(lab.dir, role.host, role.id);
  const files = { 'krb5.conf': krb5Conf(lab.plan, jvmName) };
  const options = [`-Djava.security.krb5.conf=${join(directory, 'krb5.conf')}`];
  // Hadoop 2 finds the default realm through an internal class of the JDK.
  if (role.kind !== 'kdc' && role.runtime?.version.startsWith('2.'))
    options.push('--add-exports=java.security.jgss/sun.security.krb5=ALL-UNNAMED');
  if (!lab.plan.kerberos.zookeeper || (role.kind !== 'zookeeper' && role.kind !== 'zkfc')) return { files, options };
  const keytab = keytabFile(lab.dir, role.id);
  const isServer = role.kind === 'zookeeper';
  const jaas = isServer
    ? jaasSection('Server', ZOOKEEPER_PRINCIPAL, keytab)
    : jaasSection('Client', HDFS_PRINCIPAL, keytab);
  return {
    files: { ...files, 'jaas.conf': jaas },
    options: [
      ...options,
      `-Djava.security.auth.login.config=${join(directory, 'jaas.conf')}`,
      ...(isServer ? [] : ['-Dzookeeper.sasl.client=true', `-Dzookeeper.server.principal=${ZOOKEEPER_PRINCIPAL}`]),
    ],
  };
}
