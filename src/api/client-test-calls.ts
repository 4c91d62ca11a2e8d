/** Reads the call logs (base/call-log.ts) of a lab's NameNodes. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CALL_AUDIT_SUFFIX, CALL_LOG_NAME, isLabCall } from '../base/call-log.js';
import { stateDir } from '../cluster/state/state-dir.js';

/**
 * Returns a function that reads when the NameNodes received the command's calls, on the clock of `performance.now`.
 * A call has the same time in every reading.
 */
export function callTimesReader(labDir: string): () => readonly number[] {
  const { logsDir } = stateDir(labDir);
  const originMs = Date.now() - performance.now();
  return () =>
    readdirSync(logsDir)
      .filter((name) => name.startsWith(CALL_LOG_NAME))
      .flatMap((name) => {
        const lines = readFileSync(join(logsDir, name), 'utf8').split('\n').slice(0, -1);
        return name.endsWith(CALL_AUDIT_SUFFIX) ? lines.flatMap(auditedCallTime) : lines.map(Number);
      })
      .map((atMs) => atMs - originMs);
}

/** Only a call on a path counts, because the others include those of the daemons and of `status`. */
function auditedCallTime(line: string): readonly number[] {
  const [time = '', ...fields] = line.split('\t');
  const fieldOf = (key: string): string | undefined =>
    fields.find((field) => field.startsWith(`${key}=`))?.slice(key.length + 1);
  return fieldOf('src')?.startsWith('/') && !isLabCall(fieldOf('callerContext')) ? [Date.parse(time)] : [];
}
