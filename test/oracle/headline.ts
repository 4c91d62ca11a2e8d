/** Reads the dashboard, `status` and `haadmin` as text at random moments, and compares them with the truth. */
import { mappedRoles } from '../../src/base/cluster-map.js';
import { statusText } from '../../src/dashboard/status-text.js';
import { sleep } from '../../src/host/host.js';
import { assessReadiness } from '../../src/readiness/assess.js';
import { probe, SimScreen } from '../dashboard/sim-screen.js';
import { inCase } from './cases.js';
import { injectAimedFault, injectRandomFault } from './faults.js';
import { Truth } from './headline-truth.js';
import { judgeBlockedClient, judgeOutlook, judgePanel } from './panel.js';
import { roleWordsOf } from './role-words.js';
import { loseServers } from './voting.js';

/** Large enough for the roles of every topology. */
const SIZE = { width: 130, height: 40 };
/** A role reports a change a moment after making it, so a state is judged only if it lasts this long. */
const STEADY_MS = 50;
/** A probe may take a timeout for the roles and one for the lock, and the next one starts a second later. */
const PROBED_MS = 4000;
const WRITE_MS = 500;

/** What a state word claims, for any role or for one kind. `no answer` claims only that the process runs. */
const WORDS = [
  [/^(dead|aborted|stopped)/, { process: 'down' }],
  [/^paused/, { process: 'paused' }],
  [/^(active|not answering)/, { process: 'running', state: 'active' }],
  [/^(standby|observer)/, { process: 'running', state: 'standby' }, 'namenode'],
  ...['leader', 'follower', 'observer', 'looking', 'standalone'].map((state) => [
    new RegExp(`^${state}`),
    { process: 'running', state },
  ]),
  [/^\w/, { process: 'running' }],
];

const statusWord = (text, id) => new RegExp(`^(?!active )\\S+ +${id} +(.*)`, 'm').exec(text)?.[1];
const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);
const isSettled = ({ kind, process, state }) =>
  kind !== 'namenode' || process === 'down' || state === 'active' || state === 'standby';

function judgeWords(claim, where, roles, wordOf) {
  for (const role of roles) {
    const word = wordOf(role.id)?.toLowerCase() ?? '';
    const applies = ([pattern, , kind = role.kind]) => kind === role.kind && pattern.test(word);
    const [, { process, state = role.state } = {}] = WORDS.find(applies) ?? [];
    claim(
      where,
      process === role.process && (state === role.state || !isSettled(role)),
      `"${word}" for ${JSON.stringify(role)}`,
    );
  }
}

/** Resolves with the result of `read` and the roles whose state was the same before, during and after it. */
async function steadily({ arena, truth, pass }, read) {
  const [before, beganMs] = [truth.roles(arena), truth.nowMs()];
  await pass(STEADY_MS);
  const text = await read();
  const during = truth.roles(arena);
  await pass(STEADY_MS);
  const isSteady = (role, at) =>
    same(role, before[at]) &&
    same(role, during[at]) &&
    (role.state === 'looking' || !truth.hasElectedSince(role.id, beganMs));
  return { text, roles: truth.roles(arena).filter(isSteady) };
}

async function judgeScreen(lab) {
  const { text, roles } = await steadily(lab, () => lab.screen.text({ size: SIZE }));
  const claim = lab.claimsIn(text);
  const [header, verdict] = text.split('\n');
  const words = roleWordsOf(text, lab.arena.map);
  judgeWords(claim, 'card', roles, (id) => words.get(id));
  const successors = / {2}ready: (.*) can take over/.exec(verdict)?.[1] ?? '';
  claim('verdict', /^Readiness {2}(ready|at risk|not ready|unknown): \w/.test(verdict), 'no verdict');
  for (const { id, process, state } of roles.filter((role) => role.kind === 'namenode' && isSettled(role))) {
    claim('header', header.includes(id) === (state === 'active'), `${id} is ${state ?? process}`);
    if (successors.includes(id)) claim('successor', process === 'running' && state === 'standby', id);
    if (text.includes('no NameNode is active')) claim('no active', state !== 'active', `${id} is active`);
  }
}

