/** The settings that halab's own roles report in their events. A JVM's log lacks them, so they are stored beside it. */
import { LabError } from '../../../base/errors.js';
import {
  ACTIVATION_TIMEOUT,
  CONNECT_TIMEOUT,
  GRACEFUL_FENCE_TIMEOUT,
  SSH_TIMEOUT,
  THREAD_DUMP_TIMEOUT,
} from '../../../base/timer-keys.js';
import { configurationOf } from '../../../config/hadoop/load.js';
import { runningConfigOf as runningZooKeeper } from '../../../config/quorum-peer-config.js';
import { zooConfigOf, type ZooFile } from '../../../config/zoo.js';
import type { LaunchSettings } from '../../../logs/events/translator.js';
import { nameNodeConfigFrom } from '../../../namenode/config.js';
import { runningConfigOf as runningNameNode } from '../../../namenode/running-config.js';
import { zkfcConfigFrom } from '../../../zkfc/config.js';
import { runningConfigOf as runningZkfc } from '../../../zkfc/running-config.js';
import { hostOf, type Lab, type PlannedRole } from '../../plan/plan.js';
import { LAUNCH_SETTINGS } from '../../state/state-dir.js';

const TIMEOUTS = [ACTIVATION_TIMEOUT, CONNECT_TIMEOUT, GRACEFUL_FENCE_TIMEOUT, SSH_TIMEOUT, THREAD_DUMP_TIMEOUT];

type File = readonly [name: string, text: string];

/** `settings` are those that the JVM gets. */
export function hadoopLaunchFile({ plan }: Lab, role: PlannedRole, settings: ReadonlyMap<string, string>): File {
  return fileOf(() => {
    const { kind, nameNodeId = '', nameservices: [nameserviceId = plan.nameservice] = [] } = role;
    const conf = configurationOf(Object.fromEntries(settings));
    const options = { nameserviceId, nameNodeId, user: 'hdfs', address: hostOf(plan, role.host).address };
    if (kind === 'namenode') return { config: runningNameNode(nameNodeConfigFrom(conf, options)) };
    if (kind !== 'zkfc') return {};
    const timeoutsMs = Object.fromEntries(TIMEOUTS.map((key) => [key, conf.getTimeMs(key)]));
    return { config: runningZkfc(zkfcConfigFrom(conf, options)), timeoutsMs };
  });
}

export function zooLaunchFile({ sid = 1 }: PlannedRole, zoo: ZooFile): File {
  return fileOf(() => ({ config: { zookeeper: runningZooKeeper(zooConfigOf(zoo, sid).config) } }));
}

/** Whether a configuration is valid is for Apache's daemon to decide. Settings that halab cannot read are unknown. */
function fileOf(read: () => LaunchSettings): File {
  let settings: LaunchSettings = {};
  try {
    settings = read();
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
  }
  return [LAUNCH_SETTINGS, `${JSON.stringify({ version: 1, ...settings })}\n`];
}
