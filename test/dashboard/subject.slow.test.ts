/** The overview has one subject, one name for each fault and a complete legend, on generated clusters and faults. */
import { expect, test } from 'vitest';
import { faultName } from '../../src/base/fault-text.js';
import { isExtended } from '../extent.js';
import { DEFAULT_SHAPE, draftShape, inCase } from '../oracle/cases.js';
import { injectAimedFault, injectRandomFault } from '../oracle/faults.js';
import { seedsOf, tally, trialsOf } from '../oracle/seeds.js';
import { SimScreen } from './sim-screen.js';
import { open, perform, screenOf } from './sim/session.js';

const SIZES = [
  { width: 80, height: 24 },
  { width: 160, height: 45 },
];
const FINISHED = /Failover (nn\d) → nn\d|(nn\d) became active again/;

/** The panel with its title, the legend, the lanes with the axis, and the axis. */
function regionsOf(text) {
  const rows = text.split('\n');
  const legend = rows.findIndex((row) => row.startsWith('─ Timeline'));
  const title = rows.slice(0, legend).findLastIndex((row) => row.startsWith('─ '));
  const axis = rows.findIndex((row, at) => at > legend && row.includes('┴'));
  return {
    panel: rows.slice(title, legend),
    legend: [rows[legend].replace(/^─|─+$/g, ''), rows[axis + 1].replace(/^ +\d.*/, '')].join(),
    drawn: rows.slice(legend + 1, axis + 1).join(),
    axis: rows[axis],
  };
}

