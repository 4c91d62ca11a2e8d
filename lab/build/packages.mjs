/** Installs the packages of package-lock.json: all of them, or only those that build and run a lab. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { neededPackages } from './needed-packages.mjs';
import { errorCodeIn, remedyFor } from './npm-errors.mjs';
import { SetupError } from './setup-error.mjs';
import { moveIntoPlace, withStaging } from './staging.mjs';

/** Only tests, checks and generators use these. A package that is not listed is always installed. */
const TOOLS = ['@biomejs/biome', 'fast-check', 'knip', 'playwright-core', 'ts-proto', 'typescript', 'vitest'];

/** Overrides npm's settings, and those of an outer `npm install --global`, `--omit=dev` or `npm pack --dry-run`. */
const IN_THIS_CHECKOUT = [
  '--global=false',
  '--location=project',
  '--include=dev',
  '--include=optional',
  '--dry-run=false',
];

const readJson = (...path) => JSON.parse(readFileSync(join(...path), 'utf8'));

/** `npm ci` cannot omit single packages, so it gets a manifest that lacks them. */
function manifestOf(root, isMinimal) {
  const manifest = readJson(root, 'package.json');
  const kept = Object.entries(manifest.devDependencies).filter(([each]) => !isMinimal || !TOOLS.includes(each));
  return { ...manifest, scripts: undefined, devDependencies: Object.fromEntries(kept) };
}

/** npm writes its record last, so an interrupted install has none, or part of one. */
function recordedPackages(directory) {
  try {
    return readJson(directory, 'node_modules', '.package-lock.json').packages;
  } catch {
    return {};
  }
}

/** Returns the path of a package that `directory` lacks or has in another version, if there is one. */
function firstMissing(directory, isMinimal) {
  const { packages } = readJson(directory, 'package-lock.json');
  const { dependencies, devDependencies } = manifestOf(directory, isMinimal);
  const recorded = recordedPackages(directory);
  return neededPackages(packages, Object.keys({ ...dependencies, ...devDependencies })).find(
    (path) =>
      !(path in recorded) ||
      recorded[path].version !== packages[path]?.version ||
      !existsSync(join(directory, path, 'package.json')),
  );
}

/** The test scripts find their tools in .bin, which a copy made without symbolic links lacks. */
export const isInstalled = (root, isMinimal) =>
  firstMissing(root, isMinimal) === undefined && (isMinimal || existsSync(join(root, 'node_modules', '.bin')));

/** Replaces node_modules. Tools that it had are installed again. Rejects SetupError. */
export function install(root, isMinimal) {
  const omitsTools = isMinimal && !TOOLS.some((name) => existsSync(join(root, 'node_modules', name)));
  return withStaging(root, 'packages', async (staged) => {
    writeFileSync(join(staged, 'package.json'), JSON.stringify(manifestOf(root, omitsTools)));
    copyFileSync(join(root, 'package-lock.json'), join(staged, 'package-lock.json'));
    if (existsSync(join(root, '.npmrc'))) copyFileSync(join(root, '.npmrc'), join(staged, '.npmrc'));
    await npmCi(staged);
    // npm succeeds although it could not download an optional package.
    const missing = firstMissing(staged, omitsTools);
    if (missing !== undefined)
      throw new SetupError(
        `npm ci did not install ${missing}`,
        'Check that your registry has this package, and try again.',
      );
    moveIntoPlace(join(staged, 'node_modules'), join(root, 'node_modules'));
  });
}

async function npmCi(cwd) {
  const args = ['ci', ...IN_THIS_CHECKOUT, '--no-audit', '--no-fund', '--loglevel=error', '--json'];
  const npm = spawn('npm', args, { cwd, stdio: ['ignore', 'pipe', 2], shell: process.platform === 'win32' });
  const [[status, signal], output] = await Promise.all([once(npm, 'close'), text(npm.stdout)]).catch((error) => {
    if (error.code === 'ENOENT') throw new SetupError('npm is not on the PATH', 'Install npm, which comes with Node.');
    throw new SetupError(`cannot run npm: ${error.message}`, remedyFor(error.code));
  });
  if (status === 0) return;
  const code = errorCodeIn(output);
  throw new SetupError(
    `npm ci exited with ${status ?? signal}${code === undefined ? '' : ` (${code})`}`,
    remedyFor(code),
  );
}
