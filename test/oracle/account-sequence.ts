/**
 * A script of faults and repairs, a few seconds apart, under a drill and a dashboard that both receive events late.
 * Each fault meets a cluster that has recovered, so the next promotion before another fault is that fault's.
 */
import { mappedRoles } from '../../src/base/cluster-map.js';
import { describeFault } from '../../src/base/fault-text.js';
import { isSettled, rolesOf } from '../../src/observe/cluster-state.js';
import { SimScreen } from '../dashboard/sim-screen.js';
import { runCase } from './account-run.js';
import { drawShape } from './cases.js';
import { diceOf } from './dice.mjs';
import { MOST_LATE_MS, MOST_MISDATED_MS, withLateEvents } from './late-events.js';
import { msOf, readPanel } from './panel.js';

/** No timer of any drawn shape expires in this time. */
const BRIEF_MS = 400;
/** What a fault has started is over this long after its repair. */
const QUIET_MS = 50_000;
const WRITER_MS = 150;
const LIMIT_MS = 300_000;
/** A few simulated messages, and the rounding of a duration. */
const EXACT_MS = MOST_MISDATED_MS + 100;

/** Each injects a fault, and has the `cause` of a failover that follows. A `harmless` one must not lead to any. */
function faultsOn({ arena, pass, dice }, active) {
  const all = mappedRoles(arena.map);
  const idsOf = (kind) => all.flatMap((role) => (role.kind === kind ? role.id : []));
  const { host } = all.find(({ id }) => id === active);
  const zkfc = active.replace('nn', 'zkfc');
  const standby = dice.pick(idsOf('namenode').filter((id) => id !== active));
  const roles = (name) => all.filter((role) => role.id === name || role.host === name);
  const act = (verb, name, past) => ({ cause: `${name} ${past}`, inject: () => arena[verb](roles(name)) });
  const net = (fault) => ({ cause: describeFault(fault), inject: () => arena.inflict(fault), canBeBrief: true });
  const hdfs = (line) => arena.command(['hdfs', ...line.split(' ')]);
  const both = `${zkfc} stopped and ${active} stopped`;
  const inTurn = async (first, ms, second) => {
    await arena.stop(roles(first));
    await pass(ms);
    await arena.stop(roles(second));
  };
  return [
    ...Array(3).fill(act('stop', active, 'stopped')),
    ...Array(2).fill(act('kill', active, 'killed')),
    act('stop', zkfc, 'stopped'),
    act('kill', zkfc, 'killed'),
    { cause: both, inject: () => inTurn(zkfc, dice.below(BRIEF_MS), active) },
    ...[active, active, zkfc].map((id) => ({ ...act('pause', id, 'paused'), canBeBrief: true })),
    net({ type: 'cut', from: [zkfc], to: [active] }),
    net({ type: 'cut', from: [zkfc], to: idsOf('zookeeper') }),
    net({ type: 'cut', from: [active], to: idsOf('journalnode') }),
    { cause: 'graceful failover', inject: () => hdfs(`haadmin -failover ${active} ${standby}`) },
    {
      cause: `the ZooKeeper session of ${zkfc} was closed`,
      inject: () => arena.expireSession(roles(zkfc)[0]),
      isRace: true,
    },
    { ...act('stop', standby, 'stopped'), isHarmless: true },
    { ...act('kill', dice.pick(idsOf('journalnode')), 'killed'), isHarmless: true },
    { ...net({ type: 'delay', from: [zkfc], to: [active], delayMs: 5 }), isHarmless: true },
    ...(idsOf('zookeeper').length === 1
      ? []
      : [
          act('kill', host, 'killed'),
          { ...act('stop', host), cause: both },
          { ...act('stop', 'zk1', 'stopped'), isHarmless: true },
        ]),
  ];
}

