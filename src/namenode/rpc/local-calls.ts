/**
 * ClientProtocol for callers within this process, the web's: the same handlers as over RPC, with the same checks, and
 * no retry cache. Mirrors how NamenodeWebHdfsMethods asks NameNodeRpcServer.
 */
import { LabError } from '../../base/errors.js';
import type { clientNamenodeProtocol } from '../../wire/hadoop/protocols/client-namenode.js';
import { remoteException } from '../../wire/hadoop/rpc/exceptions.js';
import type { Handlers, RequestOf, ResponseOf, RpcCall } from '../../wire/hadoop/rpc/spec.js';

type Methods = (typeof clientNamenodeProtocol)['methods'];

export interface LocalCaller {
  readonly user: string;
  readonly remoteAddress: string;
}

/** Rejects with the exception that a client would have got, as LabError `REMOTE`; `CONNECTION_CLOSED` for none. */
export type LocalCalls = <M extends keyof Methods>(
  method: M,
  request: RequestOf<Methods[M]>,
  caller: LocalCaller,
) => Promise<ResponseOf<Methods[M]>>;

const NO_CLIENT = Buffer.alloc(0);
const NO_CALL = -2;

export const isLocal = ({ clientId }: RpcCall<never>): boolean => clientId === NO_CLIENT;

export function localCalls(handlers: Handlers<typeof clientNamenodeProtocol>): LocalCalls {
  return (method, request, { user, remoteAddress }) =>
    new Promise((resolve, reject) => {
      const call: RpcCall<unknown> = {
        user,
        remoteAddress,
        callId: NO_CALL,
        retryCount: 0,
        clientId: NO_CLIENT,
        reply: (response) => resolve(response as never),
        fail: (className, message) => reject(remoteException(className, message)),
        disconnect: () => reject(new LabError('CONNECTION_CLOSED', `the reply to ${method} was lost`)),
      };
      (handlers[method] as (request: unknown, call: RpcCall<unknown>) => void)(request, call);
    });
}
