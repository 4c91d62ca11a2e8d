/**
 * Installs the packages and builds, each only when needed. It is plain Node, because nothing is installed yet.
 * With --minimal, as in `npm start`, it makes only the programs in dist/bundle. Otherwise it also installs the tools,
 * and writes the modules that tests import and the type declarations. With --force it builds in any case.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { copyDeclarations } from './declarations.mjs';
import { repairGlobalGitInstall } from './global-git-install.mjs';
import { remedyFor } from './npm-errors.mjs';
import { install, isInstalled } from './packages.mjs';
import { SetupError } from './setup-error.mjs';
import { hasRecordedContents, readSources, recordSources } from './sources.cjs';
import { moveIntoPlace, removeLeftovers, withStaging } from './staging.mjs';
import { inTurn } from './turn.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const dist = join(root, 'dist');

const report = (text) => process.stderr.write(`halab setup: ${text}\n`);

/** A full build stays full, because running tests or a linked project may use it. */
const isMinimal = () => process.argv.includes('--minimal') && !existsSync(join(dist, 'types'));

const isBuilt = () =>
  !process.argv.includes('--force') &&
  existsSync(join(dist, 'bundle')) &&
  (isMinimal() || existsSync(join(dist, 'types'))) &&
  hasRecordedContents(root);

async function runNode(cwd, args, remedy) {
  // Standard output belongs to the caller, such as `npm pack --json`.
  const [status, signal] = await once(spawn(process.execPath, args, { cwd, stdio: ['ignore', 2, 2] }), 'close');
  if (status !== 0) throw new SetupError(`node ${args.join(' ')} exited with ${status ?? signal}`, remedy);
}

/** Writes `staged`/dist. With src beside it, the relative paths in its source maps are also right after the move. */
async function compile(staged) {
  symlinkSync(join(root, 'src'), join(staged, 'src'));
  copyFileSync(join(root, 'tsconfig.json'), join(staged, 'tsconfig.json'));
  // Type checking would be two thirds of the time, and test/tidy does it.
  const args = [join(root, 'node_modules', 'typescript', 'bin', 'tsc'), '-p', 'tsconfig.json', '--noCheck'];
  await runNode(staged, args, 'Compilation failed. See the errors above.');
  copyDeclarations(join(staged, 'dist'), join(staged, 'dist', 'types'));
}

async function build(staged, sources) {
  const output = join(staged, 'dist');
  if (!isMinimal()) await compile(staged);
  await runNode(
    root,
    [join(root, 'lab', 'build', 'bundle.mjs'), output],
    'Bundling failed. See the errors above. If they name a package, delete node_modules and try again.',
  );
  recordSources(output, sources);
  moveIntoPlace(output, dist);
}

async function setUp() {
  removeLeftovers(root);
  const needsPackages = !isInstalled(root, isMinimal());
  if (needsPackages) report('installing packages (npm ci) ...');
  // The sources are read while npm runs.
  const [, sources] = await Promise.all([needsPackages && install(root, isMinimal()), readSources(root)]);
  if (isBuilt()) return;
  report('compiling ...');
  await withStaging(root, 'dist', (staged) => build(staged, sources));
}

// In a lab shell, a program that npm runs may be one of halab's commands. It must not wait for its own set-up.
if (process.env.HALAB_INSTALLING === root) process.exit(0);
process.env.HALAB_INSTALLING = root;

repairGlobalGitInstall(root);

try {
  if (!isInstalled(root, isMinimal()) || !isBuilt())
    await inTurn(root, () => report('waiting for another set-up ...'), setUp);
} catch (error) {
  const isReadOnly = ['EACCES', 'EPERM', 'EROFS'].includes(error.code);
  if (!(error instanceof SetupError) && error.syscall === undefined) throw error;
  const remedy = isReadOnly
    ? `Run \`node lab/setup.mjs\` in ${root} as a user who can write there.`
    : remedyFor(error.code);
  report(`${error.message}\n  ${error.remedy ?? remedy}`);
  process.exitCode = 1;
}
