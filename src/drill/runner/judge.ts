/** Expectations that are known only when all is over: outages, counts of writes, phases, failovers. */
import { durationText } from '../../base/duration.js';
import type { Drill } from '../file/drill.js';
import type { Claim, Range } from '../file/expect.js';
import type { Failover } from '../../account/failover.js';
import type { Expectations } from './expectations.js';
import type { Story } from './story.js';

import type { Clients } from './workload.js';

interface Facts {
  readonly drill: Drill;
  readonly expectations: Expectations;
  readonly clients: Clients | undefined;
  readonly failovers: readonly Failover[];
  readonly story: Story;
}

export function judgeAfterwards(facts: Facts): void {
  facts.drill.expectations.forEach(({ claim }, index) => {
    const openedMs = facts.expectations.openedMs(index);
    if (openedMs === undefined) return;
    const [held, detail] = judge(claim, openedMs, facts) ?? [];
    if (held !== undefined) facts.expectations.judge(index, held, detail!);
  });
}

const fits = (value: number, { atLeast, atMost }: Range): boolean =>
  (atLeast === undefined || value >= atLeast) && (atMost === undefined || value <= atMost);

function judge(claim: Claim, openedMs: number, facts: Facts): readonly [held: boolean, detail: string] | undefined {
  const { clients, story } = facts;
  // Events are stamped by the wall clock and steps by the monotonic one: live, the two differ by a few milliseconds.
  const failovers = facts.failovers.filter(({ beganMs }) => beganMs >= openedMs - 20);
  switch (claim.claims) {
    case 'outage': {
      const outage = clients?.outage(claim.writer, story.startedAtMs + openedMs);
      if (outage === undefined) return [false, `the workload has no ${claim.writer} writer`];
      return [fits(outage.lengthMs, claim.rangeMs), durationText(outage.lengthMs)];
    }
    case 'writes': {
      const found = clients?.count(claim.what) ?? 0;
      return [fits(found, claim.range), String(found)];
    }
    case 'failovers':
      return [fits(failovers.length, claim.range), String(failovers.length)];
    case 'phase': {
      const [first] = failovers;
      if (first === undefined) return [false, 'no failover occurred'];
      const length = claim.phase === 'total' ? first.times.totalMs : first.times.phases[claim.phase];
      if (length === undefined) return [false, 'the phase was not recorded'];
      return [fits(length, claim.rangeMs), durationText(length)];
    }
    default:
      return undefined;
  }
}
