/** What a NameNode's log directory looks like at /logs/, and what every answer comes with (Hadoop's TestHttpServer). */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { liveSite } from '../../../src/tools/daemon/live-site.js';
import { createLiveHost } from '../../../src/host/live/index.js';
import { datedHeaders, fixedHeaders } from '../../../src/wire/http/common-headers.js';
import { logsAnswer } from '../../../src/wire/http/logs.js';
import type { HttpResponse } from '../../../src/wire/http/server.js';

async function textOf({ body = '' }: HttpResponse): Promise<string> {
  if (typeof body === 'string' || body instanceof Uint8Array) return String(body);
  const pieces: Uint8Array[] = [];
  for await (const piece of body) pieces.push(piece);
  return Buffer.concat(pieces).toString();
}

test('the files of the log directory, and nothing else', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'halab-logs-'));
  try {
    writeFileSync(join(directory, 'nn1 & co.log'), 'started\n');
    writeFileSync(join(directory, 'empty.out'), '');
    mkdirSync(join(directory, 'below'));
    const files = await liveSite(createLiveHost({ id: 'nn1', logLevel: 'error' }), async () => directory).logFiles();
    const list = logsAnswer('/logs/', files);
    expect(String(list.body).match(/<a.*?<\/a>/g)).toEqual([
      '<a href="/logs/empty.out">empty.out</a>',
      '<a href="/logs/nn1%20%26%20co.log">nn1 &amp; co.log</a>',
    ]);
    const file = logsAnswer('/logs/nn1 & co.log', files);
    expect([file.status, file.length, await textOf(file)]).toEqual([200, 8, 'started\n']);
    expect(await textOf(logsAnswer('/logs/empty.out', files))).toBe('');
    for (const name of ['below', '../../etc/passwd', 'none'])
      expect(logsAnswer(`/logs/${name}`, files).status).toBe(404);
  } finally {
    rmSync(directory, { recursive: true });
  }
});

test('no answer is kept, and no page framed by others, unless the configuration says so', () => {
  expect(fixedHeaders(new Map())).toMatchObject({ 'Cache-Control': 'no-cache', 'X-FRAME-OPTIONS': 'SAMEORIGIN' });
  const properties = new Map([
    ['dfs.xframe.enabled', 'false'],
    ['hadoop.http.header.X-XSS-Protection', 'own'],
  ]);
  expect(fixedHeaders(properties)).toMatchObject({ 'X-XSS-Protection': 'own', 'X-Content-Type-Options': 'nosniff' });
  expect(fixedHeaders(properties)).not.toHaveProperty('X-FRAME-OPTIONS');
  expect(datedHeaders(0)).toEqual({ Date: 'Thu, 01 Jan 1970 00:00:00 GMT', Expires: 'Thu, 01 Jan 1970 00:00:00 GMT' });
});
