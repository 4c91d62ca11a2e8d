/**
 * One question to a DataNode that has one answer: a block's checksum, or that it hand a block on. Mirrors the callers
 * of org.apache.hadoop.hdfs.protocol.datatransfer.Sender.
 */
import { LabError } from '../../base/errors.js';
import type { Endpoint, Host } from '../../host/host.js';
import { ByteQueue } from '../../wire/byte-queue.js';
import { takeDelimited } from '../../wire/data-transfer/delimited.js';
import { BlockOpResponseProto, Status } from '../../wire/hadoop/gen/data-transfer.js';
import { connectToDataNode, type DataNodeAccess } from './connect.js';

/** `request`: from encodeOp. Rejects LabError: of the network, or `REMOTE` for a DataNode's refusal. */
export function exchange(
  host: Host,
  access: DataNodeAccess,
  request: Buffer,
  timeoutMs: number,
): Promise<BlockOpResponseProto> {
  const { endpoint } = access;
  return new Promise((resolve, reject) => {
    const queue = new ByteQueue();
    const stream = connectToDataNode(host, access, timeoutMs, {
      onOpen: () => stream.write(request),
      onData(chunk) {
        queue.push(chunk);
        try {
          const answer = takeDelimited(queue, BlockOpResponseProto);
          if (answer === undefined) return;
          checkStatus(answer, endpoint);
          resolve(answer);
        } catch (error) {
          reject(error as Error);
        }
        timer.cancel();
        stream.end();
      },
      onClose(error) {
        timer.cancel();
        reject(error ?? new LabError('CONNECTION_CLOSED', `${endpoint.host}:${endpoint.port} closed the connection`));
      },
    });
    const timer = host.clock.after(timeoutMs, () => {
      stream.destroy();
      reject(new LabError('RPC_TIMEOUT', `${endpoint.host}:${endpoint.port} did not answer within ${timeoutMs} ms`));
    });
  });
}

/** Throws LabError `REMOTE`. Mirrors DataTransferProtoUtil.checkBlockOpStatus. */
export function checkStatus(answer: BlockOpResponseProto, { host, port }: Endpoint): void {
  if (answer.status === Status.SUCCESS) return;
  const status = Object.entries(Status).find(([, value]) => value === answer.status)?.[0] ?? answer.status;
  const text = `Got error, status=${status}, status message ${answer.message ?? ''}, from ${host}:${port}`;
  const className = 'java.io.IOException';
  throw new LabError('REMOTE', text, { data: { className, status: answer.status, badLink: answer.firstBadLink } });
}
