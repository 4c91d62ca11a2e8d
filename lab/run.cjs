// The launcher of every command: checks Node, builds the programs if they are missing or outdated, and runs one. It is
// CommonJS, because scripts run hundreds of short commands, and Node's loader of ES modules would slow each of them.
'use strict';
const { exitIfUnsupported, isBuildOutdated, nodeProblem } = require('./node-version.cjs');

const labsNode = process.env.HALAB_NODE || process.execPath;
const needsLabsNode = nodeProblem() !== undefined && labsNode !== process.execPath;
if (!needsLabsNode) exitIfUnsupported();

const { closeSync, existsSync, openSync } = require('node:fs');
const { dirname, join } = require('node:path');

const root = dirname(__dirname);

// A reader such as `head` may close the pipe early.
process.stdout.on('error', (error) => {
  if (error.code === 'EPIPE') process.exit(0);
  // A closed terminal may fail a write before its SIGHUP arrives. A command that handles the signal cleans up first.
  if (process.stdout.isTTY && process.emit('SIGHUP', 'SIGHUP')) return;
  console.error(`cannot write the output: ${error.message}`);
  process.exit(1);
});

// Node restores a terminal's mode when it exits, and aborts if that terminal has closed. It skips a replaced file.
if (process.stdout.isTTY) {
  const { isatty } = require('node:tty');
  const terminals = [0, 1, 2].filter(isatty);
  process.on('exit', () => {
    for (const fd of terminals.filter((each) => !isatty(each))) {
      closeSync(fd);
      openSync('/dev/null', 'r+');
    }
  });
}

// Nothing is left to do by then, and the system frees the heap more quickly than Node does.
process.once('beforeExit', () => process.listenerCount('beforeExit') === 0 && process.exit());

/** The programs that read a configuration as Apache's commands of the same name do. */
const OF_APACHE = /^(hadoop|hdfs|(start|stop)-dfs|zk-(cleanup|cli|initialize|server))$/;

/** Moves a leading `--scripts MODE` to the environment, where daemons and `processScripts` find it. */
function withoutScriptsOption(argv) {
  if (argv[0] !== '--scripts') return argv;
  if (argv[1] !== 'run' && argv[1] !== 'stub') {
    console.error(`--scripts ${argv[1] ?? ''}: expected run or stub`);
    process.exit(2);
  }
  process.env.HALAB_SCRIPTS_OPTION = argv[1];
  return argv.slice(2);
}

/** `name` is a program of lab/build/bundle.mjs that exports `main(argv)`. */
async function run(name, argv = process.argv.slice(2)) {
  if (needsLabsNode) return require('./other-node.cjs')(labsNode);
  const program = join(root, 'dist', 'bundle', `${name}.js`);
  if (!existsSync(program) || isBuildOutdated()) {
    const { spawnSync } = require('node:child_process');
    const setup = join(root, 'lab', 'setup.mjs');
    const made = spawnSync(process.execPath, [setup, '--minimal'], { stdio: ['ignore', 2, 2] }).status === 0;
    if (!made || !existsSync(program)) {
      const problem = existsSync(program) ? 'was built from other sources' : 'is missing';
      console.error(`${program} ${problem}\n  run \`npm ci && npm run build\` in ${root}`);
      process.exit(1);
    }
  }
  const { main } = require(program);
  await main(OF_APACHE.test(name) ? withoutScriptsOption(argv) : argv);
}

exports.run = run;

// The commands that are shell scripts call this file itself.
if (require.main === module) void run(process.argv[2], process.argv.slice(3));