async function judgeStatus(lab) {
  const { arena, code, truth } = lab;
  const { changes } = truth;
  const { text, roles } = await steadily(lab, async () => {
    const status = await probe(arena);
    return code.statusText(status, assessReadiness(arena.map, status), 80);
  });
  if (truth.changes !== changes) return;
  const claim = lab.claimsIn(text);
  const wordOf = (id) => statusWord(text, id);
  judgeWords(claim, 'status row', roles, wordOf);
  const named = /^active (.*?)( {3}|$)/m.exec(text)[1];
  for (const { id, state } of roles.filter((role) => role.kind === 'namenode' && isSettled(role))) {
    const isExcused = named !== 'none' && /^(paused|unreachable|no answer|starting)/.test(wordOf(id));
    claim(
      'status headline',
      named.includes(id) ? state === 'active' : state !== 'active' || isExcused,
      `${id} is ${state}`,
    );
  }
}

/** Only a NameNode that the header marks with ● acknowledges a write, and that one does not refuse it. */
async function judgeWrites({ arena, screen, truth, claimsIn, pass }) {
  const { changes } = truth;
  await pass(PROBED_MS);
  if (truth.changes !== changes) return;
  const text = screen.text({ size: SIZE });
  const claim = claimsIn(text);
  const ids = truth.roles(arena).flatMap(({ id, kind }) => (kind === 'namenode' ? id : []));
  const own = ids.map((id) => truth.changesOf(id));
  // A NameNode writes and syncs its own copy of an edit, possibly after those of an earlier edit.
  const diskMs = arena.world.faults.reduce(
    (sum, { fault }) => sum + (fault.type === 'slowDisk' ? fault.delayMs : 0),
    0,
  );
  // A roll blocks writes for five disk operations, and each standby can have requested one.
  const rollsMs = 5 * diskMs * (ids.length - 1);
  const limitsOf = (id) => (text.includes(`● ${id} ACTIVE`) ? [WRITE_MS + 4 * diskMs, rollsMs] : [WRITE_MS]);
  const outcomes = await Promise.all(ids.map((id) => truth.write(arena, id, ...limitsOf(id))));
  for (const [at, id] of ids.entries()) {
    const outcome = outcomes[at];
    if (truth.changesOf(id) !== own[at]) continue;
    if (!text.includes(`● ${id} ACTIVE`)) claim('no writes', outcome !== 'acknowledged', `${id} acknowledged one`);
    else
      claim(
        'writes',
        outcome === 'acknowledged' || (outcome === 'silent' && !text.includes('Readiness  ready')),
        `${id}: ${outcome}`,
      );
  }
}

/** Asks each NameNode as a user does. One that answers is shown in that state by the dashboard and by `status`. */
async function judgeHaadmin(lab) {
  const { arena, screen, truth, code, pass, claimsIn } = lab;
  const { changes } = truth;
  await pass(PROBED_MS);
  const ids = truth.roles(arena).flatMap(({ id, kind }) => (kind === 'namenode' ? id : []));
  const ask = async (id) => {
    const ran = lab.command(['hdfs', 'haadmin', '-getServiceState', id]).catch(() => {});
    return (await Promise.race([ran, pass(WRITE_MS)]))?.stdout.trim();
  };
  const [status, ...answers] = await Promise.all([probe(arena), ...ids.map(ask)]);
  if (truth.changes !== changes) return;
  const [text, table] = [screen.text({ size: SIZE }), code.statusText(status, assessReadiness(arena.map, status), 80)];
  const claim = claimsIn(`${text}\n${table}`);
  // Over a lossy link, one call can be lucky and the next not.
  const has = (...types) => arena.world.faults.some(({ fault }) => types.includes(fault.type));
  const isLossy = has('loss', 'delay', 'bandwidth');
  for (const [at, id] of ids.entries()) {
    const answer = answers[at];
    const words = [roleWordsOf(text, arena.map).get(id), statusWord(table, id)].map(
      (word) => word?.toLowerCase() ?? '',
    );
    const why = `haadmin: ${id} is ${answer}; the others: ${words.join(', ')}`;
    const agrees = (word) => word.startsWith(answer) || (isLossy && /^(no answer|not answering)/.test(word));
    if (/^(active|standby|observer)$/.test(answer)) claim('haadmin', words.every(agrees), why);
    else if (!isLossy && !has('unresolved') && truth.roles(arena).some((role) => role.id === id && isSettled(role)))
      claim('haadmin', !text.includes(`● ${id} ACTIVE`), why);
  }
}

