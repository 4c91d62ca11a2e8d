/** Fetching a segment from an HTTP server that sends given bytes. */
import { expect, test } from 'vitest';
import { fetchSegment } from '../../../src/journal/writer/fetch-segment.js';
import { simulated } from '../../ground.js';

const URL = 'http://jn1/getJournal?jid=book';

/** The server, on port 80 of jn1, sends `response`, in which `|` ends a line. */
const fetchFrom = (response, url = URL) =>
  simulated(async (ground) => {
    const seen = { request: '', isClosed: false };
    await ground.host('jn1', '127.0.1.1').net.listen({ host: 'jn1', port: 80 }, (stream) => ({
      onData(chunk) {
        seen.request += chunk.toString().split('\r\n')[0];
        stream.write(Buffer.from(`HTTP/1.1 ${response.replaceAll('|', '\r\n')}`));
        if (response.includes('Connection: close')) stream.end();
      },
      onClose: () => {
        seen.isClosed = true;
      },
    }));
    const outcome = { body: '' };
    try {
      const timeouts = { connectTimeoutMs: 1000, idleTimeoutMs: 2000 };
      for await (const piece of fetchSegment(ground.host('nn1', '127.0.1.2'), url, timeouts)) outcome.body += piece;
    } catch ({ code, message, data }) {
      Object.assign(outcome, { code, message, ...data });
    }
    await ground.pass(100);
    return { ...seen, ...outcome };
  });

test('the body of a complete response is returned', async () => {
  expect(await fetchFrom('200 OK|Content-Length: 5||edits', `${URL}#fragment`)).toEqual({
    request: 'GET /getJournal?jid=book HTTP/1.1',
    isClosed: true,
    body: 'edits',
  });
});

test.each([
  ['200 OK||edits', 'HTTP_STATUS', ': Content-Length header is not provided'],
  ['200 OK|Content-Length: 9||edits', 'HTTP_TIMEOUT', ': no data received for 2000 ms'],
  ['200 OK|Content-Length: 9|Connection: close||edits', 'CONNECTION_CLOSED', 'before the end of its answer'],
  ['200 OK|Content-Length: 9|Transfer-Encoding: chunked||5|edits|0||', 'HTTP_MALFORMED', 'unsupported body framing'],
])('the response %s is rejected, and its connection closed', async (response, code, reason) => {
  expect(await fetchFrom(response)).toMatchObject({ code, message: expect.stringContaining(reason), isClosed: true });
});

test('an error quotes the response on one line', async () => {
  expect(await fetchFrom('404 Not Found|Content-Length: 16|| No edit \n\tlog.\n')).toMatchObject({
    code: 'HTTP_STATUS',
    status: 404,
    message: `${URL} answered 404: No edit log.`,
  });
});

test('of a long error page, only 300 characters are awaited and quoted', async () => {
  const { message } = await fetchFrom(`500 Error|Content-Length: 9999||${'x'.repeat(400)}`);
  expect(message).toBe(`${URL} answered 500: ${'x'.repeat(300)}`);
});

test.each(['https://jn1/getJournal', 'http://jn1:port/getJournal', 'jar:http://jn1/x'])(
  '%s is not fetched',
  async (url) => {
    expect(await fetchFrom('', url)).toMatchObject({
      request: '',
      code: 'HTTP_STATUS',
      message: `${url}: segments are fetched over http:// only`,
    });
  },
);
