/** How `halab status` and the dashboard describe the releases of Apache's daemons, and an upgrade in progress. */
import type { LabStatus, RoleStatus, UpgradeStatus } from '../cluster/status.js';
import { rolesOf } from '../observe/cluster-state.js';

const NAMES = { hadoop: 'Hadoop', zookeeper: 'ZooKeeper', kdc: 'Kerby' } as const;

export const productName = ({ kind }: RoleStatus): string =>
  NAMES[kind === 'zookeeper' || kind === 'kdc' ? kind : 'hadoop'];

/** `halab` for one of halab's own roles beside Apache's. Empty in a lab without Apache's daemons. */
export const releaseOf = (status: LabStatus, { runtime }: RoleStatus): string =>
  runtime?.version ?? (rolesOf(status).some((role) => role.runtime !== undefined) ? 'halab' : '');

/** Whether the daemons of this role's product have different releases, or are being upgraded. */
export const isReleaseInFlux = (status: LabStatus, role: RoleStatus): boolean =>
  (status.upgrades ?? []).some(({ product }) => NAMES[product] === productName(role)) ||
  rolesOf(status).some(
    (other) => productName(other) === productName(role) && other.runtime?.version !== role.runtime?.version,
  );

export function upgradeLine({ product, from, to, moved, remaining }: UpgradeStatus): string {
  const rest = remaining.length === 0 ? ', not finalized' : '';
  const count = `${moved.length} of ${moved.length + remaining.length} roles moved`;
  return `Upgrade ${NAMES[product]} ${from} to ${to} in progress: ${count}${rest}`;
}

/** For the dashboard's header, the longest first: the upgrades in progress, or else the releases. */
export function releaseSummaries(status: LabStatus): readonly string[] {
  const { upgrades = [] } = status;
  const each = (text: (upgrade: UpgradeStatus) => string): string => `upgrading ${upgrades.map(text).join(', ')}`;
  if (upgrades.length > 0)
    return [
      each(({ product, from, to }) => `${NAMES[product]} ${from} → ${to}`),
      each(({ from, to }) => `${from} → ${to}`),
      'upgrading',
    ];
  const texts = Object.values(NAMES).flatMap((name) => {
    const versions = rolesOf(status).flatMap((role) => (productName(role) === name && role.runtime?.version) || []);
    return versions.length === 0 ? [] : [`${name} ${[...new Set(versions)].sort().join('/')}`];
  });
  const all = texts.join(', ');
  return all === '' ? [] : [all, all.replace(NAMES.zookeeper, 'ZK'), ...texts.slice(0, 1)];
}
