/** Builds the two scripts that `halab learn --html` embeds: the page's own, and the simulator for its workers. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'rolldown';
import { bundledLicenses } from './licenses.mjs';

const OUTPUT = { format: 'iife', comments: false, minify: true };

/**
 * Shows commander that there is no terminal and no colour. It uses files and child processes only for executable
 * subcommands, which halab does not have.
 */
const NO_TERMINAL = `export default { env: {}, stdout: {}, stderr: {} };
export const stripVTControlCharacters = (text) => text;`;

/** A browser cannot load a module later, so an import that is not bundled must fail the build. */
function onLog(level, log, report) {
  report(['UNRESOLVED_IMPORT', 'MISSING_GLOBAL_NAME'].includes(log.code) ? 'error' : level, log);
}

const NODE_GLOBALS = ['Buffer', 'process', 'global', 'setImmediate', 'clearImmediate', '__dirname', '__filename'];

/** The page's own script has no shims. Each of Node's globals becomes an import that fails the build. */
export function buildPageScript(input, file) {
  const inject = Object.fromEntries(NODE_GLOBALS.map((name) => [name, `a browser has no ${name}`]));
  return build({ input, transform: { inject }, onLog, output: { ...OUTPUT, file } });
}

function buildWorker(root, to) {
  const shim = (name) => join(root, 'src/learn/page/worker/shims', name);
  const alias = {
    'node:buffer': shim('buffer.ts'),
    'node:crypto': shim('crypto.ts'),
    'node:module': shim('module.ts'),
    'node:path': 'pathe',
    'node:zlib': shim('zlib.ts'),
  };
  const inject = {
    Buffer: [shim('buffer.ts'), 'Buffer'],
    process: [shim('globals.ts'), 'process'],
    setImmediate: [shim('globals.ts'), 'setImmediate'],
  };
  // Only commander gets these, so that any other import of them still fails the build.
  const forCommander = {
    name: 'commander-shims',
    resolveId: {
      filter: { id: /^node:(child_process|events|fs|process|util)$/ },
      handler(id, importer) {
        if (!/node_modules[\\/]commander[\\/]/.test(importer)) return null;
        return id === 'node:events' ? shim('events.ts') : '\0no-terminal';
      },
    },
    load: { filter: { id: /no-terminal$/ }, handler: () => NO_TERMINAL },
  };
  return build({
    cwd: root,
    input: join(root, 'src/learn/page/worker/main.ts'),
    platform: 'browser',
    plugins: [forCommander],
    resolve: { alias },
    transform: { inject, define: { 'import.meta.url': "''" } },
    checks: { ineffectiveDynamicImport: false, pluginTimings: false },
    onLog,
    output: { ...OUTPUT, file: join(to, 'course-worker.js'), codeSplitting: false },
  });
}

/** Writes the scripts and their licences to `to`. Resolves with the ids of the bundled modules. */
export async function buildPage(root, to) {
  // The page's script has its own tsconfig.json, because only it may use the DOM.
  const input = join(root, 'src/learn/page/browser/main.ts');
  const results = await Promise.all([buildPageScript(input, join(to, 'course-page.js')), buildWorker(root, to)]);
  const moduleIds = results.flatMap(({ output }) => output[0].moduleIds);
  writeFileSync(join(to, 'course-licenses.txt'), bundledLicenses(moduleIds));
  return moduleIds;
}
