/** Who may import whom: the picture in src/ARCHITECTURE.md. knip-production.test.ts finds cycles among files. */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, test } from 'vitest';
import { importsOf, srcImports } from './import-graph.js';
import { folderOf, roles, src } from './sources.js';

/** folder -> folders it may import; single files and subfolders are named whole. */
const role = [
  'base',
  'src/host/host.ts',
  'src/host/alarm.ts',
  'src/host/files.ts',
  'src/host/previous.ts',
  'src/host/relay.ts',
  'src/host/role.ts',
  'wire',
  'config',
];
const allowed: Record<string, readonly string[]> = {
  base: [],
  host: ['base'],
  wire: ['base', 'src/host/host.ts', 'src/host/alarm.ts'],
  config: ['base'],
  zookeeper: role,
  journal: role,
  namenode: [...role, 'src/journal/writer/', 'src/journal/config.ts', 'hdfs-client'],
  datanode: [...role, 'hdfs-client'],
  'hdfs-client': role,
  zkfc: [...role, 'src/zookeeper/client/'],
  observe: [
    ...[...role, 'src/zookeeper/client/', 'src/zkfc/fencing/methods.ts'],
    ...['src/zkfc/config.ts', 'src/zkfc/running-config.ts', 'src/namenode/running-config.ts'],
    'src/journal/writer/config.ts',
  ],
  logs: ['base', 'conditions'],
  conditions: ['base'],
  takeover: ['base'],
  cluster: ['base', 'host', 'wire', 'config', 'logs', 'observe', ...roles],
  arena: ['base', 'host', 'wire', 'config', 'logs', 'observe', 'cluster', ...roles],
  recorder: ['base', 'host'],
  dashboard: [
    'base',
    'commands',
    'src/tools/shared/exit.ts',
    'api',
    'wire',
    'config',
    'observe',
    'cluster',
    'arena',
    'recorder',
    'drill',
    'report',
    'workload',
    'account',
    'readiness',
  ],
};

/** Imports point to the right, type imports included, so folders form no cycle. */
const LAYERS = `cli index.ts learn dashboard commands api explain predict bugs campaign runbook drill report account
  workload checks tools/hadoop tools/zookeeper tools/hosts tools/daemon tools/shared arena recorder cluster
  cluster/runtime cluster/faults cluster/kerberos cluster/confinement cluster/paths cluster/host-conf cluster/by-hand
  cluster/process
  cluster/sandbox cluster/directory cluster/plan cluster/state logs readiness takeover conditions observe zkfc
  datanode namenode hdfs-client journal zookeeper config wire host base`.split(/\s+/);
const layerOf = (path) => LAYERS.findLastIndex((layer) => `${path}/`.startsWith(`src/${layer}/`));

test.each([
  ["import { a } from '../b/y.js';", false],
  ["import { type A } from '../b/y.js';", false],
  ["import '../b/y.js';", false],
  ["export * from '../b/y.js';", false],
  ["export { a, type A } from '../b/y.js';", false],
  ["const load = () => import('../b/y.js');", false],
  ["import type { A } from '../b/y.js'; export type { A };", true],
  ["export type { A } from '../b/y.js';", true],
  ["type A = typeof import('../b/y.js');", true],
])('the import graph includes %s', (code, typeOnly) => {
  const text = `// 注释: import('./comment.js')\n${code}`;
  expect(importsOf({ path: 'src/a/x.ts', text })).toEqual([{ from: 'src/a/x.ts', to: 'src/b/y.ts', typeOnly }]);
});

