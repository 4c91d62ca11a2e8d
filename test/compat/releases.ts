/** The recorded releases. record-release.mjs explains what is stored for each. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isExtended } from '../extent.js';
import { unpack } from './archive.mjs';

export const root = fileURLToPath(new URL('../../', import.meta.url));
const folder = join(root, 'test/compat/releases');

/** Oldest first. */
export const releases = readdirSync(folder)
  .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
  .map((name) => ({ name, ...JSON.parse(readFileSync(join(folder, name, 'texts.json'), 'utf8')) }));

/**
 * For tests that start processes for each release. The gate takes the oldest release, whose lab needs every
 * conversion, and the newest, which has every format, so that its time does not grow with their number.
 */
export const sampledReleases = isExtended ? releases : [releases[0], releases.at(-1)];

/** Selects the releases from `first` on, which introduced a kind of file. */
export const since =
  (first: string) =>
  ({ name }: { name: string }): boolean =>
    name.localeCompare(first, 'en', { numeric: true }) >= 0;

const archiveOf = ({ name }, archive) => join(folder, name, `${archive}.json.gz`);

/** The sampled releases that have this lab of apache-labs.mjs or shell-labs.mjs. */
export const releasesWith = (lab: string) => sampledReleases.filter((release) => existsSync(archiveOf(release, lab)));

export const scratchDirectory = () => realpathSync(mkdtempSync(join(tmpdir(), 'halab-compat-')));

/** Unpacks a release's files into a new directory. Paths of its checkout and cache dangle, as after a move. */
export function filesOf(release, archive = 'files') {
  const dir = scratchDirectory();
  const removed = { '@RELEASE@': join(dir, 'removed-checkout'), '@CACHE@': join(dir, 'removed-cache') };
  unpack(archiveOf(release, archive), dir, { '@WORK@': dir, ...removed });
  return { dir, expected: JSON.parse(readFileSync(join(dir, 'expected.json'), 'utf8')) };
}

export const missingFrom = (today, recorded) => recorded.filter((item) => !today.includes(item));

/** The realm's keys and every keytab of an unpacked Kerberized lab, by file name. */
export function keysOf(dir: string): Record<string, string> {
  const realm = join(dir, 'lab/.kerberos');
  const names = readdirSync(realm).filter((name) => /^keys\.json$|\.key(tab)?$/.test(name));
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(realm, name), 'base64')]));
}
