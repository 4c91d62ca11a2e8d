/** Finds the roles that the protocol views show, and the roles behind ids and addresses. */
import { serves } from '../../base/cluster-map.js';
import { assert } from '../../base/errors.js';
import type { LabStatus, RoleStatus } from '../../cluster/status.js';
import { rolesOf, type RoleState } from '../../observe/cluster-state.js';
import { roleState } from '../rows.js';
import { span, type Span } from '../text.js';

/** With `nameservice`, only the roles that serve it. */
export function rolesOfKind(
  { hosts }: Pick<LabStatus, 'hosts'>,
  kind: RoleStatus['kind'],
  nameservice?: string,
): readonly RoleStatus[] {
  const found: RoleStatus[] = [];
  for (const { roles } of hosts)
    for (const role of roles)
      if (role.kind === kind && (nameservice === undefined || serves(role, nameservice))) found.push(role);
  return found;
}

/** The role's state in the words of every other screen. */
export function stateOf(status: LabStatus, role: RoleStatus): Span {
  const host = status.hosts.find(({ roles }) => roles.includes(role));
  assert(host !== undefined, `${role.id} is a role of this status`);
  const { text, style } = roleState(role, host, status);
  const defect = style === 'plain' ? [role, ...(role.forOthers ?? [])].map(journalDefect).find(Boolean) : undefined;
  return defect ?? span(text, style);
}

export function journalDefect({ formatted, inSync }: RoleState): Span | undefined {
  if (formatted === false) return span('not formatted', 'bad');
  return inSync === false ? span('out of sync', 'wait') : undefined;
}

/** A role's id without the nameservice that prefixes it in a federated lab, for that nameservice's section. */
export const localId = (id: string): string => id.slice(id.lastIndexOf('.') + 1);

/** A ZKFC and its NameNode share a host and a nameservice. Several such pairs are matched by their order. */
export function partnerOf(status: LabStatus, role: RoleStatus): RoleStatus | undefined {
  const beside = (kind: RoleStatus['kind']): readonly RoleStatus[] =>
    rolesOfKind(status, kind, role.nameservices?.[0]).filter(({ host }) => host === role.host);
  return beside(role.kind === 'zkfc' ? 'namenode' : 'zkfc')[beside(role.kind).indexOf(role)];
}

/** The role that listens at `host:port`, where the host is a name or an address. Otherwise the text itself. */
export function roleAt(status: LabStatus, hostAndPort: string): string {
  const colon = hostAndPort.lastIndexOf(':');
  const [name, port] = [hostAndPort.slice(0, colon).toLowerCase(), Number(hostAndPort.slice(colon + 1))];
  const found = rolesOf(status).find(
    (role) => role.port === port && (role.address === name || role.host.toLowerCase() === name),
  );
  return found?.id ?? hostAndPort;
}
