/**
 * Draws the JournalNodes' segments and the NameNodes' positions on one txid axis. Every segment gets the same width,
 * so that a short one stays visible; within a segment the scale is linear.
 */
import { bigintOf } from '../protocol/format.js';
import type { Segment } from '../protocol/journal-facts.js';
import { highest, type Journal, type JournalCopy } from '../protocol/journals.js';
import { heading, note } from '../protocol/layout.js';
import { localId, rolesOfKind } from '../protocol/roles.js';
import type { ViewInput } from '../protocol/view-input.js';
import { cell, span, textWidth, type Line } from '../text.js';
import type { ViewRow } from './view.js';

/** The txids from `first` to `last`, where a segment starts at `first`. */
interface Slot {
  readonly first: bigint;
  readonly last: bigint;
}

const MIN_SLOT_WIDTH = 9;
const MAX_SLOT_WIDTH = 30;

export function segmentRows({ status, width, inspection }: ViewInput, journal: Journal): readonly ViewRow[] {
  const segments = journal.copies.flatMap((copy) => copy.segments);
  if (segments.length === 0) {
    const text = inspection === undefined ? 'No segment has been started or finalized so far in this recording.' : '';
    return [heading(width, 'Segments'), ...note(width, text || 'The JournalNodes have no segments yet.')];
  }
  const nameNodes = rolesOfKind(status, 'namenode', journal.nameservice);
  const labelWidth = Math.max(4, ...[...nameNodes, ...journal.copies.map(({ role }) => role)].map(idWidth)) + 2;
  const starts = [...new Set(segments.map(({ firstTxid }) => firstTxid))].sort((a, b) => Number(a - b));
  const end = highest([starts.at(-1), ...segments.map(({ lastTxid }) => lastTxid)]) ?? 0n;
  const digits = String(end).length;
  const axisWidth = width - labelWidth - Math.max(digits, 4) - 1;
  const count = Math.max(1, Math.min(starts.length, Math.floor(axisWidth / Math.max(MIN_SLOT_WIDTH, digits + 2))));
  const slotWidth = Math.min(MAX_SLOT_WIDTH, Math.floor(axisWidth / count));
  const slots = starts.map((first, index) => ({ first, last: (starts[index + 1] ?? end + 1n) - 1n })).slice(-count);
  const row = (label: string, line: Line, txid: bigint | undefined): ViewRow => ({
    line: [cell(label, labelWidth), ...line, span(` ${txid ?? '?'}`, txid === undefined ? 'dim' : 'plain')],
  });
  const axis = slots.map(({ first }) => cell(`┌${first}`, slotWidth, 'dim'));
  const legend = ['█ finalized', '▒ in progress', '· missing', '▶ applied'].join('  ');
  return [
    heading(width, 'Segments', span(legend, 'dim')),
    { line: [cell('txid', labelWidth, 'dim'), ...axis] },
    ...journal.copies.map((copy) =>
      row(
        copy.role.id,
        slots.flatMap((slot) => slotLine(copy, slot, slotWidth - 1, inspection === undefined)),
        copy.lastTxid,
      ),
    ),
    ...nameNodes.flatMap(({ id, txid: text }) => {
      const txid = bigintOf(text);
      return txid === undefined ? [] : [row(localId(id), positionLine(txid, slots, slotWidth), txid)];
    }),
  ];
}

const idWidth = ({ id }: { readonly id: string }): number => textWidth(localId(id));

/** How many of `width` cells the txids up to `txid` fill. Only the whole slot fills all, and any part fills one. */
function cellsUpTo(txid: bigint, { first, last }: Slot, width: number): number {
  if (txid < first) return 0;
  if (txid >= last) return width;
  const share = Number(txid - first + 1n) / Number(last - first + 1n);
  return Math.min(width - 1, Math.max(1, Math.round(share * width)));
}

function slotLine({ segments }: JournalCopy, slot: Slot, width: number, isRecording: boolean): Line {
  const covers = ({ firstTxid, lastTxid = firstTxid }: Segment): boolean =>
    firstTxid <= slot.first && slot.first <= lastTxid;
  const segment = segments.findLast(covers);
  const edge = span('│', 'dim');
  if (segment === undefined) {
    // A recording does not know the segments from before its start.
    const isUnknown = isRecording && slot.first < (segments[0]?.firstTxid ?? slot.first + 1n);
    return [edge, isUnknown ? cell('?', width, 'dim') : span('·'.repeat(width), 'bad')];
  }
  if (segment.lastTxid === undefined) return [edge, span('▒▒', 'wait'), cell('?', width - 2, 'dim')];
  const filled = cellsUpTo(segment.lastTxid, slot, width);
  const body = segment.inProgress ? span('▒'.repeat(filled), 'good') : span('█'.repeat(filled), 'mark');
  return [edge, body, span('·'.repeat(width - filled), 'bad')];
}

function positionLine(txid: bigint, slots: readonly Slot[], slotWidth: number): Line {
  const total = slots.length * slotWidth;
  const index = slots.findLastIndex(({ first }) => first <= txid);
  const slot = slots[index];
  if (slot === undefined) return [cell('←', total, 'wait')];
  const length = index * slotWidth + cellsUpTo(txid, slot, slotWidth - 1);
  return [span('─'.repeat(length), 'dim'), cell('▶', total - length)];
}
