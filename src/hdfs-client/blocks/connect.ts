/**
 * Connects to a DataNode. In a Kerberized cluster, the client first proves its block token. Mirrors
 * org.apache.hadoop.hdfs.protocol.datatransfer.sasl.SaslDataTransferClient at the protection level `authentication`.
 */
import { LabError } from '../../base/errors.js';
import { endpointText } from '../../base/host-port.js';
import type { Endpoint, Host, Stream, StreamHandler } from '../../host/host.js';
import { ByteQueue } from '../../wire/byte-queue.js';
import { encodeDelimited, takeDelimited } from '../../wire/data-transfer/delimited.js';
import {
  DataTransferEncryptorMessageProto as Message,
  DataTransferEncryptorMessageProto_DataTransferEncryptorStatus as Status,
} from '../../wire/hadoop/gen/data-transfer.js';
import type { TokenProto } from '../../wire/hadoop/gen/security.js';
import { tokenClient } from '../../wire/sasl/token.js';

const MAGIC = Buffer.from('deadbeef', 'hex');
const SERVER = { service: 'hdfs', serverName: '0' };

const encode = (payload: Buffer, before?: Buffer): Buffer =>
  encodeDelimited(Message, { status: Status.SUCCESS, payload, cipherOption: [] }, before);

export interface DataNodeAccess {
  readonly endpoint: Endpoint;
  readonly token: TokenProto | undefined;
}

/** As `Net.connect`. `onOpen` follows the handshake, whose failure closes the stream with LabError `AUTH_FAILED`. */
export function connectToDataNode(
  host: Host,
  { endpoint, token }: DataNodeAccess,
  timeoutMs: number,
  handler: StreamHandler,
): Stream {
  if (host.credentials === undefined || token === undefined) return host.net.connect(endpoint, { timeoutMs }, handler);
  const client = tokenClient(host.random, token, SERVER);
  const queue = new ByteQueue();
  let isOpen = false;
  let failure: LabError | undefined;
  const receive = async (chunk: Buffer): Promise<void> => {
    queue.push(chunk);
    const message = takeDelimited(queue, Message);
    if (message === undefined) return;
    if (message.status !== Status.SUCCESS)
      throw new LabError('AUTH_FAILED', `${endpointText(endpoint)} rejected the block token: ${message.message}`);
    const answer = await client.answer(message.payload ?? Buffer.alloc(0));
    isOpen = answer.length === 0;
    if (isOpen) handler.onOpen?.();
    else stream.write(encode(answer));
  };
  const fail = (error: LabError): void => {
    failure = error;
    stream.destroy();
  };
  const stream = host.net.connect(
    endpoint,
    { timeoutMs },
    {
      onOpen: () => stream.write(encode(Buffer.alloc(0), MAGIC)),
      onData: (chunk) => (isOpen ? handler.onData(chunk) : void receive(chunk).catch(fail)),
      onClose: (error) => handler.onClose(failure ?? error),
    },
  );
  return stream;
}
