/** `stop-dfs.sh` */
import { dfsScript } from './dfs-scripts.js';

export const main = (argv: readonly string[]): Promise<void> => dfsScript('stop', argv);
