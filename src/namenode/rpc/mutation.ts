/**
 * Calls that change the namespace: safe mode, the retry cache, and an answer that waits until the edit is durable. A
 * call that found nothing to change waits, too, for what it saw: it may rest on an edit that is still on its way.
 */
import { WRITE_PROBE_CONTEXT } from '../../base/write-probe.js';
import type { RpcCall } from '../../wire/hadoop/rpc/spec.js';
import type { NameNodeCore } from '../core.js';
import { HadoopError } from '../namespace/errors.js';
import { checkSuperUser, type Caller } from '../namespace/permissions.js';
import type { Applied, RetryPayload } from '../namespace/namespace.js';
import type { Gate } from './gate.js';

export interface MutationSpec<Request, Response, Value> {
  /** `mkdirs`: for traces. */
  readonly name: string;
  /** What safe mode refuses: "Cannot create directory /a". */
  readonly refusal: (request: Request) => string;
  readonly path: (request: Request) => string;
  /** The superuser's alone: others are refused before safe mode is asked. */
  readonly adminOnly?: true;
  /** Called by DataNodes, not by clients. */
  readonly fromDataNode?: true;
  /** A client that asks again gets this answer, made from what the first call left in the retry cache. */
  readonly retried?: (payload: RetryPayload, request: Request) => Response;
  readonly apply: (request: Request, caller: Caller, call: RpcCall<Response>) => Applied<Value>;
  readonly response: (value: Value) => Response;
}

export function mutation<Request, Response, Value>(
  core: NameNodeCore,
  gate: Gate,
  spec: MutationSpec<Request, Response, Value>,
): (request: Request, call: RpcCall<Response>) => void {
  const { namespace, safeMode, host, writer } = core;
  return gate.operation<Request, Response>('WRITE', (request, call, caller) => {
    if (spec.retried !== undefined) {
      const entry = namespace.retryCache.get(call.clientId, call.callId);
      if (entry !== undefined) {
        const response = spec.retried(entry.payload, request);
        writer.log.whenSynced(entry.txid, () => call.reply(response));
        return;
      }
    }
    if (spec.adminOnly === true && core.config.limits.permissionsEnabled) checkSuperUser(caller);
    if (safeMode.isOn) safeMode.check(spec.refusal(request), core.haEnabled);
    checkTexts(request);
    const { log } = writer;
    const txidBefore = namespace.lastTxid;
    let applied: Applied<Value>;
    try {
      applied = spec.apply(request, caller, call);
    } catch (error) {
      // What it threw away again may have been logged: an edit is never half an answer.
      const { lastTxid } = namespace;
      if (lastTxid <= log.syncedTxid) throw error;
      log.whenSynced(lastTxid, () => gate.fail(call, error));
      return;
    }
    const { txid } = applied;
    const response = spec.response(applied.value);
    host.trace?.({ type: 'MutationServed', path: spec.path(request), epoch: writer.epoch });
    const isFromClient = spec.fromDataNode !== true && call.callerContext?.context !== WRITE_PROBE_CONTEXT;
    if (txid > txidBefore && isFromClient && core.held.claimLostReply()) {
      log.whenSynced(txid, () => {
        host.emit({ type: 'ReplyLost', operation: spec.name, path: spec.path(request), txid });
        void core.held.stepDown().then(() => call.disconnect());
      });
      return;
    }
    if (txid <= log.syncedTxid) {
      call.reply(response);
      return;
    }
    log.whenSynced(txid, () => {
      host.trace?.({ type: 'MutationAcknowledged', operation: spec.name, path: spec.path(request), txid });
      call.reply(response);
    });
  });
}

/** So many characters fit the 65,535 bytes that a text has in an edit, whichever they are. Hadoop's UTF8 cuts there. */
const MAX_TEXT_LENGTH = 21_845;

/** An edit is written after its change was made: by then it is too late to find that it cannot be. */
function checkTexts(message: unknown): void {
  for (const field in message as object) {
    const value = (message as Record<string, unknown>)[field];
    if (typeof value === 'object' && !(value instanceof Uint8Array)) checkTexts(value);
    else if (typeof value === 'string' && value.length > MAX_TEXT_LENGTH)
      throw new HadoopError('IOException', `string too long! ${field} has more than ${MAX_TEXT_LENGTH} characters`);
  }
}
