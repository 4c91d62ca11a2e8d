// Lints the source and test files that were added after the release below. Older files are exempt, also when moved.
import { execFileSync, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const RELEASE = '7eb24f17';
const cwd = fileURLToPath(new URL('..', import.meta.url));
const git = (...args) => execFileSync('git', args, { cwd, encoding: 'utf8' }).split('\0');

const files = [
  ...git('diff', '-z', '--name-only', '--find-renames', '-l0', '--diff-filter=A', RELEASE),
  ...git('ls-files', '-z', '--others', '--exclude-standard'),
].filter((path) => /\.(ts|mjs)$/.test(path));
const biome = 'node_modules/@biomejs/biome/bin/biome';
const options = ['--config-path=test/lint.json', '--error-on-warnings'];
const { status } = spawnSync(process.execPath, [biome, 'lint', ...options, ...files], { cwd, stdio: 'inherit' });
process.exitCode = status ?? 1;
