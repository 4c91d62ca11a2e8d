/** Installs the packages of package-lock.json: all of them, or only those that build and run a lab. */
import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { errorCodeIn, remedyFor } from './npm-errors.mjs';

/** Only tests, checks and generators use these. A package that is not listed is always installed. */
const TOOLS = ['@biomejs/biome', 'fast-check', 'knip', 'playwright-core', 'ts-proto', 'typescript', 'vitest'];

/** Overrides what `prepare` inherits from an outer `npm install --global`, `--omit=dev` or `npm pack --dry-run`. */
const IN_THIS_CHECKOUT = ['--global=false', '--location=project', '--include=dev', '--dry-run=false'];

const readJson = (...path) => JSON.parse(readFileSync(join(...path), 'utf8'));

function manifestOf(root, isMinimal) {
  const { name, version, dependencies, bundleDependencies, devDependencies } = readJson(root, 'package.json');
  const kept = Object.entries(devDependencies).filter(([each]) => !isMinimal || !TOOLS.includes(each));
  return { name, version, dependencies, bundleDependencies, devDependencies: Object.fromEntries(kept) };
}

/** Whether npm's own record has the wanted packages, and none in another version than package-lock.json. */
export function isInstalled(root, isMinimal) {
  const record = join(root, 'node_modules', '.package-lock.json');
  if (!existsSync(record)) return false;
  const have = readJson(record).packages;
  const { dependencies, devDependencies } = manifestOf(root, isMinimal);
  const direct = Object.keys({ ...dependencies, ...devDependencies }).map((name) => `node_modules/${name}`);
  return Object.entries(readJson(root, 'package-lock.json').packages).every(([path, { version, optional }]) =>
    path in have ? have[path].version === version : path === '' || optional || (isMinimal && !direct.includes(path)),
  );
}

/** Returns a message and a remedy on failure. */
export function install(root, isMinimal) {
  if (!isMinimal || existsSync(join(root, 'node_modules'))) return npmCi(root);
  // `npm ci` cannot omit single packages, so it runs with the same lock file and a manifest that lacks them.
  const cwd = join(root, '.cache', `packages-${process.pid}`);
  mkdirSync(cwd, { recursive: true });
  try {
    writeFileSync(join(cwd, 'package.json'), JSON.stringify(manifestOf(root, isMinimal)));
    for (const name of ['package-lock.json', '.npmrc'])
      if (existsSync(join(root, name))) copyFileSync(join(root, name), join(cwd, name));
    const failure = npmCi(cwd);
    // Another command may have been first.
    if (failure === undefined && !isInstalled(root, true))
      renameSync(join(cwd, 'node_modules'), join(root, 'node_modules'));
    return failure;
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

function npmCi(cwd) {
  const args = ['ci', ...IN_THIS_CHECKOUT, '--no-audit', '--no-fund', '--loglevel=error', '--json'];
  const { error, status, signal, stdout } = spawnSync('npm', args, {
    cwd,
    env: { ...process.env, HALAB_INSTALLING: cwd },
    stdio: ['ignore', 'pipe', 2],
    encoding: 'utf8',
    shell: process.platform === 'win32',
  });
  if (error?.code === 'ENOENT') return ['npm is not on the PATH', 'Install npm, which comes with Node.'];
  if (error) return [`cannot run npm: ${error.message}`, remedyFor(error.code)];
  if (status === 0) return undefined;
  const code = errorCodeIn(stdout);
  return [`npm ci exited with ${status ?? signal}${code === undefined ? '' : ` (${code})`}`, remedyFor(code)];
}
