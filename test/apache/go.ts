/** Go programs for the tests (go/): built below `.cache/go`. */
import { execFile } from 'node:child_process';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** The program's path; undefined where there is no Go. */
export async function goProgram(name: 'hdfs' | 'kerberos' | 'zookeeper'): Promise<string | undefined> {
  const hasGo = await run('go', ['version']).then(
    () => true,
    () => false,
  );
  if (!hasGo) return undefined;
  const program = resolve('.cache/go', name);
  const cwd = fileURLToPath(new URL('go', import.meta.url));
  await run('go', ['build', '-buildvcs=false', '-o', program, `./${name}`], { cwd });
  return program;
}
