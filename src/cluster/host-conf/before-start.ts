/** Brings a host's configuration directories up to date, and checks its own files, before one of its roles starts. */
import { existsSync } from 'node:fs';
import type { Described } from '../plan/draft.js';
import type { Lab, PlannedRole } from '../plan/plan.js';
import { confPlace, refreshConfiguration } from '../process/environment.js';
import { labScripts, readScriptChoice } from '../state/script-choice.js';
import { CONF_KINDS, confRecordFile } from '../state/state-dir.js';
import { NO_SETTINGS, recordUse } from './in-use.js';
import { ownFilesAt } from './own-files.js';

/** Rejects LabError if a role's host has files for it that are invalid, or that the lab cannot apply. */
export async function prepareHostFiles(lab: Lab, roles: readonly PlannedRole[], described?: Described): Promise<void> {
  for (const host of new Set(roles.map((role) => role.host))) {
    const here = roles.filter((role) => role.host === host && role.kind !== 'kdc');
    // Only a shell or a fence script looks at the copies, so most starts need none.
    const mayFence = here.some(({ kind }) => kind === 'zkfc') && readScriptChoice(lab.dir)?.mode === 'run';
    if (!mayFence && !existsSync(confRecordFile(confPlace(lab, host, 'hadoop')))) continue;
    refreshConfiguration(lab, host);
    for (const kind of CONF_KINDS) {
      const readers = here.filter((role) => (role.kind === 'zookeeper') === (kind === 'zookeeper'));
      const own = readers.length === 0 ? undefined : ownFilesAt(confPlace(lab, host, kind));
      const request = own && { lab, host, own, scripts: labScripts(lab.dir) };
      const applied = request && (await (await import('./apply.js')).applyOwnFiles(kind, request, described));
      for (const role of readers) recordUse(lab, role, applied ?? NO_SETTINGS);
    }
  }
}
