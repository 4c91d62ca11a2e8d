/**
 * Looks at a cluster from outside, ours, Apache's or a simulated one, over the Host at hand, and says what it sees
 * (cluster-state.ts). A role that does not answer in time is reported so; a look itself never fails. Connections are
 * kept between looks. What only the machine knows, processes and files, is others' affair.
 */
import { mappedRoles, type ClusterMap, type MappedRole } from '../base/cluster-map.js';
import { hasCode, LabError, messageOf } from '../base/errors.js';
import type { Host } from '../host/host.js';
import { createRpcClient } from '../wire/hadoop/rpc/client.js';
import { askRole, type Asker } from './ask-role.js';
import type { ClusterState, RoleState } from './cluster-state.js';
import { withDataNodes, type DataNodeWords } from './data-nodes.js';
import { ElectionReader, type Credentials, type HasParent } from './election-reader.js';
import { withJournalFacts } from './journal-facts.js';
import { summaryOf } from './summary.js';

export interface ObserverOptions {
  /** The user that servers see. */
  readonly user: string;
  /** What to say who one is (ha.zookeeper.auth), asked for once others may not read the election's nodes. */
  readonly credentials?: () => Promise<Credentials>;
  readonly hasParent?: HasParent;
  /** What is told of a role that does not answer; by default the error's message. */
  readonly explain?: (role: MappedRole, error: unknown) => string;
}

export interface LookOptions {
  /** How long one role may take to answer; default 1000. */
  readonly timeoutMs?: number;
  /** Ids of roles that are known not to answer: they are not asked. */
  readonly silent?: ReadonlySet<string>;
}

export interface Observer {
  observe(options?: LookOptions): Promise<ClusterState>;
  /** One role only. Rejects LabError `UNKNOWN_TARGET`. */
  look(roleId: string, timeoutMs?: number): Promise<RoleState>;
  close(): Promise<void>;
}

const TIMEOUT_MS = 1000;
const NOBODY: ReadonlySet<string> = new Set();

export function createObserver(host: Host, map: ClusterMap, options: ObserverOptions): Observer {
  const { user, credentials = async () => ({}), explain = (_role, error) => messageOf(error) } = options;
  const rpc = createRpcClient(host, { user, connectRetries: 0, connectRetriesOnTimeouts: 0 });
  const asker: Asker = { map, host, rpc };
  const election = new ElectionReader(host, map, credentials, options.hasParent);
  const see = async (role: MappedRole, timeoutMs: number, words?: Map<string, DataNodeWords>): Promise<RoleState> => {
    try {
      const { dataNodes, ...facts } = await askRole(asker, role, timeoutMs).catch((error: unknown) =>
        // A kept connection may lead to an earlier process, whose end was hidden by a cut or a power loss.
        hasCode(error, 'CONNECTION_RESET') ? askRole(asker, role, timeoutMs) : Promise.reject(error),
      );
      if (dataNodes !== undefined) words?.set(role.id, dataNodes);
      return { ...unseen(role), answers: true, ...facts };
    } catch (error) {
      return { ...unseen(role), detail: explain(role, error) };
    }
  };
  return {
    async observe({ timeoutMs = TIMEOUT_MS, silent = NOBODY } = {}) {
      const words = new Map<string, DataNodeWords>();
      const seen = new Map(
        mappedRoles(map).map((role) => [
          role.id,
          silent.has(role.id) ? Promise.resolve(unseen(role)) : see(role, timeoutMs, words),
        ]),
      );
      const elected = election.read(timeoutMs, servingOf(map, seen), silent);
      const hosts = await Promise.all(
        map.hosts.map(async ({ name, address, roles }) => ({
          name,
          address,
          roles: await Promise.all(roles.map(({ id }) => seen.get(id)!)),
        })),
      );
      const summary = summaryOf(await withJournalFacts(asker, hosts, timeoutMs));
      const states = { ...summary, hosts: withDataNodes(summary.hosts, summary.active, words), ...(await elected) };
      return { observedAtMs: host.clock.wallMs(), nameservice: map.nameservice, ...states };
    },
    async look(roleId, timeoutMs = TIMEOUT_MS) {
      const role = mappedRoles(map).find(({ id }) => id === roleId);
      if (role === undefined) throw new LabError('UNKNOWN_TARGET', `no role ${roleId} in ${map.name}`);
      return see(role, timeoutMs);
    },
    async close() {
      rpc.close();
      await election.close();
    },
  };
}

/** The first ZooKeeper server that is seen to serve; undefined once none is. */
function servingOf(map: ClusterMap, seen: ReadonlyMap<string, Promise<RoleState>>): Promise<MappedRole | undefined> {
  const servers = mappedRoles(map).filter((role) => role.kind === 'zookeeper');
  return new Promise((resolve) => {
    const asked = servers.map(async (role) => {
      const { mode } = await seen.get(role.id)!;
      if (mode !== undefined && mode !== 'looking') resolve(role);
    });
    void Promise.all(asked).then(() => resolve(undefined));
  });
}

/** Of a role that was not asked, or does not answer. */
export function unseen(role: MappedRole): RoleState {
  const { id, kind, host, address, ports, httpPort, sid, nameservices, count } = role;
  return {
    id,
    kind,
    host,
    address,
    port: ports[0]!,
    ...(httpPort === undefined ? {} : { httpPort }),
    ...(sid === undefined ? {} : { sid }),
    ...(nameservices === undefined ? {} : { nameservices }),
    ...(count === undefined ? {} : { count }),
    answers: false,
    detail: '',
  };
}
