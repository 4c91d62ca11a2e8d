/**
 * This machine's files, as a file system that answers the calls which the shell makes to a NameNode: so every command
 * works on `file:///` too, and `-put` and `-get` know no difference. What a disk has no word for is refused. Mirrors
 * LocalFileSystem and ChecksumFileSystem.
 */
import { constants, type Stats } from 'node:fs';
import * as fs from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { readFileSync } from 'node:fs';
import { HdfsFileStatusProto_FileType as FileType, type HdfsFileStatusProto } from '../../../wire/hadoop/gen/hdfs.js';
import type { ClientMethod, ClientRequest, ClientResponse } from '../../../hdfs-client/failover-proxy-shell.js';
import { JavaException, remoteException } from '../../../wire/hadoop/rpc/exceptions.js';
import { onHost } from '../../shared/on-host.js';
import { CommandFault } from './fault.js';
import type { FileSystem } from './file-systems.js';
import { localData } from './local-data.js';

const BLOCK_SIZE = 32n << 20n;

type Answers = { readonly [M in ClientMethod]?: (request: ClientRequest<M>) => Promise<ClientResponse<M>> };

const ANSWERS: Answers = {
  async getFileInfo({ src }) {
    const found = await statOf(src);
    return found === undefined ? {} : { fs: statusOf(found, src.slice(src.lastIndexOf('/') + 1)) };
  },
  async getListing({ src }) {
    const found = await statOf(src);
    if (found === undefined) return {};
    if (!found.isDirectory()) return { dirList: { partialListing: [statusOf(found, '')], remainingEntries: 0 } };
    const names = (await fs.readdir(src)).filter((name) => !/^\..*\.crc$/.test(name)).sort();
    const partialListing: HdfsFileStatusProto[] = [];
    for (const name of names) {
      const child = await statOf(join(src, name));
      if (child !== undefined) partialListing.push(statusOf(child, name));
    }
    return { dirList: { partialListing, remainingEntries: 0 } };
  },
  async mkdirs({ src, masked }) {
    await fs.mkdir(src, { recursive: true, mode: masked.perm });
    return { result: true };
  },
  async delete({ src, recursive }) {
    // Node removes no directory but with all that is in it.
    if (!recursive && (await fs.lstat(src)).isDirectory()) await fs.rmdir(src);
    else await fs.rm(src, { recursive });
    await fs.rm(checksumFile(src), { force: true });
    return { result: true };
  },
  async rename({ src, dst }) {
    await move(src, dst);
    return { result: true };
  },
  async rename2({ src, dst }) {
    if ((await statOf(dst)) !== undefined)
      throw remoteException(EXISTS_EXCEPTION, `rename destination ${dst} already exists.`);
    await move(src, dst);
    return {};
  },
  async setPermission({ src, permission }) {
    await fs.chmod(src, permission.perm);
    return {};
  },
  async setOwner({ src, username, groupname }) {
    const { uid, gid } = await fs.stat(src);
    await fs.chown(src, idOf('passwd', username) ?? uid, idOf('group', groupname) ?? gid);
    return {};
  },
  async setTimes({ src, mtime, atime }) {
    const old = await fs.stat(src);
    const seconds = (given: bigint, before: number): number =>
      BigInt.asIntN(64, given) < 0n ? before / 1000 : Number(given) / 1000;
    await fs.utimes(src, seconds(atime, old.atimeMs), seconds(mtime, old.mtimeMs));
    return {};
  },
  async checkAccess({ path, mode }) {
    await fs.access(path, mode === 2 ? constants.W_OK : constants.R_OK);
    return {};
  },
  async getContentSummary({ path }) {
    const sum = { length: 0n, fileCount: 0n, directoryCount: 0n };
    await addUp(path, sum);
    const none = BigInt.asUintN(64, -1n);
    return { summary: { ...sum, quota: none, spaceConsumed: sum.length, spaceQuota: none } };
  },
  async getServerDefaults() {
    // Whether there is a trash is for the client's own configuration to say.
    return {
      serverDefaults: {
        blockSize: BLOCK_SIZE,
        bytesPerChecksum: 512,
        writePacketSize: 65_536,
        replication: 1,
        fileBufferSize: 4096,
      },
    };
  },
  async getFsStats() {
    const { blocks, bsize, bavail } = await fs.statfs('/', { bigint: true });
    const [capacity, remaining] = [blocks * bsize, bavail * bsize];
    return {
      capacity,
      remaining,
      used: capacity - remaining,
      under_replicated: 0n,
      corrupt_blocks: 0n,
      missing_blocks: 0n,
    };
  },
};