/** `promotedMs` and the faults come from the simulator. Returns the subject that the title has. */
function judgeSubject(text, { panel: [title, ...body] }, { arena, promotedMs }) {
  expect(body.join('\n'), text).not.toMatch(FINISHED);
  const [, from = /(nn\d) became/.exec(title)?.[1]] = FINISHED.exec(title) ?? [];
  const faults = arena.faults();
  if (from === undefined) {
    const isCalm = /Readiness {2}ready/.test(text) && faults.length === 0 && /^─ Failover ─/.test(title);
    expect(isCalm && promotedMs !== undefined, text).toBe(false);
    return /^─ Problem|^─ No failover is under way ─/.test(title) && promotedMs !== undefined ? 'problem' : 'other';
  }
  expect(
    faults.filter(({ sinceMs }) => sinceMs > promotedMs),
    text,
  ).toEqual([]);
  const cause = /cause: (.*?)(?: {2}| ─|$)/m.exec([title, ...body].join('\n'))?.[1] ?? '';
  const hosts = arena.map.hosts.filter(({ name }) => cause.includes(name));
  const own = [from, ...cause.split(/\W+/), ...hosts.flatMap(({ roles }) => roles.map(({ id }) => id))];
  for (const row of body) {
    expect(row, text).not.toMatch(/^ +[!✕] |so far|▶/);
    const fault = /^ +▼ f\d+ +(.*) \(/.exec(row)?.[1];
    if (fault !== undefined && !cause.endsWith('…')) expect(cause, text).toContain(fault);
    for (const id of /^ +Next: .*:(?:start|resume) (.*)/.exec(row)?.[1].split(' ') ?? [])
      expect(own, text).toContain(id);
  }
  return 'failover';
}

function judgeNames(text, { arena }) {
  expect(text).not.toMatch(/link cut: [^│\n]* ↔ all/);
  // An id that its description follows needs no other.
  for (const { id, fault } of arena.faults())
    for (const row of text.split('\n'))
      if (new RegExp(`\\b${id}\\b(?! \\()`).test(row.replace(/:heal.*/, '')) && !row.includes('…'))
        expect(text, row).toContain(faultName(fault).split(' ')[0]);
}

function judgeTimeline(text, { legend, drawn, axis }) {
  for (const sign of '█✕░▒○~·▼━▲') if (drawn.includes(sign)) expect(legend, text).toContain(sign);
  expect(axis, text).not.toMatch(/[▼▲]┴|\d[▼▲]|┴(?!\d\d:\d\d:\d\d)(?<!^ *[\d:]{8}┴)/);
}

/** In the last, the old active needs a JournalNode that was stopped before the failover. */
const seeds = [...seedsOf(1, isExtended ? 60 : 5), ...(process.env.ORACLE_SEEDS ? [] : [492336])];

const trials = trialsOf(async (seed) => {
  const subjects = [];
  const screen = new SimScreen();
  const truth = { arena: undefined, promotedMs: undefined };
  const onEvent = ({ type, to, wallMs }) => {
    if (truth.arena && type === 'HaStateChanged' && to === 'ACTIVE') truth.promotedMs = wallMs;
  };
  const work = async ({ arena, dice, pass }) => {
    await screen.watch(arena);
    truth.arena = arena;
    const { active: id, hosts } = await arena.observe();
    const active = hosts.flatMap(({ roles }) => roles).find((role) => role.id === id);
    const signal = (verb, target) => async () => arena[verb](await arena.resolve([target]));
    const losses = [signal('kill', id), signal('kill', active.host), signal('pause', id)];
    const loss = dice.pick([...losses, () => injectAimedFault(arena, dice, active)]);
    const random = () => injectRandomFault(arena, dice);
    const heal = () => void arena.heal().catch(() => {});
    for (const step of [...(dice.chance(0.3) ? [random] : []), loss, dice.pick([heal, random]), random, heal]) {
      await Promise.resolve(step()).catch((error) => expect(error.code).toBe('NOT_RUNNING'));
      for (const ms of [1200, 4000, 16_000]) {
        await pass(ms);
        for (const size of SIZES) {
          const text = screen.text({ size });
          const regions = regionsOf(text);
          subjects.push(judgeSubject(`seed ${seed}\n${text}`, regions, truth));
          judgeNames(text, truth);
          judgeTimeline(text, regions);
        }
      }
    }
  };
  await inCase(seed, work, { listeners: [screen, { onEvent }] });
  return subjects;
});

test.for(seeds)('the panel never mixes the last failover with another problem: seed %i', async (seed) => {
  expect(await trials.of(seed)).not.toEqual([]);
});

test('every subject occurs', async () => {
  const counts = tally((await trials.all(seeds)).flat());
  if (process.env.ORACLE_SEEDS) console.info(counts);
  expect(Object.keys(counts).sort()).toEqual(['failover', 'other', 'problem']);
});

async function screenAfter(steps, size, options = {}) {
  const source = await open({ profile: 'fast', isWriting: true, ...options });
  await perform(source, steps);
  return screenOf(source, 'Overview', size);
}

test.each([
  ['disk full nn1', /^─ Problem +nn1 is unhealthy/],
  ['kill zk1 zk2', /^─ No failover is under way/],
  ['kill jn3', /^─ Problem +jn3 is down/],
  ['kill nn1', /^─ Problem +no standby/],
])('%s replaces the last failover until it is repaired', async (fault, title) => {
  const source = await open({ profile: 'fast' });
  const panel = () => regionsOf(screenOf(source)).panel.join('\n');
  await perform(source, ['kill nn1', 2000, 'heal', 3000, fault, 1500]);
  expect(panel()).toMatch(title);
  expect(panel()).not.toMatch(/cause: nn1 killed|→/);
  await perform(source, ['heal', 'hdfs dfsadmin -rollEdits', 5000]);
  expect(panel()).toMatch(FINISHED);
});

test.each([
  ['net isolate m1', 'm1 isolated'],
  ['kill m1', 'm1 killed'],
  ['pause m1', 'm1 paused'],
  ['kill m1 --power-loss', 'm1 lost power'],
])('the cause and the event list call %s "%s"', async (fault, name) => {
  const text = await screenAfter([fault, 500], SIZES[1]);
  expect(text).toContain(`cause: ${name} `);
  expect(text).toMatch(new RegExp(`lab +${name}`));
  expect(text).not.toMatch(/link cut|nn1 killed|nn1 paused|▼ f\d+ [^ ]/);
});

const settings = (key, value) => draftShape({ ...DEFAULT_SHAPE, settings: { [key]: value } });

test.each([
  ['two JournalNodes', ['kill jn1 jn2', 90_000, 'heal']],
  ['both NameNodes', ['kill nn2', 'kill nn1', 90_000, 'start nn2']],
  ['a frozen standby', ['pause nn2', 'kill nn1', 90_000, 'resume nn2']],
  ['the ZooKeeper quorum', ['pause zk1 zk2', 'kill nn1', 90_000, 'heal']],
  ['a standby in safe mode', ['hold safe-mode nn2', 'kill nn1', 90_000, 'heal f1']],
  ['a host that sshfence needs', ['net isolate m1', 90_000, 'heal f1'], ['dfs.ha.fencing.methods', 'sshfence']],
  [
    'a manual failover',
    ['haadmin -transitionToActive nn1', 1000, 'kill nn1', 90_000, 'haadmin -transitionToActive nn2 --forceactive'],
    ['dfs.ha.automatic-failover.enabled', 'false'],
  ],
])('the wait for an operator is not a phase: %s', async (_, steps, setting) => {
  const text = await screenAfter([...steps, 25_000], SIZES[1], setting && { drafted: await settings(...setting) });
  expect(text).toMatch(/Of the total, [7-9]\d(\.\d)? s was spent waiting for a (repair|manual transition)/);
  // With a failed promotion, the chart has too many rows, and the phases share a line.
  const rows = text.match(/^ +[a-z]+( up)? {2,}\d.*\.( |$)/gm) ?? `${/.* › .*/.exec(text)} `.split('›');
  expect(rows.length, text).toBeGreaterThan(2);
  expect(rows.join('\n')).not.toMatch(/ [2-9]\d(\.\d)? s /);
});

const fencedBy = async (methods) => ({ drafted: await settings('dfs.ha.fencing.methods', methods) });

test('a stuck failover has its cause in the verdict, and a step in the panel', async () => {
  const text = await screenAfter(['kill nn1', 8000], SIZES[0], await fencedBy('shell(/bin/false)'));
  expect(text).toContain('no NameNode is active (the fencing command always fails;');
  expect(text).toMatch(/is stuck[\s\S]*Next: Start nn1, so that nn1 needs no fencing\. +:start nn1/);
});

test.each(['sshfence', 'shell(sleep 4)'])('a healthy cluster with %s has no problem', async (methods) => {
  const text = await screenAfter([3000], SIZES[0], await fencedBy(methods));
  expect(text).toContain('Readiness  at risk');
  expect(text).not.toMatch(/Problem|Next:/);
});

test('restarting the whole cluster is no failover, even if a role was dead', async () => {
  const stop = 'stop zkfc datanode nn2 journalnode zookeeper';
  const text = await screenAfter(['kill nn1', 3000, stop, 'start all', 20_000], SIZES[1]);
  expect(text).toMatch(/● nn\d ACTIVE/);
  expect(text).not.toMatch(/cause:|waiting for a repair/);
});

test('a timer that would have run anyway is not a wait for a repair', async () => {
  const text = await screenAfter(['kill nn2', 'pause nn1', 1000, 'start nn2', 15_000], SIZES[1]);
  expect(text).toMatch(/Failover nn1 → nn2[\s\S]*detect +[34](\.\d+)? s +zkfc1 noticed the failure/);
  expect(text).not.toContain('waiting for a repair');
});

test('marks that leave no room for a time do not hide it, and it does not hide them', async () => {
  const steps = Array(12).fill(['pause dn1', 3000, 'resume dn1', 3000]).flat();
  expect(regionsOf(await screenAfter(steps, SIZES[0])).axis).toMatch(/^\d\d:\d\d:\d\d┴[─▼▲]+$/);
});
