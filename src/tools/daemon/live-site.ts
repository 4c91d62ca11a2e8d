/** The machine that a NameNode runs on, for what its configuration names there (namenode/site.ts). */
import { spawnSync } from 'node:child_process';
import { createReadStream, existsSync } from 'node:fs';
import { readdir, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { CALL_LOG_NAME } from '../../base/call-log.js';
import { messageOf } from '../../base/errors.js';
import { STUB_SCRIPTS, type ScriptPolicy } from '../../base/user-script.js';
import { readInputFile } from '../../config/input-file.js';
import { fileSink, type Sink } from '../../host/live/sink.js';
import type { LiveHost } from '../../host/live/index.js';
import { DEFAULT_RACK } from '../../namenode/blocks/racks.js';
import type { Site } from '../../namenode/site.js';

/** Hadoop waits for ever, and nobody is served meanwhile. */
const SCRIPT_LIMIT_MS = 10_000;

/** `mark`: in the names of logs that several roles would write in one directory. */
export function liveSite(
  host: LiveHost,
  logDirectory: () => Promise<string>,
  mark = '',
  mayRun: ScriptPolicy = STUB_SCRIPTS,
): Site {
  return {
    readFile: (path) => (existsSync(path) ? readInputFile(path).toString('utf8') : undefined),
    runScript(script, argument) {
      if (!mayRun({ kind: 'topology', command: script })) return DEFAULT_RACK;
      const { status, error, stdout, stderr } = spawnSync(script, [argument], {
        encoding: 'utf8',
        timeout: SCRIPT_LIMIT_MS,
      });
      if (status === 0) return stdout;
      host.log.warn(`${script} ${argument}: ${error?.message ?? (stderr.trim() || `exit code ${status}`)}`);
      return undefined;
    },
    writeLogFile: async (name, text) => writeFile(join(await logDirectory(), name), text),
    appendLog(name) {
      // A client test needs all of its calls, and its lab ends with it.
      const options = { isUnbounded: name.startsWith(CALL_LOG_NAME) };
      const file = logDirectory().then((directory) =>
        fileSink(join(directory, name.replace(/(?=\.log$)/, mark)), options),
      );
      let sink: Sink | undefined;
      file.then(
        (opened) => (sink = opened),
        (error: unknown) => host.log.warn(`cannot write ${name}: ${messageOf(error)}`),
      );
      return (line) =>
        sink === undefined
          ? void file.then(
              (opened) => opened.write(line),
              () => {},
            )
          : sink.write(line);
    },
    openCallLog() {
      const write = this.appendLog?.(`${CALL_LOG_NAME}.log`);
      // The machine's clock, because a fault may have shifted the host's.
      return () => write?.(String(Date.now()));
    },
    async logFiles() {
      const directory = await logDirectory();
      const names = (await readdir(directory, { withFileTypes: true })).filter((entry) => entry.isFile());
      const files = names.map(async ({ name }) => {
        const path = join(directory, name);
        const { size, mtimeMs } = await stat(path);
        const read = () => (size === 0 ? nothing() : createReadStream(path, { end: size - 1 }));
        return { name, length: size, changedMs: mtimeMs, read };
      });
      return (await Promise.all(files)).sort((a, b) => (a.name < b.name ? -1 : 1));
    },
  };
}

async function* nothing(): AsyncGenerator<Buffer> {}
