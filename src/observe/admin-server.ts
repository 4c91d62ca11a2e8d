/** A client of ZooKeeper's AdminServer, which unlike the four-letter words needs no whitelist. */
import { LabError } from '../base/errors.js';
import { endpointText } from '../base/host-port.js';
import type { Endpoint, Host } from '../host/host.js';
import { httpGet } from '../wire/http/client.js';

export interface AdminServer {
  readonly endpoint: Endpoint;
  readonly commandUrl: string;
}

const MAX_ANSWER_BYTES = 4 * 1024 * 1024;

/** Numbers of 16 or more digits become strings. Rejects if the command fails, or if the answer is not JSON. */
export async function adminCommand<Answer>(
  host: Host,
  { endpoint, commandUrl }: AdminServer,
  name: string,
  timeoutMs: number,
): Promise<Answer> {
  const request = { endpoint, path: `${commandUrl}/${name}`, connectTimeoutMs: timeoutMs, timeoutMs };
  const text = (await httpGet(host, request, MAX_ANSWER_BYTES)).toString('utf8');
  // Session ids have 64 bits, which JSON.parse would round. Strings are matched so that they are left alone.
  const exact = text.replace(/"(?:[^"\\]|\\.)*"|(-?\d{16,})/g, (all, id?: string) => (id ? `"${id}"` : all));
  const answer = JSON.parse(exact) as Answer & { readonly error?: string | null };
  if (typeof answer.error === 'string') throw new LabError('NO_ANSWER', `${endpointText(endpoint)}: ${answer.error}`);
  return answer;
}
