// A script in a lab may change its PATH, as `source /etc/profile` does, and then find an older Node than the lab's.
'use strict';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'];

/** Runs this command again with `node`, and ends as it does. */
module.exports = function runWith(node) {
  const child = require('node:child_process').spawn(node, ['--', ...process.argv.slice(1)], { stdio: 'inherit' });
  for (const signal of SIGNALS) process.on(signal, () => child.kill(signal));
  child.on('exit', (code, signal) => {
    if (signal === null) process.exit(code);
    process.removeAllListeners(signal);
    process.kill(process.pid, signal);
  });
};
