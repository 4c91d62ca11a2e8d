/**
 * Installs the packages and builds, each only when needed. It is plain Node, because nothing is installed yet.
 * With --minimal, as in `npm start`, it makes only the programs in dist/bundle. Otherwise it also installs the tools,
 * and writes the modules that tests import and the type declarations. With --force it builds in any case.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { copyDeclarations } from './declarations.mjs';
import { repairGlobalGitInstall } from './global-git-install.mjs';
import { install, isInstalled } from './packages.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const buildStamp = join(root, 'dist', '.halab-sources');
const isMinimal = process.argv.includes('--minimal');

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

function read(path) {
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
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
      else if (/\.(c?ts|json)$/.test(entry.name)) {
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

if (!isInstalled(root, isMinimal)) {
  process.stderr.write('halab setup: installing packages (npm ci) ...\n');
  const failure = install(root, isMinimal);
  if (failure !== undefined) fail(...failure);
}

if (process.argv.includes('--force')) rmSync(buildStamp, { force: true });
const sources = sourcesDigest();
const isBuilt = () => read(buildStamp) === sources && (isMinimal || existsSync(join(root, 'dist', 'types')));
if (!isBuilt()) {
  process.stderr.write('halab setup: compiling ...\n');
  // Beside, then swapped: whoever runs from dist/ meanwhile finds it whole.
  const fresh = join(root, '.cache', `dist-${process.pid}`);
  const old = `${fresh}.old`;
  if (!isMinimal) {
    // Whether the types agree is the tests' affair (test/tidy), and two thirds of the time.
    run(
      process.execPath,
      [join(root, 'node_modules', 'typescript', 'bin', 'tsc'), '-p', 'tsconfig.json', '--noCheck', '--outDir', fresh],
      'Compilation failed. See the errors above.',
    );
    copyDeclarations(fresh, join(fresh, 'types'));
  }
  run(process.execPath, [join(root, 'lab', 'build', 'bundle.mjs'), fresh], 'Bundling failed. See the errors above.');
  writeFileSync(join(fresh, '.halab-sources'), sources);
  if (isBuilt()) {
    // Another command was first with the same: what already runs from there finds its files by their names.
    rmSync(fresh, { recursive: true });
  } else {
    if (existsSync(join(root, 'dist'))) renameSync(join(root, 'dist'), old);
    renameSync(fresh, join(root, 'dist'));
    rmSync(old, { recursive: true, force: true });
  }
}
