/** Runs kill-active in the simulator beside a witness: a writer that uses nothing above the RPC layer. */
import { mappedRoles } from '../../src/base/cluster-map.js';
import { runKillRounds } from '../../src/drill/kill-active/rounds.js';
import { sleep } from '../../src/host/host.js';
import { clientNamenodeProtocol } from '../../src/wire/hadoop/protocols/client-namenode.js';
import { createRpcClient } from '../../src/wire/hadoop/rpc/client.js';

const PAUSE_MS = 50;
/** As the manual says. The witness waits longer. */
const WRITER_TIMEOUT_MS = 2000;
export const LIMIT_MS = 40_000;

function startWitness(arena, writes) {
  const options = { user: arena.lab.user, connectTimeoutMs: 1000, connectRetries: 0, connectRetriesOnTimeouts: 0 };
  const rpc = createRpcClient(arena.client('client-witness'), options);
  let isStopped = false;
  const write = async ({ id, address, ports }) => {
    while (!isStopped) {
      const request = { src: `/witness/${id}-${arena.clock.wallMs()}`, masked: { perm: 0o755 }, createParent: true };
      const sentMs = arena.clock.wallMs();
      await rpc.call(clientNamenodeProtocol, 'mkdirs', { host: address, port: ports[0] }, request, {}).then(
        () => writes.push({ by: id, sentMs, atMs: arena.clock.wallMs() }),
        () => {},
      );
      await sleep(arena.clock, PAUSE_MS);
    }
  };
  for (const role of mappedRoles(arena.map)) if (role.kind === 'namenode') void write(role);
  return () => {
    isStopped = true;
    rpc.close();
  };
}

/** `sabotage` runs just before the kill, when the precondition has passed. `run` may be a mutant. */
export async function witnessedKill(arena, { sabotage, run = runKillRounds, ...options } = {}) {
  const seen = { writes: [], said: [], killed: [], started: [], killMs: Infinity, startMs: Infinity };
  const beganMs = arena.clock.wallMs();
  let stop: (() => void) | undefined;
  const spies = {
    async kill(roles) {
      await sabotage?.();
      seen.killed.push(...roles.map(({ id }) => id));
      seen.killMs = Math.min(seen.killMs, arena.clock.wallMs());
      return arena.kill(roles);
    },
    start(roles) {
      seen.started.push(...roles.map(({ id }) => id));
      seen.startMs = Math.min(seen.startMs, arena.clock.wallMs());
      return arena.start(roles);
    },
  };
  const spied = new Proxy(arena, { get: (_, key) => spies[key] ?? arena[key]?.bind?.(arena) ?? arena[key] });
  const outcome = await run(spied, {
    target: 'active',
    rounds: 1,
    limitMs: LIMIT_MS,
    profile: 'production',
    source: '',
    repeat: '',
    user: arena.lab.user,
    commandLine: (args) => `halab ${args}`,
    say: (text) => seen.said.push(text),
    // An earlier write could change the state that the precondition judges.
    async openRecording() {
      stop ??= startWitness(arena, seen.writes);
    },
    ...options,
  }).catch((refusal) => ({ refusal }));
  stop?.();
  return { ...seen, ...outcome, tookMs: arena.clock.wallMs() - beganMs };
}

/** The statements of a single round that contradict what the witness saw. */
export function falseStatements({ refusal, passed, rounds, error, writes, killed, started, killMs, startMs }) {
  if (refusal !== undefined) return refusal.code === 'NOT_READY' && killed.length === 0 ? [] : [String(refusal.stack)];
  const [{ result }] = rounds;
  const movesActive = ['active', 'zkfc', 'host'].includes(result.fault);
  const served = writes.filter(
    ({ sentMs, atMs, by }) => atMs > killMs && sentMs < startMs && !(movesActive && by === result.from),
  );
  const first = served.find(({ atMs }) => atMs < startMs + 1000);
  const prompt = served.find(({ sentMs, atMs }) => atMs - sentMs < WRITER_TIMEOUT_MS && atMs < startMs + 1000);
  const checks = {
    'passed without a write': passed && first === undefined,
    'denied a takeover that happened':
      error?.code === 'NO_TAKEOVER' && movesActive && prompt?.atMs < killMs + LIMIT_MS - 5000,
    'called an open outage ended': !result.outageOpen && !writes.some(({ sentMs }) => sentMs > killMs),
    'named a NameNode that never served': passed && !writes.some(({ by, atMs }) => by === result.to && atMs > killMs),
    'restarted other roles than it killed': [...new Set(started)].sort().join() !== killed.toSorted().join(),
  };
  return Object.keys(checks).filter((name) => checks[name]);
}

export function witnessOutageMs({ writes }) {
  return Math.max(...writes.slice(1).map(({ atMs }, index) => atMs - writes[index].atMs));
}
