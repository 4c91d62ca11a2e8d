/**
 * `hdfs debug`: a block's file and its checksums looked at without a DataNode, and a lease taken from a writer that is
 * gone. No file here is erasure-coded: verifyEC says so. Mirrors org.apache.hadoop.hdfs.tools.DebugAdmin.
 */
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { META_HEADER_BYTES, metaHeader, parseMetaHeader } from '../../datanode/store/meta-file.js';
import { sleep } from '../../host/host.js';
import { ChunkChecksum } from '../../wire/data-transfer/checksum.js';
import { ChecksumTypeProto, HdfsFileStatusProto_FileType } from '../../wire/hadoop/gen/hdfs.js';
import { onHost } from '../shared/on-host.js';
import { Admin, type DfsadminWorld } from './dfsadmin/admin.js';
import { CallFault } from './dfsadmin/fault.js';
import { popValue } from './fs-shell/command.js';
import { CommandFault, LineFault } from './fs-shell/fault.js';
import { GENERIC_USAGE } from '../shared/generic-options.js';
import { javaFileFault } from './output-file.js';

const RETRY_MS = 5000;
const ALL: readonly string[] = Object.assign([], { includes: () => true });

interface DebugCommand {
  readonly usage: string;
  readonly help: string;
  run(words: string[], world: DfsadminWorld): number | Promise<number>;
}

const COMMANDS: Readonly<Record<string, DebugCommand>> = {
  verifyMeta: {
    usage: 'verifyMeta -meta <metadata-file> [-block <block-file>]',
    help: `  Verify HDFS metadata and block files.  If a block file is specified, we
  will verify that the checksums in the metadata file match the block
  file.`,
    run: verifyMeta,
  },
  computeMeta: {
    usage: 'computeMeta -block <block-file> -out <output-metadata-file>',
    help: `  Compute HDFS metadata from the specified block file, and save it to
  the specified output metadata file.

**NOTE: Use at your own risk!
 If the block file is corrupt and you overwrite it's meta file, 
 it will show up as good in HDFS, but you can't read the data.
 Only use as a last measure, and when you are 100% certain the block file is good.`,
    run: computeMeta,
  },
  recoverLease: {
    usage: 'recoverLease -path <path> [-retries <num-retries>]',
    help: `  Recover the lease on the specified path.  The path must reside on an
  HDFS filesystem.  The default number of retries is 1.`,
    run: recoverLease,
  },
  verifyEC: {
    usage: 'verifyEC -file <file>',
    help: '  Verify HDFS erasure coding on all block groups of the file.',
    run: verifyEc,
  },
};

/** Resolves with the exit code. */
export async function debugAdmin([name, ...words]: readonly string[], world: DfsadminWorld): Promise<number> {
  const { out, err } = world;
  const find = (word: string | undefined): DebugCommand | undefined =>
    Object.entries(COMMANDS).find(([known]) => known.toLowerCase() === word?.toLowerCase())?.[1];
  const asked = name?.toLowerCase() === 'help' ? find(words[0]) : undefined;
  const command = find(name);
  const shown = asked ?? (command !== undefined && words.length === 0 ? command : undefined);
  if (shown !== undefined) {
    out(`${shown.usage}\n${shown.help}\n`);
    return asked === undefined ? 1 : 0;
  }
  if (command === undefined) {
    out('Usage: hdfs debug <command> [arguments]\n\nThese commands are for advanced users only.\n');
    out('Incorrect usages may result in data loss. Use at your own risk.\n');
    for (const { usage } of Object.values(COMMANDS)) out(usage);
    out(`\n${GENERIC_USAGE.replace(/\n$/, '')}`);
    return 0;
  }
  try {
    return await command.run([...words], world);
  } catch (error) {
    const { code, path } = error as NodeJS.ErrnoException;
    if (code !== undefined && path !== undefined) err(javaFileFault(code, path));
    else if (error instanceof LineFault)
      err(`RuntimeException: java.lang.IllegalArgumentException: ${error.message}\n`);
    else throw error;
    return 1;
  }
}

/** As Java prints an exception, with the end of its line. */
function readFault(error: unknown): string {
  const { code, path, message } = error as NodeJS.ErrnoException;
  return code === undefined || path === undefined
    ? `java.io.IOException: ${message}`
    : `java.io.FileNotFoundException: ${javaFileFault(code, path)}`;
}

function checksumText({ type, bytesPerChecksum }: ChunkChecksum): string {
  const name = ['NULL', 'CRC32', 'CRC32C'][type];
  return `DataChecksum(type=${name}, chunkSize=${bytesPerChecksum})`;
}

