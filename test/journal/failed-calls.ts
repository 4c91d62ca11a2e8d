/**
 * A quorum journal in which chosen calls fail. The machines of the writers and of three JournalNodes, with the real
 * driver, in one thread and without time; letters and syncs arrive in an order of their own each time. The story: a
 * writer finalizes one segment and leaves the next one open, the second one recovers it and does the same, or either
 * fails at what is lost; the third one meets no failures any more and has to find all that was acknowledged.
 */
import type { LabEvent, StampedEvent, StampedTrace, TraceEvent } from '../../src/base/events.js';
import { Driver } from '../../src/base/machine.js';
import { SeededRandom } from '../../src/base/prng.js';
import { Violations } from '../../src/checks/check.js';
import { judgeEdits, judgeSegments, qjm } from '../../src/checks/qjm.js';
import { Journal } from '../../src/journal/state/journal.js';
import type { JournalEffect, JournalInput, PrepareRecoveryReply } from '../../src/journal/state/types.js';
import type { WriterEffect, WriterInput, WriterRequest } from '../../src/journal/writer/state/types.js';
import { Writer } from '../../src/journal/writer/writer.js';
import { answerOf, callOf, NODES } from './calls.js';
import { JournalDisk } from './journal-disk.js';
import { nsInfo, writerConfig } from './quorum-fixture.js';

/** `before`: the node never hears of it. `after`: the node does it, and the answer is lost. */
export type Way = 'before' | 'after';

export interface FailedCall {
  readonly node: number;
  /** Which of the calls that this node would have got, from 0. */
  readonly nth: number;
  readonly way: Way;
}

export interface Told {
  /** What was broken, in words. */
  readonly violations: readonly string[];
  /** Calls that each node would have got of the writers that meet failures. */
  readonly unsoundCalls: readonly number[];
  /** What each call that failed was. */
  readonly failed: readonly string[];
}

const WRITERS = ['w1', 'w2', 'w3'];
const MOST_STEPS = 20_000;

