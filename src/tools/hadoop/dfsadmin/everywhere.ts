/**
 * Commands that under HA every NameNode of the nameservice is asked to do, whatever its state and whatever became of
 * the one before; without HA the one that there is.
 */
import type { ClientMethod, ClientRequest, ClientResponse } from '../../../hdfs-client/failover-proxy-shell.js';
import type { Admin, Proxy } from './admin.js';
import { CallFault, together } from './fault.js';

export interface Everywhere<M extends ClientMethod> {
  readonly method: M;
  readonly request: ClientRequest<M>;
  /** What is said of an answer: "Save namespace successful". */
  readonly done: (response: ClientResponse<M>) => string;
  /** What is said of a NameNode that failed, and on which stream: "Save namespace failed". */
  readonly failed: string;
  readonly failedOn?: 'err';
  /** Exceptions that the client of a single NameNode unwraps. */
  readonly unwraps?: readonly string[];
}

/** Rejects, with all that went wrong, once every NameNode was asked. */
export async function everywhere<M extends ClientMethod>(admin: Admin, spec: Everywhere<M>): Promise<number> {
  const { method, request, done } = spec;
  const { out, err } = admin.world;
  const fs = await admin.fileSystem();
  if (fs.nameservice === undefined) {
    out(done(await admin.ask(fs, method, request, spec.unwraps)));
    return 0;
  }
  return oneAfterAnother(
    await admin.nameNodes(fs.nameservice),
    async (nameNode) => out(`${done(await nameNode.call(method, request))} for ${nameNode.text}`),
    ({ text }) => (spec.failedOn === 'err' ? err : out)(`${spec.failed} for ${text}`),
  );
}

/** Resolves with the exit code; rejects, with all that went wrong, once each had its turn. */
export async function oneAfterAnother(
  nameNodes: readonly Proxy[],
  ask: (nameNode: Proxy) => Promise<void>,
  failed: (nameNode: Proxy) => void,
): Promise<number> {
  const faults: CallFault[] = [];
  for (const nameNode of nameNodes) {
    try {
      await ask(nameNode);
    } catch (error) {
      if (!(error instanceof CallFault)) throw error;
      failed(nameNode);
      faults.push(error);
    }
  }
  if (faults.length > 0) throw together(faults);
  return 0;
}
