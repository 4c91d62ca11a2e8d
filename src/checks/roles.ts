/**
 * Any role: `NoCrash`: a process ends because it was killed, or says why it must; it never throws. Nor does it where
 * somebody catches everything, as a server does for each call, and only its log tells.
 */
import type { Check, Report } from './check.js';

/** What a role may end with whose disk takes nothing more. */
const DISK_GIVES_UP = /no space left on the disk|read-only file system|input\/output error|Too many failed volumes/;

/**
 * Whether a disk error is a legitimate reason for this exit. No role can start on a broken disk. Once running, a
 * JournalNode survives every write error, a ZooKeeper server all but a failed snapshot, and a NameNode all but the loss
 * of its edit log.
 */
export function mayExitOnDiskError(role: string, reason: string): boolean {
  if (!DISK_GIVES_UP.test(reason)) return false;
  if (reason.startsWith('could not start')) return true;
  if (role.startsWith('jn')) return false;
  if (role.startsWith('zk')) return reason.includes('/snapshot.');
  return !role.startsWith('nn') || reason.includes('edits');
}

/** What JavaScript says of a mistake in a program, and the edit log of a change that was made and cannot be written. */
const MISTAKE =
  /(Type|Range|Reference)Error: |Cannot (read|set) propert|is not (a function|iterable)|mix BigInt|an edit-log op/;

/** `mayExit`: reasons with which a role may give up. */
export function rolesLive(mayExit: (role: string, reason: string) => boolean, report: Report): Check {
  return {
    onLog(role, text, nowMs) {
      if (MISTAKE.test(text)) report('NoCrash', nowMs, `${role} continued after an internal error: ${text}`);
    },
    onEnd(role, end, nowMs) {
      if (end.how === 'crash') report('NoCrash', nowMs, `${role} ${end.reason}`);
      if (end.how === 'exit' && end.code !== 0 && !mayExit(role, end.reason))
        report('NoCrash', nowMs, `${role} exited with code ${end.code}: ${end.reason}`);
    },
  };
}
