/** The Net of a process in a lab: every connection, listener and name lookup passes the lab's Boundary first. */
import { Socket } from 'node:net';
import { hasCode, LabError } from '../../base/errors.js';
import { isAddress, isWildcard } from '../../base/host-port.js';
import type { Net } from '../../host/host.js';
import { listenError } from '../../host/live/errors.js';
import { LiveStream } from '../../host/live/stream.js';
import type { Boundary } from './boundary.js';

/** `warn` receives each distinct refusal once, because callers often replace the error with Apache's wording. */
export function confinedNet(net: Net, boundary: Boundary, warn: (text: string) => void): Net {
  const warned = new Set<string>();
  const orRefusal = <T>(find: () => T): T | LabError => {
    try {
      return find();
    } catch (error) {
      if (!hasCode(error, 'OUTSIDE_LAB')) throw error;
      if (!warned.has(error.message)) warn(`${error.message}. ${error.remedy ?? ''}`.trimEnd());
      warned.add(error.message);
      return error;
    }
  };
  return Object.freeze<Net>({
    listen(endpoint, accept, options) {
      const host = boundary.bindAddress(endpoint.host);
      if (host === undefined) {
        const code = boundary.isInside(endpoint.host) ? 'EADDRNOTAVAIL' : 'ENOTFOUND';
        return Promise.reject(listenError(Object.assign(new Error(code), { code }), endpoint));
      }
      if (host !== endpoint.host && !isWildcard(endpoint.host))
        warn(`${endpoint.host} is not a host of this lab; listening on ${host}:${endpoint.port} instead.`);
      return net.listen({ ...endpoint, host }, accept, options);
    },
    connect(endpoint, options, handler) {
      const to = orRefusal(() => boundary.endpoint(endpoint));
      if (!(to instanceof LabError)) return net.connect(to, options, handler);
      const refused = new LiveStream(new Socket(), endpoint);
      refused.start(handler);
      refused.fail(to);
      return refused;
    },
    sharedPorts: (name) => boundary.sharedPorts(name),
    async resolve(name) {
      const host = isAddress(name) ? name : orRefusal(() => boundary.destination(name));
      if (typeof host === 'string') return net.resolve(host);
      throw new LabError('HOST_UNKNOWN', host.message, { data: host.data, cause: host });
    },
  });
}
