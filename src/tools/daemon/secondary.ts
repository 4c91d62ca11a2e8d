/** `hdfs secondarynamenode`: its configuration, and what it does once. Mirrors SecondaryNameNode.CommandLineOpts. */
import { LabError, messageOf } from '../../base/errors.js';
import type { LoadedConfiguration } from '../../config/hadoop/load.js';
import { nameNodeConfigFrom } from '../../namenode/config.js';
import { directories } from '../../namenode/storage-config.js';
import { SecondaryNameNode, type SecondaryConfig } from '../../namenode/secondary/secondary-name-node.js';
import { hadoopConfiguration, hostFor, ownNameNode, userName, type RoleContext } from '../shared/role-context.js';
import { notice, print } from '../shared/terminal.js';

const USAGE = `usage: secondarynamenode
The Secondary NameNode is a helper to the primary NameNode. The Secondary
is responsible for supporting periodic checkpoints of the HDFS metadata.
The current design allows only one Secondary NameNode per HDFS cluster.
 -checkpoint <force>   checkpoint on startup
 -format               format the local storage during startup
 -geteditsize          return the number of uncheckpointed transactions on
                       the NameNode
 -h,--help             get help information`;

/** Throws LabError `BAD_CONFIG`: with HA the standby does it. */
export async function secondaryConfig(context: RoleContext, conf: LoadedConfiguration): Promise<SecondaryConfig> {
  const { nameserviceId, nameNodeId } = await ownNameNode(context, conf);
  const nameNode = nameNodeConfigFrom(conf, { nameserviceId, nameNodeId, user: userName() });
  if (nameNode.haEnabled)
    throw new LabError(
      'BAD_CONFIG',
      'Cannot use SecondaryNameNode in an HA cluster. The Standby Namenode will perform checkpointing.',
    );
  return { nameNode, imageDirs: directories(conf, 'dfs.namenode.checkpoint.dir', nameserviceId, nameNodeId) };
}

/** Resolves with the exit code; undefined: it is to run. */
export async function secondaryOption(args: readonly string[], context: RoleContext): Promise<number | undefined> {
  const [word = '', more] = args.map((each) => each.toLowerCase().replace(/^--/, '-'));
  if (word === '-h' || word === '-help') {
    print(USAGE);
    return 0;
  }
  if (!['-checkpoint', '-geteditsize', '-format'].includes(word) || (more !== undefined && more !== 'force')) {
    notice(`Unrecognized option: ${args.at(-1)}`);
    notice(USAGE);
    return 1;
  }
  const host = hostFor(context, 'secondarynamenode');
  const config = await secondaryConfig(context, await hadoopConfiguration(context));
  const secondary = new SecondaryNameNode(host, config);
  try {
    await secondary.open();
    if (word === '-format') {
      await secondary.forget();
      return undefined;
    }
    const { txid, imageTxid } = await secondary.look();
    const count = txid - imageTxid;
    const { checkpointTxns } = config.nameNode;
    if (word === '-geteditsize') print(`NameNode has ${count} uncheckpointed transactions`);
    else if (more === 'force' || count > BigInt(checkpointTxns)) await secondary.checkpoint();
    else {
      notice(
        `EditLog size ${count} transactions is smaller than configured checkpoint interval ${checkpointTxns} ` +
          'transactions.',
      );
      notice('Skipping checkpoint.');
    }
    return 0;
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    host.log.error(`${word.slice(1)}: ${messageOf(error)}`);
    return 1;
  } finally {
    await secondary.close();
  }
}
