// The CPU time of halab's compile cache (lab/build/load.cjs) against Node's own, in alternating order. Linux only.
//   node lab/setup.mjs && node test/bench/compile-cache.mjs [ROUNDS]
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';

const ROUNDS = Number(process.argv[2] ?? 7);
/** load.cjs adds to its cache in the first runs that last 5 s. */
const WARM_UP_ROUNDS = 2;
const TICK_MS = 10;
const root = join(import.meta.dirname, '../..');
const scratch = mkdtempSync(join(tmpdir(), 'halab-bench-'));

/** It defers the same imports as load.cjs, so that only the caches differ. */
const NODE_LOADER = `
require('node:module').enableCompileCache?.(__dirname + '/compiled');
globalThis.later = (make) => {
  const object = Object.create(new Proxy({}, { get: (_, name) => Object.setPrototypeOf(object, make())[name] }));
  return object;
};
globalThis.deferred = (id) => later(() => require(id));
module.exports = (path) => require(path);
`;

function install(name) {
  const copy = join(scratch, name);
  const filter = (path) => !/\/bundle\/(compiled|earlier)$/.test(path);
  for (const path of ['package.json', 'lab', 'configs', 'dist/bundle'])
    cpSync(join(root, path), join(copy, path), { recursive: true, filter });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  return copy;
}

function useNodeLoader(bundle) {
  for (const name of readdirSync(bundle).filter((each) => each.endsWith('.js'))) {
    const text = readFileSync(join(bundle, name), 'utf8');
    const [, body] = /^\(function \(exports, .*?\) \{(.*)\}\)$/s.exec(text) ?? [];
    if (body !== undefined) writeFileSync(join(bundle, name), body.replace(/\brequire\.(?=deferred|later)/g, ''));
  }
  writeFileSync(join(bundle, 'load.js'), NODE_LOADER);
}

/** The user and system time of a process, or of the children that it has waited for. */
function cpuMs(pid, ofChildren = false) {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1).split(' ');
  const at = ofChildren ? 13 : 11;
  return (Number(fields[at]) + Number(fields[at + 1])) * TICK_MS;
}

function measure(copy) {
  const env = { PATH: dirname(process.execPath) + delimiter + process.env.PATH, XDG_STATE_HOME: join(copy, 'state') };
  const halab = (...args) => {
    const beforeMs = cpuMs('self', true);
    const out = execFileSync(join(copy, 'lab/bin/halab'), args, { env, stdio: 'pipe' });
    return { out, ms: cpuMs('self', true) - beforeMs };
  };
  try {
    const up = halab('up', '--profile', 'fast', '--json');
    const roles = JSON.parse(up.out).hosts.flatMap((host) => host.roles);
    const startMs = roles.reduce((sum, { pid }) => sum + cpuMs(pid), up.ms);
    const { pssKb } = JSON.parse(halab('status', '--json').out);
    const fiveTimes = (...args) => [1, 2, 3, 4, 5].reduce((sum) => sum + halab(...args).ms, 0) / 5;
    return {
      'halab up, with its roles (ms)': startMs,
      'halab status (ms)': fiveTimes('status'),
      'halab hdfs dfs -ls / (ms)': fiveTimes('hdfs', 'dfs', '-ls', '/'),
      'memory of the lab (MB)': pssKb / 1024,
    };
  } finally {
    // Node writes its cache only when a process exits by itself, which a wipe might not allow.
    halab('down');
    halab('down', '--wipe');
  }
}

try {
  const copies = { halab: install('halab'), node: install('node') };
  useNodeLoader(join(copies.node, 'dist/bundle'));
  const pairs = [];
  for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
    const order = round % 2 === 0 ? ['halab', 'node'] : ['node', 'halab'];
    const pair = Object.fromEntries(order.map((name) => [name, measure(copies[name])]));
    if (round >= 0) pairs.push(pair);
  }
  const sorted = (of) => pairs.map(of).sort((a, b) => a - b);
  for (const what of Object.keys(pairs[0].halab)) {
    const [ours, nodes] = ['halab', 'node'].map((name) => sorted((pair) => pair[name][what])[ROUNDS >> 1].toFixed(0));
    const ratios = sorted((pair) => pair.halab[what] / pair.node[what]).map((ratio) => ratio.toFixed(2));
    const ratio = `ratio ${ratios[ROUNDS >> 1]} (${ratios[0]} to ${ratios.at(-1)})`;
    console.log(`${process.version} ${what}: halab's cache ${ours}, Node's ${nodes}, ${ratio}`);
  }
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
