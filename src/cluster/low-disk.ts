/** A NameNode on a nearly full disk is unhealthy and never becomes active, which otherwise looks like a timeout. */
import { statfsSync } from 'node:fs';
import { hasCode, LabError } from '../base/errors.js';
import { orElse } from '../base/or-else.js';
import type { Configuration } from '../config/hadoop/contract.js';

const RESERVED = 'dfs.namenode.resource.du.reserved';

const megabytes = (bytes: number): string => `${Math.floor(bytes / 2 ** 20)} MB`;

/** Undefined if the lab's disk has the space that a NameNode requires, or if that is unknown. */
export function lowDiskText(dir: string, conf: Configuration): string | undefined {
  return orElse(() => {
    const { bavail, bsize } = statfsSync(dir);
    const [free, needed] = [bavail * bsize, conf.getSize(RESERVED)];
    if (free >= needed) return undefined;
    return `the disk of ${dir} has ${megabytes(free)} free, and a NameNode needs ${megabytes(needed)} (${RESERVED})`;
  }, undefined);
}

/** Adds the lack of space to the error of a start that timed out or lost a role. */
export function withLowDisk(error: unknown, dir: string, conf: Configuration): unknown {
  if (!hasCode(error, 'NOT_READY', 'ROLE_DIED')) return error;
  const low = lowDiskText(dir, conf);
  if (low === undefined) return error;
  const { code, message, remedy = [], data } = error;
  const advice = `Free some space, put the lab on another disk with --dir, or lower that key with --set.`;
  return new LabError(code, `${message}; ${low}`, { remedy: [advice, remedy].flat().join('\n  '), data, cause: error });
}
