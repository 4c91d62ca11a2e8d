// Usage: node test/bench/new-connection.mjs OTHER_CHECKOUT [OPTIONS OF UP...]
// The time of a new connection in this checkout and in another built one, as a ratio. Both labs run at once, and the
// connections alternate between them. Each sends `ruok` to a ZooKeeper server and waits for the close, which is the
// least that a connection can do. With `--zookeeper 3.8.4`, it measures the Java agent and the relay.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const [WARM_UP, CONNECTIONS] = [2000, 3000];
const [other, ...options] = process.argv.slice(2);
if (other === undefined) throw new Error('Specify the checkout to compare with.');
const work = mkdtempSync(join(tmpdir(), 'halab-bench-'));
const labs = [resolve(other), join(import.meta.dirname, '../..')].map((checkout, index) => {
  const dir = join(work, `lab${index}`);
  return { dir, halab: (...words) => execFileSync(join(checkout, 'lab/bin/halab'), [...words, '--dir', dir]) };
});

async function microseconds(host, localAddress) {
  const begun = performance.now();
  const socket = connect({ host, port: 2181, localAddress });
  socket.write('ruok');
  await Promise.all([once(socket, 'data'), once(socket, 'close')]);
  return (performance.now() - begun) * 1000;
}

const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

try {
  for (const { halab } of labs) halab('up', ...options);
  const hosts = labs.map(({ dir }) => JSON.parse(readFileSync(join(dir, 'lab.json'), 'utf8')).hosts);
  for (const source of ['a client', 'a lab host']) {
    const times = [[], []];
    for (let round = 0; round < WARM_UP + CONNECTIONS; round++)
      for (const index of round % 2 === 0 ? [0, 1] : [1, 0]) {
        const [first, second] = hosts[index];
        times[index].push(await microseconds(first.address, source === 'a client' ? undefined : second.address));
      }
    const [before, now] = times.map((all) => median(all.slice(WARM_UP)));
    console.log(
      `from ${source}: ${before.toFixed(0)} µs there, ${now.toFixed(0)} µs here, ratio ${(now / before).toFixed(2)}`,
    );
  }
} finally {
  for (const { halab } of labs) halab('down', '--wipe');
  rmSync(work, { recursive: true, force: true });
}
