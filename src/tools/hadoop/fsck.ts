/**
 * `hdfs fsck`: asks the active NameNode's web for its report, and makes the exit code of the last line. Mirrors
 * org.apache.hadoop.hdfs.tools.DFSck.
 */
import type { Endpoint } from '../../host/host.js';
import { httpGet } from '../../wire/http/client.js';
import { activeWeb } from './active-web.js';
import { Admin, type DfsadminWorld } from './dfsadmin/admin.js';
import { CommandFault, LineFault } from './fs-shell/fault.js';
import { GENERIC_USAGE } from '../shared/generic-options.js';

const FAILED = 255;
/** Of one answer, which is held until it is whole. */
const MOST_BYTES = 2 ** 29;

export const FSCK_USAGE = `Usage: hdfs fsck <path> [-list-corruptfileblocks | [-move | -delete | -openforwrite] \
[-files [-blocks [-locations | -racks | -replicaDetails | -upgradedomains]]]] [-includeSnapshots] [-showprogress] \
[-storagepolicies] [-maintenance] [-blockId <blk_Id>] [-replicate]
	<path>	start checking from this path
	-move	move corrupted files to /lost+found
	-delete	delete corrupted files
	-files	print out files being checked
	-openforwrite	print out files opened for write
	-includeSnapshots	include snapshot data if the given path indicates a snapshottable directory or there are \
snapshottable directories under it
	-list-corruptfileblocks	print out list of missing blocks and files they belong to
	-files -blocks	print out block report
	-files -blocks -locations	print out locations for every block
	-files -blocks -racks	print out network topology for data-node locations
	-files -blocks -replicaDetails	print out each replica details 
	-files -blocks -upgradedomains	print out upgrade domains for every block
	-storagepolicies	print out storage policy summary for the blocks
	-maintenance	print out maintenance state node details
	-showprogress	Deprecated. Progress is now shown by default
	-blockId	print out which file this blockId belongs to, locations (nodes, racks) of this block, and other \
diagnostics info (under replicated, corrupted or not, etc)
	-replicate initiate replication work to make mis-replicated
 blocks satisfy block placement policy

Please Note:

	1. By default fsck ignores files opened for write, use -openforwrite to report such files. They are usually  tagged \
CORRUPT or HEALTHY depending on their block allocation status
	2. Option -includeSnapshots should not be used for comparing stats, should be used only for HEALTH check, as this may \
contain duplicates if the same file present in both original fs tree and inside snapshots.
`;

/** What each option is called on the way. */
const OPTIONS: Readonly<Record<string, string>> = {
  '-move': 'move',
  '-delete': 'delete',
  '-files': 'files',
  '-openforwrite': 'openforwrite',
  '-blocks': 'blocks',
  '-locations': 'locations',
  '-racks': 'racks',
  '-replicaDetails': 'replicadetails',
  '-upgradedomains': 'upgradedomains',
  '-storagepolicies': 'storagepolicies',
  '-showprogress': 'showprogress',
  '-list-corruptfileblocks': 'listcorruptfileblocks',
  '-includeSnapshots': 'includeSnapshots',
  '-maintenance': 'maintenance',
  '-replicate': 'replicate',
};

const ENDS: readonly (readonly [RegExp, number])[] = [
  [/is HEALTHY$/, 0],
  [/is CORRUPT$/, 1],
  [/does not exist$/, 0],
  [/Incorrect blockId format:/, 0],
  [/is DECOMMISSIONED$/, 2],
  [/is DECOMMISSIONING$/, 3],
  [/is IN MAINTENANCE$/, 4],
  [/is ENTERING MAINTENANCE$/, 5],
];

