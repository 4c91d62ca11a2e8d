/**
 * What `${...}` in a value may stand for besides other keys: the environment, behind hadoop-env.sh, and the system
 * properties that Hadoop's JVM would have. Those are Java's own where they make sense without a JVM, Hadoop's own
 * (hadoop.log.dir, ...), and every `-D` of HADOOP_OPTS and of the command's own variable.
 */
import { homedir, release, tmpdir, userInfo } from 'node:os';
import { delimiter, join, sep } from 'node:path';
import { orElse } from '../../base/or-else.js';
import type { ScriptPolicy } from '../../base/user-script.js';
import type { Surroundings } from '../../config/hadoop/expand.js';
import { systemPropertiesIn } from '../../config/jvm-flags.js';
import { isKerberized } from '../state/state-dir.js';
import { KERBEROS_USER } from './kerberos.js';
import { jvmFlagsOf, withHadoopEnv } from './hadoop-env.js';
import { CALL_LOG_PROPERTY, CALL_LOG_VARIABLE } from '../../base/call-log.js';

const OS_NAMES: Readonly<Record<string, string>> = { linux: 'Linux', darwin: 'Mac OS X', freebsd: 'FreeBSD' };
const ARCHITECTURES: Readonly<Record<string, string>> = { x64: 'amd64', arm64: 'aarch64', ia32: 'x86' };
/** There is no Java here; this is one that Hadoop 3.3.6 is run on. */
const JAVA_VERSION = '11.0.24';

/** `command`: the subcommand of `hdfs` that runs, whose variable counts (`namenode`: HDFS_NAMENODE_OPTS). */
export async function surroundings(
  confDir: string,
  command?: string,
  env: NodeJS.ProcessEnv = process.env,
  scripts?: ScriptPolicy,
): Promise<Surroundings> {
  return surroundingsIn(await withHadoopEnv(confDir, env, scripts), command);
}

export function surroundingsIn(env: NodeJS.ProcessEnv, command?: string): Surroundings {
  return {
    env,
    properties: {
      ...javaProperties(env),
      ...hadoopProperties(env),
      ...(env[CALL_LOG_VARIABLE] === undefined ? {} : { [CALL_LOG_PROPERTY]: 'true' }),
      ...systemPropertiesIn(...jvmFlagsOf(command, env)),
    },
  };
}

function javaProperties(env: NodeJS.ProcessEnv): Record<string, string> {
  const home = homeOfUser();
  return {
    'file.encoding': 'UTF-8',
    'file.separator': sep,
    'java.home': env['JAVA_HOME'] ?? '/usr/lib/jvm/default-java',
    'java.io.tmpdir': process.platform === 'linux' ? '/tmp' : tmpdir(),
    'java.vendor': 'none',
    'java.version': JAVA_VERSION,
    'line.separator': '\n',
    'os.arch': ARCHITECTURES[process.arch] ?? process.arch,
    'os.name': OS_NAMES[process.platform] ?? process.platform,
    'os.version': release(),
    'path.separator': delimiter,
    'user.dir': process.cwd(),
    'user.home': home,
    'user.name': systemUser(),
  };
}

/** What Hadoop's scripts themselves pass to the JVM. */
function hadoopProperties(env: NodeJS.ProcessEnv): Record<string, string> {
  const home = env['HADOOP_HOME'];
  const logs = env['HADOOP_LOG_DIR'] ?? (home === undefined ? undefined : join(home, 'logs'));
  return {
    'hadoop.id.str': env['HADOOP_IDENT_STRING'] ?? systemUser(),
    ...(home === undefined ? {} : { 'hadoop.home.dir': home }),
    ...(logs === undefined ? {} : { 'hadoop.log.dir': logs }),
    'hdfs.audit.logger': env['HDFS_AUDIT_LOGGER'] ?? 'INFO,NullAppender',
  };
}

/** The user that Hadoop's SIMPLE authentication names: HADOOP_USER_NAME, or the one who runs this. */
export function userName(env: NodeJS.ProcessEnv = process.env): string {
  const asked = env['HADOOP_USER_NAME'];
  return asked !== undefined && asked !== '' ? asked : systemUser();
}

/** Whom a client speaks for, which HADOOP_PROXY_USER may say, and who it is then itself. */
export function clientUser(): { readonly user: string; readonly realUser?: string } {
  const other = process.env['HADOOP_PROXY_USER'];
  // With Kerberos, Hadoop ignores HADOOP_USER_NAME.
  const own = isKerberized(process.env['HALAB_DIR']) ? KERBEROS_USER : userName();
  return other === undefined || other === '' ? { user: own } : { user: other, realUser: own };
}

let account: { readonly username?: string; readonly homedir?: string } | undefined;

/** The user's entry in the password file, which is empty if there is none. Each lookup may ask a directory service. */
function accountOfUser(): NonNullable<typeof account> {
  account ??= orElse(() => userInfo(), undefined) ?? {};
  return account;
}

function systemUser(): string {
  return accountOfUser().username ?? process.env['USER'] ?? 'hdfs';
}

function homeOfUser(): string {
  return accountOfUser().homedir ?? homedir();
}