const activeOf = ({ map, lab }) => mappedRoles(map).find(({ id }) => lab.haStates.get(id) === 'ACTIVE');

function aimAtActive(arena, dice) {
  const active = activeOf(arena);
  return active === undefined ? injectRandomFault(arena, dice) : injectAimedFault(arena, dice, active);
}

async function heal(arena) {
  await Promise.race([arena.heal().catch(() => {}), sleep(arena.clock, 3000)]);
  return 'heal';
}

/** Few random faults start a failover, so half of the cases end with one that should. */
async function loseActive(arena, dice) {
  const active = activeOf(arena);
  if (active === undefined) return injectRandomFault(arena, dice);
  const verb = dice.pick(['kill', 'pause', 'losePower']);
  await arena[verb]([verb === 'losePower' ? active.host : active]);
  return `${verb} ${active.id}`;
}

/**
 * Resolves with the `kind` of every statement that was judged, and with those that were false. `mutant` replaces
 * functions of the judged code, and `inject` the random faults. `haadmin` runs on `host`, by default outside.
 * Odd seeds aim most faults at the active NameNode, and every second of them runs the dashboard's writer.
 */
export async function judgeHeadlines(seed, { mutant = {}, inject, shape, host } = {}) {
  const [screen, truth] = [new SimScreen(mutant), new Truth()];
  const [judged, wrong, faults] = [[], [], []];
  const claimsIn = (text) => (kind, isTrue, why) => {
    judged.push(kind);
    if (!isTrue)
      wrong.push({ kind, report: `ORACLE_SEEDS=${seed} ${kind}: ${why}, after ${faults.join('; ')}\n${text}` });
  };
  const work = async ({ arena, shape: drawn, dice, pass }) => {
    const command = (argv) => arena.command(argv, { host });
    const lab = {
      arena,
      shape: drawn,
      pass,
      screen,
      truth,
      faults,
      claimsIn,
      command,
      code: { statusText, ...mutant },
    };
    const text = () => screen.text({ size: SIZE });
    truth.nowMs = () => arena.world.wallMs();
    await screen.watch(arena);
    const isAimed = seed % 2 === 1;
    if (seed % 4 === 1) screen.startWriter();
    await pass(500);
    if (drawn.groups && !inject) faults.push(await loseServers(arena, drawn, dice));
    let outlook = Promise.resolve();
    for (let left = inject ? 1 : dice.pick([1, 2, 2, 3, 4]); left > 0; left--) {
      let random = left === 1 && dice.chance(0.5) ? loseActive : injectRandomFault;
      if (isAimed && dice.chance(0.7)) random = faults.length > 0 && dice.chance(0.4) ? heal : aimAtActive;
      faults.push(String(await (inject ?? random)(arena, dice)));
      if (left === 1) outlook = judgeOutlook(lab, text);
      for (const boundMs of [300, inject ? 1000 : dice.pick([1000, 5000, 20_000]), ...(isAimed ? [40_000] : [])]) {
        await pass(dice.below(boundMs));
        await judgeScreen(lab);
        await judgeStatus(lab);
        judgePanel(lab, text());
      }
      if (inject || dice.chance(0.5)) await judgeWrites(lab);
      if (left > 1 || inject) await judgeHaadmin(lab);
    }
    screen.probeMs = PROBED_MS;
    await outlook;
    screen.probeMs = 1000;
    await pass(PROBED_MS);
    await judgeBlockedClient(lab, screen.text());
    await judgeHaadmin(lab);
  };
  await inCase(seed, work, { shape, listeners: [screen, truth] });
  return { judged, wrong };
}
