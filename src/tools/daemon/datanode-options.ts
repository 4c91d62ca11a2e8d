/** The words of `hdfs datanode`. Mirrors DataNode.parseArguments. */
import { hostname } from 'node:os';
import { dataNodeConfigFrom } from '../../datanode/config.js';
import { directoriesOf } from '../../datanode/many.js';
import { rollBackBlocks } from '../../datanode/store/trash.js';
import { hadoopConfiguration, hostFor, userName, type RoleContext } from '../shared/role-context.js';
import { notice } from '../shared/terminal.js';

export const DATANODE_USAGE = `Usage: hdfs datanode [-regular | -rollback | -rollingupgrade rollback ]
    -regular                 : Normal DataNode startup (default).
    -rollback                : Rollback a standard or rolling upgrade.
    -rollingupgrade rollback : Rollback a rolling upgrade operation.
  Refer to HDFS documentation for the difference between standard
 and rolling upgrades.
`;

/** Resolves with the exit code where it does not start; undefined: it is to run. */
export async function dataNodeOption(args: readonly string[], context: RoleContext): Promise<number | undefined> {
  const [option, ...more] = args.map((word) => word.toLowerCase());
  if (more.length === 0 && option === '-regular') return undefined;
  if (more.length === 0 && option === '-rollback') {
    const host = hostFor(context, context.id ?? 'datanode');
    const hostName = context.hostName ?? hostname();
    const config = dataNodeConfigFrom(await hadoopConfiguration(context), { user: userName(), hostName });
    const restored = await rollBackBlocks(host, directoriesOf(config, context.dataNodes));
    host.log.info(`Restored ${restored} block files from trash.`);
    return undefined;
  }
  notice(DATANODE_USAGE);
  return 1;
}
