/** One nameservice's journal on each JournalNode, combined from the inspection, the status and the events. */
import { serves } from '../../base/cluster-map.js';
import { quorumLength } from '../../base/quorum.js';
import type { RoleStatus } from '../../cluster/status.js';
import { servicesOf } from '../../observe/cluster-state.js';
import type { Span } from '../text.js';
import { bigintOf } from './format.js';
import type { Segment } from './journal-facts.js';
import { journalDefect, rolesOfKind } from './roles.js';
import type { ViewInput } from './view-input.js';

export interface JournalCopy {
  readonly role: RoleStatus;
  /** Why it accepts no edits although it answers. */
  readonly defect: Span | undefined;
  readonly promisedEpoch: bigint | undefined;
  readonly writerEpoch: bigint | undefined;
  readonly lastTxid: bigint | undefined;
  readonly committedTxid: bigint | undefined;
  readonly segments: readonly Segment[];
}

export interface Journal {
  readonly nameservice: string;
  /** The journal's id on the JournalNodes. */
  readonly id: string;
  readonly copies: readonly JournalCopy[];
  readonly quorum: number;
  /** The highest txid on any JournalNode. */
  readonly lastTxid: bigint | undefined;
  /** The highest txid that a JournalNode knows to be on a quorum. */
  readonly committedTxid: bigint | undefined;
}

export function highest(values: readonly (bigint | undefined)[]): bigint | undefined {
  return values.reduce((a, b) => (a === undefined || (b !== undefined && b > a) ? b : a), undefined);
}

export function journalOf({ status, facts, inspection }: ViewInput, nameservice: string): Journal {
  const inspected = inspection?.journals === undefined || 'problem' in inspection.journals ? [] : inspection.journals;
  const stored = inspected.filter((journal) => journal.nameservice === nameservice);
  const nodes = [...facts.journal.nodes.values()];
  // Events name the journal and not the nameservice. The two names are the same by convention.
  const id = stored[0]?.journal ?? (status.others === undefined ? nodes[0]?.journal : undefined) ?? nameservice;
  const copies = rolesOfKind(status, 'journalnode', nameservice).map((role): JournalCopy => {
    const served = servicesOf(status).filter((service) => serves(role, service.nameservice));
    const seen = [role, ...(role.forOthers ?? [])][served.findIndex((service) => service.nameservice === nameservice)];
    const disk = stored.find((journal) => journal.role === role.id);
    const known = nodes.find((node) => node.role === role.id && node.journal === id);
    const listed =
      disk?.segments.map((segment) => ({
        ...known?.segments.find(({ firstTxid }) => firstTxid === segment.firstTxid),
        ...segment,
        inProgress: segment.lastTxid === undefined,
      })) ??
      known?.segments ??
      [];
    const newest = listed.at(-1);
    const reported = disk?.lastTxid ?? bigintOf(seen?.txid);
    const lastTxid = newest?.inProgress ? reported : highest([reported, newest?.lastTxid]);
    const isWritten = newest?.inProgress === true && lastTxid !== undefined && lastTxid >= newest.firstTxid;
    return {
      role,
      defect: role.answers && seen !== undefined ? journalDefect(seen) : undefined,
      promisedEpoch: disk?.promisedEpoch ?? highest([known?.promisedEpoch, bigintOf(seen?.promisedEpoch)]),
      writerEpoch: disk?.writerEpoch ?? highest([known?.writerEpoch, bigintOf(seen?.writerEpoch)]),
      lastTxid,
      committedTxid: disk?.committedTxid,
      segments: isWritten ? [...listed.slice(0, -1), { ...newest, lastTxid }] : listed,
    };
  });
  return {
    nameservice,
    id,
    copies,
    quorum: quorumLength({ voters: copies.map(({ role }) => role) }),
    lastTxid: highest(copies.map(({ lastTxid }) => lastTxid)),
    committedTxid: highest(copies.map(({ committedTxid }) => committedTxid)),
  };
}