function verifyMeta(words: string[], { out, err }: DfsadminWorld): number {
  const block = popValue('-block', words);
  const meta = popValue('-meta', words);
  if (meta === undefined) {
    err('You must specify a meta file with -meta');
    return 1;
  }
  let bytes: Buffer;
  let checksum: ChunkChecksum;
  try {
    bytes = readFileSync(onHost(meta));
    checksum = parseMetaHeader(bytes, meta);
  } catch (error) {
    err(`Failed to read HDFS metadata file header for ${meta}: ${readFault(error)}\n`);
    return 1;
  }
  out(`Checksum type: ${checksumText(checksum)}`);
  if (block === undefined) return 0;
  const data = readFileSync(onHost(block));
  const sums = bytes.subarray(META_HEADER_BYTES);
  const bad = sums.length < checksum.bytesFor(data.length) ? sums.length : checksum.firstBad(data, sums);
  if (bad >= 0) {
    out(`verifyChunkedSums error: org.apache.hadoop.fs.ChecksumException: Checksum error: ${block} at ${bad}`);
    return 1;
  }
  out(`Checksum verification succeeded on block file ${block}`);
  return 0;
}

function computeMeta(words: string[], { conf, out, err }: DfsadminWorld): number {
  const block = popValue('-block', words);
  if (block === undefined) {
    err('You must specify a block file with -block');
    return 2;
  }
  const blockFile = onHost(block);
  if (!existsSync(blockFile) || !statSync(blockFile).isFile()) {
    err(`Block file <${block}> does not exist or is not a file`);
    return 3;
  }
  const meta = popValue('-out', words);
  if (meta === undefined) {
    err('You must specify a output file with -out');
    return 4;
  }
  const metaFile = onHost(meta, 'write');
  if (existsSync(metaFile)) {
    err('output file already exists!');
    return 5;
  }
  const types = { NULL: ChecksumTypeProto.CHECKSUM_NULL, CRC32: ChecksumTypeProto.CHECKSUM_CRC32 };
  const type = types[conf.getText('dfs.checksum.type') as 'NULL'] ?? ChecksumTypeProto.CHECKSUM_CRC32C;
  const checksum = new ChunkChecksum(type, conf.getInt('dfs.bytes-per-checksum'));
  writeFileSync(metaFile, Buffer.concat([metaHeader(checksum), checksum.compute(readFileSync(blockFile))]));
  out(`Checksum calculation succeeded on block file ${block} saved metadata to meta file ${meta}`);
  return 0;
}

async function verifyEc(words: string[], world: DfsadminWorld): Promise<number> {
  const file = popValue('-file', words) ?? '';
  const admin = new Admin(world);
  try {
    const { fs } = await admin.ask(await admin.fileSystemOf(file), 'getFileInfo', { src: admin.pathOf(file) }, ALL);
    const isFile = fs?.fileType === HdfsFileStatusProto_FileType.IS_FILE;
    const why =
      fs === undefined
        ? 'does not exist.'
        : !isFile
          ? 'is not a regular file.'
          : fs.ecPolicy === undefined
            ? 'is not erasure coded.'
            : 'is erasure coded, which halab does not support.';
    world.err(`File ${file} ${why}`);
    return 1;
  } finally {
    admin.close();
  }
}

async function recoverLease(words: string[], world: DfsadminWorld): Promise<number> {
  const { host, out, err } = world;
  const path = popValue('-path', words);
  const retries = Number(popValue('-retries', words) ?? 1);
  if (path === undefined) {
    err('You must supply a -path argument to recoverLease.');
    return 1;
  }
  if (!Number.isInteger(retries)) {
    err('Failed to parse the argument to -retries: java.lang.NumberFormatException');
    return 1;
  }
  const admin = new Admin(world);
  try {
    const fs = await admin.fileSystemOf(path);
    const clientName = `DFSClient_NONMAPREDUCE_${host.random.below(2 ** 31)}_1`;
    for (let tried = 1; ; tried++) {
      try {
        const { result } = await admin.ask(fs, 'recoverLease', { src: admin.pathOf(path), clientName }, ALL);
        if (result) {
          out(`recoverLease SUCCEEDED on ${path}`);
          return 0;
        }
        err('recoverLease returned false.');
      } catch (error) {
        if (!(error instanceof CallFault)) throw error;
        err(`recoverLease got exception: ${error.message}`);
        if (error.className === 'java.io.FileNotFoundException') {
          err(`Giving up on recoverLease for ${path} after 1 try`);
          return 1;
        }
      }
      if (tried >= retries) break;
      err(`Retrying in ${RETRY_MS} ms...`);
      await sleep(host.clock, RETRY_MS);
      err(`Retry #${tried}`);
    }
    err(`Giving up on recoverLease for ${path} after ${retries}${retries === 1 ? ' try.' : ' tries.'}`);
    return 1;
  } catch (error) {
    if (!(error instanceof CommandFault)) throw error;
    err(`Invalid filesystem for path ${path}: ${error.message}`);
    return 1;
  } finally {
    admin.close();
  }
}
