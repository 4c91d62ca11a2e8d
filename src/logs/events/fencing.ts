/** The events of fencing in the log of one of Apache's ZKFCs. */
import { mappedRoles } from '../../base/cluster-map.js';
import type { LabEvent } from '../../base/events.js';
import { CONNECT_RETRY_INTERVAL, CONNECT_TIMEOUT, GRACEFUL_FENCE_TIMEOUT, SSH_TIMEOUT } from '../../base/timer-keys.js';
import { endpointOf, exceptionOf, expired, roleOf, type Daemon, type Logged, type Translate } from './translator.js';

export const GRACEFUL = 'transitionToStandby';
/** NodeFencer names the method when it starts and again with its result. */
const METHOD = /method (?:\d+\/\d+: (.*)|(.*?) ?(?:======|was unsuccessful|failed with an|misconfigured))/;

export function fencing({ role, map, timeoutsMs, isExcerpt }: Daemon): Translate {
  const peers = mappedRoles(map).filter(
    ({ kind, nameservices }) => kind === 'namenode' && nameservices?.[0] === role.nameservices?.[0],
  );
  /** The other NameNode that the breadcrumb names, until it has been dealt with. */
  let named: string | undefined;
  /** The fencing that is under way. */
  let target = 'unknown';
  let endpoint: string | undefined;
  let method: string | undefined;
  let output = '';
  let isWaiting = false;

  const gracefulWait = (): LabEvent => {
    const [key, timeoutMs = 0] = [GRACEFUL_FENCE_TIMEOUT, timeoutsMs?.[GRACEFUL_FENCE_TIMEOUT]];
    return { type: 'TimerStarted', timer: 'graceful-fence', target, key, timeoutMs, elapsedMs: 0 };
  };
  const gracefulEnd = ({ failure, values: { ms } }: Logged): readonly LabEvent[] => {
    if (failure !== 'timeout' && (failure !== 'unreachable' || ms === undefined))
      return [{ type: 'TimerEnded', timer: 'graceful-fence', target }];
    const key = failure === 'timeout' ? GRACEFUL_FENCE_TIMEOUT : CONNECT_TIMEOUT;
    return expired({ timer: 'graceful-fence', target, key, timeoutMs: Number(ms ?? timeoutsMs?.[key] ?? 0) });
  };
  const attempted = (tried: string | undefined, succeeded: boolean): readonly LabEvent[] => {
    method = undefined;
    if (tried === undefined) return [];
    const attempt: LabEvent = { type: 'FencingAttempted', target, method: tried, succeeded, output };
    return succeeded ? [attempt, { type: 'ActiveFenced', target, method: tried }] : [attempt];
  };

  return (logged) => {
    const { name, values, record, failure } = logged;
    switch (name) {
      case 'breadcrumb':
        if (isExcerpt) return [];
        named = peers.find(({ nameNodeId = '' }) => values.hex?.includes(idField(nameNodeId)))?.nameNodeId;
        return [];
      case 'own-breadcrumb':
        named = undefined;
        return [];
      case 'should-fence':
        endpoint = values.target;
        target = roleOf(map, 'namenode', endpoint)?.nameNodeId ?? named ?? 'unknown';
        [named, method, output] = [undefined, GRACEFUL, ''];
        return [{ type: 'FencingStarted', target }, gracefulWait()];
      case 'connect-retry': {
        const [peer, old] = [endpointOf(values.peer), endpointOf(endpoint)];
        if (method !== GRACEFUL || peer.host !== old.host || peer.port !== old.port) return [];
        // A retry without a pause follows a connect timeout.
        const key = values.timeout === undefined ? CONNECT_TIMEOUT : CONNECT_RETRY_INTERVAL;
        const timeoutMs = Number(values.timeout ?? timeoutsMs?.[key] ?? 0);
        return [...expired({ timer: 'graceful-fence', target, key, timeoutMs }), gracefulWait()];
      }
      case 'graceful-succeeded':
        return [...gracefulEnd(logged), ...attempted(GRACEFUL, true)];
      case 'graceful-failed':
        output = exceptionOf(logged);
        return [...gracefulEnd(logged), ...attempted(GRACEFUL, false)];
      case 'method-started': {
        [method, output, isWaiting] = [methodIn(logged), '', true];
        const key = method?.includes('SshFenceByTcpPort') ? SSH_TIMEOUT : undefined;
        const timeoutMs = timeoutsMs?.[key ?? ''] ?? 0;
        return [{ type: 'TimerStarted', timer: 'fence-method', target, method, key, timeoutMs, elapsedMs: 0 }];
      }
      case 'ssh-failed':
      case 'ssh-key-unusable':
        output = exceptionOf(logged);
        if (failure !== 'timeout' && !/timeout|timed out|not established|连接超时/i.test(output)) return [];
        isWaiting = false;
        return [{ type: 'TimerEnded', timer: 'fence-method', target, expired: true }];
      case 'fence-succeeded':
      case 'method-failed': {
        const ended: readonly LabEvent[] = isWaiting ? [{ type: 'TimerEnded', timer: 'fence-method', target }] : [];
        isWaiting = false;
        return [...ended, ...attempted(methodIn(logged) ?? method, name === 'fence-succeeded')];
      }
      case 'fence-failed':
        return [{ type: 'FencingFailed', target, reason: record.message }];
      case 'election-abandoned': {
        // The ZKFC rejects a breadcrumb whose address differs from its configuration before it tries to fence.
        const rejected = named;
        named = undefined;
        return rejected === undefined ? [] : [{ type: 'FencingFailed', target: rejected, reason: exceptionOf(logged) }];
      }
      default:
        return [];
    }
  };
}

/** A paste can wrap the line anywhere. */
function methodIn({ record }: Logged): string | undefined {
  const [, started, ended] = METHOD.exec(record.message.replace(/\n\s*/g, '')) ?? [];
  return started ?? ended;
}

/** The field `namenodeId` of the breadcrumb's ActiveNodeInfo, in hexadecimal. */
function idField(id: string): string {
  const bytes = new TextEncoder().encode(id);
  return [0x12, bytes.length, ...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}
