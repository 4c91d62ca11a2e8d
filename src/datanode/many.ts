/**
 * Many DataNodes in one process, for a cluster of a size that one machine has no processes for: each is whole, with
 * directories, ports and an id of its own. They share the process's fate.
 */
import { extraDataNodePorts } from '../config/hadoop/one-host.js';
import type { Clock, Host } from '../host/host.js';
import type { RunningRole } from '../host/role.js';
import type { DataNodeConfig } from './config.js';
import { startDataNode } from './data-node.js';

const BEAT_MS = 200;

/** Long waits end at the nearest beat. To be woken costs more than a heartbeat, here and at the NameNodes. */
function inBeats(clock: Clock): Clock {
  const after: Clock['after'] = (delayMs, callback) => {
    if (delayMs < 5 * BEAT_MS) return clock.after(delayMs, callback);
    const nowMs = clock.nowMs();
    return clock.after(Math.round((nowMs + delayMs) / BEAT_MS) * BEAT_MS - nowMs, callback);
  };
  return { ...clock, after };
}

/** Resolves once all have their ports open. Rejects as startDataNode. */
export async function startDataNodes(host: Host, config: DataNodeConfig, count: number): Promise<RunningRole> {
  if (count === 1) return startDataNode(host, config);
  const shared: Host = { ...host, clock: inBeats(host.clock) };
  const running: RunningRole[] = [];
  const stop = async (): Promise<void> => void (await Promise.all(running.map((each) => each.stop())));
  try {
    // One by one, so that their heartbeats do not all come at once.
    for (let index = 0; index < count; index++) running.push(await startDataNode(shared, configOf(config, index)));
  } catch (error) {
    await stop();
    throw error;
  }
  return { kind: 'datanode', stop };
}

/** Where so many DataNodes keep their blocks. */
export function directoriesOf(config: DataNodeConfig, count: number): readonly string[] {
  const each = count === 1 ? [config] : Array.from({ length: count }, (_, index) => configOf(config, index));
  return each.flatMap(({ dataDirs }) => dataDirs.map(({ path }) => path));
}

function configOf(config: DataNodeConfig, index: number): DataNodeConfig {
  const dataDirs = config.dataDirs.map(({ path, type }) => ({ path: `${path}/${index + 1}`, type }));
  if (index === 0) return { ...config, dataDirs };
  const [first = 0] = extraDataNodePorts(config.transfer.port, index + 1).slice(-3);
  return {
    ...config,
    dataDirs,
    transfer: { ...config.transfer, port: first },
    ipc: { ...config.ipc, port: first + 1 },
    http: { ...config.http, port: first + 2 },
  };
}
