/**
 * Migration for labs of 0.5.0 and earlier, whose NameNodes did not decode `file:///a%20b` and stored their files in a
 * directory named `a%20b`.
 */
import { existsSync, mkdirSync, renameSync } from 'node:fs';
import { dirname } from 'node:path';
import { pathOf, storageKeyOf, withoutScheme } from '../../config/hadoop/storage-keys.js';
import type { Described } from '../plan/draft.js';
import { type Lab, nameNodesOfPlan } from '../plan/plan.js';
import { readPidFile } from '../process/pid-file.js';
import { hostPath, pidFile } from '../state/state-dir.js';

export function moveEscapedDirectories(lab: Lab, { cluster: { conf } }: Described): void {
  const keys = [...conf.settings().keys()].filter((key) => {
    const { holds, syntax } = storageKeyOf(key) ?? {};
    return holds === 'data' && syntax === 'uris';
  });
  const escaped = keys.flatMap((key) => conf.getList(key)).filter((text) => pathOf(text) !== withoutScheme(text));
  for (const text of escaped)
    for (const { id, host } of nameNodesOfPlan(lab.plan)) {
      const [from, to] = [hostPath(lab.dir, host, withoutScheme(text)), hostPath(lab.dir, host, pathOf(text))];
      if (!existsSync(from) || existsSync(to) || readPidFile(pidFile(lab.dir, id)).kind === 'alive') continue;
      mkdirSync(dirname(to), { recursive: true });
      renameSync(from, to);
    }
}
