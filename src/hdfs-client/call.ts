/** A call to whichever NameNode serves: what a client of files needs of one. FailoverProxyShell makes them. */
import type { ClientMethod, ClientRequest, ClientResponse, FailoverProxyShell } from './failover-proxy-shell.js';

export type NameNodeCall = <M extends ClientMethod>(method: M, request: ClientRequest<M>) => Promise<ClientResponse<M>>;

export function callsOver(proxy: FailoverProxyShell): NameNodeCall {
  return async (method, request) => (await proxy.call(method, request)).response;
}
