/** Records which roles have read their host's own settings. They keep them if the files are changed back. */
import { rmSync } from 'node:fs';
import type { Lab, PlannedRole } from '../plan/plan.js';
import { readPidFile } from '../process/pid-file.js';
import { ownSettingsFile, pidFile } from '../state/state-dir.js';
import { readStateFile, writeStateFile } from '../state/state-file.js';

const VERSION = 1;

export interface OwnSettings {
  readonly keys: readonly string[];
  /** The files whose effect no key shows. */
  readonly others: readonly string[];
}

export const NO_SETTINGS: OwnSettings = { keys: [], others: [] };

export const isEmpty = ({ keys, others }: OwnSettings): boolean => keys.length + others.length === 0;

export function recordUse({ dir }: Lab, { host, id }: PlannedRole, { keys, others }: OwnSettings): void {
  const file = ownSettingsFile(dir, host, id);
  if (isEmpty({ keys, others })) rmSync(file, { force: true });
  else writeStateFile(file, { version: VERSION, keys, others });
}

/** Undefined unless the role is running with some. Throws LabError `NEWER_FORMAT`. */
export function settingsInUse({ dir }: Lab, { host, id }: PlannedRole): OwnSettings | undefined {
  const { keys, others } = readStateFile(ownSettingsFile(dir, host, id), VERSION) ?? {};
  const isInUse = Array.isArray(keys) && Array.isArray(others) && readPidFile(pidFile(dir, id)).kind === 'alive';
  return isInUse ? { keys, others } : undefined;
}