export const thisMachine: FileSystem = {
  uri: 'file:',
  nameservice: undefined,
  host: '',
  newDirectory: { masked: { perm: 0o777 }, createParent: true },
  workingDirectory: process.cwd(),
  homeDirectory: homedir(),
  locate: onHost,
  async call<M extends ClientMethod>(method: M, request: ClientRequest<M>): Promise<ClientResponse<M>> {
    const answer = ANSWERS[method] as ((request: ClientRequest<M>) => Promise<ClientResponse<M>>) | undefined;
    if (answer === undefined) throw new CommandFault(`LocalFileSystem doesn't support ${method}`);
    return told(() => answer(request));
  },
  async data() {
    return localData(told);
  },
};

async function move(src: string, dst: string): Promise<void> {
  try {
    await fs.rename(src, dst);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EXDEV') throw error;
    await fs.cp(src, dst, { recursive: true, preserveTimestamps: true });
    await fs.rm(src, { recursive: true });
  }
  // Without checksums of its own it must not get those of what was there before.
  await fs.rename(checksumFile(src), checksumFile(dst)).catch(() => fs.rm(checksumFile(dst), { force: true }));
}

function checksumFile(path: string): string {
  return path.replace(/([^/]*)$/, '.$1.crc');
}

async function statOf(path: string): Promise<Stats | undefined> {
  try {
    return await fs.stat(path);
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined;
    throw error;
  }
}

function statusOf(found: Stats, name: string): HdfsFileStatusProto {
  const directory = found.isDirectory();
  return {
    fileType: directory ? FileType.IS_DIR : FileType.IS_FILE,
    path: Buffer.from(name),
    length: BigInt(found.size),
    permission: { perm: found.mode & 0o777 },
    owner: nameFor('passwd', found.uid),
    group: nameFor('group', found.gid),
    modification_time: BigInt(Math.floor(found.mtimeMs)),
    access_time: BigInt(Math.floor(found.atimeMs)),
    block_replication: 1,
    blocksize: BLOCK_SIZE,
  };
}

async function addUp(path: string, sum: { length: bigint; fileCount: bigint; directoryCount: bigint }): Promise<void> {
  const found = await fs.lstat(path);
  if (!found.isDirectory()) {
    sum.length += BigInt(found.size);
    sum.fileCount++;
    return;
  }
  sum.directoryCount++;
  for (const name of await fs.readdir(path)) await addUp(join(path, name), sum);
}

/** `name:x:id:...`, a line each. */
function entries(file: 'passwd' | 'group'): readonly string[][] {
  try {
    return readFileSync(`/etc/${file}`, 'utf8')
      .split('\n')
      .map((line) => line.split(':'));
  } catch {
    return [];
  }
}

const names = new Map<string, string>();

function nameFor(file: 'passwd' | 'group', id: number): string {
  const key = `${file}${id}`;
  const known = names.get(key) ?? entries(file).find((entry) => entry[2] === String(id))?.[0] ?? String(id);
  names.set(key, known);
  return known;
}

function idOf(file: 'passwd' | 'group', name: string | undefined): number | undefined {
  if (name === undefined || name === '') return undefined;
  const id = entries(file).find((entry) => entry[0] === name)?.[2];
  if (id === undefined) throw new CommandFault(`invalid ${file === 'passwd' ? 'user' : 'group'}: '${name}'`);
  return Number(id);
}

const WORDS: Readonly<Record<string, string>> = {
  EACCES: 'Permission denied',
  EEXIST: 'File exists',
  EISDIR: 'Is a directory',
  ENOENT: 'No such file or directory',
  ENOSPC: 'No space left on device',
  ENOTDIR: 'Not a directory',
  ENOTEMPTY: 'Directory not empty',
  EPERM: 'Operation not permitted',
};

const EXISTS_EXCEPTION = 'org.apache.hadoop.fs.FileAlreadyExistsException';
const EXCEPTIONS: Readonly<Record<string, string>> = {
  EACCES: JavaException.ACCESS_CONTROL,
  EEXIST: EXISTS_EXCEPTION,
  ENOTDIR: 'org.apache.hadoop.fs.ParentNotDirectoryException',
};

/** A lab shell denies no reading, so a file that the user cannot read has another problem. */
async function explainDenial(path: string): Promise<void> {
  const isUnreadable = await fs.access(path, constants.R_OK).then(
    () => false,
    ({ code }) => code === 'EACCES',
  );
  if (!isUnreadable) (await import('../../hosts/steps/denied.js')).printDenial([path.replace(/\._COPYING_$/, '')]);
}

/** In the words that Java has for it, and as a NameNode would tell it. */
async function told<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const { code, path, message } = error as NodeJS.ErrnoException;
    if (code === undefined || !/^E[A-Z]+$/.test(code)) throw error;
    if (code === 'EACCES' && path !== undefined) await explainDenial(path);
    throw remoteException(EXCEPTIONS[code] ?? JavaException.IO, `${path ?? ''} (${WORDS[code] ?? message})`);
  }
}
