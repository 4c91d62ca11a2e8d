/** Runs operations as a drill on any arena, and measures each one with the writers and a probe alone. */
import { parseDrill } from '../../../dist/drill/file/drill.js';
import { runDrill } from '../../../dist/drill/runner/run.js';
import { metaOf, stepText } from '../../../dist/drill/runner/words.js';
import { longestGap } from '../../../dist/drill/runner/workload.js';
import { sleep } from '../../../dist/host/host.js';
import { rolesOf } from '../../../dist/observe/cluster-state.js';

/** A cluster that accepts no write for this much longer has settled without service. */
const SERVICE_MS = 20_000;
const RECENT_MS = 1000;
const ELECTIONS = 6;
const ELECTION_MS = 3000;

/** Each NameNode's state, and the other roles that are down. */
const statesOf = (state) =>
  rolesOf(state)
    .filter((role) => role.kind === 'namenode' || role.state !== 'running')
    .map((role) => `${role.id} ${role.state === 'running' ? role.haState?.toLowerCase() : 'down'}`)
    .join(', ');

const leaderOf = (state) => rolesOf(state).find(({ mode }) => mode === 'leader')?.id;

/** Stops each other leader of ZooKeeper until `wanted` is elected. */
async function elect(arena, wanted) {
  for (let round = 0; round < ELECTIONS; round++) {
    const state = await arena.observe({ timeoutMs: 5000 });
    const leader = leaderOf(state);
    if (leader === wanted) return state;
    const roles = leader === undefined ? [] : await arena.resolve([leader]);
    await arena.stop(roles);
    await sleep(arena.clock, ELECTION_MS);
    await arena.start(roles);
    await sleep(arena.clock, ELECTION_MS);
  }
  throw new Error(`${wanted} did not lead ZooKeeper after ${ELECTIONS} elections`);
}

/** An outcome has no `outageMs` if writes did not resume. `options` are those of `runDrill`. */
export async function performOperations(arena, operations, options) {
  const { clock, map } = arena;
  const file = {
    ...{ drill: 'operations', title: 'Generated operations', lesson: '', profile: 'production', heal: false },
    workload: { hdfs: { lanes: 1, every: '200ms' } },
    steps: [...operations.map(({ step }) => step), { wait: '1ms' }],
    expect: [{ failovers: { atLeast: 0 } }],
  };
  const drill = parseDrill(JSON.stringify(file), 'operations');
  const outcomes = [];
  let current;
  let state = await arena.observe();

  async function measure({ step, beganMs, exitCode }, clients) {
    const { waitMs, serviceMs = SERVICE_MS } = operations[outcomes.length];
    const tookMs = Math.round(clock.wallMs() - beganMs);
    await sleep(clock, waitMs);
    // Only the direct writes are never repeated. Apache answers a repeated mkdirs from memory (`mkdirs-not-synced`).
    const direct = () => clients.acknowledged.filter(({ isDirect }) => isDirect);
    const isServed = () => direct().at(-1)?.ackedAtMs > clock.wallMs() - RECENT_MS;
    for (let waitedMs = 0; waitedMs < serviceMs && !isServed(); waitedMs += RECENT_MS) await sleep(clock, RECENT_MS);
    const acknowledged = direct();
    const acks = acknowledged.map(({ ackedAtMs }) => ackedAtMs);
    const outageMs = isServed() ? Math.round(longestGap(acks, beganMs, clock.wallMs()).lengthMs) : undefined;
    const isFailover =
      acknowledged.at(-1).by !== (acknowledged.findLast(({ ackedAtMs }) => ackedAtMs < beganMs)?.by ?? 'nn1');
    const earlier = state;
    state = await arena.observe({ timeoutMs: 5000 });
    const lostLeader = leaderOf(state) !== leaderOf(earlier);
    return { text: stepText(step), exitCode, tookMs, outageMs, states: statesOf(state), isFailover, lostLeader };
  }

  const supervisor = {
    before: state,
    async mayBegin(step, clients) {
      if (current !== undefined) outcomes.push(await measure(current, clients));
      const leader = operations[outcomes.length]?.leader;
      if (leader !== undefined) state = await elect(arena, leader);
      current = { step, beganMs: clock.wallMs() };
      return true;
    },
    onCommandEnded({ exitCode }) {
      current.exitCode = exitCode;
    },
    restore: async () => {},
  };
  const meta = metaOf(drill, map, { mode: arena.kind, repeat: '' });
  return { ...(await runDrill(drill, arena, { ...options, meta, supervisor })), operations, outcomes };
}
