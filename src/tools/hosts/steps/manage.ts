/** Runs in place of a command line that would manage the machine (lab/host/machine.bash). */
import { basename } from 'node:path';
import { SERVICE_COMMANDS } from '../../../cluster/sandbox/system-links.js';
import { refuseOnMachine } from '../machine-refusal.js';

/** The arguments with which a tool changes the machine. */
const CHANGING: Readonly<Record<string, RegExp>> = {
  hostname: /^[^- ]/,
  ifconfig: /^[^-].* ./,
  ip: /(^| )(add|change|del\S*|flush|replace|set)( |$)/,
  route: /(^| )(add|change|del\S*|flush|replace|set)( |$)/,
  sysctl: /=|^-p|--system|--load/,
};

/** Returns 0 if the tool would change nothing with these arguments. */
export const onlyReads = ([program = '', ...args]: readonly string[]): number =>
  CHANGING[basename(program)]?.test(args.join(' ')) === false ? 0 : 1;

function adviceOn(line: string, host: string): string {
  if (/init | (poweroff|reboot) /.test(line)) return '`poweroff` and `reboot` act on the lab host';
  if (/(stop|restart).*[nN]etwork|network.*stop| (if)?down /.test(line))
    return `To simulate it, run: halab net isolate ${host}`;
  if (/hadoop|hdfs|zookeeper/.test(line)) return '`systemctl` and `service` act on the roles of the lab host';
  return 'A lab needs no such change. `halab help --all` lists the faults that it can simulate';
}

export async function manage([program = '', ...args]: readonly string[]): Promise<number> {
  const { HALAB_HOST: host = '', HALAB_BLANK: isBlank } = process.env;
  const name = basename(program);
  const isUnit = /^\/etc\/.*init\.d\//.test(program);
  if (isUnit || SERVICE_COMMANDS.includes(name)) {
    await (await import('../services/main.js')).main([...(isUnit ? ['service'] : []), name, ...args]);
    return Number(process.exitCode ?? 0);
  }
  // A tutorial gives a blank host the name that it already has.
  if (isBlank && name.startsWith('hostname') && args.at(-1) === host) return 0;
  return refuseOnMachine(name, adviceOn(` ${[name, ...args].join(' ')} `, host));
}
