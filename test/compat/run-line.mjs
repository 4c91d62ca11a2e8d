import { execFile } from 'node:child_process';
import { delimiter, join } from 'node:path';

/** Runs a line in bash with the release at `root` on the PATH. All its state stays below `cwd`. */
export function runLine(root, cwd, line) {
  const inherited = Object.entries(process.env).filter(([name]) => !/^(HALAB|HADOOP)_/.test(name));
  const env = {
    ...Object.fromEntries(inherited),
    PATH: [join(root, 'lab/bin'), process.env.PATH].join(delimiter),
    XDG_STATE_HOME: join(cwd, 'state'),
  };
  return new Promise((resolve) => {
    const args = ['--norc', '-o', 'pipefail', '-c', line];
    const child = execFile('bash', args, { cwd, env, maxBuffer: 2 ** 26 }, (error, out, err) =>
      resolve({ code: error?.code ?? (error === null ? 0 : 128), out, err }),
    );
    child.stdin.end();
  });
}