describe('who may import whom', () => {
  for (const [folder, may] of Object.entries(allowed)) {
    test(folder, () => {
      const bad = srcImports.filter(({ from, to }) => {
        if (folderOf(from) !== folder || !to.startsWith('src/') || folderOf(to) === folder) return false;
        return !may.some((entry) => (entry.startsWith('src/') ? to.startsWith(entry) : folderOf(to) === entry));
      });
      expect(bad.map(({ from, to }) => `${from} -> ${to}`)).toEqual([]);
    });
  }

  test('every file is in a layer, and no import points upwards', () => {
    const inner = srcImports.filter(({ to }) => to.startsWith('src/'));
    const bad = inner.filter(({ from, to }) => layerOf(from) < 0 || layerOf(from) > layerOf(to));
    expect(bad.map(({ from, to }) => `${from} -> ${to}`)).toEqual([]);
  });

  test('the picture in ARCHITECTURE.md has every folder, in that order', () => {
    const page = readFileSync(new URL('../../src/ARCHITECTURE.md', import.meta.url), 'utf8');
    const drawn = [...page.matchAll(/^[┌├└]─.*─(.*)$/gm)].flatMap(([, folders]) => folders.split(/ +/));
    expect(drawn).toEqual([...new Set(LAYERS.map((layer) => layer.split('/')[0]))]);
  });

  test('only the layers above observe choose a host', () => {
    const bad = srcImports.filter(
      ({ from, to, typeOnly }) =>
        /^src\/host\/(live|sim)\//.test(to) &&
        folderOf(from) !== 'host' &&
        (folderOf(from) === 'dashboard' || layerOf(from) >= LAYERS.indexOf('observe')) &&
        !typeOnly,
    );
    expect(bad.map(({ from, to }) => `${from} -> ${to}`)).toEqual([]);
  });

  test('the CLI, the dashboard and drills reach processes and faults only through an Arena', () => {
    const readers = /\/(runtime\/(retained-)?events|process\/(logs|log-lines|pid-file|strays|environment))\.ts$/;
    const control = /^src\/cluster\/(faults\/|process\/|runtime\/(?!apache)|(launch|power|start)\.ts)/;
    // A private lab's guard stops the whole lab when its owner dies.
    const bad = srcImports
      .filter(({ from }) => ['cli', 'dashboard', 'commands', 'api', 'drill', 'learn'].includes(folderOf(from)))
      .filter(({ to }) => control.test(to) && !readers.test(to))
      .map(({ from, to }) => `${from} -> ${to}`);
    expect(bad).toEqual(['src/api/private-lab.ts -> src/cluster/process/guard.ts']);
    const signalling = src.filter(
      ({ path, text }) =>
        /^src\/(cli|dashboard|commands)\//.test(path) && /process\.kill\((?!\w+, 0\))|removePidFile/.test(text),
    );
    expect(signalling.map(({ path }) => path)).toEqual([]);
  });

  test('the dashboard starts no process of its own', () => {
    const bad = srcImports.filter(
      ({ from, to }) => /^src\/(dashboard\/|cli\/(commands\/)?dash)/.test(from) && /child_process|execa/.test(to),
    );
    expect(bad).toEqual([]);
  });

  test('an import of types alone is written `import type`', () => {
    // The compiler keeps `import { type T }`, but knip leaves it out of its search for cycles.
    const bad = src.filter(({ text }) => /^(import|export) \{(\s*type [^,}]+,)*\s*(type [^,}]+)?\} from/m.test(text));
    expect(bad.map(({ path }) => path)).toEqual([]);
  });
});

describe('the Runtime interface', () => {
  const outside = (path: string): boolean => !path.startsWith('src/cluster/runtime/');

  test('its implementations are not imported from outside', () => {
    const found = srcImports
      .filter(({ from, to }) => outside(from) && /^src\/cluster\/runtime\/(apache\/|own\.ts)/.test(to))
      .map(({ from, to }) => `${from} -> ${to.replace('src/cluster/runtime/', '')}`);
    expect(found.sort()).toEqual([
      // These run no role: they check the machine for Java and cached releases, and a version for its form.
      'src/api/bugs.ts -> apache/release.ts',
      'src/cli/commands/doctor.ts -> apache/java-choice.ts',
      'src/cli/commands/doctor.ts -> apache/java.ts',
      'src/cli/completion/complete.ts -> apache/release.ts',
      'src/predict/release.ts -> apache/release.ts',
      // Outside a lab, there are only halab's roles.
      'src/tools/daemon/daemon.ts -> own.ts',
      // The relay is a program of Apache's runtime.
      'src/tools/daemon/jvm-relay.ts -> apache/hosts.ts',
      'src/tools/daemon/jvm-relay.ts -> apache/relay-process.ts',
      'src/tools/zookeeper/zk-server.ts -> own.ts',
    ]);
  });

  test('upgrades are in one folder, which knows the runtimes only by the interface', () => {
    const paths = src.map(({ path }) => path).filter((path) => /^src\/cluster\/.*upgrade/.test(path));
    expect([...new Set(paths.map(dirname))]).toEqual(['src/cluster/upgrade']);
    const reached = srcImports.filter(({ from, to }) => paths.includes(from) && !outside(to)).map(({ to }) => to);
    expect([...new Set(reached)].sort()).toEqual(['src/cluster/runtime/runtime.ts', 'src/cluster/runtime/select.ts']);
  });

  test("nothing outside asks for a role's runtime", () => {
    const asks = /(?<!machine)\.runtime\b|[{,] runtime[,} ]|\b(OWN|APACHE)_TRAITS\b/;
    expect(src.filter(({ path, text }) => outside(path) && asks.test(text)).map(({ path }) => path)).toEqual([
      // It prints the release.
      'src/cli/commands/up.ts',
      // These two are the interface's plain data.
      'src/cluster/plan/releases.ts',
      'src/cluster/plan/runtime-traits.ts',
      // It copies the release to the status.
      'src/cluster/probe.ts',
      // It prints the releases of the status.
      'src/dashboard/releases.ts',
      // It is below the traits, and looks up in the kinds of fault which ones a role applies.
      'src/readiness/cluster.ts',
    ]);
  });
});
