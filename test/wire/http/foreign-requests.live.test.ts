import { request } from 'node:http';
import { expect, test } from 'vitest';
import { createLiveHost } from '../../../src/host/live/index.js';
import { foreignRequestReason } from '../../../src/wire/http/foreign-requests.js';
import { createHttpServer } from '../../../src/wire/http/server.js';

const LAB = { isLocalName: (name) => ['m1', 'm2', 'nn_1.lab.test'].includes(name) };

const reason = (headers, { method = 'GET', target = '/conf', host = LAB } = {}) =>
  foreignRequestReason(host, { method, target, headers: new Map(Object.entries(headers)) });

test.each([
  'm1',
  'M1:50070',
  'm1.:50070',
  'nn_1.lab.test:9870',
  'localhost:9870',
  'lab.localhost',
  '',
  '127.9.0.1:50070',
  '0.0.0.0:50070',
  '192.0.2.1',
  '[::1]:8080',
])('Host "%s" is served', (host) => {
  expect(reason({ host })).toBeUndefined();
});

test.each([
  'evil.invalid:50070',
  'm1.evil.invalid',
  '127.0.0.1.evil.invalid',
  'localhost.evil.invalid',
  'notlocalhost',
  'm1, evil.invalid',
  'm1:1@evil.invalid',
  '[m1',
])('Host "%s" is refused, also for its own pages', (host) => {
  expect(reason({ host })).toContain(`Host "${host}" is not a host of this lab`);
  expect(reason({ host, origin: `http://${host}`, 'sec-fetch-site': 'same-origin' }, { target: '/' })).toBeDefined();
});

test.each(['http://m1:50070', 'http://m2:9864', 'https://localhost:3000', 'http://127.9.0.2:9870', 'http://[::1]'])(
  'a page of %s may call the lab',
  (page) => {
    const headers = { host: '127.9.0.1:9864', 'sec-fetch-site': 'cross-site' };
    expect(reason({ ...headers, origin: page }, { method: 'PUT' })).toBeUndefined();
    expect(reason({ ...headers, referer: `${page}/explorer.html` })).toBeUndefined();
  },
);

test.each([
  'http://evil.invalid',
  'http://192.0.2.1',
  'http://127.evil.invalid',
  'http://m1.evil.invalid',
  'null',
  '',
  'file://',
  'http://localhost@evil.invalid',
  'http://m1 http://evil.invalid',
])('a page of "%s" may not', (page) => {
  for (const method of ['GET', 'POST', 'OPTIONS'])
    expect(reason({ host: 'm1', origin: page, referer: 'http://m1/' }, { method })).toContain(`(Origin: ${page})`);
  expect(reason({ host: 'm1', referer: page })).toContain(`(Referer: ${page})`);
});

test('a cross-site request that hides its page is refused; a typed URL and a request without headers are not', () => {
  const from = (site) => reason({ host: 'localhost', 'sec-fetch-site': site }, { target: '/commands/stat_reset' });
  expect(from('cross-site')).toContain('Sec-Fetch-Site: cross-site');
  for (const site of ['none', 'same-origin', 'same-site']) expect(from(site)).toBeUndefined();
  expect(reason({})).toBeUndefined();
});

test('another site may link to the start pages only', () => {
  const link = { host: 'localhost:9870', referer: 'https://tutorial.invalid/', 'sec-fetch-site': 'cross-site' };
  for (const target of ['/', '/dfshealth.html']) expect(reason(link, { target })).toBeUndefined();
  for (const target of ['/logLevel?log=a&level=OFF', '/jmx', '/?x', '/webhdfs/v1/a.html', '/logs/'])
    expect(reason(link, { target })).toBeDefined();
  expect(reason(link, { method: 'POST', target: '/' })).toBeDefined();
  expect(reason({ ...link, origin: 'https://tutorial.invalid' }, { target: '/' })).toBeDefined();
});

test('outside a lab every Host is served, and pages of other sites are still refused', () => {
  const host = 'nn.corp.invalid:9870';
  expect(reason({ host, origin: `http://${host}` }, { host: {} })).toBeUndefined();
  expect(reason({ host, origin: 'http://evil.invalid' }, { host: {} })).toBeDefined();
});

test("a lab role's server answers 403 with the reason, without calling its handler or the resolver", async () => {
  const live = createLiveHost({ id: 'nn1', hosts: new Map([['m1', '127.0.0.1']]) });
  const calls = [];
  const net = { ...live.net, resolve: async (name) => void calls.push(`resolve ${name}`) };
  const server = await createHttpServer({ ...live, net }, { host: 'm1', port: 0 }, ({ path }) => {
    calls.push(path);
    return { status: 200, body: 'served' };
  });
  const put = (path, headers) =>
    new Promise((resolve, reject) => {
      request({ ...server.endpoint, method: 'PUT', path, headers, agent: false }, async (answer) =>
        resolve(`${answer.statusCode} ${(await answer.toArray()).join('')}`),
      )
        .on('error', reject)
        .end('body');
    });
  try {
    expect(await put('/a', { Host: 'evil.invalid' })).toMatch(/^403 .*Host "evil.invalid"/);
    expect(await put('/b', { Host: 'm1', Origin: 'null' })).toMatch(/^403 .*Origin: null/);
    expect(await put('/c', { Host: 'm1' })).toBe('200 served');
    expect(calls).toEqual(['/c']);
  } finally {
    await server.close();
  }
});
