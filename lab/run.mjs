// What every command in lab/bin does first: checks Node, builds the programs where that has not been done, runs the one
// asked for.
import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import nodeVersion from './node-version.cjs';

nodeVersion.exitIfUnsupported();

const root = join(dirname(fileURLToPath(import.meta.url)), '..');

// A reader that has seen enough, such as `head`, is no failure to tell of.
process.stdout.on('error', (error) => {
  if (error.code === 'EPIPE') process.exit(0);
  console.error(`cannot write the output: ${error.message}`);
  process.exit(1);
});

/** `name` is a program of lab/build/bundle.mjs that exports `main(argv)`. */
export async function run(name, argv = process.argv.slice(2)) {
  const program = join(root, 'dist', 'bundle', `${name}.js`);
  if (!existsSync(program)) {
    const setup = join(root, 'lab', 'setup.mjs');
    const made = existsSync(setup) && spawnSync(process.execPath, [setup], { stdio: ['ignore', 2, 2] }).status === 0;
    if (!made || !existsSync(program)) {
      console.error(`${program} is missing\n  run \`npm ci && npm run build\` in ${root}`);
      process.exit(1);
    }
  }
  const { main } = createRequire(import.meta.url)(program);
  await main(argv);
}

// The commands that are shell scripts call this file itself.
if (process.argv[1] !== undefined && realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) {
  // An old Node cannot parse a top-level await.
  void run(process.argv[2], process.argv.slice(3));
}
