/** Usage: lab-confine CONFINEMENT FILE ARGV... Confines this process, and then becomes the program. */
import { writeSync } from 'node:fs';
import { constants } from 'node:os';
import { type Confinement, confineSelf } from '../../cluster/confinement/confine-self.js';
import { libc } from '../../host/live/libc.js';

const CANNOT_RUN = 126;
const F_SETFD = 2;
/** A lesson's shell reports on this descriptor. */
const CHANNEL = 3;

const [confinement = '', file = '', ...argv] = process.argv.slice(2);
try {
  confineSelf(JSON.parse(confinement) as Confinement);
  const { signal, fcntl } = libc({
    signal: { arguments: ['i32', 'pointer'], return: 'pointer' },
    fcntl: { arguments: ['i32', 'i32', 'i32'], return: 'i32' },
  });
  // Node ignores these signals, and closes further descriptors at an exec. The program must inherit neither.
  for (const number of [constants.signals.SIGPIPE, constants.signals.SIGXFSZ]) signal(number, 0n);
  if (process.env.HALAB_LESSON_CHANNEL) fcntl(CHANNEL, F_SETFD, 0);
  process.execve?.(file, argv);
} catch (error) {
  writeSync(2, `halab: ${String(error)}\n`);
}
process.exit(CANNOT_RUN);
