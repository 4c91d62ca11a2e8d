/** A ZooKeeper session that costs its client next to nothing, so a figure is the servers'. No pings, no retries. */
import { connect } from 'node:net';

const int = (value) => {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
};
const buffer = (bytes) => Buffer.concat([int(bytes.length), bytes]);
const ustring = (text) => buffer(Buffer.from(text));
const packet = (...parts) => buffer(Buffer.concat(parts));

const VALUE = buffer(Buffer.alloc(100, 'v'));
const OPEN_ACL = Buffer.concat([int(1), int(31), ustring('world'), ustring('anyone')]);
const WATCH_XID = -1;
const setOf = (path) => Buffer.concat([ustring(path), VALUE, int(-1)]);
const multiHeader = (op, isLast) => Buffer.concat([int(op), Buffer.of(isLast ? 1 : 0), int(-1)]);

/** Whole packets. Answers come in order, so none needs a number of its own. */
export const requests = {
  create: (path) => packet(int(1), int(1), ustring(path), VALUE, OPEN_ACL, int(0)),
  get: (path, watch = false) => packet(int(1), int(4), ustring(path), Buffer.of(watch ? 1 : 0)),
  set: (path) => packet(int(1), int(5), setOf(path)),
  setAll: (paths) =>
    packet(int(1), int(14), ...paths.flatMap((path) => [multiHeader(5, false), setOf(path)]), multiHeader(-1, true)),
  close: () => packet(int(1), int(-11)),
};

/**
 * Resolves when a server has granted it. `ask(packets)` resolves when all are answered. Both reject when the connection
 * ends, `ask` also at an error's code. `onEvent` is called for each watch that fires.
 */
export async function openSession(host, port, onEvent = () => {}) {
  const socket = connect({ host, port, noDelay: true });
  /** What is asked: how many answers each still waits for. */
  const asked = [];
  let isOpen = false;
  let rest = Buffer.alloc(0);
  const ask = (packets) =>
    new Promise((resolve, reject) => {
      asked.push({ left: packets.length, resolve, reject });
      socket.write(Buffer.concat(packets), (error) => error && reject(error));
    });
  const answered = (error) => {
    if (error !== 0) asked[0].reject(new Error(`${host}:${port} answered with error ${error}`));
    if (--asked[0].left === 0) asked.shift().resolve();
  };
  socket.on('data', (chunk) => {
    const bytes = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    let at = 0;
    for (; bytes.length - at >= 4 && bytes.length - at - 4 >= bytes.readInt32BE(at); at += 4 + bytes.readInt32BE(at)) {
      if (isOpen && bytes.readInt32BE(at + 4) === WATCH_XID) onEvent();
      else answered(isOpen ? bytes.readInt32BE(at + 16) : 0);
      isOpen = true;
    }
    rest = bytes.subarray(at);
  });
  socket.on('error', () => {});
  socket.on('close', () => {
    for (const { reject } of asked) reject(new Error(`${host}:${port} ended the connection`));
  });
  await ask([packet(int(0), Buffer.alloc(8), int(40_000), Buffer.alloc(8), buffer(Buffer.alloc(16)), Buffer.of(0))]);
  return { ask, close: () => ask([requests.close()]).finally(() => socket.destroy()) };
}
