/** Detects and follows changes of the files from which a lab's copy of the configuration was written. */
import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { makeDirectory } from '../host/live/make-directory.js';
import { writeClusterFiles, type ClusterSource } from './cluster-files.js';
import { PLACES_FILE } from './plan/copy-places.js';
import { ORIGIN_FILE } from './state/state-dir.js';
import { replaceFile } from './state/state-file.js';

/**
 * Its first line is the digest of the copy as it was written, which may since have been edited in the lab's shell. The
 * second, which releases up to 0.8.0 did not write, is the digest of the settings that were written into it.
 */
const DIGEST_FILE = '.digest';

const filesIn = (dir: string): readonly string[] =>
  readdirSync(dir, { recursive: true, encoding: 'utf8' })
    .filter((name) => name !== DIGEST_FILE && statSync(join(dir, name), { throwIfNoEntry: false })?.isFile() === true)
    .sort();

function digestOf(dir: string): string {
  const hash = createHash('sha256');
  for (const name of filesIn(dir))
    if (name !== ORIGIN_FILE && name !== PLACES_FILE) hash.update(`${name}\0`).update(readFileSync(join(dir, name)));
  return hash.digest('hex');
}

const settingsDigest = ({ profile, overrides }: ClusterSource): string =>
  createHash('sha256')
    .update(JSON.stringify([profile, overrides]))
    .digest('hex');

export function recordDigest(source: ClusterSource, copy: string): void {
  writeFileSync(join(copy, DIGEST_FILE), `${digestOf(copy)}\n${settingsDigest(source)}`);
}

/** Empty for release 0.5.0, and while the copy is being written. */
function recordedIn(copy: string): readonly string[] {
  const file = join(copy, DIGEST_FILE);
  return existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
}

function withFreshCopy<T>(source: ClusterSource, use: (fresh: string) => T): T {
  const scratch = mkdtempSync(join(tmpdir(), 'halab-files-'));
  try {
    writeClusterFiles(source, scratch);
    return use(scratch);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Whether `source` gives other files than it gave for `copy`. Throws LabError if it cannot be read. */
export const hasChanged = (source: ClusterSource, copy: string): boolean =>
  withFreshCopy(source, (fresh) => digestOf(fresh) !== (recordedIn(copy)[0] ?? digestOf(copy)));

/** Updates `copy` one file at a time, because roles may be reading it. Throws LabError if `source` cannot be read. */
export function updateCopy(source: ClusterSource, copy: string): void {
  const [files, settings = settingsDigest(source)] = recordedIn(copy);
  // `halab up` writes a copy with new settings before it stores them in the plan.
  if (files === undefined || settings !== settingsDigest(source)) return;
  withFreshCopy(source, (fresh) => {
    const digest = digestOf(fresh);
    if (digest === files) return;
    const names = filesIn(fresh);
    const inJson = (path: string): string => JSON.stringify(path).slice(1, -1);
    for (const name of names) {
      const content = readFileSync(join(fresh, name));
      const moved = name === PLACES_FILE ? content.toString().replaceAll(inJson(fresh), () => inJson(copy)) : content;
      makeDirectory(dirname(join(copy, name)));
      replaceFile(join(copy, name), moved, statSync(join(fresh, name)).mode & 0o777);
    }
    // Another command may be doing the same, with temporary files of its own.
    for (const name of filesIn(copy))
      if (!names.includes(name) && !/\.\d+\.new$/.test(name)) rmSync(join(copy, name), { force: true });
    replaceFile(join(copy, DIGEST_FILE), `${digest}\n${settings}`);
  });
}
