/** What a blank host's hadoop-env.sh and ZooKeeper env files tell Apache's scripts. Only their assignments count. */
import { join } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { ShellVariables } from '../../config/env-assignments.js';
import { readInputFile } from '../../config/input-file.js';
import { lenientTextIn } from '../../config/text-file.js';
import { envFilesIn } from '../../config/zookeeper/jvm-flags.js';
import { type ConfKind, confCopyDir, hostHome, hostPath, hostRoot } from '../state/state-dir.js';
import { envOf, type Lab } from './plan.js';
import { userName } from './surroundings.js';

const NAMES = [
  'HADOOP_IDENT_STRING',
  'HADOOP_LOG_DIR',
  'HADOOP_PID_DIR',
  'HADOOP_SLAVES',
  'HADOOP_STOP_TIMEOUT',
  'HADOOP_WORKERS',
  'ZOO_LOG_DIR',
] as const;

export type BlankVariables = Readonly<Partial<Record<(typeof NAMES)[number], string>>>;

/** The variables that are set and not empty. Other hosts than blank ones have none. */
export function blankVariables(lab: Lab, host: string, kind: ConfKind = 'hadoop'): BlankVariables {
  const { dir, plan } = lab;
  if (plan.byHand?.home === undefined) return {};
  const confDir = confCopyDir({ dir, host, kind });
  const files = kind === 'hadoop' ? [join(confDir, 'hadoop-env.sh')] : envFilesIn(confDir);
  const shell = new ShellVariables({
    HOME: hostPath(dir, host, plan.byHand.home),
    USER: userName(envOf(lab)),
    HADOOP_HOME: join(hostHome(dir, host), 'hadoop'),
    ZOOKEEPER_HOME: join(hostHome(dir, host), 'zookeeper'),
    [kind === 'hadoop' ? 'HADOOP_CONF_DIR' : 'ZOOCFGDIR']: confDir,
  });
  for (const file of files) orElse(() => shell.read(lenientTextIn(readInputFile(file))), undefined);
  const env = shell.environment(NAMES);
  return Object.fromEntries(NAMES.flatMap((name) => (env[name] ? [[name, env[name]]] : [])));
}

/** Where the path in such a variable is stored. $HOME and $HADOOP_HOME are paths in the lab already. */
export function blankPath({ dir }: Lab, host: string, path: string): string {
  const isStored = [hostRoot(dir, host), hostHome(dir, host)].some((own) => join(path, '/').startsWith(`${own}/`));
  return isStored ? join(path) : hostPath(dir, host, path);
}
