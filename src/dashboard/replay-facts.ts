/** What a run's events say of each role beyond its state: epochs, positions, who is named in the breadcrumb. Pure. */
import type { StampedEvent } from '../base/events.js';
import { zxidText } from '../base/zxid.js';
import type { RoleStatus } from '../cluster/status.js';
import type { State } from '../report/states.js';

export interface Facts {
  readonly of: ReadonlyMap<string, Partial<RoleStatus>>;
  /** As ZooKeeper prints it. */
  readonly lockSession: string | undefined;
  readonly breadcrumb: string | undefined;
}

/** `breadcrumb`: whom it named before the first event. */
export function factsOf(events: readonly StampedEvent[], before: Pick<Facts, 'breadcrumb'>): Facts {
  const of = new Map<string, Partial<RoleStatus>>();
  let lockSession: string | undefined;
  let { breadcrumb } = before;
  const know = (role: string, facts: Partial<RoleStatus>): void => void of.set(role, { ...of.get(role), ...facts });
  for (const event of events) {
    switch (event.type) {
      case 'LockCreated':
        lockSession = zxidText(event.session);
        break;
      case 'BreadcrumbWritten':
        breadcrumb = event.nameNode;
        break;
      case 'BreadcrumbDeleted':
        breadcrumb = undefined;
        break;
      case 'LeaderEstablished':
      case 'FollowingEstablished':
        know(event.role, { epoch: String(event.epoch), zxid: String(event.zxid) });
        break;
      case 'EpochPromised':
        know(event.role, { promisedEpoch: String(event.epoch) });
        break;
      case 'SegmentFinalized':
        know(event.role, { txid: String(event.lastTxid) });
        break;
      case 'WriterEpochEstablished':
        know(event.role, { epoch: String(event.epoch) });
        break;
      case 'EditsCaughtUp':
      case 'HaStateChanged':
        know(event.role, { txid: String(event.txid) });
        break;
      default:
    }
  }
  return { of, lockSession, breadcrumb };
}

export function haStateOf(state: State): Pick<RoleStatus, 'haState'> {
  switch (state) {
    case 'active':
      return { haState: 'ACTIVE' };
    case 'standby':
      return { haState: 'STANDBY' };
    case 'observer':
      return { haState: 'OBSERVER' };
    case 'starting':
      return { haState: 'INITIALIZING' };
    default:
      return {};
  }
}

export function modeOf(state: State): Pick<RoleStatus, 'mode'> {
  return state === 'leader' || state === 'follower' || state === 'observer' || state === 'looking'
    ? { mode: state }
    : {};
}