export async function fsck(words: readonly string[], world: DfsadminWorld): Promise<number> {
  const { out, err, user } = world;
  const wrong = (why: string): number => {
    if (why !== '') err(why);
    err(`${FSCK_USAGE}\n${GENERIC_USAGE.replace(/\n$/, '')}`);
    return FAILED;
  };
  if (words.length === 0) return wrong('');
  let query = `ugi=${encodeURIComponent(user)}`;
  let path: string | undefined;
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    const name = Object.hasOwn(OPTIONS, word) ? OPTIONS[word] : undefined;
    if (name !== undefined) query += `&${name}=1`;
    else if (word === '-blockId') {
      const ids: string[] = [];
      while (at + 1 < words.length && !words[at + 1]!.startsWith('-')) ids.push(`${words[++at]} `);
      query += `&blockId=${javaEncoded(ids.join(''))}`;
    } else if (word.startsWith('-')) return wrong(`fsck: Illegal option '${word}'`);
    else if (path === undefined) path = word;
    else return wrong(`fsck: can only operate on one path at a time '${word}'`);
  }
  const typed = path ?? '/';
  let http: Endpoint;
  let src: string;
  try {
    const found = await whereItIs(typed, world);
    if (typeof found === 'string') {
      err(`FileSystem is ${found}\nDFSck exiting.`);
      return 0;
    }
    ({ http, src } = found);
  } catch (error) {
    if (!(error instanceof CommandFault) && !(error instanceof LineFault)) throw error;
    err(`FileSystem is inaccessible due to:\n${error.message}\nDFSck exiting.`);
    return 0;
  }
  const target = `/fsck?${query}&path=${javaEncoded(src)}`;
  err(`Connecting to namenode via http://${http.host}:${http.port}${target}`);
  const ask = async (more = ''): Promise<string[]> => {
    const connectTimeoutMs = world.conf.getLimitMs('dfs.client.fsck.connect.timeout');
    const timeoutMs = world.conf.getLimitMs('dfs.client.fsck.read.timeout');
    const request = { endpoint: http, path: `${target}${more}`, connectTimeoutMs, timeoutMs };
    const text = (await httpGet(world.host, request, MOST_BYTES)).toString('utf8');
    return (text.endsWith('\n') ? text.slice(0, -1) : text).split('\n');
  };
  if (words.includes('-list-corruptfileblocks')) return corruptFiles(typed, ask, out);
  const lines = await ask();
  for (const line of lines) out(line);
  return ENDS.find(([end]) => end.test(lines.at(-1)!))?.[1] ?? FAILED;
}

const javaEncoded = (text: string): string => encodeURIComponent(text).replaceAll('%20', '+');

/** Of a path above the links of ViewFs, which no NameNode knows, the name of the file system. */
async function whereItIs(typed: string, world: DfsadminWorld): Promise<{ http: Endpoint; src: string } | string> {
  const admin = new Admin(world);
  try {
    const named = await admin.fileSystemOf(typed);
    const typedPath = admin.pathOf(typed);
    const found = named.resolve === undefined ? { fs: named, path: typedPath } : await named.resolve(typedPath);
    if (found === undefined) return `${named.uri}/`;
    const { fs, path: src } = found;
    if ((await admin.ask(fs, 'getFileInfo', { src })).fs === undefined)
      throw new CommandFault(`java.io.FileNotFoundException: File does not exist: ${src}`);
    return { http: await activeWeb(admin, fs), src };
  } finally {
    admin.close();
  }
}

async function corruptFiles(
  path: string,
  ask: (more?: string) => Promise<string[]>,
  out: (line: string) => void,
): Promise<number> {
  let count = 0;
  for (let cookie = 0, more = true; more;) {
    more = false;
    for (const line of await ask(cookie > 0 ? `&startblockafter=${cookie}` : '')) {
      if (line.startsWith('Cookie:')) cookie = Number(line.split('\t')[1]);
      else if (/has no (more )?CORRUPT files$|does not exist$/.test(line)) break;
      else if (line.startsWith('Access denied for user')) {
        out(`Failed to open path '${path}': Permission denied`);
        return FAILED;
      } else if (line !== '' && !/^(FSCK started by|FSCK ended at|The filesystem under path)/.test(line)) {
        more = true;
        if (count++ === 0) out(`The list of corrupt files under path '${path}' are:`);
        out(line);
      }
    }
  }
  out(`The filesystem under path '${path}' has ${count} CORRUPT files`);
  return count === 0 ? 0 : FAILED;
}
