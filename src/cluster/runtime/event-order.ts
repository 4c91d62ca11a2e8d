/** The order in which the events of a lab's processes are merged. Their timestamps have a resolution of 1 ms. */
import type { StampedEvent } from '../../base/events.js';
import type { PlannedRole } from '../plan/plan.js';

/**
 * A server reports an event before it replies, so within a millisecond it precedes its client: a JournalNode its
 * writer, and a NameNode or ZooKeeper a ZKFC. Ids cannot decide this, because users name NameNodes and nameservices.
 */
const RANKS: Readonly<Record<PlannedRole['kind'] | 'lab', number>> = {
  datanode: 0,
  journalnode: 1,
  kdc: 2,
  lab: 3,
  namenode: 4,
  zookeeper: 5,
  zkfc: 6,
};

export type EventOrder = (a: StampedEvent, b: StampedEvent) => number;

/** The result does not depend on which file was read first. A stable sort keeps the order of one role's events. */
export function eventOrder(roles: readonly Pick<PlannedRole, 'id' | 'kind'>[]): EventOrder {
  const ranks = new Map(roles.map(({ id, kind }) => [id, RANKS[kind]]));
  const rankOf = ({ role }: StampedEvent): number => ranks.get(role) ?? RANKS.lab;
  return (a, b) => a.wallMs - b.wallMs || rankOf(a) - rankOf(b) || Number(a.role > b.role) - Number(a.role < b.role);
}
