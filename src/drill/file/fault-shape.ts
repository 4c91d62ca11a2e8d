/** `net`, `disk`, `clock` and `hold` in a drill: a fault of base/fault.ts, its parties as the drill names them. */
import { HELD_STATES, type Fault } from '../../base/fault.js';
import { DEFAULT_HOLD_TARGETS } from '../../observe/hold-targets.js';
import { either, may, must, object, turned, word, type Shape } from './shape.js';
import { chance, count, flag, offset, rate, targets, time } from './words.js';

const from = must(targets, 'Whom the fault parts …');
const to = must(targets, '… from whom. * is everybody, clients too.');
const oneWay = may(flag, 'Only what goes from `from` to `to`; what comes back gets through.');
const on = must(targets, 'Roles or hosts.');

const netFields = object(
  'a network fault',
  {
    cut: may(
      object('from, to and perhaps oneWay', { from, to, oneWay }),
      'Nothing gets through: no reset, no refusal.',
    ),
    isolate: may(targets, 'Cuts these off from everybody: a host that is dark, while it runs on.'),
    delay: may(
      object('from, to, by', {
        from,
        to,
        oneWay,
        by: must(time, 'How much later.'),
        jitter: may(time, 'And up to so much more, by chance.'),
      }),
      'Everything arrives later.',
    ),
    loss: may(
      object('from, to, chance', { from, to, oneWay, chance: must(chance, 'Of a piece to be lost and sent again.') }),
      'Pieces are lost; TCP sends them again, so the stream stalls.',
    ),
    bandwidth: may(
      object('from, to, perSecond', { from, to, oneWay, perSecond: must(rate, 'What gets through in a second.') }),
      'A narrow line.',
    ),
    refuse: may(
      object('from, to and perhaps port', { from, to, port: may(count(1, 65_535), 'Only this port.') }),
      'Connections are refused, as if nothing listened.',
    ),
    halfOpen: may(
      object('from, to', { from, to }),
      'What is open now stays open and silent; new connections are fine.',
    ),
    unresolve: may(targets, 'The DNS names of these hosts stop resolving. A role stands for its host.'),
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

const slow = object('on and by', {
  on,
  by: must(time, 'How much longer every write and sync takes.'),
  jitter: may(time, 'And up to so much more, by chance.'),
});

const diskFields = object(
  'a disk fault',
  {
    slow: may(slow, 'Every write and sync takes longer.'),
    full: may(targets, 'Writes fail: no space is left.'),
    readOnly: may(targets, 'Writes fail: read-only file system.'),
    failingSync: may(targets, 'Writes go well, every sync fails.'),
    unsyncedLost: may(targets, 'What is not synced is gone when the process is killed.'),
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
  object('on and by', { on, by: must(offset, 'How far the wall clock stands off.') }),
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
