/** The format of `workers` and of the other lists of hosts that Hadoop's scripts read. */
import type { Files } from '../files.js';
import { DISK } from '../input-file.js';
import { lenientTextIn } from '../text-file.js';

/** Each word is a host, and `#` begins a comment. */
export function hostsIn(file: string, files: Files = DISK): readonly string[] {
  return lenientTextIn(files.read(file))
    .split('\n')
    .flatMap((line) => hostList(line.replace(/#.*/s, '')));
}

export const hostList = (text: string): string[] => text.split(/[\s,]+/).filter((name) => name !== '');
