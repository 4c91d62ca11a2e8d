/** The timers that really expired, from the simulated network, the commands that ran and the roles' logs. */
import { mappedRoles } from '../../src/base/cluster-map.js';
import { VENDORS } from './production/vendors.mjs';

const ZOO_TIMERS = {
  fast: { tickTime: 500, syncLimit: 6, initLimit: 20 },
  production: { tickTime: 2000, syncLimit: 5, initLimit: 10 },
};

const NO_ANSWER = String.raw`no answer from \S+ within (\d+) ms`;
const LOGGED = [
  ['ha.health-monitor.rpc-timeout.ms', `^Transport-level exception.*${NO_ANSWER}`],
  [
    'dfs.ha.zkfc.nn.http.timeout.ms',
    String.raw`^Can't get local NN thread dump.*(?:received for|connection within) (\d+) ms`,
  ],
  ['ha.zookeeper.session-timeout.ms', String.raw`^Expiring session \S+, timeout of (\d+)ms`],
  ['ha.failover-controller.graceful-fence.rpc-timeout.ms', `^Unable to gracefully make.*${NO_ANSWER}`],
  ['ha.failover-controller.new-active.rpc-timeout.ms', `^Couldn't make.*${NO_ANSWER}`],
  ['dfs.ha.fencing.ssh.connect-timeout', String.raw`via ssh: ssh: connect.*no connection within (\d+) ms`],
].map(([key, pattern]) => [key, new RegExp(pattern)]);

const JOURNAL_CALLS = {
  sendEdits: 'write-txns',
  getJournalState: 'get-journal-state',
  newEpoch: 'new-epoch',
  prepareRecovery: 'prepare-recovery',
  acceptRecovery: 'accept-recovery',
  startLogSegment: 'start-segment',
  finalizeLogSegment: 'finalize-segment',
};

/** Each is `{ key, valueMs, atMs }`. */
export function trueExpiries({ truth: { logs, connects }, conf, map, shape }) {
  const configured = (key, atMs) => ({ key, valueMs: conf.getTimeMs(key), atMs });
  const ofLogs = logs.flatMap(({ role, text, atMs }) => {
    for (const [key, pattern] of LOGGED) {
      const match = pattern.exec(text);
      if (match) return { key, valueMs: Number(match[1]), atMs };
    }
    if (text.includes('via ssh: Timeout, server')) return configured('dfs.ha.fencing.ssh.connect-timeout', atMs);
    if (text.startsWith('STATE* Safe mode extension entered')) {
      const key = 'dfs.namenode.safemode.extension';
      return configured(key, atMs + conf.getTimeMs(key));
    }
    const silence = /following the leader: the leader.*was silent for (\d+) ms/.exec(text);
    if (silence) {
      const { tickTime, syncLimit, initLimit } = VENDORS[shape.vendor]?.zoo ?? ZOO_TIMERS[shape.profile];
      const limits = { syncLimit: syncLimit * tickTime, initLimit: initLimit * tickTime };
      return Object.entries(limits).flatMap(([key, valueMs]) => (valueMs <= silence[1] ? { key, valueMs, atMs } : []));
    }
    const timeout = /Timed out waiting (\d+)ms for a quorum/.exec(text);
    if (!timeout) return [];
    // The message does not name the call, but the warnings of the second before it do.
    const warning = new RegExp(String.raw`\(timeout=${timeout[1]} ms\) for a response for (\w+)`);
    return logs
      .filter((each) => each.role === role && each.atMs <= atMs && each.atMs > atMs - timeout[1])
      .flatMap((each) => JOURNAL_CALLS[warning.exec(each.text)?.[1]] ?? [])
      .filter((call, index, calls) => calls.indexOf(call) === index)
      .map((call) => ({ key: `dfs.qjournal.${call}.timeout.ms`, valueMs: Number(timeout[1]), atMs }));
  });
  const { ports, httpPort } = mappedRoles(map).find(({ kind }) => kind === 'namenode');
  const calls = connects.filter(({ port }) => port !== httpPort && ports.includes(port));
  const ofNetwork = calls.flatMap(({ role, host, outcome, timeoutMs, atMs }, index) => {
    if (outcome === 'CONNECT_TIMEOUT') return { key: 'ipc.client.connect.timeout', valueMs: timeoutMs, atMs };
    if (outcome === 'open') return [];
    const key = 'ipc.client.connect.retry.interval';
    const later = calls.slice(index + 1).filter((each) => each.role === role && each.host === host);
    // The attempts of a ZKFC's health monitor can lie between those of its request.
    const next = later.find(({ fromMs }) => Math.abs(fromMs - atMs - conf.getTimeMs(key)) <= 1) ?? later[0];
    const retry = configured(key, next?.fromMs);
    return retry.atMs - atMs >= retry.valueMs - 1 ? retry : [];
  });
  return [...ofLogs, ...ofNetwork];
}