/** Without a random sequence all goes in the order in which it was sent. */
export function tell(failures: readonly FailedCall[], random?: SeededRandom): Told {
  const violations = new Violations();
  const acknowledged = new Map<bigint, string>();
  const check = qjm(NODES.length, acknowledged, violations.report);
  let now = 0;
  const event = (role: string, { type, ...rest }: LabEvent): void =>
    check.onEvent!({ type, ...rest, wallMs: 0, role } as StampedEvent, now);
  const trace = (role: string, fact: TraceEvent): void =>
    check.onTrace!({ ...fact, role, nowMs: now, incarnation: 1 } as StampedTrace);

  /** What waits to happen: in each lane one after the other. */
  const lanes = new Map<string, (() => void)[]>();
  const later = (lane: string, what: () => void): void => {
    const waiting = lanes.get(lane);
    if (waiting === undefined) lanes.set(lane, [what]);
    else waiting.push(what);
  };
  const settle = (): void => {
    while (lanes.size > 0) {
      if (++now > MOST_STEPS) throw new Error('it never comes to rest');
      const names = [...lanes.keys()];
      const name = names[random?.below(names.length) ?? 0]!;
      const waiting = lanes.get(name)!;
      const next = waiting.shift()!;
      // Behind the others, where the order is that of sending.
      lanes.delete(name);
      if (waiting.length > 0) lanes.set(name, waiting);
      next();
    }
  };
  const clock = { nowMs: () => now, after: () => ({ cancel: () => {} }) };

  const disks = NODES.map(() => new JournalDisk());
  const asked = new Map<number, { request: WriterRequest; answer: (input: WriterInput) => void; ofWriter: number }>();
  const unsoundCalls = NODES.map(() => 0);
  const failed: string[] = [];
  let nextCall = 1;
  let sound = false;

  const journals = NODES.map((name, node) => {
    const disk = disks[node]!;
    const journal = new Journal('book', `/${name}/book`, disk.snapshot);
    const driver: Driver<JournalInput, JournalEffect> = new Driver<JournalInput, JournalEffect>(journal, {
      clock,
      whenDurable: (callback) => later(`disk ${name}`, callback),
      carryOut: (effect) => {
        switch (effect.type) {
          case 'readView':
            return at({ type: 'viewed', view: disk.view(effect.segmentTxid) });
          case 'download':
            disk.receive(effect.to, effect.segment, disks[NODES.findIndex((each) => effect.url.endsWith(each))]!);
            return at({ type: 'downloaded' });
          case 'emit':
            return event(name, effect.event);
          case 'written': {
            disk.apply(effect, journal.lastWriterEpoch);
            const { epoch } = effect;
            for (let txid = effect.firstTxid; txid <= effect.lastTxid; txid++)
              trace(name, {
                type: 'EditsWritten',
                journal: 'book',
                epoch,
                firstTxid: txid,
                lastTxid: txid,
                digest: String(epoch),
              });
            return undefined;
          }
          case 'reply': {
            const call = asked.get(effect.call);
            asked.delete(effect.call);
            if (call === undefined) return undefined;
            if (call.request.method === 'prepareRecovery') recoveryPrepared(name, call.request, effect.reply);
            return call.answer(answerOf({ node, call: call.ofWriter, request: call.request }, effect.reply));
          }
          case 'refuse': {
            const call = asked.get(effect.call);
            asked.delete(effect.call);
            return call?.answer(refused(node, call.ofWriter, call.request, effect.refusal));
          }
          default:
            return disk.apply(effect, journal.lastWriterEpoch);
        }
      },
    });
    const { blockPoolId: _, ...storage } = nsInfo;
    driver.feed({ type: 'format', call: nextCall++, storage, force: false });
    return driver;
  });
  settle();

  function recoveryPrepared(name: string, request: WriterRequest, answer: unknown): void {
    if (request.method !== 'prepareRecovery') return;
    const { segment, acceptedInEpoch, lastWriterEpoch } = answer as PrepareRecoveryReply;
    trace(name, {
      type: 'RecoveryPrepared',
      journal: 'book',
      epoch: request.info.epoch,
      firstTxid: request.segmentTxid,
      lastTxid: segment?.endTxid,
      finalized: segment?.isInProgress === false,
      acceptedInEpoch,
      lastWriterEpoch,
    });
  }

  /** One writer's life; true if it came to its end. */
  const live = (name: string): boolean => {
    let end: WriterEffect | undefined;
    let written = 0n;
    const driver: Driver<WriterInput, WriterEffect> = new Driver<WriterInput, WriterEffect>(
      new Writer(NODES, writerConfig),
      {
        clock,
        carryOut: (effect) => {
          switch (effect.type) {
            case 'send':
              return send(name, effect, (input) => later(`to ${name}`, () => driver.feed(input)));
            case 'emit':
              return event(name, effect.event);
            case 'acknowledged':
              written = effect.txid;
              for (const { firstTxid, lastTxid } of effect.batches)
                for (let txid = firstTxid; txid <= lastTxid; txid++)
                  trace(name, {
                    type: 'EditsAcknowledged',
                    epoch: effect.epoch,
                    firstTxid: txid,
                    lastTxid: txid,
                    digest: String(effect.epoch),
                  });
              return undefined;
            case 'log':
              return undefined;
            default:
              end = effect;
              return undefined;
          }
        },
      },
    );
    const want = (input: WriterInput): WriterEffect | undefined => {
      end = undefined;
      driver.feed(input);
      settle();
      return end;
    };
    const became = want({ type: 'becomeWriter' });
    if (became?.type !== 'becameWriter') return false;
    let txid = became.lastTxid + 1n;
    const write = (count: number): boolean => {
      want({ type: 'write', bytes: Buffer.alloc(1), firstTxid: txid, count });
      txid += BigInt(count);
      return written === txid - 1n;
    };
    const first = txid;
    if (want({ type: 'startSegment', txid })?.type !== 'segmentStarted') return false;
    if (!write(1) || !write(2)) return false;
    const finalized = want({ type: 'finalizeSegment', firstTxid: first, lastTxid: txid - 1n });
    if (finalized?.type !== 'segmentFinalized') return false;
    if (want({ type: 'startSegment', txid })?.type !== 'segmentStarted') return false;
    return write(2);
  };

  function send(
    writer: string,
    { node, call: ofWriter, request }: Extract<WriterEffect, { type: 'send' }>,
    answer: (input: WriterInput) => void,
  ): void {
    const nth = sound ? -1 : unsoundCalls[node]!++;
    const failure = failures.find((each) => each.node === node && each.nth === nth);
    if (failure !== undefined) failed.push(`${request.method} ${failure.way} at ${NODES[node]}`);
    const lost = (): void =>
      answer(refused(node, ofWriter, request, { className: undefined, message: 'no connection' }));
    if (failure?.way === 'before') {
      lost();
      return;
    }
    const number = nextCall++;
    asked.set(number, { request, ofWriter, answer: failure === undefined ? answer : lost });
    later(`${writer} to ${NODES[node]}`, () => journals[node]!.feed(callOf(number, request, node)));
  }

  for (const [index, name] of WRITERS.entries()) {
    sound = index === WRITERS.length - 1;
    const ended = live(name);
    if (sound && !ended) violations.report('Converges', now, `${name} fails although nothing is lost any more`);
  }
  // As a reader has it: finalized segments, which are the same everywhere, and behind them the last one, of the last
  // writer. What a node that was left out still has in progress of an older one counts for nothing.
  const found = new Map<bigint, string>();
  for (const kind of ['inProgress', 'finalized'] as const)
    for (const disk of disks)
      for (const { firstTxid, epochs } of disk.contents(kind).values())
        epochs.forEach((epoch, index) => {
          const txid = firstTxid + BigInt(index);
          if (kind === 'finalized' || epoch >= BigInt(found.get(txid) ?? 0n)) found.set(txid, String(epoch));
        });
  judgeSegments(
    new Map(
      disks.map((disk, node) => [
        NODES[node]!,
        new Map([...disk.contents('finalized')].map(([name, { epochs }]) => [name, epochs.join()])),
      ]),
    ),
    now,
    violations.report,
  );
  judgeEdits(acknowledged, found, now, violations.report);
  return { violations: violations.list.map(({ check: name, message }) => `${name}: ${message}`), unsoundCalls, failed };
}

/** An input that is there at once: the driver takes it as it does one that a promise brings. */
function at(input: JournalInput): Promise<JournalInput> {
  return { then: (done: (value: JournalInput) => void) => done(input) } as Promise<JournalInput>;
}

function refused(
  node: number,
  call: number,
  { method }: WriterRequest,
  { className, message }: { readonly className: string | undefined; readonly message: string },
): WriterInput {
  return { type: 'refused', node, call, method, failure: { className, message } };
}
