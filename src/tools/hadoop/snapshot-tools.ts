/**
 * `hdfs snapshotDiff` and `hdfs lsSnapshottableDir`. Mirrors org.apache.hadoop.hdfs.tools.snapshot.{SnapshotDiff,
 * LsSnapshottableDir}.
 */
import { modeText } from '../../base/mode-text.js';
import { Admin, type DfsadminWorld } from './dfsadmin/admin.js';
import { CommandFault, LineFault } from './fs-shell/fault.js';
import { javaMinute } from '../../base/java-date.js';

const DIFF_USAGE = `Usage: 
hdfs snapshotDiff <snapshotDir> <from> <to>:
	Get the difference between two snapshots, 
	or between a snapshot and the current tree of a directory.
	For <from>/<to>, users can use "." to present the current status,
	and use ".snapshot/snapshot_name" to present a snapshot,
	where ".snapshot/" can be omitted
`;
const LS_USAGE = `Usage: 
hdfs lsSnapshottableDir: 
	Get the list of snapshottable directories that are owned by the current user.
	Return all the snapshottable directories if the current user is a super user.
`;
const ALL: readonly string[] = Object.assign([], { includes: () => true });

export async function snapshotDiff(words: readonly string[], world: DfsadminWorld): Promise<number> {
  const [directory, from, to] = words;
  if (directory === undefined || from === undefined || to === undefined || words.length > 3) {
    world.err(DIFF_USAGE);
    return 1;
  }
  return asked('snapshotDiff', world, async (admin) => {
    const fs = await admin.fileSystemOf(directory);
    const request = {
      snapshotRoot: admin.pathOf(directory),
      fromSnapshot: snapshotName(from),
      toSnapshot: snapshotName(to),
    };
    const { diffReport } = await admin.ask(fs, 'getSnapshotDiffReport', request, ALL);
    const named = (name: string): string => (name === '' ? 'current directory' : `snapshot ${name}`);
    const path = (bytes: Buffer | undefined): string => {
      const text = bytes?.toString('utf8') ?? '';
      return text === '' ? '.' : `./${text}`;
    };
    world.out(
      `Difference between ${named(diffReport.fromSnapshot)} and ${named(diffReport.toSnapshot)} under directory ` +
        `${admin.pathOf(directory)}:`,
    );
    for (const { modificationLabel: label, fullpath, targetPath } of diffReport.diffReportEntries)
      world.out(`${label}\t${path(fullpath)}${label === 'R' ? ` -> ${path(targetPath)}` : ''}`);
    world.out('');
  });
}

const snapshotName = (typed: string): string => (typed === '.' ? '' : typed.replace(/^\/?\.snapshot\//, ''));

export async function lsSnapshottableDir(words: readonly string[], world: DfsadminWorld): Promise<number> {
  if (words.length > 0) {
    world.err(LS_USAGE);
    return 1;
  }
  return asked('lsSnapshottableDir', world, async (admin) => {
    const { snapshottableDirList } = await admin.ask(await admin.fileSystem(), 'getSnapshottableDirListing', {}, ALL);
    const directories = snapshottableDirList?.snapshottableDirListing ?? [];
    if (directories.length === 0) world.out('');
    const rows = directories.map((directory) => {
      const { dirStatus: status, parent_fullpath: parent } = directory;
      const above = parent.toString('utf8');
      const name = status.path.toString('utf8');
      return [
        String(status.block_replication ?? 0),
        status.owner,
        status.group,
        String(status.length),
        String(directory.snapshot_number),
        String(directory.snapshot_quota),
        `d${modeText(status.permission.perm)}`,
        javaMinute(status.modification_time),
        above === '' ? `/${name}` : above.endsWith('/') ? `${above}${name}` : `${above}/${name}`,
      ] as const;
    });
    const widths = [0, 1, 2, 3, 4, 5].map((at) => Math.max(0, ...rows.map((row) => row[at]!.length)));
    const [repl, owner, group, length, number, quota] = widths as [number, number, number, number, number, number];
    for (const row of rows)
      world.out(
        `${row[6]} ${row[0].padStart(repl)} ${row[1].padEnd(owner)} ${row[2].padEnd(group)} ` +
          `${row[3].padStart(length)} ${row[7]} ${row[4].padStart(number)} ${row[5].padStart(quota)} ${row[8]}`,
      );
  });
}

async function asked(name: string, world: DfsadminWorld, ask: (admin: Admin) => Promise<void>): Promise<number> {
  let admin: Admin | undefined;
  try {
    admin = new Admin(world);
    await ask(admin);
    return 0;
  } catch (error) {
    if (!(error instanceof CommandFault) && !(error instanceof LineFault)) throw error;
    world.err(`${name}: ${error.message.split('\n')[0]}`);
    return 1;
  } finally {
    admin?.close();
  }
}
