/** Derives entries from the differences between polls of a real cluster. Each has the time of the poll that saw it. */
import { controllerOf, type ClusterMap } from '../../base/cluster-map.js';
import type { LabEvent } from '../../base/events.js';
import type { LabStatus, RoleStatus } from '../../cluster/status.js';
import { rolesOf, type ServiceState } from '../../observe/cluster-state.js';
import type { Entry, Fact } from '../../recorder/entry.js';
import { SeenStates } from '../../report/seen-states.js';
import { UNAVAILABLE } from '../rows.js';

type Change = Fact & { readonly role: string };

const event = (role: string, happened: LabEvent): Change => ({ kind: 'event', role, event: happened });
const warning = (role: string, text: string): Change => ({ kind: 'log', role, level: 'warn', text });

const isPromotion = (change: Change): boolean =>
  change.kind === 'event' && change.event.type === 'HaStateChanged' && change.event.to === 'ACTIVE';

export class Transitions {
  readonly #map: ClusterMap;
  readonly #states = new SeenStates();
  /** The last known values of each role. They outlive polls in which it is unreadable, but not its process. */
  readonly #roles = new Map<string, RoleStatus>();
  /** The last poll in which the election could be read. */
  #election: ServiceState | undefined;

  constructor(map: ClusterMap) {
    this.#map = map;
  }

  /** Changes within one poll are in the order of a failover: losses, the election, the promotion. */
  next(status: LabStatus): readonly Entry[] {
    const wallMs = status.probedAt;
    const changes = rolesOf(status).flatMap((role) => this.#roleChanges(role));
    const election = this.#electionChanges(status);
    const states = this.#states.changes(status.hosts, this.#election?.lockHolder?.id, wallMs);
    const isSilence = (entry: Entry): boolean => entry.kind === 'state' && entry.state === 'silent';
    return [
      ...states.filter(isSilence),
      ...changes.filter((change) => !isPromotion(change)),
      ...election,
      ...changes.filter(isPromotion),
      ...states.filter((entry) => !isSilence(entry)),
    ].map((change) => ({ ...change, wallMs }));
  }

  #roleChanges(role: RoleStatus): readonly Change[] {
    const before = this.#roles.get(role.id);
    this.#roles.set(
      role.id,
      role.state === 'dead' ? { ...role, haState: 'INITIALIZING' } : { ...before, unavailable: undefined, ...role },
    );
    return before === undefined ? [] : [...availabilityChanges(before, role), ...this.#stateChanges(before, role)];
  }

  *#stateChanges(before: RoleStatus, role: RoleStatus): Iterable<Change> {
    const { id, haState, txid = -1, mode, safeMode, promisedEpoch } = role;
    if (haState !== undefined && before.haState !== undefined && haState !== before.haState)
      yield event(id, { type: 'HaStateChanged', from: before.haState, to: haState, txid: BigInt(txid) });
    if (promisedEpoch !== undefined && Number(promisedEpoch) > Number(before.promisedEpoch)) {
      const previous = BigInt(before.promisedEpoch ?? 0);
      yield event(id, { type: 'EpochPromised', journal: this.#map.journal, epoch: BigInt(promisedEpoch), previous });
    }
    if (mode !== undefined && mode !== before.mode) yield warning(id, `mode is now ${mode}`);
    if (safeMode === undefined || safeMode === (before.safeMode ?? false)) return;
    yield warning(id, safeMode ? 'is in safe mode' : 'left safe mode');
    yield event(id, safeMode ? { type: 'SafeModeEntered', reason: 'unknown' } : { type: 'SafeModeLeft' });
  }

  #electionChanges(now: ServiceState): readonly Change[] {
    if (now.electionUnreadable !== undefined) return [];
    const before = this.#election ?? now;
    this.#election = now;
    const changes: Change[] = [];
    const add = (nameNode: string, happened: LabEvent): void =>
      void changes.push(event(controllerOf(this.#map, nameNode)?.id ?? nameNode, happened));
    const sessionOf = ({ session }: { readonly session: string }): bigint => BigInt.asIntN(64, BigInt(session));
    const [old, holder] = [before.lockHolder, now.lockHolder];
    if (old?.session !== holder?.session) {
      if (old) add(old.id, { type: 'LockLost', session: sessionOf(old), reason: 'its znode was deleted' });
      if (holder) add(holder.id, { type: 'LockCreated', session: sessionOf(holder) });
    }
    const nameNode = now.breadcrumb ?? before.breadcrumb;
    if (nameNode !== undefined && now.breadcrumb !== before.breadcrumb)
      add(nameNode, { type: now.breadcrumb === undefined ? 'BreadcrumbDeleted' : 'BreadcrumbWritten', nameNode });
    return changes;
  }
}

function availabilityChanges(before: RoleStatus, role: RoleStatus): readonly Change[] {
  const { id, kind, address, port, unavailable, detail } = role;
  if (unavailable === before.unavailable) return [];
  if (unavailable === 'down') return [event(id, { type: 'RoleGone', target: id })];
  if (unavailable !== undefined) return [warning(id, `${UNAVAILABLE[unavailable].text}: ${detail}`)];
  // The event comes before the role's other changes, so that those apply to a role that answers.
  return [event(id, { type: 'RoleStarted', kind, address, port })];
}
