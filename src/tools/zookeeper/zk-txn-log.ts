/**
 * `zkTxnLogToolkit.sh FILE`: what a server's transaction log holds; `-r` copies it with right checksums, `-c -z ZXID`
 * up to a transaction. Output and exit codes are those of org.apache.zookeeper.server.persistence.TxnLogToolkit of
 * 3.8.4, except that a copy that was not made is a failure.
 */
import { accessSync, constants, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { LabError } from '../../base/errors.js';
import { decodeTxn } from '../../wire/zookeeper/txn/txn.js';
import { OptionFault, posixOptions, type PosixLine, type PosixOption } from '../shared/posix-options.js';
import { Exit, notice, print, report, writeOut } from '../shared/terminal.js';
import { typedLines } from '../shared/typed-lines.js';
import { headerOf, mended, recordsOf, type LogRecord } from './zk-files/log-records.js';
import { onHost } from '../shared/on-host.js';
import { txnMoments, txnText } from './zk-files/txn-text.js';

const OPTIONS: readonly PosixOption[] = [
  { short: 'c', long: 'chop' },
  { short: 'd', long: 'dump' },
  { short: 'h', long: 'help' },
  { short: 'r', long: 'recover' },
  { short: 'v', long: 'verbose' },
  { short: 'y', long: 'yes' },
  { short: 'z', long: 'zxid', takes: 'one' },
];
const USAGE = `usage: TxnLogToolkit [-dhrvc] <txn_log_file_name> (-z <zxid>)
 -c,--chop         Chop mode. Chop txn file to a zxid.
 -d,--dump         Dump mode. Dump all entries of the log file with printing the content of a nodepath (default)
 -h,--help         Print help message
 -r,--recover      Recovery mode. Re-calculate CRC for broken entries.
 -v,--verbose      Be verbose in recovery mode: print all entries, not just fixed ones.
 -y,--yes          Non-interactive mode: repair all CRC errors without asking
 -z,--zxid <arg>   Used with chop. Zxid to which to chop.`;

export async function main(argv: readonly string[]): Promise<void> {
  try {
    process.exitCode = await toolkit(argv);
  } catch (error) {
    process.exitCode = report(error, 'zkTxnLogToolkit.sh');
  }
}

async function toolkit(argv: readonly string[]): Promise<number> {
  const fail = (code: number, text: string): number => {
    notice(text);
    return code;
  };
  let line: PosixLine;
  try {
    line = posixOptions(OPTIONS, argv);
  } catch (error) {
    if (!(error instanceof OptionFault)) throw error;
    print(USAGE);
    return fail(Exit.FAILED, `${error.message}\n`);
  }
  const { values, args } = line;
  const [name] = args;
  if (values.has('h') || name === undefined) {
    print(USAGE);
    return values.has('h') ? Exit.OK : Exit.FAILED;
  }
  const path = onHost(name);
  if (!isReadable(path)) return fail(Exit.FAILED, `File doesn't exist or not readable: ${name}`);
  const zxid = values.has('c') ? values.get('z') : undefined;
  if (zxid !== undefined && !/^(0x[\da-f]+|\d+)$/i.test(zxid)) return fail(Exit.FAILED, `${zxid} is not a zxid`);
  const copy = values.has('r') ? onHost(`${path}.fixed`, 'write') : '';
  if (zxid === undefined && values.has('r') && existsSync(copy))
    return fail(Exit.FAILED, `Recovery file ${copy} already exists or not writable`);
  const file = readFileSync(path);
  const header = headerOf(file);
  if (header === undefined) return fail(Exit.USAGE, `Invalid magic number for ${basename(name)}`);
  const [dbid, version] = [header.readBigInt64BE(8), header.readInt32BE(4)];
  print(`ZooKeeper Transactional Log File with dbid ${dbid} txnlog format version ${version}`);
  if (zxid !== undefined) return chop(path, header, file, BigInt(zxid));
  return values.has('r') ? recover(copy, header, file, line) : dump(file);
}

function isReadable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK);
    return true;
  } catch {
    return false;
  }
}

function partial(): number {
  notice('Last transaction was partial.');
  return Exit.FAILED;
}

function dump(file: Buffer): number {
  const tell = teller();
  let count = 0;
  for (const record of recordsOf(file)) {
    if (!record.fits) tell(record, 'CRC ERROR - ');
    tell(record);
    if (record.partial) return partial();
    count++;
  }
  print(`EOF reached after ${count} txns.`);
  return Exit.OK;
}

/** What a wrong checksum stands for may be no transaction at all. */
function teller(): (record: LogRecord, before?: string) => void {
  const moments = txnMoments();
  return ({ txn }, before = '') => {
    let text: string;
    try {
      text = txnText(decodeTxn(txn), moments);
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      text = `not readable: ${error.message}`;
    }
    // Some end their line themselves.
    writeOut(before + text.replace(/\n?$/, '\n'));
  };
}

async function recover(copy: string, header: Buffer, file: Buffer, { values }: PosixLine): Promise<number> {
  const tell = teller();
  const pieces = [header];
  let fixed = 0;
  for (const record of recordsOf(file)) {
    let isFixed = false;
    if (!record.fits) {
      tell(record, values.has('y') ? 'CRC FIXED - ' : 'CRC ERROR - ');
      const answer = values.has('y') ? 'Y' : await asked();
      if (answer === 'A') {
        notice('Recovery aborted.');
        return Exit.OK;
      }
      isFixed = answer === 'Y';
    }
    if (values.has('v')) tell(record);
    if (record.partial) return partial();
    pieces.push(isFixed ? mended(record) : record.whole);
    if (isFixed) fixed++;
  }
  writeFileSync(copy, Buffer.concat(pieces), { flag: 'wx' });
  print(`EOF reached after ${pieces.length - 1} txns.`);
  print(`Recovery file ${copy} has been written with ${fixed} fixed CRC error(s)`);
  return Exit.OK;
}

/** At the end of input nothing is mended. */
async function asked(): Promise<string> {
  for (;;) {
    process.stdout.write('Would you like to fix it (Yes/No/Abort) ? ');
    const typed = await typedLines().next();
    if (typed === undefined) return 'A';
    const answer = typed.trim().charAt(0).toUpperCase();
    if (/^[YNA]$/.test(answer)) return answer;
  }
}

function chop(path: string, header: Buffer, file: Buffer, zxid: bigint): number {
  const refuse = (text: string): number => {
    print(text);
    notice(`Failed to chop ${basename(path)}`);
    return Exit.FAILED;
  };
  const pieces = [header];
  let last: bigint | undefined;
  for (const record of recordsOf(file)) {
    if (!record.fits) return refuse(`CRC doesn't match behind ${pieces.length - 1} txns.`);
    if (record.partial) return refuse('Last transaction was partial.');
    const next = decodeTxn(record.txn).header.zxid;
    if (next > zxid) {
      if (last !== zxid) return refuse(`This log does not contain zxid ${zxid.toString(16)}`);
      print(`Chopping at ${zxid.toString(16)} new log has ${pieces.length - 1} records`);
      writeFileSync(onHost(`${path}.chopped${zxid}`, 'write'), Buffer.concat(pieces));
      return Exit.OK;
    }
    last = next;
    pieces.push(record.whole);
  }
  // Nothing would be left out.
  return refuse(`EOF reached after ${pieces.length - 1} txns.`);
}
