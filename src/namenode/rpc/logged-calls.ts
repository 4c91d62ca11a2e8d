/** Writes the RPC calls of clients to the call log (base/call-log.ts). */
import { isLabCall } from '../../base/call-log.js';
import type { Handlers, ProtocolSpec, RpcCall } from '../../wire/hadoop/rpc/spec.js';
import type { NameNodeCore } from '../core.js';

type Handler = (request: unknown, call: RpcCall<unknown>) => void;

export function loggedCalls<P extends ProtocolSpec>({ config }: NameNodeCore, handlers: Handlers<P>): Handlers<P> {
  const { callLog } = config;
  if (callLog === undefined) return handlers;
  const wrapped = Object.entries(handlers as Record<string, Handler>).map(([method, handler]): [string, Handler] => [
    method,
    (request, call) => {
      if (!isLabCall(call.callerContext?.context)) callLog();
      handler(request, call);
    },
  ]);
  return Object.fromEntries(wrapped) as Handlers<P>;
}
