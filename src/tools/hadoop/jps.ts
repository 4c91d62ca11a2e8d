/**
 * `jps [-q] [-mlvV]`: the lab's processes on this host, as the JDK's tool lists Java's; outside a lab all roles of this
 * user.
 */
import { whereAmI } from '../../cluster/here.js';
import { daemonCommandLine, MAIN_CLASSES } from '../hosts/processes/daemon-names.js';
import { hostProcesses } from '../hosts/processes/host-processes.js';
import { machineProcesses } from '../hosts/processes/machine.js';
import { enterLab } from '../shared/enter-lab.js';
import { notice, print, report } from '../shared/terminal.js';

const USAGE = `usage: jps [--help]
       jps [-q] [-mlvV] [<hostid>]

Definitions:
    <hostid>:      only the local host is supported
    -? -h --help -help: Print this help message and exit.`;

export async function main(argv: readonly string[]): Promise<void> {
  const illegal = argv.find((word) => !/^(-q|-[mlvV]+|--?help|-h|-\?|localhost|[^-].*)$/.test(word));
  if (illegal !== undefined) notice(`illegal argument: ${illegal}`);
  if (illegal !== undefined || argv.some((word) => /^(--?help|-h|-\?)$/.test(word))) {
    notice(USAGE);
    process.exitCode = illegal === undefined ? 0 : 1;
    return;
  }
  const env = { ...process.env };
  try {
    // On a host, that would only refresh the configuration files, which jps does not read.
    if (!env.HALAB_HOST) await enterLab(env);
    const has = (letter: string): boolean => argv.some((word) => /^-\w+$/.test(word) && word.includes(letter));
    const own = { pid: process.pid, command: 'java jdk.jcmd/sun.tools.jps.Jps' };
    for (const { pid, command } of [...jvms(env), own]) {
      const { options, main, args } = javaCommand(command);
      const name = has('l') ? main : main.split(main.endsWith('.jar') ? '/' : '.').at(-1);
      print([pid, ...(has('q') ? [] : [name, ...(has('m') ? args : []), ...(has('v') ? options : [])])].join(' '));
    }
  } catch (error) {
    process.exitCode = report(error, 'jps');
  }
}

function jvms(env: NodeJS.ProcessEnv): readonly { readonly pid: number; readonly command: string }[] {
  const here = whereAmI(env);
  if (here !== undefined) return hostProcesses(here, env).filter(({ name }) => name === 'java');
  return machineProcesses()
    .toSorted((a, b) => a.pid - b.pid)
    .flatMap(({ pid, command }) => {
      const kind = roleIn(command);
      return kind === undefined ? [] : [{ pid, command: daemonCommandLine(kind) }];
    });
}

function javaCommand(command: string): { readonly options: string[]; readonly main: string; readonly args: string[] } {
  const words = command.split(' ').slice(1);
  const at = words.findIndex(
    (word, index) => !word.startsWith('-') && !/^-(cp|classpath)$/.test(words[index - 1] ?? ''),
  );
  return { options: words.slice(0, at), main: words[at] ?? '', args: words.slice(at + 1) };
}

/** In the background, and in the foreground where nothing is asked of it but to run. */
const DAEMON = /\/dist\/bundle\/role\.js (\w+)/;
const FOREGROUND =
  /(?:\/bin\/hdfs|run\.[cm]js hdfs)(?: --(?!daemon)\w+(?: [^-\s]\S*)?)* (\w*node|zkfc)(?: -D ?\S+=\S*)*\s*$/;
const ZOOKEEPER = /run\.[cm]js zk-server (?:--config \S+ )?start-foreground\b/;

/** The role that a process with this command line is. */
export function roleIn(line: string): string | undefined {
  const kind = DAEMON.exec(line)?.[1] ?? FOREGROUND.exec(line)?.[1] ?? (ZOOKEEPER.test(line) ? 'zookeeper' : undefined);
  return kind !== undefined && kind in MAIN_CLASSES ? kind : undefined;
}
