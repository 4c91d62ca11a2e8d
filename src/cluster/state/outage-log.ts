/** The outages that a lab's runs and dashboards have observed, one on each line. It is rotated like the events. */
import { appendFileSync } from 'node:fs';
import type { OnDamage } from '../../base/file-damage.js';
import type { ObservedOutage } from '../../base/observed-outage.js';
import { orElse } from '../../base/or-else.js';
import { RecordTail } from '../../host/live/record-tail.js';
import { rotateIfFull } from '../../host/live/rotation.js';
import { outageLogFile } from './state-dir.js';

type Lab = { readonly dir: string };

/** A full disk loses them. The lab's list then has the durations that its events give, and marks them so. */
export function keepOutages({ dir }: Lab, outages: readonly ObservedOutage[]): void {
  if (outages.length === 0) return;
  const path = outageLogFile(dir);
  rotateIfFull(path);
  orElse(() => appendFileSync(path, outages.map((outage) => `${JSON.stringify(outage)}\n`).join('')), undefined);
}

function observedOutageOf(value: object): ObservedOutage | undefined {
  const outage = value as ObservedOutage;
  const {
    nameservice,
    from,
    cause,
    startMs,
    durationMs,
    prolongedBy,
    causeParts = [],
    failoverCauseParts = [],
  } = outage;
  const isValid =
    [nameservice, from, cause, outage.to ?? '', outage.failoverCause ?? ''].every((text) => typeof text === 'string') &&
    [causeParts, failoverCauseParts].every((all) => Array.isArray(all) && all.every((it) => typeof it === 'string')) &&
    [startMs, durationMs].every(Number.isFinite) &&
    Array.isArray(prolongedBy) &&
    prolongedBy.every((each) => typeof each?.fault === 'string' && Number.isFinite(each.ms));
  return isValid ? outage : undefined;
}

/** Each call of the returned function reads what has been stored since the last one. */
export function followOutageLog({ dir }: Lab, onDamage?: OnDamage): () => readonly ObservedOutage[] {
  const tail = new RecordTail(outageLogFile(dir), observedOutageOf, onDamage);
  return () => tail.read();
}
