/** What this process keeps, without what the collector has not yet taken. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

export function livingMemory(): NodeJS.MemoryUsage {
  // The buffers that one round has found dead are given back by the next.
  collect();
  collect();
  return process.memoryUsage();
}
