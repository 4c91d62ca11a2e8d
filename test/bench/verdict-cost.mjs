// The cost of the verdict in this checkout and in another built one, in alternating rounds: `halab check` as a whole
// process on a live lab, and the dashboard's first frame after a probe. The last figure of a line is the ratio.
//   node lab/setup.mjs && node test/bench/verdict-cost.mjs OTHER_CHECKOUT
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';

const ROOTS = [join(import.meta.dirname, '../..'), process.argv[2]];
const FAULTS = ['kill jn3', 'pause zk3', 'net cut nn2 jn2', 'disk full dn2', 'kill zkfc2'];
const home = mkdtempSync(join(tmpdir(), 'halab-bench-'));
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

function configuration(hostCount) {
  const conf = join(home, `conf${hostCount}`);
  cpSync(join(ROOTS[0], 'configs/book'), conf, { recursive: true });
  if (hostCount === 3) return conf;
  const hosts = [
    ...['m1', 'm2'].map((name) => `${name}: [zookeeper, journalnode, namenode, zkfc]`),
    'm3: [zookeeper, journalnode]',
    ...Array.from({ length: hostCount - 3 }, (_, index) => `w${index + 1}: [datanode]`),
  ];
  writeFileSync(join(conf, 'topology.yaml'), `hosts: {${hosts.join(', ')}}\n`);
  return conf;
}

/** `sides` has one function for each checkout. The first rounds warm up, and are not counted. */
async function compare(name, sides, rounds) {
  const times = sides.map(() => []);
  for (let round = 0; round < 1.25 * rounds; round++)
    for (const side of round % 2 === 0 ? [0, 1] : [1, 0]) {
      const startMs = performance.now();
      await sides[side]();
      times[side].push(performance.now() - startMs);
    }
  const [ours, other] = times.map((each) => each.slice(-rounds));
  const ratio = median(ours.map((ms, round) => ms / other[round]));
  console.log(`${name}: ${median(ours).toFixed(2)} ms, other ${median(other).toFixed(2)} ms, ${ratio.toFixed(2)}`);
}

async function frames(label, conf, faults) {
  const sides = [];
  for (const root of ROOTS) {
    const load = (path) => import(join(root, 'dist', `${path}.js`));
    const drafted = await (await load('cluster/plan/draft')).draftPlan(conf, { profile: 'production' });
    const actions = faults.map((fault) => ({ atMs: 1000, command: fault.split(' ') }));
    const source = await (await load('dashboard/sim/source')).SimSource.open({ drafted, seed: 1, actions });
    await source.seek(15_000);
    const scene = source.scene('Overview');
    await source.stop();
    const [{ renderFrame }, { initialState }] = [await load('dashboard/frame'), await load('dashboard/state')];
    sides.push((page) => {
      const probed = { ...scene, history: { ...scene.history, status: { ...scene.history.status } } };
      return renderFrame({ ...initialState(probed, { width: 140, height: 40 }), page });
    });
  }
  for (const page of [undefined, { kind: 'readiness' }]) {
    const draw = sides.map((side) => () => side(page));
    await compare(`${label}, frame of ${page ? 'the page c' : 'the overview'}`, draw, 400);
  }
}

async function checks(label, conf, faults) {
  const sides = ROOTS.map((root, index) => (line) => {
    const words = [...line.split(' '), '--dir', join(home, `lab${index}`)];
    const env = { XDG_STATE_HOME: home };
    return execa(join(root, 'lab/bin/halab'), words, { env, reject: !line.startsWith('check') });
  });
  try {
    for (const halab of sides) for (const line of [`up ${conf}`, ...faults]) await halab(line);
    const check = sides.map((halab) => () => halab('check'));
    await compare(`${label}, check`, check, 20);
  } finally {
    for (const halab of sides) await halab('down --wipe');
  }
}

try {
  for (const [label, hostCount, faults] of [
    ['3 hosts', 3, []],
    ['3 hosts, five faults', 3, FAULTS],
    ['30 hosts', 30, []],
    ['30 hosts, five faults', 30, FAULTS],
  ])
    for (const part of [frames, checks])
      if ((process.argv[3] ?? part.name) === part.name) await part(label, configuration(hostCount), faults);
} finally {
  rmSync(home, { recursive: true });
}
