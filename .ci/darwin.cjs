/** .ci/as-mac loads this into every Node process. It reports the platform darwin, and hides /proc. */
const fs = require('node:fs');

// Children start through the launcher that loads this file.
process.execPath = '/.mac/node';

// Packages choose their native binaries by the platform, so they get the real one.
Object.defineProperty(process, 'platform', {
  get: function platform() {
    const { stackTraceLimit, prepareStackTrace } = Error;
    Object.assign(Error, { stackTraceLimit: 5, prepareStackTrace: (_error, frames) => frames });
    const here = {};
    Error.captureStackTrace(here, platform);
    const caller = here.stack.map((frame) => frame.getFileName() ?? 'node:').find((file) => !file.startsWith('node:'));
    Object.assign(Error, { stackTraceLimit, prepareStackTrace });
    return caller === undefined || caller.includes('/node_modules/') ? 'linux' : 'darwin';
  },
});

const hidden = (path) => (typeof path === 'string' && /^\/proc(\/|$)/.test(path) ? `/no${path}` : path);
for (const module of [fs, fs.promises])
  for (const name of Object.keys(module)) {
    if (!/^(access|exists|lstat|open|opendir|readdir|readFile|readlink|stat)(Sync)?$/.test(name)) continue;
    const real = module[name];
    module[name] = (path, ...rest) => real(hidden(path), ...rest);
  }
require('node:module').syncBuiltinESMExports();
