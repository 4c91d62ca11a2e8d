import { expect, test } from 'vitest';
import { requestScreen } from '../../../src/wire/http/request-screen.js';

/** The status of the refusal, and what has reached the server before it. */
function screened(text: string, size: number): { status: string | undefined; passed: string } {
  const screen = requestScreen({ isLocalName: (name) => name === 'm1' });
  for (let at = 0; at < text.length; at += size) {
    const refusal = screen(Buffer.from(text.slice(at, at + size), 'latin1'));
    if (refusal !== undefined) return { status: refusal.toString().split(' ')[1], passed: text.slice(0, at) };
  }
  return { status: undefined, passed: text };
}

const own = 'GET /jmx HTTP/1.1\r\nHost: m1:9870\r\n\r\n';
const rebound = 'GET /logs/ HTTP/1.1\r\nHost: page.invalid\r\n\r\n';
const upload = `PUT /f HTTP/1.1\r\nHost: m1\r\nContent-Length: ${rebound.length}\r\n\r\n${rebound}`;

test.each([
  ['requests of the lab', own + own, undefined],
  ['a body that looks like a request', upload + own, undefined],
  ["Hadoop's RPC", `hrpc\x09\0\0 ${rebound}`, undefined],
  ['a four-letter word', 'ruok', undefined],
  ['TLS', `\x16\x03\x01 ${rebound}`, undefined],
  ['a rebound name', rebound, '403'],
  ['another origin', 'POST /x HTTP/1.1\r\nHost: m1\r\nOrigin: http://page.invalid\r\n\r\n', '403'],
  ['a later request of a connection', own + upload + rebound, '403'],
  ['an unusual method', rebound.replace('GET', 'x-1'), '400'],
])('%s, in chunks of any size', (_name, text, status) => {
  for (let size = 1; size <= text.length; size++) {
    const result = screened(text, size);
    expect(result.status).toBe(status);
    expect(result.passed.length < text.length).toBe(status !== undefined);
  }
});
