/** Applies foreign-requests.ts to the bytes that a client sends to a server that has no such check. */
import { messageOf } from '../../base/errors.js';
import { printable } from '../../base/printable.js';
import type { Host } from '../../host/host.js';
import { encodeHead } from './body.js';
import { foreignRequestReason, REFUSAL_HEADERS } from './foreign-requests.js';
import { RequestParser } from './parser.js';

/** Any character that cannot be in the name of a method. */
const END_OF_METHOD = /[^!#$%&'*+\-.^_`|~0-9A-Za-z]/;

/**
 * Returns the screen of one connection. It takes each chunk before the server does, and returns undefined if the chunk
 * may pass. Otherwise it returns the response, after which the connection must end. Other protocols pass unread.
 */
export function requestScreen(host: Pick<Host, 'isLocalName'>): (chunk: Buffer) => Buffer | undefined {
  const parser = new RequestParser();
  let isHttp: boolean | undefined;
  return (chunk) => {
    if (isHttp === undefined) {
      const end = END_OF_METHOD.exec(chunk.toString('latin1'))?.[0];
      if (end !== undefined) isHttp = end === ' ';
    }
    if (isHttp === false) return undefined;
    parser.push(chunk);
    try {
      for (let part = parser.next(); part !== undefined; part = parser.next()) {
        const reason = part.kind === 'head' ? foreignRequestReason(host, part.head) : undefined;
        if (reason !== undefined) return refusal('403 Forbidden', reason);
      }
      return undefined;
    } catch (error) {
      return refusal('400 Bad Request', `halab refused this request: ${messageOf(error)}`);
    }
  };
}

function refusal(status: string, reason: string): Buffer {
  const body = Buffer.from(`${printable(reason)}\n`);
  const headers = { ...REFUSAL_HEADERS, 'Content-Length': String(body.length), Connection: 'close' };
  return Buffer.concat([encodeHead(`HTTP/1.1 ${status}`, headers), body]);
}
