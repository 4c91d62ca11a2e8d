/** Network faults as lines that join the cards of the hosts between which they act. */
import { kindOf } from '../../base/fault-kinds/kinds.js';
import type { FaultInForce, Party } from '../../base/fault.js';
import type { HostStatus } from '../../cluster/status.js';
import { cut } from '../protocol/layout.js';
import { lineWidth, span, type Line, type Span } from '../text.js';

export interface Link {
  readonly inForce: FaultInForce;
  /** The side of the fault that each affected host is on, by the host's index, in ascending order. */
  readonly ends: ReadonlyMap<number, 'from' | 'to' | 'both'>;
}

/** A fault within one host has no link. */
export function linksOf(hosts: readonly HostStatus[], faults: readonly FaultInForce[]): readonly Link[] {
  return faults.flatMap((inForce) => {
    const { fault } = inForce;
    if (!('from' in fault)) return [];
    const ends = new Map<number, 'from' | 'to' | 'both'>();
    for (const [index, { name, roles }] of hosts.entries()) {
      // A host that one side names is not counted among the other side's "all".
      const weight = (parties: readonly Party[]): number =>
        parties.includes(name) || roles.some(({ id }) => parties.includes(id)) ? 2 : Number(parties.includes('*'));
      const [from, to] = [weight(fault.from), weight(fault.to)];
      if (from + to > 0) ends.set(index, from === to ? 'both' : from > to ? 'from' : 'to');
    }
    return ends.size > 1 ? [{ inForce, ends }] : [];
  });
}

/** The fault is named wherever the line passes from one of its sides to the other. */
export function linkLine({ inForce: { fault }, ends }: Link, name: string, cardWidth: number): Line {
  const { link } = kindOf(fault);
  const isOneWay = 'oneWay' in fault ? fault.oneWay : link !== 'none' && link.isDirected;
  const stops = [...ends];
  return stops.flatMap(([index, side], at): readonly Span[] => {
    const [before, sideBefore] = stops[at - 1] ?? [];
    if (before === undefined) return [span(`${' '.repeat(index * cardWidth + 2)}└`, 'dim')];
    const length = (index - before) * cardWidth - 1;
    const joint = span(at === stops.length - 1 ? '┘' : '┴', 'dim');
    if (side === sideBefore && side !== 'both') return [span('─'.repeat(length), 'dim'), joint];
    const label = cut([span(` ${name} `, 'wait')], length - 2);
    const dashes = (length - 2 - lineWidth(label)) / 2;
    const isRightwards = side === 'to' || sideBefore === 'from';
    return [
      span((isOneWay && isRightwards ? '╌' : '◀') + '╌'.repeat(Math.floor(dashes)), 'wait'),
      ...label,
      span('╌'.repeat(Math.ceil(dashes)) + (isOneWay && !isRightwards ? '╌' : '▶'), 'wait'),
      joint,
    ];
  });
}
