/** The writer's machine: who is sent what, when something counts as written, and when the writer gives up. */
import { describe, expect, it } from 'vitest';
import type { NodeFailure } from '../../../src/journal/writer/state/quorum-call.js';
import type { WriterEffect, WriterInput, WriterRequest } from '../../../src/journal/writer/state/types.js';
import { Writer } from '../../../src/journal/writer/writer.js';
import { writerConfig } from '../quorum-fixture.js';

const bytes = (size = 10): Buffer => Buffer.alloc(size, 1);
const refused: NodeFailure = { className: 'java.io.IOException', message: 'no' };
const fenced: NodeFailure = {
  className: 'java.io.IOException',
  message: "IPC's epoch 1 is less than the last promised epoch 2 ; journal id: book",
};

type Sent = Extract<WriterEffect, { type: 'send' }>;

/** What a reader of a test wants to see of the effects. */
function say(effects: readonly WriterEffect[]): string[] {
  return effects.flatMap((effect) => {
    switch (effect.type) {
      case 'send': {
        const { request, node } = effect;
        return request.method === 'journal'
          ? `${node}: edits ${request.firstTxid}-${request.lastTxid} of ${request.segmentTxid}`
          : `${node}: ${request.method}`;
      }
      case 'acknowledged':
        return `acknowledged ${effect.txid}`;
      case 'becameWriter':
      case 'segmentStarted':
      case 'segmentFinalized':
        return effect.type;
      case 'failed':
        return `failed ${effect.error.code}`;
      default:
        return [];
    }
  });
}

/** Remembers which request each node has to answer. */
class Asked {
  readonly machine: Writer;
  readonly #underWay = new Map<number, { call: number; request: WriterRequest }>();
  readonly #timers = new Map<string, number>();
  readonly log: string[] = [];
  failure: Error | undefined;
  ackedTxid = 0n;

  constructor(queuedEditsLimitBytes: number, size = 3) {
    const addresses = Array.from({ length: size }, (_, node) => `jn${node + 1}:8485`);
    this.machine = new Writer(addresses, { ...writerConfig, queuedEditsLimitBytes });
  }

