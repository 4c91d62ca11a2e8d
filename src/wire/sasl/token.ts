/** How Hadoop proves a delegation token or a block token: DIGEST-MD5, with its two parts as name and password. */
import type { Random } from '../../base/prng.js';
import type { SaslClient, TokenCredentials } from '../../host/host.js';
import { DigestMd5Client, randomText, type DigestMd5ClientOptions } from './digest-md5.js';

export function tokenClient(
  random: Random,
  { identifier, password }: Omit<TokenCredentials, 'type'>,
  server: Pick<DigestMd5ClientOptions, 'service' | 'serverName'>,
): SaslClient {
  const client = new DigestMd5Client({
    ...server,
    clientNonce: randomText(random),
    user: identifier.toString('base64'),
    password: password.toString('base64'),
  });
  return { answer: async (challenge) => client.answer(challenge) ?? Buffer.alloc(0) };
}
