/** Where a real cluster's AdminServers are: at ZooKeeper's defaults, unless a zoo.cfg is beside the site files. */
import { join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { parseHostPort } from '../../base/host-port.js';
import { sameHost } from '../../config/hadoop/nameservice.js';
import { DISK } from '../../config/input-file.js';
import { parseJavaProperties } from '../../config/properties.js';
import type { Endpoint } from '../../host/host.js';
import type { AdminServer } from '../admin-server.js';

/** One entry for each server. `problem` says why a zoo.cfg that exists leaves the AdminServers unknown. */
export function adminServersOf(
  dir: string,
  servers: readonly Endpoint[],
): { readonly admins: readonly AdminServer[]; readonly problem?: string } {
  try {
    return { admins: locate(join(dir, 'zoo.cfg'), servers) };
  } catch (error) {
    if (error instanceof LabError) return { admins: [], problem: `The AdminServers are not used: ${error.message}.` };
    throw error;
  }
}

function locate(file: string, servers: readonly Endpoint[]): readonly AdminServer[] {
  const zoo = parseJavaProperties(
    DISK.has(file)
      ? DISK.read(file)
          .toString('utf8')
          .replace(/^\uFEFF/, '')
      : '',
    file,
  );
  const get = (key: string): string | undefined => zoo.findLast((each) => each.key === key)?.value;
  if (get('admin.enableServer') === 'false') return [];
  const port = parseHostPort(`host:${get('admin.serverPort') ?? 8080}`)?.port;
  if (port === undefined) throw new LabError('BAD_CONFIG', `${file}: admin.serverPort is not a port from 1 to 65535`);
  return servers.map(({ host, port: clientPort }) => {
    // The file is that of only one of a host's servers. The others are taken to keep their distance.
    const isAlone = servers.filter((each) => sameHost(each.host, host)).length === 1;
    const offset = isAlone ? 0 : clientPort - Number(get('clientPort')) || 0;
    return { endpoint: { host, port: port + offset }, commandUrl: get('admin.commandURL') ?? '/commands' };
  });
}
