/** GET requests to one daemon's web server, with Hadoop's simple or Kerberos authentication. */
import { LabError, hasCode } from '../../base/errors.js';
import { endpointText } from '../../base/host-port.js';
import type { Endpoint, Host, TlsClient } from '../../host/host.js';
import { readBody } from '../../wire/http/body.js';
import { httpRequest, type HttpClientResponse } from '../../wire/http/client.js';
import { jsonAttribute } from '../data-nodes.js';
import { TIMEOUTS, UnavailableError } from './polled-endpoint.js';
import { signIn } from './spnego.js';
import type { WatchTarget } from './target.js';

export type Bean = Readonly<Record<string, unknown>>;

export type WebAccess = Pick<WatchTarget, 'usesHttps' | 'trusted' | 'cookies'>;

type Response = Pick<HttpClientResponse, 'status' | 'headers'> & { readonly text: string };

const MAX_BYTES = 4 * 1024 * 1024;

export class WebClient {
  readonly #host: Host;
  readonly #target: WebAccess;
  readonly #user: string;
  /** The one that last accepted a connection comes first. */
  #endpoints: readonly Endpoint[];
  #cookie: string | undefined;

  /** An endpoint is tried only if those before it refuse the connection. */
  constructor(host: Host, target: WebAccess, user: string, endpoints: readonly Endpoint[]) {
    this.#host = target.usesHttps ? withTls(host, target.trusted) : host;
    this.#target = target;
    this.#user = user;
    this.#endpoints = endpoints;
    this.#cookie = target.cookies?.get(this.origin);
  }

  get cookies(): ReadonlyMap<string, string> {
    return new Map(this.#cookie === undefined ? [] : [[this.origin, this.#cookie]]);
  }

  /** The one that last accepted a connection. */
  get endpoint(): Endpoint {
    return this.#endpoints[0] as Endpoint;
  }

  get origin(): string {
    return `${this.#target.usesHttps ? 'https' : 'http'}://${endpointText(this.endpoint)}`;
  }

  /** Hadoop 2.7 selects JSON by the parameter, and later releases by the Accept header. */
  conf(): Promise<Bean> {
    return this.json('/conf?format=json');
  }

  /** The beans that match, none if the daemon lacks the bean or the attribute. Rejects as `json` does. */
  async beans(query: string): Promise<readonly Bean[]> {
    const { beans } = await this.json(`/jmx?${query}`, query.startsWith('get='));
    if (!Array.isArray(beans)) throw new LabError('MALFORMED', 'the response is not JMX data');
    return beans.filter((bean) => bean instanceof Object);
  }

  /** The attributes of all queries together. */
  async attributes(queries: readonly string[]): Promise<Bean> {
    const beans: Bean[] = [];
    for (const query of queries) beans.push(...(await this.beans(query)));
    return Object.assign({}, ...beans);
  }

  /** Resolves with `{}` if the body is not JSON. Rejects UnavailableError for an HTTP error, and LabError otherwise. */
  async json(query: string, mayBeMissing = false): Promise<Bean> {
    const path = `${query}&user.name=${encodeURIComponent(this.#user)}`;
    let response = await this.#get(path);
    if (response.status === 401 && /negotiate/i.test(response.headers.get('www-authenticate') ?? '')) {
      await this.#signIn(path);
      response = await this.#get(path);
    }
    const { status, headers, text } = response;
    const body = jsonAttribute(text) ?? {};
    if (status === 200 || (status === 404 && mayBeMissing && 'beans' in body)) return body;
    const location = headers.get('location');
    // It is not followed, because its target is not among the listed addresses.
    if (location !== undefined) throw new UnavailableError('error', `HTTP ${status}, redirected to ${location}`);
    throw new UnavailableError(status === 401 || status === 403 ? 'denied' : 'error', `HTTP ${status}`);
  }

  async #signIn(path: string): Promise<void> {
    const result = await signIn(this.#host.exec, `${this.origin}${path}`, this.#target.trusted);
    if ('problem' in result) throw new UnavailableError('kerberos', result.problem);
    this.#cookie = result.cookie;
  }

  async #get(path: string): Promise<Response> {
    const headers = { Accept: 'application/json', ...(this.#cookie !== undefined && { Cookie: this.#cookie }) };
    let refusal: unknown;
    for (const endpoint of this.#endpoints) {
      try {
        const response = await httpRequest(this.#host, { endpoint, path, headers, ...TIMEOUTS });
        this.#endpoints = [endpoint, ...this.#endpoints.filter((each) => each !== endpoint)];
        return { ...response, text: (await readBody(response.body, MAX_BYTES)).toString('utf8') };
      } catch (error) {
        if (!hasCode(error, 'CONNECT_REFUSED')) throw error;
        refusal ??= error;
      }
    }
    throw refusal;
  }
}

function withTls(host: Host, trusted: TlsClient['trusted']): Host {
  const { net } = host;
  const tls = { key: undefined, certificates: [], trusted, protocols: ['TLSv1.2', 'TLSv1.3'], checksHost: true };
  return { ...host, net: { ...net, connect: (to, options, handler) => net.connect(to, { ...options, tls }, handler) } };
}
