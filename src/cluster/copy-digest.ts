/** Detects whether the files from which a lab's copy of the configuration was written have changed since. */
import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeClusterFiles, type ClusterSource } from './cluster-files.js';
import { PLACES_FILE } from './plan/copy-places.js';
import { ORIGIN_FILE } from './state/state-dir.js';

/** The digest of the copy as it was written. The copy itself may have been edited in the lab's shell. */
const DIGEST_FILE = '.digest';

function digestOf(dir: string): string {
  const hash = createHash('sha256');
  for (const name of readdirSync(dir, { recursive: true, encoding: 'utf8' }).sort())
    if (
      ![DIGEST_FILE, ORIGIN_FILE, PLACES_FILE].includes(name) &&
      statSync(join(dir, name), { throwIfNoEntry: false })?.isFile() === true
    )
      hash.update(`${name}\0`).update(readFileSync(join(dir, name)));
  return hash.digest('hex');
}

export function recordDigest(copy: string): void {
  writeFileSync(join(copy, DIGEST_FILE), digestOf(copy));
}

/** Whether `source` gives other files than it gave for `copy`. Throws LabError if it cannot be read. */
export function hasChanged(source: ClusterSource, copy: string): boolean {
  const scratch = mkdtempSync(join(tmpdir(), 'halab-files-'));
  try {
    writeClusterFiles(source, scratch);
    // Release 0.5.0 recorded no digest.
    const recorded = join(copy, DIGEST_FILE);
    return digestOf(scratch) !== (existsSync(recorded) ? readFileSync(recorded, 'utf8') : digestOf(copy));
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
