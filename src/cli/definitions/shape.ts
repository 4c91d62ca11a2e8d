/** The options of `up` and `run` that change the cluster without editing its files. */
import { InvalidArgumentError } from 'commander';
import type { HalabCommand } from '../../commands/command.js';
import { property } from '../../commands/values.js';

export function wholeNumber(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new InvalidArgumentError('Expected a whole number.');
  return Number(text);
}

function ports(text: string): readonly number[] {
  if (!/^\d+(,\d+)*$/.test(text)) throw new InvalidArgumentError('Expected ports separated by commas: 8020,8030.');
  return text.split(',').map(Number);
}

export function addRuntimeOptions(command: HalabCommand): HalabCommand {
  return command
    .option('--hadoop <version|dir>', "Run Apache Hadoop's daemons: a version such as 3.5.0, or an installation")
    .option('--zookeeper <version|dir>', "Run Apache ZooKeeper's servers: a version such as 3.9.7, or an installation");
}

export const KERBEROS_OPTION = [
  '--kerberos',
  "Secure the cluster with the lab's own KDC; implies --hadoop 3.5.0",
] as const;

export const OBSERVERS_OPTION = [
  '--observers <n>',
  'Number of observers: the last NameNodes of your files, or further ones in the default cluster',
] as const;

/** Those that apply to a simulated cluster too. */
export function addClusterOptions(command: HalabCommand): HalabCommand {
  return command
    .option('--namenodes <n>', 'Number of NameNodes that can become active (default: 2)', wholeNumber)
    .option('--datanodes <n>', 'Number of DataNodes (default: 3)', wholeNumber)
    .option(...OBSERVERS_OPTION, wholeNumber)
    .option('--manual-failover', 'Run without ZKFCs, and make the first NameNode active')
    .option('--set <key=value>', 'Override a Hadoop property or a key of zoo.cfg; can be repeated', property);
}

export function addShapeOptions(command: HalabCommand): HalabCommand {
  return addClusterOptions(addRuntimeOptions(command).option(...KERBEROS_OPTION))
    .option('--address <address>', 'Loopback address of the first host; the others follow it')
    .option('--rpc-ports <ports>', 'RPC ports of the NameNodes on 127.0.0.1, such as 8020,8030', ports)
    .option('--http-ports <ports>', 'HTTP ports of the NameNodes on 127.0.0.1, such as 9870,9871', ports);
}
