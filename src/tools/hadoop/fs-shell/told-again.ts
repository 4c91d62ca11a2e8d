/**
 * What Hadoop's client logs when it sends a call once more: all that people see of a takeover, and what they search
 * for. Mirrors RetryInvocationHandler.log.
 */
import type { Host } from '../../../host/host.js';
import type { ToldAgain } from '../../../hdfs-client/failover-proxy-shell.js';
import { addressOf, socketAddressText } from '../../../zkfc/target-text.js';
import type { ClientLog } from '../client-log.js';

/** `textOf`: an error as Java prints its exception. */
export function tellAgain(host: Host, log: ClientLog, textOf: (error: unknown) => string): (told: ToldAgain) => void {
  const failedBefore = new Set<string>();
  return ({ method, nameNode, error, served, failover, failovers, retries, pauseMs }) => {
    const known = failedBefore.has(nameNode.id);
    failedBefore.add(nameNode.id);
    // It only finds out who is active.
    if (!known && !served) return;
    const after = failovers === 0 ? '' : ` after ${failovers} failover attempts`;
    const next =
      (failover ? 'Trying to failover ' : 'Retrying ') +
      (pauseMs > 0 ? `after sleeping for ${Math.floor(pauseMs)}ms` : 'immediately');
    void addressOf(host, nameNode.host).then((address) =>
      log(
        'INFO',
        `retry.RetryInvocationHandler: ${textOf(error)}, while invoking ` +
          `ClientNamenodeProtocolTranslatorPB.${method} over ${socketAddressText(nameNode, address)}${after}. ` +
          `${next}. Current retry count: ${retries}.`,
      ),
    );
  };
}
