// Lints the source and test files that were added after the release below. Older files are exempt, also when moved.
// Also checks that nothing new is committed at the top level. Both need git, which `npm test` must not.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The commit of release 0.2.0. */
const RELEASE = '7eb24f17';
const cwd = fileURLToPath(new URL('..', import.meta.url));
const git = (...args) =>
  execFileSync('git', ['-c', 'core.quotePath=false', ...args], { cwd, encoding: 'utf8' })
    .split('\n')
    .filter(Boolean);

const succeeds = (...args) => spawnSync('git', args, { cwd, stdio: 'ignore' }).status === 0;

if (!succeeds('ls-files', '--error-unmatch', 'package.json')) {
  console.error('npm run lint needs git and a clone of the repository, whose history shows which files are exempt.');
  process.exit(1);
}
const hasRelease = succeeds('merge-base', '--is-ancestor', RELEASE, 'HEAD');
const [base] = hasRelease ? [RELEASE] : git('rev-list', '--first-parent', '--max-parents=0', 'HEAD');
if (!hasRelease)
  console.error(
    `This clone's history begins at ${base.slice(0, 8)}, so only files added since then are linted.\n` +
      '  Run `git fetch --unshallow` to lint all that CI does.',
  );

// Renames are followed commit by commit: after many edits, git no longer sees a moved file as the release's file.
const RENAMES = ['--name-status', '--find-renames', '-l0', '--diff-filter=R'];
const old = new Set(git('ls-tree', '-r', '--name-only', base));
for (const line of [
  ...git('log', '--reverse', '--topo-order', '--format=', ...RENAMES, `${base}..HEAD`),
  ...git('diff', ...RENAMES, 'HEAD'),
]) {
  const [, from, to] = line.split('\t');
  if (old.delete(from)) old.add(to);
}

const files = git('ls-files', '--cached', '--others', '--exclude-standard').filter(
  (path) => /\.[cm]?[jt]s$/.test(path) && !old.has(path) && existsSync(join(cwd, path)),
);
const biome = 'node_modules/@biomejs/biome/bin/biome';
const options = ['--error-on-warnings', ...process.argv.slice(2)];
// Without a file name, Biome would lint everything.
const { status } =
  files.length === 0
    ? { status: 0 }
    : spawnSync(process.execPath, [biome, 'lint', ...options, ...files], { cwd, stdio: 'inherit' });

const TOP_LEVEL = `.ci configs lab src test CHANGELOG.md LICENSE NOTICE README.md .editorconfig .gitattributes .github
  CONTRIBUTING.md biome.json .gitignore package-lock.json package.json tsconfig.json vitest.config.ts`.split(/\s+/);
const misplaced = git('ls-files').filter((path) => !TOP_LEVEL.includes(path.split('/')[0]));
for (const path of misplaced) console.error(`${path}: move it, or add its top-level name to .ci/lint.mjs`);
process.exitCode = misplaced.length > 0 ? 1 : (status ?? 1);
