/** Roles as rows of a table: strings and styles only, tested as text; frame.ts lays them out. */
import { serves } from '../base/cluster-map.js';
import { durationText } from '../base/duration.js';
import { zxidText } from '../base/zxid.js';
import { forEach, servicesOf, type RoleState } from '../observe/cluster-state.js';
import { serviceText } from '../observe/data-nodes.js';
import type { HostStatus, LabStatus, RoleStatus, Unavailable } from '../cluster/status.js';
import { isCutOff } from './history/reach.js';
import { releaseOf } from './releases.js';
import type { Span, Style } from './text.js';

export interface Row {
  readonly id: string;
  readonly host: string;
  readonly state: string;
  readonly style: Style;
  readonly pid: string;
  readonly epoch: string;
  /** The JournalNodes count the terms of active NameNodes, and ZooKeeper those of its leaders. */
  readonly epochKind: 'JN' | 'ZK';
  /** zxid of a ZooKeeper server, txid of a JournalNode or NameNode. */
  readonly position: string;
  readonly lag: string;
  readonly address: string;
  readonly detail: string;
  /** Empty in a lab without Apache's daemons. */
  readonly release: string;
}

/** A process that does not answer is called starting for this long. */
const STARTING_MS = 5000;

export const UNAVAILABLE: Readonly<Record<Unavailable, Span>> = {
  down: { text: 'down', style: 'bad' },
  slow: { text: 'slow', style: 'wait' },
  whitelist: { text: 'not whitelisted', style: 'wait' },
  kerberos: { text: 'needs Kerberos', style: 'wait' },
  denied: { text: 'access denied', style: 'wait' },
  error: { text: 'not readable', style: 'wait' },
};

/** What a role is doing, in one word or two, and how that weighs. */
export function roleState(role: RoleStatus, host: HostStatus, status: LabStatus): { text: string; style: Style } {
  if (role.unavailable !== undefined) return UNAVAILABLE[role.unavailable];
  if (role.exit !== undefined) return { text: role.exit.code === 0 ? 'exited' : 'aborted', style: 'bad' };
  if (role.state === 'stopped') return { text: 'stopped', style: 'dim' };
  if (role.state === 'dead') return { text: 'dead', style: 'bad' };
  if (role.state === 'paused') return { text: 'paused', style: 'wait' };
  if (isCutOff(role, status.faults)) return { text: 'unreachable', style: 'bad' };
  if (!role.answers)
    return { text: (role.uptimeMs ?? Infinity) < STARTING_MS ? 'starting' : 'no answer', style: 'wait' };
  switch (role.kind) {
    case 'zookeeper':
      return {
        text: role.mode ?? 'running',
        style: role.mode === 'leader' ? 'mark' : role.mode === 'looking' ? 'wait' : 'plain',
      };
    case 'namenode':
      if (role.health === 'unhealthy')
        return { text: role.haState ? `${role.haState.toLowerCase()}, unhealthy` : 'unhealthy', style: 'bad' };
      if (role.haState === 'ACTIVE') return { text: 'active', style: 'good' };
      return {
        text: (role.haState ?? 'running').toLowerCase(),
        style: role.haState === 'STANDBY' || role.haState === 'OBSERVER' ? 'plain' : 'wait',
      };
    case 'zkfc': {
      const service = servicesOf(status).find(({ nameservice }) => serves(role, nameservice));
      if (service?.electionUnreadable !== undefined) return { text: 'running', style: 'plain' };
      const holder = service?.lockHolder?.id;
      const holds = host.roles.some((other) => other.kind === 'namenode' && other.id === holder);
      return holds ? { text: 'holds lock', style: 'mark' } : { text: 'no lock', style: 'plain' };
    }
    case 'datanode': {
      const { is, adminState = 'In Service' } = role.dataNode ?? {};
      const style = is === 'dead' ? 'bad' : adminState === 'In Service' ? 'plain' : 'wait';
      return { text: serviceText(role) ?? 'running', style };
    }
    case 'journalnode':
    case 'kdc':
      return { text: 'running', style: 'plain' };
  }
}

function epochText(role: RoleState): string {
  if (role.kind === 'journalnode') return role.promisedEpoch ?? '';
  return role.currentEpoch ?? role.epoch ?? '';
}

/** A standby's own detail in safe mode is Hadoop's whole tip, and an active has none. */
function detailText({ answers, safeMode, safeModeReason, safeModeLeftMs, detail }: RoleState): string {
  if (!answers || safeMode !== true || safeModeReason === undefined) return detail;
  return `safe mode (${safeModeLeftMs === undefined ? safeModeReason : `${durationText(safeModeLeftMs, 0)} left`})`;
}

function positionText(role: RoleState): string {
  if (role.zxid !== undefined) return zxidText(BigInt(role.zxid));
  return role.txid ?? '';
}

export function roleRows(status: LabStatus): readonly Row[] {
  return status.hosts.flatMap((host) =>
    host.roles.map((role) => {
      const { text, style } = roleState(role, host, status);
      return {
        id: role.id,
        host: host.name,
        state: text,
        style,
        pid: role.pid === undefined ? '' : String(role.pid),
        epoch: forEach(role, epochText),
        epochKind: role.kind === 'zookeeper' ? 'ZK' : 'JN',
        position: forEach(role, positionText),
        lag: forEach(role, ({ lag = '' }) => (lag === '0' ? '' : lag)),
        address: role.address === '' ? '' : `${role.address}:${role.port}`,
        detail: forEach(role, detailText),
        release: releaseOf(status, role),
      };
    }),
  );
}
