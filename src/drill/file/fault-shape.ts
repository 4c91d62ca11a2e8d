/** `net`, `disk`, `clock` and `hold` in a drill: a fault of base/fault.ts, its parties as the drill names them. */
import { HELD_STATES, type Fault } from '../../base/fault.js';
import { DEFAULT_HOLD_TARGETS } from '../../observe/hold-targets.js';
import { either, may, must, object, turned, word, type Shape } from './shape.js';
import { chance, count, flag, offset, rate, targets, time } from './words.js';

const from = must(targets, 'One side of the link.');
const to = must(targets, 'The other side of the link. * means all roles and clients.');
const oneWay = may(flag, 'Affect only traffic from `from` to `to`, and not the reverse direction.');
const on = must(targets, 'Roles or hosts.');

const netFields = object(
  'a network fault',
  {
    cut: may(
      object('a mapping with from, to and optionally oneWay', { from, to, oneWay }),
      'Drop all packets silently, without resetting or refusing connections.',
    ),
    isolate: may(targets, 'Cut these targets off from all roles and clients. Their processes keep running.'),
    delay: may(
      object('a mapping with from, to and by', {
        from,
        to,
        oneWay,
        by: must(time, 'Added latency.'),
        jitter: may(time, 'Maximum random latency added on top of `by`.'),
      }),
      'Add latency.',
    ),
    loss: may(
      object('a mapping with from, to and chance', {
        from,
        to,
        oneWay,
        chance: must(chance, 'Probability that a packet is lost and retransmitted.'),
      }),
      'Lose packets. TCP retransmits them, so the connection stalls.',
    ),
    bandwidth: may(
      object('a mapping with from, to and perSecond', {
        from,
        to,
        oneWay,
        perSecond: must(rate, 'Maximum bytes per second.'),
      }),
      'Limit the bandwidth.',
    ),
    refuse: may(
      object('a mapping with from, to and optionally port', {
        from,
        to,
        port: may(count(1, 65_535), 'Affect only this port.'),
      }),
      'Refuse connections, as if no process were listening.',
    ),
    halfOpen: may(
      object('a mapping with from and to', { from, to }),
      'Existing connections stay open but deliver nothing. New connections work.',
    ),
    unresolve: may(targets, 'The DNS names of these hosts stop resolving. A role name selects its host.'),
  },
  { oneOf: ['cut', 'isolate', 'delay', 'loss', 'bandwidth', 'refuse', 'halfOpen', 'unresolve'] },
);

export const net: Shape<Fault> = turned(netFields, (given): Fault => {
  const { cut, isolate, delay, loss, bandwidth, refuse, halfOpen, unresolve } = given;
  const between = (part: { from: readonly string[]; to: readonly string[]; oneWay?: boolean }) => ({
    from: part.from,
    to: part.to,
    ...(part.oneWay === true ? { oneWay: true } : {}),
  });
  if (cut !== undefined) return { type: 'cut', ...between(cut) };
  if (isolate !== undefined) return { type: 'cut', from: isolate, to: ['*'] };
  if (delay !== undefined)
    return {
      type: 'delay',
      ...between(delay),
      delayMs: delay.by,
      ...(delay.jitter === undefined ? {} : { jitterMs: delay.jitter }),
    };
  if (loss !== undefined) return { type: 'loss', ...between(loss), chance: loss.chance };
  if (bandwidth !== undefined) return { type: 'bandwidth', ...between(bandwidth), bytesPerSecond: bandwidth.perSecond };
  if (refuse !== undefined)
    return {
      type: 'refuse',
      from: refuse.from,
      to: refuse.to,
      ...(refuse.port === undefined ? {} : { port: refuse.port }),
    };
  if (unresolve !== undefined) return { type: 'unresolved', from: ['*'], to: unresolve };
  return { type: 'halfOpen', from: halfOpen!.from, to: halfOpen!.to };
});

const slow = object('a mapping with on and by', {
  on,
  by: must(time, 'Latency added to every write and sync.'),
  jitter: may(time, 'Maximum random latency added on top of `by`.'),
});

const diskFields = object(
  'a disk fault',
  {
    slow: may(slow, 'Add latency to every write and sync.'),
    full: may(targets, 'Writes fail with "no space left on device".'),
    readOnly: may(targets, 'Writes fail with "read-only file system".'),
    failingSync: may(targets, 'Writes succeed, but every sync fails.'),
    unsyncedLost: may(targets, 'Unsynced data is lost when the process is killed.'),
  },
  { oneOf: ['slow', 'full', 'readOnly', 'failingSync', 'unsyncedLost'] },
);

export const disk: Shape<Fault> = turned(diskFields, (given): Fault => {
  const { slow: slowly, full, readOnly, failingSync, unsyncedLost } = given;
  if (slowly !== undefined)
    return {
      type: 'slowDisk',
      on: slowly.on,
      delayMs: slowly.by,
      ...(slowly.jitter === undefined ? {} : { jitterMs: slowly.jitter }),
    };
  if (full !== undefined) return { type: 'fullDisk', on: full };
  if (readOnly !== undefined) return { type: 'readOnlyDisk', on: readOnly };
  if (failingSync !== undefined) return { type: 'failingSync', on: failingSync };
  return { type: 'unsyncedLost', on: unsyncedLost! };
});

export const clock: Shape<Fault> = turned(
  object('a mapping with on and by', { on, by: must(offset, 'Offset of the wall clock.') }),
  (given): Fault => ({ type: 'clock', on: given.on, byMs: given.by }),
);

const heldState = word('state', HELD_STATES);

export const hold: Shape<Fault> = turned(
  either(
    object('a mapping with state and on', {
      state: must(heldState, 'The state to hold.'),
      on: may(targets, 'NameNodes or their hosts. Default: all for no-active and safe-mode, otherwise the active.'),
    }),
    heldState,
  ),
  (given): Fault => {
    const { state, on } = typeof given === 'string' ? { state: given, on: undefined } : given;
    return { type: 'hold', state, on: on ?? [DEFAULT_HOLD_TARGETS[state]] };
  },
);
