/**
 * Packs the programs into few files (dist/bundle): a lab starts thirteen processes at once, and
 * loading some 150 modules each is most of what a start costs. What we wrote is not minified, so that a stack
 * still tells. Run by lab/setup.mjs.
 */
import { copyFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { rolldown } from 'rolldown';
import { minifySync } from 'rolldown/utils';
import { withDeferredImports } from './deferred-imports.mjs';
import { keepEarlierChunks } from './earlier-chunks.mjs';
import { bundledLicenses } from './licenses.mjs';
import { buildPage } from './page.mjs';
import { withPlainExports } from './plain-exports.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const dist = process.argv[2] ?? join(root, 'dist');

/** What a user runs, and what a process of ours is told to run. */
const PROGRAMS = {
  index: 'index.ts',
  main: 'cli/main.ts',
  role: 'tools/daemon/role.ts',
  cleanup: 'tools/daemon/cleanup.ts',
  'jvm-relay': 'tools/daemon/jvm-relay.ts',
  hadoop: 'tools/hadoop/hadoop.ts',
  hdfs: 'tools/hadoop/hdfs.ts',
  jps: 'tools/hadoop/jps.ts',
  'lab-confine': 'tools/hosts/lab-confine.ts',
  'lab-docker': 'tools/hosts/lab-docker.ts',
  'lab-exit': 'tools/hosts/lab-exit.ts',
  'lab-fence': 'tools/hosts/lab-fence.ts',
  'lab-ping': 'tools/hosts/lab-ping.ts',
  'lab-ps': 'tools/hosts/processes/main.ts',
  'lab-rm': 'tools/hosts/lab-rm.ts',
  'lab-scp': 'tools/hosts/lab-scp.ts',
  'lab-service': 'tools/hosts/services/main.ts',
  'lab-ssh': 'tools/hosts/lab-ssh.ts',
  'lab-step': 'tools/hosts/steps/main.ts',
  'lab-wget': 'tools/hosts/lab-wget.ts',
  'start-dfs': 'tools/hadoop/start-dfs.ts',
  'stop-dfs': 'tools/hadoop/stop-dfs.ts',
  'zk-cleanup': 'tools/zookeeper/zk-cleanup.ts',
  'zk-cli': 'tools/zookeeper/zk-cli.ts',
  'zk-initialize': 'tools/zookeeper/zk-initialize.ts',
  'zk-server': 'tools/zookeeper/zk-server.ts',
  'zk-snapshot': 'tools/zookeeper/zk-snapshot.ts',
  'zk-snapshot-compare': 'tools/zookeeper/zk-snapshot-compare.ts',
  'zk-txn-log': 'tools/zookeeper/zk-txn-log.ts',
  worker: 'campaign/worker.ts',
  'drill-worker': 'api/drill-worker.ts',
  'predict-worker': 'predict/predict-worker.ts',
};
/** Native code beside them, or sloppy-mode code: these stay where npm put them. */
const EXTERNAL = ['level', 'classic-level', 'blessed'];

/** Generated messages and the XML parser: a third of what a role loads, and nobody reads it. */
const UNREAD = /[\\/](gen|node_modules[\\/]fast-xml-parser)[\\/]/;

/**
 * Each process keeps the text of its program, at two bytes a character if a single one is wide. The text is the
 * function that load.cjs calls: to wrap it there would leave a second copy behind.
 */
function smallText({ fileName, code, modules }) {
  const unread = Object.entries(modules).filter(([id]) => UNREAD.test(id));
  const isUnread = unread.reduce((sum, [, { renderedLength }]) => sum + renderedLength, 0) > code.length / 2;
  const plain = withDeferredImports(withPlainExports(code));
  const text = isUnread ? minifySync(fileName, plain, { mangle: { toplevel: true, keepNames: false } }).code : plain;
  const narrow = text.replace(/[\u0100-\uffff]/g, (wide) => `\\u${wide.charCodeAt(0).toString(16).padStart(4, '0')}`);
  return `(function (exports, require, module, __filename, __dirname) { ${narrow}\n})`;
}

const bundle = await rolldown({
  plugins: [
    {
      name: 'small-text',
      generateBundle(_options, chunks) {
        for (const chunk of Object.values(chunks)) chunk.code = smallText(chunk);
      },
    },
  ],
  input: Object.fromEntries(Object.entries(PROGRAMS).map(([name, path]) => [name, join(root, 'src', path)])),
  platform: 'node',
  external: EXTERNAL,
  // A module that one program loads late and another at once stays in the chunk of the latter: as it should.
  checks: { ineffectiveDynamicImport: false },
});
// CommonJS, since Node loads it with less ado: no resolving of URLs, no facade for each of its own modules.
const to = join(dist, '.bundle');
rmSync(to, { recursive: true, force: true });
const page = buildPage(root, to);
const { output } = await bundle.write({
  dir: to,
  format: 'cjs',
  dynamicImportInCjs: false,
  comments: false,
  banner: "'use strict';",
  entryFileNames: '[name]-program.js',
  // Most site files are read without the XML parser.
  codeSplitting: { groups: [{ name: 'xml-parser', test: /node_modules[\\/]fast-xml-parser[\\/]/ }] },
});
await bundle.close();
writeFileSync(join(to, 'package.json'), '{"type":"commonjs"}\n');
copyFileSync(join(root, 'lab', 'build', 'load.cjs'), join(to, 'load.js'));
for (const name of Object.keys(PROGRAMS))
  writeFileSync(join(to, `${name}.js`), `module.exports = require('./load.js')('./${name}-program.js');\n`);

// Node finds the named exports of a CommonJS module by scanning its text, so the API entry lists them. `import` and
// `require` then share one instance, and `instanceof LabError` works across both.
const api = output.find(({ fileName }) => fileName === 'index-program.js').exports;
const entry = api.map((name) => `exports.${name} = api.${name};\n`).join('');
const nodeCheck = "require('../../lab/node-version.cjs').throwIfUnsupported();\n";
writeFileSync(join(to, 'index.js'), `${nodeCheck}const api = require('./load.js')('./index-program.js');\n${entry}`);
const bundled = [...output.flatMap(({ moduleIds }) => moduleIds), ...(await page)];
writeFileSync(join(to, 'THIRD-PARTY-LICENSES.txt'), bundledLicenses(bundled));

keepEarlierChunks(join(root, 'dist', 'bundle'), to);

rmSync(join(dist, 'bundle'), { recursive: true, force: true });
renameSync(to, join(dist, 'bundle'));
