/**
 * Ends somebody else's ZooKeeper session: takes it up on a connection of its own and closes it, as ZooKeeper's own FAQ
 * tells testers to do. Its owner learns at its next word that the session is over, just as if it had expired. A
 * session's password follows from its id, on Apache's servers and ours, so that no server has to be told anything.
 */
import { ByteWriter, type ByteReader } from '../base/bytes.js';
import { mappedRoles, type ClusterMap, type MappedRole } from '../base/cluster-map.js';
import { LabError } from '../base/errors.js';
import { sleep, type Endpoint, type Host } from '../host/host.js';
import { readConnectResponse, writeConnectRequest } from '../wire/zookeeper/client/connect.js';
import { ErrorCode } from '../wire/zookeeper/error-code.js';
import { Op } from '../wire/zookeeper/op.js';
import { ServerStream } from '../zookeeper/client/server-stream.js';
import { sessionPassword, sessionText } from '../zookeeper/server/session-id.js';

/** `ended`: by this very attempt. `over`: the servers do not know it (any more). `asked`: perhaps it was ended. */
type Outcome = 'ended' | 'over' | { readonly failed: string; readonly asked: boolean };

/** For one server: what takes longer has no quorum. */
const ATTEMPT_MS = 1000;
const PAUSE_MS = 50;
/** The timeout for closing a session when a lab shuts down. It allows for one silent server. */
export const SHUTDOWN_CLOSE_MS = 1500;

export const serversOf = (map: ClusterMap, isWanted: (id: string) => boolean = () => true): readonly Endpoint[] =>
  mappedRoles(map).flatMap(({ id, kind, address, ports }) =>
    kind === 'zookeeper' && isWanted(id) ? { host: address, port: ports[0]! } : [],
  );

/** Throws LabError `UNSUPPORTED` unless the role is a ZKFC. */
export function checkHasSession(role: MappedRole): MappedRole {
  if (role.kind === 'zkfc') return role;
  throw new LabError('UNSUPPORTED', `${role.id} has no ZooKeeper session: only ZKFCs and clients have one`, {
    remedy: 'Specify a ZKFC (zkfc1, active-zkfc), a session id, or client.',
  });
}

/**
 * Resolves once the ensemble has agreed on the session's end; with false if it was over before. Rejects LabError
 * `NO_ANSWER` where no server does it in time.
 */
export async function expireSession(
  host: Host,
  servers: readonly Endpoint[],
  session: bigint,
  timeoutMs: number,
): Promise<boolean> {
  const { clock } = host;
  const deadlineMs = clock.nowMs() + timeoutMs;
  let reason = 'no ZooKeeper server is configured';
  let asked = false;
  do {
    for (const server of servers) {
      const limitMs = Math.max(1, Math.min(ATTEMPT_MS, deadlineMs - clock.nowMs()));
      const outcome = await attempt(host, server, session, limitMs);
      if (outcome === 'ended') return true;
      if (outcome === 'over') return asked;
      reason = `${server.host}:${server.port} ${outcome.failed}`;
      asked ||= outcome.asked;
    }
    await sleep(clock, PAUSE_MS);
  } while (clock.nowMs() < deadlineMs);
  throw new LabError(
    'NO_ANSWER',
    `could not expire session ${sessionText(session)} within ${timeoutMs} ms: ${reason}`,
    {
      remedy: 'Expiring a session requires a ZooKeeper quorum. Check `halab status`.',
    },
  );
}

/**
 * As `expireSession`, for a session whose client may be connected to the server `connectedTo`. That server is asked
 * last: it would disconnect the client first, which could then reconnect before the end. Only it knows a local session.
 */
export async function expireConnectedSession(
  host: Host,
  map: ClusterMap,
  { id, connectedTo }: { readonly id: bigint; readonly connectedTo?: string | undefined },
  timeoutMs: number,
): Promise<boolean> {
  const own = serversOf(map, (role) => role === connectedTo);
  const others = serversOf(map, (role) => role !== connectedTo);
  if (await expireSession(host, [...others, ...own], id, timeoutMs)) return true;
  return own.length > 0 && expireSession(host, own, id, timeoutMs);
}

function attempt(host: Host, server: Endpoint, session: bigint, limitMs: number): Promise<Outcome> {
  return new Promise((resolve) => {
    let taken = false;
    const done = (outcome: Outcome): void => {
      timer.cancel();
      stream.drop();
      resolve(outcome);
    };
    const failed = (reason: string): void => done({ failed: reason, asked: taken });
    const send = (write: (w: ByteWriter) => void): void => {
      const w = new ByteWriter(64).i32(0);
      write(w);
      stream.write(w.patchI32(0, w.length - 4).take());
    };
    const frame = (r: ByteReader): void => {
      if (taken) {
        r.i32(); // xid
        r.i64(); // zxid
        const error = r.i32();
        if (error === ErrorCode.OK) done('ended');
        else failed(`rejected closeSession with error ${error}`);
        return;
      }
      const { timeOut } = readConnectResponse(r);
      if (timeOut <= 0) {
        done('over');
        return;
      }
      taken = true;
      send((w) => w.i32(1).i32(Op.closeSession));
    };
    const stream = new ServerStream(
      host,
      server,
      { timeoutMs: limitMs, maxFrameBytes: undefined, tls: undefined },
      {
        opened: () =>
          send((w) =>
            writeConnectRequest(w, {
              protocolVersion: 0,
              lastZxidSeen: 0n,
              timeOut: 30_000,
              sessionId: session,
              passwd: sessionPassword(session),
              readOnly: false,
            }),
          ),
        heard: () => {},
        frame,
        lost: failed,
      },
    );
    const timer = host.clock.after(limitMs, () => failed(`did not respond within ${limitMs} ms`));
  });
}
