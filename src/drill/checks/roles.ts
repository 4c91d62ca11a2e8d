/**
 * Any role: `NoCrash`: a process ends because it was killed, or says why it must; it never throws. Nor does it where
 * somebody catches everything, as a server does for each call, and only its log tells.
 */
import type { Check, Report } from './check.js';

/** What a role may end with whose disk takes nothing more. */
export const DISK_GIVES_UP =
  /no space left on the disk|read-only file system|input\/output error|Too many failed volumes/;

/** What JavaScript says of a mistake in a program, and the edit log of a change that was made and cannot be written. */
const MISTAKE =
  /(Type|Range|Reference)Error: |Cannot (read|set) propert|is not (a function|iterable)|mix BigInt|an edit-log op/;

/** `mayExit`: reasons with which a role may give up. */
export function rolesLive(mayExit: (role: string, reason: string) => boolean, report: Report): Check {
  return {
    onLog(role, text, nowMs) {
      if (MISTAKE.test(text)) report('NoCrash', nowMs, `${role} went on after: ${text}`);
    },
    onEnd(role, end, nowMs) {
      if (end.how === 'crash') report('NoCrash', nowMs, `${role} ${end.reason}`);
      if (end.how === 'exit' && end.code !== 0 && !mayExit(role, end.reason))
        report('NoCrash', nowMs, `${role} exits with ${end.code}: ${end.reason}`);
    },
  };
}