  step(input: WriterInput, nowMs = 0): readonly WriterEffect[] {
    const effects = this.machine.step(input, nowMs);
    for (const effect of effects) {
      if (effect.type === 'send') this.#underWay.set(effect.node, effect);
      else if (effect.type === 'failed') this.failure = effect.error;
      else if (effect.type === 'acknowledged') this.ackedTxid = effect.txid;
      else if (effect.type === 'setTimer') this.#timers.set(effect.timer, nowMs + effect.delayMs);
      else if (effect.type === 'log') this.log.push(`${effect.level} ${effect.message}`);
    }
    return effects;
  }
  /** Its timers go off until then. When the next one is due. */
  pass(timer: 'call' | 'write', untilMs: number): number {
    for (;;) {
      const dueMs = this.#timers.get(timer)!;
      if (dueMs > untilMs || this.failure !== undefined) return dueMs;
      this.step({ type: 'timer', timer }, dueMs);
    }
  }
  write(bytes: Buffer, firstTxid: bigint, count: number, nowMs: number): readonly WriterEffect[] {
    return this.step({ type: 'write', bytes, firstTxid, count }, nowMs);
  }
  succeeded(node: number, nowMs: number): readonly WriterEffect[] {
    return this.step({ type: 'done', node, call: this.#underWay.get(node)!.call }, nowMs);
  }
  failed(node: number, failure: NodeFailure, nowMs: number): readonly WriterEffect[] {
    const { call, request } = this.#underWay.get(node)!;
    return this.step({ type: 'refused', node, call, method: request.method, failure }, nowMs);
  }
  /** Epoch 1, on the promises of all nodes. */
  become(lastSegmentTxid?: bigint): readonly WriterEffect[] {
    this.step({ type: 'becomeWriter' });
    const asked = this.#underWay.get(0)!.call;
    const nodes = [...this.#underWay.keys()];
    for (const node of nodes) this.step({ type: 'journalState', node, call: asked, lastPromisedEpoch: 0n });
    const { call } = this.#underWay.get(0)!;
    return nodes.flatMap((node) => this.step({ type: 'promised', node, call, lastSegmentTxid }));
  }
}

/** A writer of epoch 1 with segment 1 open on all three nodes. */
function writer({ queuedEditsLimitBytes = 1000 } = {}): Asked {
  const asked = new Asked(queuedEditsLimitBytes);
  asked.become();
  asked.step({ type: 'startSegment', txid: 1n });
  for (const node of [0, 1, 2]) asked.succeeded(node, 0);
  return asked;
}

describe('writing', () => {
  it('counts a batch as written when a majority has it, however slow the third', () => {
    const state = writer();
    expect(say(state.write(bytes(), 1n, 1, 0))).toEqual([
      '0: edits 1-1 of 1',
      '1: edits 1-1 of 1',
      '2: edits 1-1 of 1',
    ]);
    expect(say(state.succeeded(0, 1))).toEqual([]);
    expect(say(state.succeeded(2, 2))).toEqual(['acknowledged 1']);
    expect(say(state.write(bytes(), 2n, 3, 3))).toEqual(['0: edits 2-4 of 1', '2: edits 2-4 of 1']);
    state.succeeded(0, 4);
    expect(say(state.succeeded(2, 4))).toEqual(['acknowledged 4']);
  });

  it('sends what has waited for a node as one batch, and tells it what is committed', () => {
    const state = writer();
    for (let txid = 1n; txid <= 5n; txid++) state.write(bytes(), txid, 1, 0);
    state.succeeded(0, 1);
    const effects = state.succeeded(1, 1);
    expect(say(effects)).toEqual(['acknowledged 1', '1: edits 2-5 of 1']);
    const { request } = effects.find((effect): effect is Sent => effect.type === 'send')!;
    expect(request).toMatchObject({ method: 'journal', info: { epoch: 1n, committedTxid: 1n } });
    expect('pieces' in request && request.pieces).toHaveLength(4);
  });

  it('numbers the calls of each node without gaps or repeats', () => {
    const state = writer();
    const serials: bigint[] = [];
    for (let txid = 1n; txid <= 5n; txid++) {
      for (const effect of state.write(bytes(), txid, 1, 0))
        if (effect.type === 'send' && effect.node === 0 && 'info' in effect.request)
          serials.push(effect.request.info.ipcSerialNumber);
      for (const node of [0, 1, 2]) state.succeeded(node, 0);
    }
    expect(serials).toEqual([1n, 2n, 3n, 4n, 5n]);
  });

  it('leaves a node out until the next segment when it refuses a batch, and heartbeats it meanwhile', () => {
    const state = writer();
    state.write(bytes(), 1n, 1, 0);
    expect(say(state.failed(2, refused, 0))).toEqual(['2: heartbeat']);
    state.succeeded(2, 0);
    state.succeeded(0, 0);
    state.succeeded(1, 0);
    expect(say(state.write(bytes(), 2n, 1, 10))).toEqual(['0: edits 2-2 of 1', '1: edits 2-2 of 1']);
    state.succeeded(0, 10);
    expect(say(state.succeeded(1, 10))).toEqual(['acknowledged 2']);
    expect(say(state.step({ type: 'finalizeSegment', firstTxid: 1n, lastTxid: 2n }, 20))).toEqual([
      '0: finalizeLogSegment',
      '1: finalizeLogSegment',
    ]);
    state.succeeded(0, 20);
    expect(say(state.succeeded(1, 20))).toEqual(['segmentFinalized']);
    expect(say(state.step({ type: 'startSegment', txid: 3n }, 30))).toEqual([
      '0: startLogSegment',
      '1: startLogSegment',
      '2: startLogSegment',
    ]);
    state.succeeded(2, 30);
    expect(say(state.write(bytes(), 3n, 1, 30))).toEqual(['2: edits 3-3 of 3']);
    expect(state.machine.status(2).outOfSync).toBe(false);
  });

  it('keeps edits for a node whose start of the segment is still under way', () => {
    const state = writer();
    state.write(bytes(), 1n, 1, 0);
    state.failed(2, refused, 0);
    state.succeeded(0, 0);
    state.succeeded(1, 0);
    state.step({ type: 'finalizeSegment', firstTxid: 1n, lastTxid: 1n });
    state.succeeded(0, 0);
    state.succeeded(1, 0);
    state.succeeded(2, 0); // the heartbeat
    state.step({ type: 'startSegment', txid: 2n });
    state.succeeded(0, 0);
    state.succeeded(1, 0);
    state.write(bytes(), 2n, 1, 0);
    state.write(bytes(), 3n, 1, 0);
    expect(say(state.succeeded(2, 1))).toEqual(['2: edits 2-3 of 2']);
  });

  it('drops a node that falls too far behind, and not the writer', () => {
    const state = writer({ queuedEditsLimitBytes: 100 });
    for (let txid = 1n; txid <= 20n; txid++) {
      state.write(bytes(), txid, 1, 0);
      state.succeeded(0, 0);
      state.succeeded(1, 0);
    }
    expect(state.ackedTxid).toBe(20n);
    expect(state.machine.status(2)).toMatchObject({ outOfSync: true, lagTxns: 20n });
    expect(state.machine.status(2).lastError).toContain('too far behind');
  });
});

describe('giving up', () => {
  it('is fenced when a majority has promised a newer epoch', () => {
    const state = writer();
    state.write(bytes(), 1n, 1, 0);
    expect(say(state.failed(0, fenced, 0))).toEqual(['0: heartbeat']);
    const effects = state.failed(1, fenced, 0);
    expect(say(effects)).toContain('failed FENCED');
    expect(state.failure!.message).toContain('Got too many exceptions to achieve quorum size 2/3');
    expect(state.failure!.message).toContain("jn2:8485: IPC's epoch 1 is less than the last promised epoch 2");
    expect(state.failure!.message).not.toContain('successful');
  });

  it('loses the quorum after the time-out, and names the time', () => {
    const state = writer();
    state.write(bytes(), 1n, 1, 100);
    state.succeeded(0, 101);
    expect(state.pass('write', 20_099)).toBe(20_100);
    expect(state.failure).toBeUndefined();
    state.pass('write', 20_100);
    expect(state.failure!.message).toBe('Timed out waiting 20000ms for a quorum of nodes to respond.');
  });

  it('does not take a pause of its own process for a silence of the nodes', () => {
    const state = writer();
    state.write(bytes(), 1n, 1, 0);
    expect(say(state.step({ type: 'timer', timer: 'write' }, 80_000))).toEqual([]);
    state.succeeded(0, 80_001);
    expect(say(state.succeeded(1, 80_001))).toEqual(['acknowledged 1']);
  });

  it('says in the log how long it has waited, and for whom', () => {
    const state = writer();
    state.write(bytes(), 1n, 3, 0);
    state.succeeded(0, 1500);
    state.failed(1, refused, 1600);
    state.log.length = 0;
    state.pass('write', 20_000);
    const so = '. Succeeded so far: [jn1:8485]. Exceptions so far: [jn2:8485: no]';
    expect(state.log[0]).toBe(`info Waited 6000 ms (timeout=20000 ms) for a response for sendEdits${so}`);
    expect(state.log[9]).toBe(`warn Waited 15000 ms (timeout=20000 ms) for a response for sendEdits${so}`);
    expect(state.log.slice(14)).toEqual(['warn Aborting QuorumOutputStream starting at txid 1']);
  });

  it('says in the log whom it leaves out, takes back, and who is slow', () => {
    const state = writer();
    state.write(bytes(), 1n, 3, 0);
    state.succeeded(0, 1500);
    state.succeeded(1, 10);
    state.failed(2, refused, 20);
    state.succeeded(2, 30);
    state.step({ type: 'finalizeSegment', firstTxid: 1n, lastTxid: 3n }, 2000);
    for (const node of [0, 1]) state.succeeded(node, 2000);
    state.step({ type: 'startSegment', txid: 4n }, 2000);
    state.succeeded(2, 2000);
    expect(state.log.slice(-3)).toEqual([
      'warn Took 1500ms to send a batch of 3 edits (10 bytes) to remote journal jn1:8485',
      'warn Remote journal jn3:8485 failed to write txns 1-3. Will try to write to this JN again after the next log ' +
        'roll. no',
      'info Restarting previously-stopped writes to jn3:8485 in segment starting at txid 4',
    ]);
  });

  it('fails a call once a majority cannot agree to it any more', () => {
    const state = new Asked(1000);
    expect(say(state.become(1n))).toEqual(['0: prepareRecovery', '1: prepareRecovery', '2: prepareRecovery']);
    expect(say(state.failed(0, refused, 0))).toEqual([]);
    expect(say(state.failed(1, refused, 0))).toEqual(['failed QUORUM_LOST']);
    expect(say(state.step({ type: 'startSegment', txid: 1n }))).toEqual([]);
  });

  it('fails a call after its time-out', () => {
    const state = new Asked(1000);
    state.step({ type: 'becomeWriter' }, 10);
    const dueMs = 10 + writerConfig.getJournalStateTimeoutMs;
    state.pass('call', dueMs);
    expect(state.failure!.message).toContain('Timed out waiting 120000ms for a quorum of nodes to respond');
  });
});

describe('a call out of order is a programming error', () => {
  const become = { type: 'becomeWriter' };
  const start = { type: 'startSegment', txid: 1n };
  const write = (firstTxid) => ({ type: 'write', bytes: bytes(), firstTxid, count: 1 });
  const finalize = { type: 'finalizeSegment', firstTxid: 1n, lastTxid: 1n };
  const fresh = () => new Asked(1000);

  it.each([
    ['an instance becomes writer once', fresh, [become], become],
    ['an instance becomes writer once', writer, [], become],
    ['startLogSegment before an epoch is established', fresh, [], start],
    ['startLogSegment while another call is under way', writer, [finalize], start],
    ['a segment is open', writer, [finalize], write(1n)],
    ['transaction 3 where 2 is next', writer, [write(1n)], write(3n)],
    ['a segment ends when all of it is acknowledged', writer, [write(1n)], finalize],
    ['a segment begins when all of the last one is acknowledged', writer, [write(1n)], start],
    ['the answer to call 99 is awaited', writer, [write(1n)], { type: 'done', node: 0, call: 99 }],
    ['the answer to call 99 is awaited', writer, [], { type: 'done', node: 0, call: 99 }],
  ])('%s', (message, make, before, input) => {
    const state = make();
    for (const each of before) state.step(each);
    expect(() => state.step(input)).toThrow(`assertion failed: ${message}`);
  });
});

it.each([
  [1, 1],
  [2, 2],
  [4, 3],
  [5, 3],
])('of %i nodes, %i must acknowledge a batch', (size, majority) => {
  const state = new Asked(1000, size);
  const nodes = [...Array(size).keys()];
  state.become();
  state.step({ type: 'startSegment', txid: 1n });
  for (const node of nodes) state.succeeded(node, 0);
  state.write(bytes(), 1n, 1, 0);
  expect(nodes.toReversed().findIndex((node) => say(state.succeeded(node, 0)).includes('acknowledged 1'))).toBe(
    majority - 1,
  );
});
