import { expect, test } from 'vitest';
import { routesIn, wgetWords } from '../../src/tools/hosts/wget-request.js';

const routes = routesIn(
  ['m1::127.0.0.9:', 'localhost:9870:127.0.0.9:9870', 'm2:9870:127.0.0.1:19870', 'm2::127.0.0.1:0']
    .map((line) => `connect-to = "${line}"\n`)
    .join(''),
);
const mapped = (line: string): string | undefined =>
  wgetWords(line.split(' '), routes, 'PROXY')
    ?.filter((word) => !word.startsWith('--execute='))
    .join(' ');

test.for([
  ['-qO- http://M1:9870/jmx?qry=m1:1', '-qO- http://127.0.0.9:9870/jmx?qry=m1:1'],
  ['-qO m1 --referer http://m1/ ann:x@m1/a', '-qO m1 --referer http://m1/ ann:x@127.0.0.9:80/a'],
  ['--no-check-certificate m2:9870 -nv localhost:9870', '--no-check-certificate 127.0.0.1:19870 -nv 127.0.0.9:9870'],
  ['m2:22', '127.0.0.1:1'],
  ['https://m1:9871/', 'https://m1:9871/'],
  ['http://127.0.0.9:9870/', 'http://127.0.0.9:9870/'],
  ['-O m1 http://m1.invalid/m1 localhost:80 127.0.0.1:81', undefined],
])('%s', ([line = '', expected]) => {
  expect(mapped(line)).toBe(expected);
});

test('URLs in and outside the lab need two commands', () => {
  expect(() => mapped('m1 http://other.invalid')).toThrow('both a lab host and http://other.invalid');
});
