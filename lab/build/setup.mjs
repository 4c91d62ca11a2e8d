/**
 * What `npm start` and `npm test` do before anything else: install the packages that package-lock.json names and
 * compile src/ into dist/ and its programs into dist/bundle/, each only when it is needed. Plain Node, since nothing is
 * installed yet. Leaves everything else to npm and tsc.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { repairGlobalGitInstall } from './global-git-install.mjs';
import { errorCodeIn, remedyFor } from './npm-errors.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const buildStamp = join(root, 'dist', '.halab-sources');

/** Overrides what `prepare` inherits from an outer `npm install --global`, `--omit=dev` or `npm pack --dry-run`. */
const IN_THIS_CHECKOUT = ['--global=false', '--location=project', '--include=dev', '--dry-run=false'];

function fail(message, remedy) {
  process.stderr.write(`halab setup: ${message}\n  ${remedy}\n`);
  process.exit(1);
}

function run(command, args, remedy) {
  const result = spawnSync(command, args, {
    cwd: root,
    // Standard output belongs to the caller, such as `npm pack --json`.
    stdio: ['ignore', 2, 2],
    shell: process.platform === 'win32',
  });
  if (result.error) fail(`cannot run ${command}: ${result.error.message}`, remedy);
  if (result.status !== 0) fail(`${command} ${args.join(' ')} exited with ${result.status ?? result.signal}`, remedy);
}

function install() {
  process.stderr.write('halab setup: installing packages (npm ci) ...\n');
  const args = ['ci', ...IN_THIS_CHECKOUT, '--no-audit', '--no-fund', '--loglevel=error', '--json'];
  const { error, status, signal, stdout } = spawnSync('npm', args, {
    cwd: root,
    env: { ...process.env, HALAB_INSTALLING: root },
    stdio: ['ignore', 'pipe', 2],
    encoding: 'utf8',
    shell: process.platform === 'win32',
  });
  if (error?.code === 'ENOENT') fail('npm is not on the PATH', 'Install npm, which comes with Node.');
  if (error) fail(`cannot run npm: ${error.message}`, remedyFor(error.code));
  if (status === 0) return;
  const code = errorCodeIn(stdout);
  fail(`npm ci exited with ${status ?? signal}${code === undefined ? '' : ` (${code})`}`, remedyFor(code));
}

function read(path) {
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}

/** True when npm's own record of what it installed has every package of package-lock.json that this machine needs. */
function installed() {
  const record = read(join(root, 'node_modules', '.package-lock.json'));
  if (record === undefined) return false;
  const have = JSON.parse(record).packages;
  const want = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')).packages;
  return Object.entries(want).every(
    ([path, { version, optional }]) => path === '' || optional || have[path]?.version === version,
  );
}

/**
 * A digest of the names, sizes and times of everything that the build reads: cheap, and wrong only towards building
 * once more.
 */
function sourcesDigest() {
  const hash = createHash('sha256');
  const visit = (folder) => {
    for (const entry of readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) visit(path);
      else if (/\.(ts|json)$/.test(entry.name)) {
        const { size, mtimeMs } = statSync(path);
        hash.update(`${path}\0${size}\0${mtimeMs}\n`);
      }
    }
  };
  visit(join(root, 'src'));
  const scripts = readdirSync(join(root, 'lab', 'build')).map((name) => `lab/build/${name}`);
  for (const file of ['tsconfig.json', 'package-lock.json', ...scripts]) hash.update(readFileSync(join(root, file)));
  return hash.digest('hex');
}

// `npm ci` runs this script again as `prepare`. The outer run does the build.
if (process.env.HALAB_INSTALLING === root) process.exit(0);

repairGlobalGitInstall(root);

if (!installed()) install();

const sources = sourcesDigest();
if (read(buildStamp) !== sources) {
  process.stderr.write('halab setup: compiling ...\n');
  // Beside, then swapped: whoever runs from dist/ meanwhile finds it whole.
  const fresh = join(root, '.cache', `dist-${process.pid}`);
  const old = `${fresh}.old`;
  // Whether the types agree is the tests' affair (test/tidy), and two thirds of the time.
  run(
    process.execPath,
    [join(root, 'node_modules', 'typescript', 'bin', 'tsc'), '-p', 'tsconfig.json', '--noCheck', '--outDir', fresh],
    'Compilation failed. See the errors above.',
  );
  run(process.execPath, [join(root, 'lab', 'build', 'bundle.mjs'), fresh], 'Bundling failed. See the errors above.');
  writeFileSync(join(fresh, '.halab-sources'), sources);
  if (read(buildStamp) === sources) {
    // Another command was first with the same: what already runs from there finds its files by their names.
    rmSync(fresh, { recursive: true });
  } else {
    if (existsSync(join(root, 'dist'))) renameSync(join(root, 'dist'), old);
    renameSync(fresh, join(root, 'dist'));
    rmSync(old, { recursive: true, force: true });
  }
}