async function play(lab, screen, episodes) {
  const { arena, dice, pass, truth } = lab;
  async function until(what, holds) {
    const untilMs = truth.nowMs() + LIMIT_MS;
    while (!(await holds())) {
      if (truth.nowMs() > untilMs) throw new Error(`timed out waiting for ${what}`);
      await pass(1000);
    }
  }
  // A replaced active aborts when it returns, and sshfence can kill a NameNode that has just started.
  async function repair() {
    await arena.heal().catch(() => {});
    await arena.start(mappedRoles(arena.map)).catch(() => {});
    const state = await arena.observe();
    return (
      isSettled(state) &&
      rolesOf(state).every(({ answers }) => answers) &&
      screen.acks.at(-1) > truth.nowMs() - 2 * WRITER_MS
    );
  }
  for (let left = 5 + dice.below(4); left > 0; left--) {
    const { active } = await arena.observe();
    const { cause, inject, canBeBrief, isHarmless, isRace } = dice.pick(faultsOn(lab, active));
    const length =
      isHarmless || isRace ? 'brief' : dice.pick(canBeBrief ? ['brief', 'brief', 'any', 'long'] : ['brief', 'long']);
    const episode = { cause, length, isHarmless, atMs: truth.nowMs() };
    episodes.push(episode);
    await inject();
    if (length === 'long') await until('a promotion', () => truth.promotions.at(-1)?.atMs >= episode.atMs);
    await pass(length === 'any' ? dice.below(25_000) : 100 + dice.below(BRIEF_MS - 100));
    await repair();
    await pass(length === 'any' ? QUIET_MS : 1500);
    await until('the repair', repair);
    await arena.command(['hdfs', 'dfsadmin', '-rollEdits']);
    await pass(2 * MOST_LATE_MS + dice.below(5000));
    Object.assign(episode, { untilMs: truth.nowMs(), text: screen.text({ size: { width: 160, height: 40 } }) });
  }
  return episodes.map(({ cause }) => cause.replace('graceful ', 'haadmin -'));
}

export async function runSequence(seed, runDrill) {
  const drawn = drawShape(seed);
  const settings = {
    ...drawn.settings,
    'dfs.ha.automatic-failover.enabled': 'true',
    'dfs.ha.fencing.methods': seed % 3 === 0 ? 'sshfence\nshell(/bin/true)' : 'shell(/bin/true)',
  };
  const viewOf = (arena) => withLateEvents(arena, diceOf(seed, 4));
  const [screen, episodes] = [new SimScreen(), []];
  let played = Promise.resolve([]);
  async function script(lab) {
    viewOf(lab.arena).listen({ onEvent: (event) => screen.onEvent(event), onFault: (fault) => screen.onFault(fault) });
    await screen.watch(lab.arena);
    screen.probeMs = 3000;
    screen.startWriter({ next: () => lab.pass(WRITER_MS) });
    await lab.pass(1000);
    played = play(lab, screen, episodes).finally(() => screen.stop());
    return played;
  }
  // Without blocks, a restarted NameNode can take over again at once.
  const shape = { ...drawn, settings, files: 0, dataNodes: 1 };
  const run = await runCase(seed, runDrill, { shape, steps: () => [], script, viewOf });
  await played;
  return { ...run, episodes, acks: screen.acks };
}

function* checkReport({ result, truth }, { cause, atMs }, promotion) {
  const index = truth.promotions.indexOf(promotion);
  const stated = result.explanation.flatMap((sentence) => /^At [^:]+: (.*)\.$/.exec(sentence)?.[1] ?? [])[index];
  if (stated !== cause) yield `report: "${stated}" instead of "${cause}"`;
  const offMs = result.startedAtMs + result.failovers[index]?.beganMs - atMs;
  if (!(Math.abs(offMs) <= EXACT_MS))
    yield `report: the failover of "${cause}" begins ${Math.round(offMs)} ms after it`;
}

function* checkPanel({ acks }, { cause, atMs, text }, promotion, panel) {
  if (panel.finished === undefined) return yield `panel: no failover after "${cause}":\n${text}`;
  if (panel.cause !== cause) yield `panel: "${panel.cause}" instead of "${cause}"`;
  const first = acks.findIndex((ms) => ms >= promotion.atMs);
  const gaps = acks.slice(0, first + 1).map((ms, index) => (ms > atMs ? ms - acks[index - 1] - WRITER_MS : 0));
  for (const [name, ms] of Object.entries({ total: acks[first] - atMs, waited: Math.max(...gaps) }))
    if (!(Math.abs(msOf(panel[name] ?? '') - ms) <= EXACT_MS + ms / 100))
      yield `panel: ${name} ${panel[name]} instead of ${Math.round(ms)} ms after "${cause}"`;
}

/** What account-judge.ts cannot know: which of several faults was the cause, and what the dashboard showed. */
export function* complaintsAboutSequence(run) {
  for (const episode of run.episodes) {
    const [promotion, next] = run.truth.promotions.filter(({ atMs }) => atMs >= episode.atMs && atMs < episode.untilMs);
    const panel = readPanel(episode.text);
    if (panel.running) yield `panel: a failover is still running after the repair of "${episode.cause}"`;
    if (promotion === undefined) continue;
    if (episode.isHarmless) yield `run: a promotion followed "${episode.cause}"`;
    yield* checkReport(run, episode, promotion);
    if (next === undefined) yield* checkPanel(run, episode, promotion, panel);
  }
}
