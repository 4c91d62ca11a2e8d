/**
 * Tests import src/ and get what is compiled of it (dist/): that is what users run, and it need not be translated once
 * more for each of the processes that run tests.
 */
import { execFileSync } from 'node:child_process';
import { dirname, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
const sources = join(root, 'src') + sep;

const build = () => void execFileSync(process.execPath, [join(root, 'lab/setup.mjs')], { stdio: ['ignore', 2, 2] });
build();

/** An editor, like the watch mode, keeps one vitest for many runs. */
const rebuilding = { onTestRunStart: build };

export const importCompiled = {
  name: 'import-compiled',
  enforce: 'pre' as const,
  configureVitest({ vitest: { config } }) {
    if (config.watch && !config.reporters.includes(rebuilding)) config.reporters.push(rebuilding);
  },
  resolveId(id: string, importer: string | undefined) {
    if (importer === undefined || !id.startsWith('.')) return undefined;
    const path = resolve(dirname(importer.split('?')[0]!), id);
    return path.startsWith(sources)
      ? { id: join(root, 'dist', path.slice(sources.length)), external: true }
      : undefined;
  },
};
