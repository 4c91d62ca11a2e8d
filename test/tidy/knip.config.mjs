// Configures knip. knip.ts runs it, and lists what is used in ways that knip cannot see.
// A pattern that ends in ! also applies with --production, which ignores the tests.
import { readFileSync } from 'node:fs';

const bundler = readFileSync(new URL('../../lab/build/bundle.mjs', import.meta.url), 'utf8');
const [table] = bundler.match(/^const PROGRAMS = \{[^}]*/m);
export const programs = [...table.matchAll(/'(\S+)\.ts'/g)].map(([, name]) => `src/${name}.ts`);

export default {
  entry: [
    ...programs.map((path) => `${path}!`),
    // lab/build/page.mjs bundles these.
    'src/learn/page/{browser,worker}/main.ts!',
    'src/learn/page/worker/shims/{buffer,crypto,events,globals,module,zlib}.ts!',
    'src/wire/hadoop/proto/*.mjs',
    '{.ci,lab}/*.mjs',
    'vitest.config.ts',
    'test/**/*.{test,bench}.ts',
    'test/**/*.config.{ts,mjs}',
    'test/setup/*.{ts,mjs}',
    'test/bench/*.mjs',
    // Scripts that a contributor or a test runs by path.
    'test/apache/incidents/{record.ts,random.mjs}',
    'test/apache/errors/record.ts',
    'test/bugs/{prove,record-logs,sources}.mjs',
    'test/by-hand/mistakes/{record,bed/perform,bed/daemon}.mjs',
    'test/cluster/count-reads.mjs',
    'test/compat/record-*.mjs',
    'test/explain/truth/measure.mjs',
    'test/mutation/setup.mjs',
    'test/oracle/*/run-live.mjs',
  ],
  project: ['src/**/*.ts!', '!src/**/gen/**!', '{.ci,lab,test}/**/*.{ts,mjs}'],
  includeEntryExports: true,
  ignoreExportsUsedInFile: true,
  ignoreIssues: {
    'src/**/gen/**': ['exports', 'types'],
    // The public API.
    'src/index.ts': ['exports', 'types'],
    'src/api/{types,run-types}.ts': ['types'],
  },
  cycles: { dynamicImports: true },
  // This plugin would load the test configuration, which builds the project.
  vitest: false,
};
