/**
 * A pipelined client of the ZooKeeper protocol: how many operations a second do servers answer? Values of 100 bytes.
 *
 *   node test/bench/zookeeper.mjs HOST:PORT[,HOST:PORT...] get|set|create|mix [SECONDS] [CLIENTS] [OUTSTANDING]
 *
 * mix is nine reads to one write. Works against Apache's servers as well. Leaves its nodes behind.
 */
import { openSession, requests } from './session.mjs';

const [targetsText, op, seconds = '10', clients = '6', outstanding = '100'] = process.argv.slice(2);
if (targetsText === undefined || !['get', 'set', 'create', 'mix'].includes(op)) {
  console.error('usage: zookeeper.mjs HOST:PORT[,HOST:PORT...] get|set|create|mix [SECONDS] [CLIENTS] [OUTSTANDING]');
  process.exit(2);
}
const targets = targetsText.split(',');
/** Two halves, so that one is on its way while the other is made. */
const half = Math.ceil(Number(outstanding) / 2);

const run = Date.now();
const start = performance.now();
let answered = 0;

async function client(number) {
  const [host, port] = targets[number % targets.length].split(':');
  const session = await openSession(host, Number(port));
  const path = `/bench-${run}-${number}`;
  await session.ask([requests.create(path)]);
  const [get, set] = [requests.get(path), requests.set(path)];
  let count = 0;
  const request = () => {
    count += 1;
    if (op === 'create') return requests.create(`${path}/${count}`);
    return op === 'set' || (op === 'mix' && count % 10 === 0) ? set : get;
  };
  const lane = async () => {
    for (; performance.now() - start < Number(seconds) * 1000; answered += half)
      await session.ask(Array.from({ length: half }, request));
  };
  await Promise.all(outstanding === '1' ? [lane()] : [lane(), lane()]);
  await session.close();
}

await Promise.all(Array.from({ length: Number(clients) }, (_, number) => client(number)));
console.log(`${op}: ${Math.round(answered / ((performance.now() - start) / 1000))} operations a second`);
