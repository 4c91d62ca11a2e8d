/**
 * `zkCleanup.sh [--config DIR] -n COUNT`: keeps the newest snapshots of this host's server and the log behind the
 * oldest of them, also while it runs. Mirrors bin/zkCleanup.sh and org.apache.zookeeper.server.PurgeTxnLog.
 */
import { existsSync, statSync } from 'node:fs';
import { belowRoot } from '../../base/below-root.js';
import { readLines } from '../../config/zoo.js';
import { oldFiles } from '../../zookeeper/storage/old-files.js';
import { enterDefaultLab } from '../shared/default-lab.js';
import { enterLab } from '../shared/enter-lab.js';
import { hostFor, roleContext } from '../shared/role-context.js';
import { zooFileFromEnv } from '../daemon/run-role.js';
import { Exit, print, report } from '../shared/terminal.js';

const LEAST = 3;
const USAGE = `Usage:
PurgeTxnLog dataLogDir [snapDir] -n count
\tdataLogDir -- path to the txn log directory
\tsnapDir -- path to the snapshot directory
\tcount -- the number of old snaps/logs you want to keep, value should be greater than or equal to 3`;

export async function main(argv: readonly string[]): Promise<void> {
  try {
    await enterLab();
    process.exitCode = await cleanUp(argv);
  } catch (error) {
    process.exitCode = report(error, 'zkCleanup.sh');
  }
}

async function cleanUp(given: readonly string[]): Promise<number> {
  const refuse = (...lines: string[]): number => {
    for (const line of [...lines, USAGE]) print(line);
    return Exit.FAILED;
  };
  const isElsewhere = given[0] === '--config' && given.length > 1;
  if (!isElsewhere && (given.length === 2 || process.env['ZOOCFGDIR']))
    await enterDefaultLab(process.env, { product: 'zookeeper', scope: 'host' });
  const context = roleContext();
  const file = zooFileFromEnv(isElsewhere ? { ...context.env, ZOOCFGDIR: given[1] } : context.env);
  // Without a zoo.cfg the directories are named here (ZOOKEEPER-4985).
  const lines = existsSync(file) ? readLines(file) : new Map<string, never>();
  const known = ['dataLogDir', 'dataDir'].flatMap((key) => lines.get(key)?.value ?? []);
  const words = [...known, ...(isElsewhere ? given.slice(2) : given)];
  const [option, count = ''] = words.slice(-2);
  const directories = words.slice(0, -2);
  const [dataLogDir, dataDir = dataLogDir] = directories;
  if (option !== '-n' || dataLogDir === undefined || directories.length > 2) return refuse();
  if (!/^[+-]?\d+$/.test(count)) return refuse(`'${count}' can not be parsed to integer.`);
  if (Number(count) < LEAST) return refuse(`count should be greater than or equal to ${LEAST}`);
  const root = context.root ?? '';
  for (const directory of directories)
    if (!existsSync(belowRoot(root, directory))) return refuse(`Path '${directory}' does not exist. `);
  const { disk } = hostFor(context, 'zkCleanup', { quiet: true });
  const { paths } = await oldFiles(disk, `${dataDir}/version-2`, `${dataLogDir}/version-2`, Number(count));
  for (const path of paths) {
    const changed = statSync(belowRoot(root, path)).mtime;
    const when = changed.toLocaleString('en-US', { dateStyle: 'medium', timeStyle: 'medium' }).replace('\u202f', ' ');
    print(`Removing file: ${when}\t${path}`);
    await disk.remove(path);
  }
  return Exit.OK;
}
