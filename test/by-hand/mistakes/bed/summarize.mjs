/** Reduces a transcript to the result that is committed. recorded.mjs describes its fields. */
import { digestOf } from '../draw.mjs';
import { HOSTS } from '../../../../src/learn/live/lesson.js';
import { fatalError, lastWarning, timeOfFirstEntry, warnings } from './errors.mjs';

const MAX_WARNINGS = 3;
/** The longest pause between two attempts is that of ZooKeeper's leader election. */
const RECENT_MS = 65_000;

function outcomeOf({ exit, output, local }) {
  if (exit === 0) return { exit, local };
  return { exit, error: exit === 'timed out' ? lastWarning(output) : fatalError(output) };
}

const list = (found) => (found.length > 0 ? found.slice(0, MAX_WARNINGS).map(({ error }) => error) : undefined);

function daemonOf({ name, isRunning, status, log }, since) {
  const all = warnings(log);
  if (!isRunning) {
    const error = fatalError(log);
    return { running: false, error, earlier: list(all.filter((it) => !it.isFatal && it.error.line !== error?.line)) };
  }
  const current = all.filter(({ at, isFatal }) => isFatal || at >= since);
  // A ZooKeeper server always warns about the servers that start after it.
  const earlier = name === 'zookeeper' ? [] : all.filter((it) => !current.includes(it));
  return { running: true, ...status, complaints: list(current), earlier: list(earlier) };
}

/** On a busy machine, sshfence sometimes never sees the end of a command. Such a case must be recorded again. */
const hangsInFencing = ({ log }) =>
  log.lastIndexOf('Beginning Service Fencing') > log.lastIndexOf('Fencing successful');

export function summarize(drawn, { steps, clients, daemons, settled, endedAt }) {
  const since = Math.max(endedAt - RECENT_MS, ...daemons.map(({ log }) => timeOfFirstEntry(log)));
  const hostOf = (host) => {
    const own = daemons.filter((daemon) => daemon.host === host);
    const client = outcomeOf(clients[host]);
    return {
      running: own.flatMap(({ name, isRunning }) => (isRunning ? [name] : [])).sort(),
      daemons: Object.fromEntries(own.map((daemon) => [daemon.name, daemonOf(daemon, since)])),
      client: { writes: client.exit === 0 && !client.local, ...client },
    };
  };
  return {
    seed: drawn.seed,
    digest: digestOf(drawn),
    settled: settled && !daemons.some(hangsInFencing),
    steps: steps.map(outcomeOf),
    hosts: Object.fromEntries(HOSTS.map((host) => [host, hostOf(host)])),
  };
}
