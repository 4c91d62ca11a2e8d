/** Asks a server, on a connection of its own, whether it has a quorum. Mirrors ClientCnxn.SendThread.pingRwServer. */
import type { ConnectOptions, Endpoint, Host } from '../../host/host.js';

const LIMIT_MS = 1000;

/** Calls back if it says so; no answer is none. `tls`: as for the session itself (ZOOKEEPER-4819). */
export function ifItHasQuorum(
  host: Host,
  { endpoint, attempt }: { readonly endpoint: Endpoint; readonly attempt: number },
  tls: ConnectOptions['tls'],
  then: () => void,
): void {
  let text = '';
  const stream = host.net.connect(
    endpoint,
    { timeoutMs: LIMIT_MS, attempt, lookUp: true, tls },
    {
      onOpen: () => stream.write(Buffer.from('isro')),
      onData: (chunk) => {
        text += chunk.toString('latin1');
        if (text.length < 2) return;
        stream.destroy();
        limit.cancel();
        if (text === 'rw') then();
      },
      onClose: () => limit.cancel(),
    },
  );
  const limit = host.clock.after(LIMIT_MS, () => stream.destroy());
}
