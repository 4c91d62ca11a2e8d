/**
 * Landlock, with which an unprivileged Linux process restricts itself and all that it starts. Its rules only allow, and
 * one for a directory covers the whole tree. It does not restrict reading, or changes to a file's mode and times.
 */
import { closeSync, constants, fstatSync, openSync } from 'node:fs';
import { getSystemErrorMessage } from 'node:util';
import { orElse } from '../../base/or-else.js';
import { errnoReader, libc } from './libc.js';

/** The first version of the interface with each feature. */
export const LANDLOCK_ABI = { renames: 2, truncation: 3, tcp: 4, udp: 10 } as const;

export type PortRange = readonly [first: number, last: number];

export interface Allowed {
  /** Files and directory trees that may be changed. A link or a missing path allows nothing. */
  readonly paths: readonly string[];
  /** The ports that TCP may connect to, and UDP may send to. Undefined allows all. */
  readonly ports: readonly PortRange[] | undefined;
}

/** They have these numbers on every architecture that Node supports. */
const [CREATE_RULESET, ADD_RULE, RESTRICT_SELF] = [444, 445, 446];
const [RULE_PATH, RULE_PORT] = [1, 2];
const PR_SET_NO_NEW_PRIVS = 38;
const O_PATH = 0o10000000;

const WRITE_FILE = 1 << 1;
/** REMOVE_DIR, REMOVE_FILE, the seven kinds of MAKE, and REFER. */
const CHANGE_ENTRIES = 0b11_1111_1111 << 4;
const TRUNCATE = 1 << 14;
const CONNECT_TCP = 1 << 1;
const CONNECT_SEND_UDP = 1 << 3;

/** Returns 0 where the kernel lacks Landlock, or has it turned off. */
export function landlockAbi(): number {
  if (process.platform !== 'linux') return 0;
  const { syscall } = libc({ syscall: { arguments: ['i32', 'pointer', 'u64', 'u32'], return: 'i32' } });
  return Math.max(syscall(CREATE_RULESET, 0n, 0n, 1), 0);
}

/**
 * Restricts the calling thread for good, as far as `abi` can. It must have `renames`. The files that are the standard
 * output and error stay writable, as /dev/stdout and /dev/stderr.
 */
export function restrictSelf(abi: number, { paths, ports }: Allowed): void {
  const errno = errnoReader();
  const checked = (result: number): number => {
    if (result < 0) throw new Error(`Landlock: ${getSystemErrorMessage(-errno())}`);
    return result;
  };
  const { syscall: create } = libc({ syscall: { arguments: ['i32', 'pointer', 'u64', 'u32'], return: 'i32' } });
  const { syscall: addRule } = libc({ syscall: { arguments: ['i32', 'i32', 'i32', 'pointer', 'u32'], return: 'i32' } });
  const { syscall: restrict, prctl } = libc({
    syscall: { arguments: ['i32', 'i32', 'u32'], return: 'i32' },
    prctl: { arguments: ['i32', 'u64', 'u64', 'u64', 'u64'], return: 'i32' },
  });
  const ofFile = BigInt(WRITE_FILE | (abi >= LANDLOCK_ABI.truncation ? TRUNCATE : 0));
  const ofTree = ofFile | BigInt(CHANGE_ENTRIES);
  const ofPort = BigInt(CONNECT_TCP | (abi >= LANDLOCK_ABI.udp ? CONNECT_SEND_UDP : 0));
  const ranges = abi >= LANDLOCK_ABI.tcp ? ports : undefined;
  const ruleset = checked(create(CREATE_RULESET, BigUint64Array.of(ofTree, ranges ? ofPort : 0n), 16n, 0));

  // The kernel refuses a rule for a pipe or a socket, which need none.
  const allow = (fd: number): void => {
    const stats = fstatSync(fd);
    const rule = Buffer.alloc(12);
    new BigUint64Array(rule.buffer, 0, 1)[0] = stats.isDirectory() ? ofTree : ofFile;
    new Int32Array(rule.buffer, 8, 1)[0] = fd;
    if (!stats.isSymbolicLink()) addRule(ADD_RULE, ruleset, RULE_PATH, rule, 0);
  };
  for (const fd of [1, 2]) allow(fd);
  for (const path of paths) {
    const fd = orElse(() => openSync(path, O_PATH | constants.O_NOFOLLOW), undefined);
    if (fd === undefined) continue;
    allow(fd);
    closeSync(fd);
  }
  const rule = BigUint64Array.of(ofPort, 0n);
  for (const [first, last] of ranges ?? [])
    for (rule[1] = BigInt(first); rule[1] <= last; rule[1]++) checked(addRule(ADD_RULE, ruleset, RULE_PORT, rule, 0));

  checked(prctl(PR_SET_NO_NEW_PRIVS, 1n, 0n, 0n, 0n));
  checked(restrict(RESTRICT_SELF, ruleset, 0));
  closeSync(ruleset);
}
