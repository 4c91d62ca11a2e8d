/** The expected output has the form of iputils 20221126. */
import { expect, test } from 'vitest';
import { ping, pingRequest } from '../../src/tools/hosts/ping.js';

/** `trips` has the round-trip time of each request. The user interrupts a wait that passes 60 s. */
async function run(line: string, trips: readonly (number | undefined)[]) {
  const lines: string[] = [];
  let [sent, nowMs] = [0, 0];
  const code = await ping(pingRequest(line.split(' ')), {
    address: '127.0.0.9',
    echo: () => trips[sent++],
    wait: async (ms) => {
      nowMs += ms;
      return nowMs <= 60_000;
    },
    print: (text) => lines.push(text),
  });
  return { code, sent, nowMs, out: lines.join('\n') };
}

test('replies are printed as they arrive', async () => {
  expect((await run('-c3 -i 0.2 m2', [250, 0.05, undefined])).out).toBe(`PING m2 (127.0.0.9) 56(84) bytes of data.
64 bytes from m2 (127.0.0.9): icmp_seq=2 ttl=64 time=0.050 ms
64 bytes from m2 (127.0.0.9): icmp_seq=1 ttl=64 time=250 ms

--- m2 ping statistics ---
3 packets transmitted, 2 received, 33.3333% packet loss, time 400ms
rtt min/avg/max/mdev = 0.050/125.025/250.000/124.975 ms`);
});

test.for<[string, (number | undefined)[], number, number, number]>([
  ['-c 1 m2', [1], 0, 1, 1],
  ['-c 1 m2', [], 1, 1, 10_000],
  ['m2 -qc2 -W1', [], 1, 2, 2000],
  ['-c1 -W 0.5 m2', [600], 1, 1, 500],
  ['-c1 -w3 m2', [], 1, 3, 3000],
  ['-c1 -w3 m2', [undefined, 1], 0, 2, 1001],
  ['-c5 -w1 m2', [1], 1, 1, 1000],
  ['-w2 m2', [1], 0, 2, 2000],
  ['-i 25 m2', [1], 0, 3, 75_000],
])('%s with the replies %j', async ([line, trips, code, sent, nowMs]) => {
  expect(await run(line, trips)).toMatchObject({ code, sent, nowMs });
});

test.for([
  ['-f m2', '-f is not supported'],
  ['--count 1 m2', '--count is not supported'],
  ['m1 m2', 'one destination'],
  ['-c0 m2', "invalid argument: '0'"],
  ['-W x m2', "invalid argument: 'x'"],
])('%s is refused', ([line = '', message]) => {
  expect(() => pingRequest(line.split(' '))).toThrow(message);
});
