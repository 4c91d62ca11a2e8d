/**
 * When each fault of a lab began and ended, which the file of the faults in force does not say. Each line is an entry
 * of a recording. An action marks that the lab was stopped or started as a whole, which ends every fault.
 */
import { appendFileSync } from 'node:fs';
import { isFaultType } from '../../base/fault-kinds/kinds.js';
import type { FaultInForce } from '../../base/fault.js';
import type { OnDamage } from '../../base/file-damage.js';
import { isLabBoundary, LAB_BOUNDARIES } from '../../base/lab-boundary.js';
import { orElse } from '../../base/or-else.js';
import { RecordTail } from '../../host/live/record-tail.js';
import { rotateIfFull } from '../../host/live/rotation.js';

import { faultHistoryFile } from './state-dir.js';

export type FaultRecord = { readonly wallMs: number; readonly role: 'lab' } & (
  | { readonly kind: 'fault'; readonly phase: 'begun' | 'ended'; readonly fault: FaultInForce }
  | { readonly kind: 'action'; readonly text: string; readonly targets: readonly [] }
);

type Lab = { readonly dir: string };

const RECENT_LINES = 20;
/** The file of the faults in force has been replaced this long after a record. */
const REPLACED_MS = 5000;

const change = (phase: 'begun' | 'ended', fault: FaultInForce, wallMs: number): FaultRecord => ({
  kind: 'fault',
  phase,
  fault,
  wallMs,
  role: 'lab',
});

/** Ids start again with each start of the lab. */
const keyOf = ({ id, sinceMs }: FaultInForce): string => `${id} ${sinceMs}`;

const missingFrom = (others: readonly FaultInForce[], faults: readonly FaultInForce[]): readonly FaultInForce[] =>
  faults.filter((fault) => others.every((other) => keyOf(other) !== keyOf(fault)));

/** A full disk loses the records. The change happens all the same. */
function append({ dir }: Lab, records: readonly FaultRecord[]): void {
  const text = records.map((record) => `${JSON.stringify(record)}\n`).join('');
  orElse(() => appendFileSync(faultHistoryFile(dir), text), undefined);
}

/** The caller holds the lock of the faults, and replaces their file next. */
export function recordFaultChange(lab: Lab, before: readonly FaultInForce[], after: readonly FaultInForce[]): void {
  rotateIfFull(faultHistoryFile(lab.dir));
  append(lab, [
    ...missingFrom(after, before).map((fault) => change('ended', fault, Date.now())),
    ...missingFrom(before, after).map((fault) => change('begun', fault, fault.sinceMs)),
  ]);
}

export function recordLabBoundary(lab: Lab, command: keyof typeof LAB_BOUNDARIES): void {
  append(lab, [{ kind: 'action', text: LAB_BOUNDARIES[command], targets: [], wallMs: Date.now(), role: 'lab' }]);
}

function faultRecordOf(value: object): FaultRecord | undefined {
  const record = value as FaultRecord;
  if (typeof record.wallMs !== 'number') return undefined;
  return (record.kind === 'fault' ? isFaultType(record.fault?.fault?.type) : isLabBoundary(record))
    ? record
    : undefined;
}

/** FaultHistory reports the beginning and the end of each fault once, also of one that ends by itself. */
export class FaultHistory {
  readonly #tail: RecordTail<FaultRecord>;
  #isAtStart: boolean;
  #open: readonly FaultInForce[] = [];
  #inForce: readonly FaultInForce[] = [];

  constructor({ dir }: Lab, from: 'all' | 'recent', onDamage?: OnDamage) {
    this.#tail = new RecordTail(faultHistoryFile(dir), faultRecordOf, onDamage);
    this.#isAtStart = from === 'recent';
  }

  /** `inForce` was read just before. It adds the faults that have no record, such as those of an earlier release. */
  read(inForce: readonly FaultInForce[]): readonly FaultRecord[] {
    const tail = this.#tail.lines;
    const lines = this.#isAtStart ? tail.readLast(({ length }) => length >= RECENT_LINES) : tail.read();
    this.#isAtStart = false;
    const nowMs = Date.now();
    const records = [
      ...missingFrom(this.#inForce, inForce).map((fault) => change('begun', fault, fault.sinceMs)),
      ...this.#tail.recordsIn(lines),
      ...missingFrom(inForce, this.#inForce).map((fault) => change('ended', fault, nowMs)),
    ].sort((a, b) => a.wallMs - b.wallMs);
    this.#inForce = inForce;
    const found = records.flatMap((record) => [...this.#expired(record.wallMs), ...this.#apply(record)]);
    // An earlier release ends a fault without a record.
    const lost = missingFrom(inForce, this.#open).filter(({ sinceMs }) => sinceMs < nowMs - REPLACED_MS);
    return [...found, ...this.#expired(nowMs), ...lost.flatMap((fault) => this.#apply(change('ended', fault, nowMs)))];
  }

  #expired(atMs: number): readonly FaultRecord[] {
    const due = this.#open.filter(({ untilMs = Infinity }) => untilMs <= atMs);
    return due.flatMap((fault) => this.#apply(change('ended', fault, fault.untilMs ?? atMs)));
  }

  #apply(record: FaultRecord): readonly FaultRecord[] {
    if (record.kind === 'action')
      return [...this.#open.flatMap((fault) => this.#apply(change('ended', fault, record.wallMs))), record];
    const others = missingFrom([record.fault], this.#open);
    const isOpen = others.length < this.#open.length;
    if (isOpen === (record.phase === 'begun')) return [];
    this.#open = isOpen ? others : [...others, record.fault];
    return [record];
  }
}
