/** The recorded releases. record-release.mjs explains what is stored for each. */
import { mkdtempSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { unpack } from './archive.mjs';

export const root = fileURLToPath(new URL('../../', import.meta.url));
const folder = join(root, 'test/compat/releases');

export const releases = readdirSync(folder).map((name) => ({
  name,
  ...JSON.parse(readFileSync(join(folder, name, 'interface.json'), 'utf8')),
}));

export const scratchDirectory = () => realpathSync(mkdtempSync(join(tmpdir(), 'halab-compat-')));

/** Unpacks a release's files into a new directory. Links to the release's own checkout dangle, as after a move. */
export function filesOf({ name }) {
  const dir = scratchDirectory();
  unpack(join(folder, name, 'files.json.gz'), dir, { '@WORK@': dir, '@RELEASE@': join(dir, 'removed-checkout') });
  return { dir, expected: JSON.parse(readFileSync(join(dir, 'expected.json'), 'utf8')) };
}

export const missingFrom = (today, recorded) => recorded.filter((item) => !today.includes(item));
