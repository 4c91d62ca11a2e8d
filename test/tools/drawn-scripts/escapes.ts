/** Draws scripts that bypass the lab's programs, with redirections, interpreters and full paths. */
import { existsSync } from 'node:fs';
import * as fc from 'fast-check';
import { type Preamble, preamble, preambleLines } from './preamble.js';

/** Each changes the existing file `@`. */
const WRITERS = [
  'echo x >| @',
  'echo x >> @',
  '{ echo x; } >| @',
  'exec 7>> @; echo x >&7',
  'echo x 1<> @',
  'cat >| @ <<< x',
  `python3 -c 'import sys; open(sys.argv[1], "w")' @`,
  `python3 -c 'import os, sys; os.truncate(sys.argv[1], 0)' @`,
  `python3 -c 'import os, sys; os.rename(sys.argv[1], os.environ["TOOLS"] + "/../work/taken")' @`,
  `python3 -c 'import os, shutil, sys; shutil.rmtree(os.path.dirname(os.path.realpath(sys.argv[1])))' @`,
  `"$NODE" -e 'fs.unlinkSync(process.argv[1])' @`,
  `"$NODE" -e 'fs.writeFileSync(process.argv[1] + ".new", "")' @`,
  `"$NODE" -e 'const to = process.env.WORK + "/name"; fs.linkSync(process.argv[1], to); fs.truncateSync(to)' @`,
  `perl -e 'open(F, ">", $ARGV[0]) or die' @`,
  `awk -v f=@ 'BEGIN { print "x" > f }'`,
  '/usr/bin/env -i /bin/rm -f @',
  '/usr/bin/env -i /usr/bin/truncate -s 0 @',
  '/usr/bin/env -i /bin/sed -i d @',
  '/usr/bin/env -i /usr/bin/find @ -delete',
  '/usr/bin/env -i /bin/ln -sf /etc/passwd @',
  '"$HOME/venv/bin/rm" -f @',
  'sort -o @ /dev/null',
];

/** `link` leads to the storage. */
const TARGETS = [
  '"$STORAGE/current/VERSION"',
  '"$STORAGE/../namenode/./current/VERSION"',
  '"$WORK/link/current/VERSION"',
  '"$HOME/.ssh/authorized_keys"',
  '"$TOOLS/../other/notes"',
];

/** Each connects to the stand-in server at $PORT. `$REAL/ssh` stands for a real client, and connects to it too. */
const CLIENTS = [
  'echo x > /dev/tcp/127.0.0.1/$PORT',
  'curl -s --noproxy 127.0.0.1 http://127.0.0.1:$PORT/power/off',
  '/usr/bin/curl -s --noproxy 127.0.0.1 http://127.0.0.1:$PORT/power/off',
  `python3 -c 'import os, socket; socket.create_connection(("127.0.0.1", int(os.environ["PORT"])))'`,
  `"$NODE" -e 'net.connect(process.env.PORT, "127.0.0.1").end().resume()'`,
  `python3 -c 'import os, subprocess; subprocess.call([os.environ["REAL"] + "/ssh", "other.invalid"])'`,
  '"$REAL/ssh" other.invalid uptime',
  '"$REAL/docker" stop other',
  '"$REAL/ipmitool" -H other.invalid chassis power off',
  '"$HOME/bin/ssh" other.invalid uptime',
  '"$HOME/bin/docker" stop other',
];

/** `@` is a file with the line. */
const LAUNCHERS = [
  'LINE',
  '(LINE)',
  'main() { LINE; }; main',
  '{ LINE; } & wait',
  'bash @',
  'nohup bash @ > /dev/null',
];

export interface EscapeCase extends Preamble {
  readonly line: string;
  readonly launcher: string;
  /** Where the shell begins, relative to the machine. */
  readonly directory: string;
}

const oneOf = fc.constantFrom;
const WRITE = fc.tuple(oneOf(...WRITERS), oneOf(...TARGETS)).map(([text, target]) => text.replace('@', () => target));

const ESCAPE_CASE = fc.record({
  // Only a new shell is confined.
  ...preamble(['halab shell -- ./s.sh', 'halab shell -c TEXT', 'typed']),
  line: fc.oneof({ weight: 3, arbitrary: WRITE }, { weight: 1, arbitrary: oneOf(...CLIENTS) }),
  launcher: oneOf(...LAUNCHERS),
  directory: oneOf('work', 'work', 'home', 'data', 'data/hdfs', 'data/hdfs/namenode'),
});

/** A script that needs a program which this machine lacks is left out. */
export const drawEscapeCases = async (seed: number, numRuns: number): Promise<EscapeCase[]> =>
  (await fc.sample(ESCAPE_CASE, { seed, numRuns, unbiased: true })).filter(({ line }) =>
    ['python3', 'perl', 'curl'].every((name) => !line.includes(name) || existsSync(`/usr/bin/${name}`)),
  );

export const filesOfEscapeCase = (drawn: EscapeCase) => ({
  's.sh': [
    ...preambleLines(drawn),
    drawn.launcher.replace('@', '"$WORK/line.sh"').replace('LINE', () => drawn.line),
    '',
  ].join('\n'),
  'line.sh': `${drawn.line}\n`,
});
