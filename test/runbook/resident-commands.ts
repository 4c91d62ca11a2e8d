/** Lets the test's process answer a script's commands, which would otherwise each start Node or a JVM. */
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { getconf } from '../../src/tools/hadoop/getconf.js';
import { enterLab } from '../../src/tools/shared/enter-lab.js';
import { genericOptions } from '../../src/tools/shared/generic-options.js';
import { daemonConfiguration, roleContext } from '../../src/tools/shared/role-context.js';

/**
 * For one test. Resolves with lines of bash that pass "$@" to `answer`, print its result, and exit. A request is the
 * number of its fields and then those, each ending with a NUL.
 */
export async function answeredBy(answer) {
  const server = createServer((socket) => {
    let request = '';
    // An interrupted script does not wait for its answer.
    socket.on('error', () => {});
    socket.setEncoding('utf8').on('data', async (text) => {
      request += text;
      const [count, ...fields] = request.split('\0').slice(0, -1);
      if (fields.length !== Number(count)) return;
      const failure = (error) => ({ code: 125, stdout: '', stderr: error.stack });
      const { code, stdout, stderr } = await answer(...fields).catch(failure);
      socket.end(`${code}\0${stdout}\0${stderr}\0`);
    });
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `
    exec <> /dev/tcp/127.0.0.1/${server.address().port} && printf '%s\\0' $# "$@" >&0 || exit 125
    for field in code out err; do IFS= read -r -d '' $field || exit 125; done
    printf %s "$out"
    printf %s "$err" >&2
    exit "$code"
  `;
}

/** The fields are the caller's environment, `getconf`, and its arguments. */
async function runGetconf(...fields) {
  const at = fields.indexOf('getconf');
  const env = Object.fromEntries(fields.slice(0, at).map((each) => each.split(/=(.*)/s)));
  const { commandLine, argv } = genericOptions(fields.slice(at + 1));
  await enterLab(env, { isClient: true });
  const conf = await daemonConfiguration(roleContext({ env, command: 'getconf', commandLine }));
  const [out, err] = [[], []];
  const code = getconf(conf, argv, { out: (line) => out.push(`${line}\n`), err: (line) => err.push(`${line}\n`) });
  return { code, stdout: out.join(''), stderr: err.join('') };
}

/** A line of bash with which a substitute of `hdfs` runs the lab's. */
export const RUN_LAB_HDFS = `PATH=\${PATH#*"\${0%/*}":} exec hdfs "$@"`;

/** Like RUN_LAB_HDFS, but getconf is resident. */
export const labHdfs = async () => `
  [[ $1 == getconf ]] || ${RUN_LAB_HDFS}
  for name in $(compgen -e); do variables+=("$name=\${!name}"); done
  set -- "\${variables[@]}" "$@"
  ${await answeredBy(runGetconf)}
`;

/** The options of `up` with which a lab's shell may connect to the test's port. */
export const RESIDENT_OPTIONS = ['--scripts', 'run'] as const;

/** Half of a script's calls of `hdfs` are getconf. */
export async function addResidentGetconf(directory) {
  writeFileSync(join(directory, 'hdfs'), `#!/bin/bash -p\n${await labHdfs()}`, { mode: 0o755 });
}

/** The `programs` of a rehearsal. */
export async function residentGetconf() {
  const directory = mkdtempSync(join(tmpdir(), 'tools-'));
  await addResidentGetconf(directory);
  return directory;
}
