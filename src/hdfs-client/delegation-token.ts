/** A delegation token, with which a client can authenticate in place of its Kerberos ticket. */
import { LabError } from '../base/errors.js';
import type { TokenCredentials } from '../host/host.js';
import type { FailoverProxyShell } from './failover-proxy-shell.js';

/** Rejects LabError `UNSUPPORTED` if the cluster issues none. */
export async function fetchDelegationToken(client: FailoverProxyShell): Promise<TokenCredentials> {
  const { token } = (await client.call('getDelegationToken', { renewer: '' })).response;
  if (token !== undefined) return { type: 'token', identifier: token.identifier, password: token.password };
  throw new LabError('UNSUPPORTED', 'the NameNode issues no delegation tokens without Kerberos', {
    remedy: 'Add --kerberos.',
  });
}
