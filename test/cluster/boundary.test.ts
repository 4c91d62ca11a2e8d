/** A process in a lab uses the lab's addresses and those that the user typed, and no others. */
import { describe, expect, test } from 'vitest';
import { Boundary } from '../../src/cluster/sandbox/boundary.js';
import { confinedNet } from '../../src/cluster/sandbox/confined-net.js';

const OWN = '127.70.0.11';

function boundaryWith(typed = [], hosts = new Map([['m1', OWN]])) {
  const boundary = new Boundary({ hosts: () => new Map(hosts), address: OWN, typed });
  boundary.addConfiguration(() => [
    { where: 'core-site.xml: line 3: fs.defaultFS', value: 'hdfs://VIP.invalid:8020' },
    { where: 'hdfs-site.xml: line 9: dr', value: '127.9.9.21:8020,[2001:db8::1]:8020,localhost:9000' },
  ]);
  return boundary;
}

describe('connections', () => {
  test('reach lab hosts by name and address, also hosts that join later', () => {
    const hosts = new Map([['m1', OWN]]);
    const boundary = boundaryWith([], hosts);
    expect(['M1', OWN].map((host) => boundary.destination(host))).toEqual(['M1', OWN]);
    expect(() => boundary.destination('m4')).toThrow('m4 is not a host of this lab');
    hosts.set('m4', '127.70.0.14');
    expect(boundary.destination('m4')).toBe('127.70.0.14');
  });

  test.each([
    ['vip.invalid', 'core-site.xml: line 3: fs.defaultFS: vip.invalid'],
    ['127.9.9.21', 'hdfs-site.xml: line 9: dr: 127.9.9.21'],
    ['2001:db8::1', 'hdfs-site.xml: line 9: dr: 2001:db8::1'],
    ['192.0.2.1', '192.0.2.1'],
    ['127.1.invalid', '127.1.invalid'],
  ])('to %s are refused with the reason', (host, start) => {
    expect(() => boundaryWith().destination(host)).toThrow(`${start} is not a host of this lab`);
  });

  test.each(['localhost', '127.0.0.1', '0.0.0.0'])('to a configured %s stay on the lab host', (host) => {
    expect(boundaryWith().destination(host)).toBe(OWN);
  });

  test.each([
    ['-ls', 'hdfs://vip.invalid/x'],
    ['-fs', 'vip.invalid'],
    ['-Dfs.defaultFS=hdfs://user@vip.invalid:8020'],
    ['-shutdownDatanode', 'vip.invalid:9867'],
  ])('reach a typed host: %s %s', (...typed) => {
    expect(boundaryWith(typed).destination('vip.invalid')).toBe('vip.invalid');
  });

  test.each(['/backup//vip.invalid', 'vip.invalid', '/logs/vip.invalid:8020'])(
    'do not take the path %s for a host',
    (path) => {
      expect(() => boundaryWith(['-rm', path]).destination('vip.invalid')).toThrow('not a host of this lab');
    },
  );

  test("reach a typed cluster's DataNodes, but still no configured address", () => {
    const boundary = boundaryWith(['hdfs://other.invalid/x']);
    expect(() => boundary.destination('192.0.2.1')).toThrow('not a host of this lab');
    boundary.destination('other.invalid');
    expect(boundary.destination('192.0.2.1')).toBe('192.0.2.1');
    expect(() => boundary.destination('127.9.9.21')).toThrow('not a host of this lab');
  });

  test('reach a process that joined from this machine', () => {
    expect(boundaryWith().destination('127.0.5.5')).toBe('127.0.5.5');
  });
});

test('the Net passes neither a refused name nor a foreign bind address on, and warns once', async () => {
  const seen = [];
  const record = (endpoint) => seen.push(endpoint.host ?? endpoint);
  const warnings = [];
  const net = confinedNet({ listen: record, connect: record, resolve: record }, boundaryWith(), (text) =>
    warnings.push(text),
  );
  const closed = new Promise((onClose) =>
    net.connect({ host: 'vip.invalid', port: 8020 }, { timeoutMs: 1 }, { onClose }),
  );
  expect(await closed).toMatchObject({ code: 'OUTSIDE_LAB' });
  await expect(net.resolve('vip.invalid')).rejects.toMatchObject({ code: 'HOST_UNKNOWN' });
  for (const host of ['0.0.0.0', '127.9.9.23']) net.listen({ host, port: 8080 });
  expect(seen).toEqual([OWN, OWN]);
  expect(warnings).toEqual([expect.stringContaining('fs.defaultFS'), expect.stringContaining('127.9.9.23')]);
});
