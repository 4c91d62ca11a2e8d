/** Small versioned JSON files in a lab's directory. */
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { refuseNewerFormat } from '../../base/stored-format.js';
import { diskError } from '../../host/live/errors.js';

type Fields = Readonly<Record<string, unknown>>;

/** Undefined if the file is missing, damaged or of no known version. Throws LabError `NEWER_FORMAT`. */
export function readStateFile(path: string, version: number): Fields | undefined {
  let fields: Fields | null;
  try {
    fields = JSON.parse(readFileSync(path, 'utf8')) as Fields | null;
  } catch {
    return undefined;
  }
  refuseNewerFormat(path, fields?.version, version);
  return fields?.version === version ? fields : undefined;
}

/** Throws LabError `DISK_FULL`, `DISK_FAILED`. */
export function writeStateFile(path: string, fields: Fields & { readonly version: number }): void {
  replaceFile(path, `${JSON.stringify(fields, null, 2)}\n`);
}

/** Atomic, because a running lab may be reading the file. Throws LabError `DISK_FULL`, `DISK_FAILED`. */
export function replaceFile(path: string, data: string | Uint8Array, mode = 0o666): void {
  const temporary = `${path}.${process.pid}.new`;
  try {
    writeFileSync(temporary, data, { mode });
    renameSync(temporary, path);
  } catch (error) {
    throw diskError(error, path);
  }
}
