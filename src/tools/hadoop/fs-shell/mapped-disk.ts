/** The machine's disk under other names: every path of every call passes one function. */
import type { ClientMethod, ClientRequest, ClientResponse } from '../../../hdfs-client/failover-proxy-shell.js';
import type { FileData } from '../../../hdfs-client/file-data.js';
import type { FileSystem } from './file-systems.js';
import { thisMachine } from './local-disk.js';

/** `change` and `unlink` need an existing file, and `unlink` does not follow a link. */
export type Use = 'read' | 'create' | 'change' | 'unlink';

/** The fields of a request that are paths. */
const PATH_FIELDS: readonly string[] = ['src', 'dst', 'path'];

/** A call that is not known to read counts as a change. */
function useOf(method: ClientMethod, field: string): Use {
  if (/^(get|check)/.test(method)) return 'read';
  if (method === 'mkdirs' || field === 'dst') return 'create';
  return /^(delete|rename)/.test(method) ? 'unlink' : 'change';
}

export function mappedCalls(onDisk: (path: string, use: Use) => string): Pick<FileSystem, 'call' | 'data'> {
  return {
    async call<M extends ClientMethod>(method: M, request: ClientRequest<M>): Promise<ClientResponse<M>> {
      const fields = Object.entries(request).map(([name, value]) => [
        name,
        PATH_FIELDS.includes(name) && typeof value === 'string' ? onDisk(value, useOf(method, name)) : value,
      ]);
      return thisMachine.call(method, Object.fromEntries(fields) as typeof request);
    },
    async data(): Promise<FileData> {
      const data = await thisMachine.data();
      return {
        clientName: data.clientName,
        open: async (path, ...rest) => data.open(onDisk(path, 'read'), ...rest),
        create: async (path, ...rest) => data.create(onDisk(path, 'create'), ...rest),
        append: async (path, ...rest) => data.append(onDisk(path, 'change'), ...rest),
        checksum: async (path, ...rest) => data.checksum(onDisk(path, 'read'), ...rest),
      };
    },
  };
}
