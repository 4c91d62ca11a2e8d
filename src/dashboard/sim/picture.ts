/** What a picture of a simulated cluster's hosts needs, as plain data. */
import { progressOf } from '../../account/progress.js';
import type { SimMessage } from '../../arena/sim-messages.js';
import { assert } from '../../base/errors.js';
import { describeFault } from '../../base/fault-text.js';
import type { NetworkFault } from '../../base/fault.js';
import type { ProcessState, RoleStatus } from '../../cluster/status.js';
import { isCutOff } from '../history/reach.js';
import { isStale, servingOf, zkfcOf } from '../history/service.js';
import type { SimTime } from '../scene.js';
import { failoverPictureOf, type PictureFailover } from './picture-failover.js';
import { writerOf, type PictureWriter } from './picture-writer.js';
import type { SimSource } from './source.js';

export interface PictureRole extends Pick<RoleStatus, 'id' | 'kind'> {
  readonly process: ProcessState;
  /** A NameNode's HA state or a ZooKeeper server's mode, in lower case. */
  readonly state?: string | undefined;
  /** It is active, but another NameNode has a newer epoch. */
  readonly stale: boolean;
  /** No fault cuts it off from clients. */
  readonly reachable: boolean;
  /** A ZAB epoch, a writer's epoch, or a JournalNode's promised epoch. */
  readonly epoch?: string | undefined;
  readonly holdsLock: boolean;
  /** The ZooKeeper server that a ZKFC last sent to. */
  readonly server?: string | undefined;
}

export interface PictureLink extends Pick<NetworkFault, 'type' | 'from' | 'to'> {
  /** For `heal`. */
  readonly id: string;
  readonly oneWay: boolean;
  readonly text: string;
}

export interface Picture {
  readonly time: SimTime;
  readonly hosts: readonly {
    readonly name: string;
    readonly powered: boolean;
    readonly roles: readonly PictureRole[];
  }[];
  /** The NameNode that serves clients. */
  readonly active?: string | undefined;
  readonly lock?: { readonly zkfc: string; readonly nameNode: string } | undefined;
  readonly breadcrumb?: string | undefined;
  readonly links: readonly PictureLink[];
  readonly messages: readonly SimMessage[];
  /** Undefined while it is stopped. */
  readonly writer: PictureWriter | undefined;
  readonly failover: PictureFailover;
}

export function pictureOf(source: SimSource): Picture {
  const scene = source.scene('Overview');
  const { history, nowMs } = scene;
  const { status } = history;
  const { attempts, servers } = source.traffic;
  const service = history.services.get(status.nameservice);
  assert(service !== undefined, 'the simulated nameservice has an account');
  const serving = servingOf(history, status.nameservice)?.id;
  const beganMs = progressOf(service.account)?.takeover.beganMs;
  const nameNode = status.lockHolder?.id;
  const lock = nameNode === undefined ? undefined : { zkfc: zkfcOf(history, nameNode)?.id ?? nameNode, nameNode };
  const roleOf = (role: RoleStatus): PictureRole => ({
    id: role.id,
    kind: role.kind,
    process: role.state,
    state: role.haState?.toLowerCase() ?? role.mode,
    stale: role.haState === 'ACTIVE' && isStale(history, role),
    reachable: !isCutOff(role, status.faults),
    epoch:
      role.promisedEpoch ?? role.epoch ?? (role.haState === 'ACTIVE' ? history.notes.get(role.id)?.epoch : undefined),
    holdsLock: role.id === lock?.zkfc,
    server: servers.get(role.id),
  });
  return {
    time: source.time,
    hosts: status.hosts.map(({ name, roles }) => ({ name, powered: source.hasPower(name), roles: roles.map(roleOf) })),
    active: serving,
    lock,
    breadcrumb: status.breadcrumb,
    links: status.faults.flatMap(({ id, fault }) => {
      if (!('from' in fault)) return [];
      const { type, from, to } = fault;
      return [{ id, type, from, to, oneWay: 'oneWay' in fault && fault.oneWay === true, text: describeFault(fault) }];
    }),
    messages: source.messages,
    writer: attempts && writerOf(attempts, service, { serving, beganMs, nowMs }),
    failover: failoverPictureOf(scene, service),
  };
}
