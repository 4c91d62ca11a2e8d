/**
 * Traces of the quorum writer alone. The trace gives each reply of the JournalNodes, and shows the writer's requests,
 * events and log. Every timeout has a value of its own (LIMITS).
 *
 * | command | what it does |
 * |---|---|
 * | `become`, `start TXID`, `write FIRST-LAST [bytes=N]`, `finalize FIRST-LAST`, `purge TXID` | the owner's calls |
 * | `elected`, `opened` | beginnings: the writer has epoch 1, and with `opened`, segment 1 is open on all nodes |
 * | `ok NODE ... [to=METHOD]` | the nodes reply to their latest request, or to their latest one of this method |
 * | `ok ... promised=EPOCH`, `newest=TXID`, `copy=COPY` | the contents of a reply; for COPY see replies.ts |
 * | `fail NODE ... [to=METHOD] [with=FAILURE]` | the request fails (see replies.ts) |
 * | `pause MS` | the writer's process stands still |
 * | `status`, `awaited` | what the writer reports about each node, and about its oldest call |
 */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { Writer } from '../../../src/journal/writer/writer.js';
import { traceFiles } from '../../namenode/machine-trace.js';
import { runTrace, TraceGroup, valueText } from '../../trace.js';
import { FAILURES, preparedReply } from './replies.js';

const NODES = ['jn1', 'jn2', 'jn3'];
const LIMITS = {
  getJournalStateTimeoutMs: 1100,
  newEpochTimeoutMs: 1200,
  prepareRecoveryTimeoutMs: 1300,
  acceptRecoveryTimeoutMs: 1400,
  finalizeSegmentTimeoutMs: 1500,
  startSegmentTimeoutMs: 1600,
  writeTxnsTimeoutMs: 4000,
  queuedEditsLimitBytes: 4 << 20,
};

function requestText({ method, info, pieces, from, ...fields }) {
  const batches = pieces?.length;
  return valueText({ type: method, ...fields, from: NODES[from], batches, committed: info?.committedTxid });
}

function effectText(effect) {
  switch (effect.type) {
    case 'send':
      return `sends ${NODES[effect.node]}: ${requestText(effect.request)}`;
    case 'log':
      return `${effect.level.toUpperCase()} ${effect.message}`;
    case 'emit':
      return `emits ${valueText(effect.event.type === 'QuorumLost' ? { type: 'QuorumLost' } : effect.event)}`;
    case 'acknowledged':
      return valueText({ ...effect, batches: effect.batches.length });
    case 'failed':
      return `fails with ${effect.error.code} in ${effect.error.data.operation ?? 'recovery'}: ${effect.error.message}`;
    default:
      return effect.type.endsWith('Timer') ? undefined : valueText(effect);
  }
}

function replyTo({ node, call, request: { method } }, { promised = '0', newest, copy = '-' }) {
  if (method === 'getJournalState') return { type: 'journalState', node, call, lastPromisedEpoch: BigInt(promised) };
  if (method === 'newEpoch') return { type: 'promised', node, call, lastSegmentTxid: newest && BigInt(newest) };
  if (method === 'prepareRecovery') return { type: 'prepared', node, call, reply: preparedReply(copy) };
  return { type: 'done', node, call };
}

/** Decimal numbers, indented continuation lines, and one line for a request that goes to several nodes. */
const readable = (lines) =>
  lines
    .map((line) => line.replace(/^w /, '').replaceAll('\n', '\n  '))
    .join('\n')
    .replace(/0x[\da-f]+/g, (hex) => String(BigInt(hex)))
    .replace(/^sends (jn\d): (.*)\nsends (jn\d): \2$/gm, 'sends $1 $3: $2')
    .replace(/^sends (jn1 jn2): (.*)\nsends jn3: \2$/gm, 'sends all: $2')
    .split('\n');

function scriptedWriter() {
  const group = new TraceGroup();
  const writer = new Writer(NODES, LIMITS);
  const outstanding = [];
  const used = new Set();
  function carryOut(effect) {
    if (effect.type !== 'send') return;
    outstanding.push(effect);
    if (effect.request.method === 'heartbeat') return;
    // Otherwise a node's late reply to one call could count towards the majority of another.
    const id = `call ${effect.call} to ${NODES[effect.node]}`;
    expect(used, 'a call number is used once').not.toContain(id);
    used.add(id);
  }
  group.add('w', writer, { text: effectText, carryOut });
  const feed = (input) => group.feed('w', input);
  const take = (name, method) => {
    const at = outstanding.findLastIndex(
      ({ node, request }) => NODES[node] === name && request.method === (method ?? request.method),
    );
    if (at < 0) throw new Error(`${name} has no request to reply to`);
    return outstanding.splice(at, 1)[0];
  };
  const range = (text) => text.split('-').map(BigInt);
  const commands = {
    become: () => feed({ type: 'becomeWriter' }),
    start: ([txid]) => feed({ type: 'startSegment', txid: BigInt(txid) }),
    purge: ([txid]) => feed({ type: 'purge', minTxid: BigInt(txid) }),
    write([txids], { bytes = '10' }) {
      const [firstTxid, lastTxid] = range(txids);
      feed({ type: 'write', bytes: Buffer.alloc(Number(bytes)), firstTxid, count: Number(lastTxid - firstTxid) + 1 });
    },
    finalize([txids]) {
      const [firstTxid, lastTxid] = range(txids);
      feed({ type: 'finalizeSegment', firstTxid, lastTxid });
    },
    ok(names, options = {}) {
      for (const sent of names.map((name) => take(name, options.to))) feed(replyTo(sent, options));
    },
    fail(names, options) {
      for (const { node, call, request } of names.map((name) => take(name, options.to)))
        feed({ type: 'refused', node, call, method: request.method, failure: FAILURES[options.with ?? 'down'] });
    },
    elected() {
      commands.become();
      commands.ok(NODES);
      commands.ok(NODES);
      group.take();
    },
    opened() {
      commands.elected();
      commands.start(['1']);
      commands.ok(NODES);
      group.take();
    },
    pause([ms]) {
      group.nowMs += Number(ms);
    },
    status() {
      for (const [node, type] of NODES.entries()) group.say(valueText({ type, ...writer.status(node) }));
    },
    awaited: () => group.say(valueText({ type: 'awaited', ...writer.awaited, hasTimedOut: writer.hasTimedOut })),
  };
  return (command) => {
    if (!group.common(command)) commands[command.name](command.args, command.options);
    return readable(group.take());
  };
}

test.each(traceFiles(fileURLToPath(new URL('traces', import.meta.url))))('%s', async (_name, path) => {
  await expect(runTrace(path, scriptedWriter())).toMatchFileSnapshot(path);
});
