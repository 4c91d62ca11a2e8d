/** Maps, observed states and plans of a healthy cluster in which nn1 is active, with the changes that a test names. */
import { rolesOf } from '../../../src/observe/cluster-state.js';

const KINDS = { nn: 'namenode', zkfc: 'zkfc', jn: 'journalnode', zk: 'zookeeper', dn: 'datanode' };
const HOSTS = ['nn1 zkfc1 jn1 zk1', 'nn2 zkfc2 jn2 zk2', 'jn3 zk3'];

export const THREE_NAME_NODES = { hosts: [...HOSTS, 'nn3 zkfc3'] };
export const MANUAL = { hosts: ['nn1 jn1', 'nn2 jn2', 'jn3'], automaticFailover: false };

/** `hosts` lists the roles of m1, m2 and so on. The configuration calls nn1 `id1`. */
export function mapOf({ hosts = HOSTS, nameservice = 'ns', automaticFailover = true } = {}) {
  const roleOf = (id, host, address) => {
    const [, prefix, number] = /(\D+)(\d)/.exec(id);
    const nameNodeId = prefix === 'nn' || prefix === 'zkfc' ? `id${number}` : undefined;
    return { id, kind: KINDS[prefix], host, address, ports: [9000 + Object.keys(KINDS).indexOf(prefix)], nameNodeId };
  };
  const hostOf = (ids, index) => {
    const [name, address] = [`m${index + 1}`, `127.67.0.${index + 1}`];
    return { name, address, roles: (ids.match(/\w+/g) ?? []).map((id) => roleOf(id, name, address)) };
  };
  return { name: 'scripted', nameservice, journal: nameservice, automaticFailover, hosts: hosts.map(hostOf) };
}

export const fencing = (succeeds) => ({
  config: { zkfc: { fencing: [{ type: 'constant', succeeds, takesMs: 0 }], nameNodes: {}, servers: [] } },
});

const HEALTHY = {
  namenode: { haState: 'STANDBY', health: 'healthy', safeMode: false },
  zkfc: { inElection: true, hasSession: true, ...fencing(true) },
  journalnode: { formatted: true, inSync: true, txid: '10' },
  zookeeper: { mode: 'follower' },
};

const NAMED = {
  up: {},
  down: { answers: false, state: 'dead' },
  paused: { answers: false, state: 'paused' },
  silent: { answers: false },
  standby: {},
  active: { haState: 'ACTIVE' },
  observer: { haState: 'OBSERVER' },
  initializing: { haState: 'INITIALIZING' },
  stopping: { haState: 'STOPPING' },
  'safe-mode': { haState: 'ACTIVE', safeMode: true, safeModeReason: 'manual' },
  leader: { mode: 'leader' },
  standalone: { mode: 'standalone' },
  looking: { mode: 'looking' },
};

/** `changes` has a name from NAMED, or fields, for each role. Its `service` replaces fields of the whole state. */
export function stateOf(map, { service, ...changes } = {}) {
  const roleOf = (role) => {
    const change = { nn1: 'active', zk2: 'leader', ...changes }[role.id] ?? {};
    const fields = typeof change === 'string' ? NAMED[change] : change;
    const reported = fields.answers === false ? {} : HEALTHY[role.kind];
    return { ...role, port: role.ports[0], detail: '', state: 'running', answers: true, ...reported, ...fields };
  };
  const hosts = map.hosts.map((host) => ({ ...host, roles: host.roles.map(roleOf) }));
  const actives = rolesOf({ hosts }).filter(({ haState }) => haState === 'ACTIVE');
  const active = actives.length === 1 ? actives[0].id : undefined;
  const lockHolder = active && map.automaticFailover ? { id: active, session: '0x1' } : undefined;
  return { observedAtMs: 0, nameservice: map.nameservice, active, lockHolder, hosts, ...service };
}

export const planOf = (map, fields = {}) => ({
  ...{ target: 'active', before: stateOf(map), active: 'nn1', victims: ['nn1'], standby: 'nn2' },
  promote: map.automaticFailover ? undefined : 'nn2',
  ...fields,
});
