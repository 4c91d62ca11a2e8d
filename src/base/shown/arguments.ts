/** Which arguments of a program are known to be harmless from their position. */
import { wordsOf } from './forms.js';
import { ZOOKEEPER_ENTRY } from './value.js';

/** `command` is a command line of its own, as after `sh -c`. An `unknown` word is shown if its form is harmless. */
export type Position = 'program' | 'command' | 'name' | 'unknown';

/** Returns the position of each argument in turn. */
export type ArgumentReader = (word: string) => Position;

/** No option or operand of these is a credential, apart from `key=value`, which has rules of its own. */
const WITHOUT_CREDENTIALS = wordsOf(`. [ [[ cat cd chmod chown cp dirname exit false fuser hadoop-daemon.sh halab hdfs
  hostname id jps kill killall start-dfs.sh stop-dfs.sh zkServer.sh
  ln ls mkdir mv nc pgrep ping pkill poweroff readlink reboot return rm rsync scp service set sftp shutdown sleep source
  ssh-copy-id ssh-keyscan supervisorctl systemctl test touch true ulimit umask uname unset which`);
/** These run their operands. */
const WRAPPERS = wordsOf(`! { command do elif else env exec if nice nohup setsid sshpass sudo then time timeout until
  while xargs`);
const SHELLS = wordsOf('bash dash ksh sh su zsh');
/** These take the names of containers, pods or machines after a verb. */
const MANAGERS = wordsOf('aws az docker docker-compose gcloud helm kubectl nerdctl oc openstack podman virsh');
const VERBS = wordsOf(`build cordon delete describe destroy down drain get inspect kill logs pause ps pull reboot reset
  restart rm rollout scale shutdown start stop unpause up`);
const OTHER_PROGRAMS = wordsOf('curl hadoop ipmitool java python python3 ssh wget zkCli.sh');
const ZOOKEEPER_VERBS = wordsOf('addauth create delete deleteall get getAcl ls set setAcl stat sync');

/** Words that say what a command does. */
export const KEYWORDS: ReadonlySet<string> = VERBS.union(
  wordsOf(`] ]] } apply chassis compose compute container cycle deployment dfs dfsadmin ec2 exec false fence GET haadmin
  in instances lan lanplus login namenode node off on pod pods POST power PUT reboot-instances run server shell soft
  ssh sshfence statefulset status stop-instances terminate-instances true vm zkfc`),
);

const NAMING_OPTIONS = wordsOf(`--action --context --host --hostname --instance-ids --ip --name --namespace --plug
  --port --project-name --region --replicas --timeout --zone`);
const OWN_NAMING_OPTIONS: ReadonlyMap<string, readonly string[]> = new Map([
  ['ipmitool', ['-H', '-I', '-p']],
  ['docker', ['-H', '-f', '-s', '-t']],
  ['kubectl', ['-n', '-f']],
  ['sudo', ['-u']],
]);
const SSH_OPTION_WITH_VALUE = /^-[46AaCfGgKkMNnqsTtVvXxYy]*[BbcDEeFIiJLlmOoPpQRSWw]$/;

const isKnownProgram = (word: string): boolean =>
  [WITHOUT_CREDENTIALS, WRAPPERS, SHELLS, MANAGERS, OTHER_PROGRAMS].some((names) => names.has(nameOf(word)));

const nameOf = (program: string): string => program.slice(program.lastIndexOf('/') + 1);
const isOption = (word: string): boolean => word.startsWith('-');

export const takesName = (program: string, option: string): boolean =>
  NAMING_OPTIONS.has(option) || OWN_NAMING_OPTIONS.get(nameOf(program))?.includes(option) === true;

export function argumentsOf(program: string): ArgumentReader {
  const name = nameOf(program);
  if (WITHOUT_CREDENTIALS.has(name)) return () => 'name';
  const read = readerOf(name);
  let previous = '';
  return (word) => {
    const position = takesName(name, previous) && !isOption(word) ? 'name' : read(word, previous);
    previous = word;
    return position;
  };
}

type Reader = (word: string, previous: string) => Position;

function readerOf(name: string): Reader {
  if (name === 'ssh') return ssh();
  if (name === 'zkCli.sh') return zkCli;
  if (name === 'hadoop') return hadoop();
  if (WRAPPERS.has(name)) return wrapper(name === 'timeout');
  if (MANAGERS.has(name)) return manager();
  if (SHELLS.has(name)) return (_word, previous) => (/^-[a-z]*c$/.test(previous) ? 'command' : 'unknown');
  return () => 'unknown';
}

/** A node's data and the argument of `addauth` are not among the names. */
function zkCli(word: string, previous: string): Position {
  const isPath = word.startsWith('/') && (ZOOKEEPER_VERBS.has(previous) || isOption(previous));
  const isName =
    isPath || ZOOKEEPER_VERBS.has(word) || ZOOKEEPER_ENTRY.test(word) || [word, previous].includes('-server');
  return isName ? 'name' : 'unknown';
}

/** Other commands than `fs`, such as `credential`, take passwords. */
function hadoop(): Reader {
  let isFileShell = false;
  return (word) => {
    isFileShell ||= word === 'fs';
    return isFileShell ? 'name' : 'unknown';
  };
}

function ssh(): Reader {
  let hasDestination = false;
  return (word, previous) => {
    if (isOption(word) || SSH_OPTION_WITH_VALUE.test(previous)) return 'name';
    if (hasDestination) return /\s/.test(word) ? 'command' : 'program';
    hasDestination = true;
    return 'name';
  };
}

function wrapper(takesDuration: boolean): Reader {
  // After an option, a word may be its value or the program, so the next one may be the program or its password.
  let isCertain = true;
  return (word, previous) => {
    if (takesDuration && /^[\d.]+[smhd]?$/.test(word)) return 'name';
    if (isKnownProgram(word)) return 'program';
    if (isOption(word) || word.includes('=')) return 'unknown';
    isCertain &&= !isOption(previous);
    return isCertain ? 'program' : 'unknown';
  };
}

function manager(): Reader {
  let expects: 'verb' | 'names' | 'container' | 'program' = 'verb';
  return (word, previous) => {
    if (expects === 'program') return isKnownProgram(word) ? 'program' : 'unknown';
    if (isOption(word) || (isOption(previous) && !/=|^-(it|d)$/.test(previous))) return 'unknown';
    if (expects === 'names') return 'name';
    if (expects === 'container') {
      expects = 'program';
      return 'name';
    }
    if (VERBS.has(word)) expects = 'names';
    else if (word === 'exec' || word === 'run') expects = 'container';
    return 'unknown';
  };
}
