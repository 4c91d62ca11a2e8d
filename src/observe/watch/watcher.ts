/** Polls a real cluster, read-only, and combines the readings into the same status that a lab has. */
import { mappedRoles, type MappedRole } from '../../base/cluster-map.js';
import { LabError, hasCode } from '../../base/errors.js';
import { endpointText } from '../../base/host-port.js';
import type { Clock, Host } from '../../host/host.js';
import { rolesOf, type ClusterState, type ProcessState, type RoleState, type Unavailable } from '../cluster-state.js';
import { ElectionReader, electionPaths, withLimit, type Elected } from '../election-reader.js';
import { unseen } from '../observer.js';
import { summaryOf } from '../summary.js';
import { createRpcClient, type RpcClient } from '../../wire/hadoop/rpc/client.js';
import type { ZooKeeperClient } from '../../zookeeper/client/client.js';
import { closableHost } from './closable-host.js';
import { crossCheck, namesToResolve } from './cross-checks.js';
import { differencesOf, type RunningSettings } from './differing-settings.js';
import { PolledEndpoint, type Reading } from './polled-endpoint.js';
import { requestsOf, type Facts, type Request } from './requests.js';
import type { Software } from './software.js';
import type { WatchTarget } from './target.js';

export interface EndpointStatus {
  readonly role: string;
  readonly address: string;
  readonly protocol: string;
  /** The /conf page that supplied an address of this role. */
  readonly discoveredFrom?: string;
  readonly unavailable?: Unavailable;
  readonly detail?: string;
}

interface RoleStatus extends RoleState {
  readonly state: ProcessState;
  readonly pid: undefined;
  readonly uptimeMs: number | undefined;
  readonly pssKb: undefined;
}

/** WatchedStatus has the fields of a lab's status, so that the same views show both. */
export interface WatchedStatus extends ClusterState {
  readonly name: string;
  /** The configuration directory. */
  readonly dir: string;
  readonly profile: 'production';
  readonly startedAt: undefined;
  readonly probedAt: number;
  readonly pssKb: undefined;
  readonly faults: readonly never[];
  readonly hosts: readonly { readonly name: string; readonly address: string; readonly roles: readonly RoleStatus[] }[];
  readonly endpoints: readonly EndpointStatus[];
}

type Polled = EndpointStatus & Reading<Facts>;

export class ClusterWatcher {
  readonly target: WatchTarget;
  /** Every address that `poll` contacts. */
  readonly endpoints: readonly EndpointStatus[];
  readonly clock: Clock;
  readonly #host: ReturnType<typeof closableHost>;
  readonly #rpc: RpcClient;
  readonly #election: ElectionReader;
  readonly #polls: readonly {
    readonly listed: EndpointStatus;
    readonly polled: PolledEndpoint<Facts>;
    readonly watchers: PolledEndpoint<Facts> | undefined;
    readonly identify: Request['identify'];
    readonly view: Request['view'];
  }[];
  /** The results of the last poll, in the order of `#polls`. */
  #readings: readonly Polled[] = [];
  /** Once ZooKeeper has refused a session, it is not asked again. */
  #refusedElection: Elected | undefined;

  /** Connects to nothing until the first poll. */
  constructor(target: WatchTarget, liveHost: Host, user: string) {
    const host = closableHost(liveHost);
    const rpc = createRpcClient(host, { user, connectRetries: 0, connectRetriesOnTimeouts: 0 });
    const clients = { host, rpc, user };
    this.target = target;
    this.clock = host.clock;
    this.#host = host;
    this.#rpc = rpc;
    // The ZKFCs' credentials allow writes, so they are never sent.
    this.#election = new ElectionReader(host, target.map, async () => ({}));
    this.#polls = target.daemons.flatMap((daemon) =>
      requestsOf(daemon, target, clients).map(({ endpoint, protocol, read, readWatchers, identify, view }) => ({
        listed: {
          role: daemon.id,
          address: endpointText(endpoint),
          protocol,
          ...(daemon.discoveredFrom && { discoveredFrom: daemon.discoveredFrom }),
        },
        polled: new PolledEndpoint(host, endpoint, read),
        watchers: readWatchers && new PolledEndpoint(host, endpoint, readWatchers),
        identify,
        view,
      })),
    );
    this.endpoints = this.#polls.map(({ listed }) => listed);
  }

  /** Never rejects: an endpoint that cannot be read says why. Call it again only after it has resolved. */
  async poll(timeoutMs: number): Promise<WatchedStatus> {
    const { map, dir, given } = this.target;
    const readings = await Promise.all(
      this.#polls.map(async ({ listed, polled, watchers }): Promise<Polled> => {
        const reading = { ...listed, ...(await polled.poll(timeoutMs)) };
        if (watchers === undefined || (reading.facts?.mode ?? 'looking') === 'looking') return reading;
        return { ...reading, facts: { ...reading.facts, ...(await watchers.poll(timeoutMs)).facts } };
      }),
    );
    this.#readings = readings;
    const seen = map.hosts.map((host) => ({ ...host, roles: host.roles.map((role) => statusOf(role, readings)) }));
    const atMs = this.#host.clock.wallMs();
    const roles = rolesOf({ hosts: seen });
    const elected = await this.#readElection(readings, timeoutMs);
    const running = this.#runningSettings(roles);
    const names = [...namesToResolve(map, roles, elected), ...differencesOf(running, given).flatMap((it) => it.hosts)];
    const election = { ...elected, ...(await this.#resolve([...new Set(names)], timeoutMs)) };
    const differingSettings = differencesOf(running, given, election.resolvedHosts).map(({ setting }) => setting);
    const hosts = seen.map((host) => ({
      ...host,
      roles: host.roles.map((role) => ({ ...role, ...crossCheck(map, roles, election, role) })),
    }));
    return {
      name: map.name,
      dir,
      nameservice: map.nameservice,
      profile: 'production',
      startedAt: undefined,
      observedAtMs: atMs,
      probedAt: atMs,
      pssKb: undefined,
      faults: [],
      isWatched: true,
      ...election,
      ...(differingSettings.length > 0 && { differingSettings }),
      ...(summaryOf(hosts) as Pick<WatchedStatus, 'active' | 'hosts'>),
      endpoints: readings.map(({ facts: _facts, ...endpoint }) => endpoint),
    };
  }

  /** The software of the daemons that answered the last poll, by id. One that does not answer again is left out. */
  async identify(timeoutMs: number): Promise<ReadonlyMap<string, Software>> {
    const entries = await Promise.all(
      this.#polls.map(async ({ listed, identify }, index) => {
        if (identify === undefined || this.#readings[index]?.facts === undefined) return [];
        const software = await withLimit(this.#host, identify(), timeoutMs).catch(() => undefined);
        return software === undefined ? [] : [[listed.role, software] as const];
      }),
    );
    return new Map(entries.flat());
  }

  /** Applies `read` to the ZooKeeper session of the polls. Rejects if there is none, or after `timeoutMs`. */
  async withSession<T>(timeoutMs: number, read: (server: string, client: ZooKeeperClient) => Promise<T>): Promise<T> {
    const session = this.#election.session();
    if (session === undefined)
      throw new LabError('NO_ANSWER', this.#refusedElection?.electionUnreadable?.why ?? 'no ZooKeeper session');
    return withLimit(this.#host, read(session.server, session.client), timeoutMs);
  }

  async close(): Promise<void> {
    this.#rpc.close();
    await this.#election.close();
    this.#host.close();
  }

  #runningSettings(roles: readonly RoleState[]): readonly RunningSettings[] {
    return this.#polls.flatMap((poll, index) => {
      const nameNode = roles.find(({ id }) => id === poll.listed.role);
      const view = this.#readings[index]?.facts && poll.view?.();
      return nameNode && view ? [{ nameNode, view }] : [];
    });
  }

  async #resolve(names: readonly string[], timeoutMs: number): Promise<Pick<ClusterState, 'resolvedHosts'>> {
    const host = this.#host;
    const entries = await Promise.all(
      names.map(async (name) => [name, await withLimit(host, host.net.resolve(name), timeoutMs).catch(() => [])]),
    );
    return entries.length === 0 ? {} : { resolvedHosts: Object.fromEntries(entries) };
  }

  async #readElection(
    readings: readonly Polled[],
    timeoutMs: number,
  ): Promise<Elected & Pick<ClusterState, 'isLockHeld'>> {
    if (this.#refusedElection !== undefined) return this.#refusedElection;
    const mayServe = ({ facts, unavailable }: Polled): boolean =>
      unavailable === 'whitelist' || (facts?.mode ?? 'looking') !== 'looking';
    const silent = new Set(readings.filter((reading) => !mayServe(reading)).map(({ role }) => role));
    const server = mappedRoles(this.target.map).find(({ id }) => !silent.has(id));
    const elected = await this.#election.read(timeoutMs, Promise.resolve(server), silent);
    if (elected.electionUnreadable?.closed !== true) return elected;
    const why = `ZooKeeper requires ${this.target.usesKerberos ? 'Kerberos or digest ' : ''}authentication`;
    const hidden = { ...elected, electionUnreadable: { why, closed: true } };
    if (this.#election.session() !== undefined) return { ...hidden, ...(await this.#probeLock(timeoutMs)) };
    this.#refusedElection = hidden;
    await this.#election.close();
    return hidden;
  }

  /** ZooKeeper 3.8.4 applies the ACL to `exists` too, but only a znode that exists has one. */
  #probeLock(timeoutMs: number): Promise<Pick<ClusterState, 'isLockHeld'>> {
    const [lock = ''] = electionPaths(this.target.map.electionZnode);
    return this.withSession(timeoutMs, (_, client) => client.exists(lock)).then(
      (stat) => ({ isLockHeld: Boolean(stat) }),
      (error: unknown) => (hasCode(error, 'NoAuth') ? { isLockHeld: true } : {}),
    );
  }
}

/** /jmx substitutes for a main port that cannot be read. A slow one stays marked, because clients wait there too. */
function statusOf(role: MappedRole, readings: readonly Polled[]): RoleStatus {
  const [main, web] = readings.filter((reading) => reading.role === role.id);
  const base = { ...unseen(role), pid: undefined, uptimeMs: undefined, pssKb: undefined };
  const isRefused = main?.unavailable === 'kerberos' || main?.unavailable === 'denied';
  // After a refusal the main port is only checked for being open, which that of a frozen process is too.
  const { unavailable, detail = '' } = (isRefused && web?.unavailable === 'slow' ? web : main) ?? {};
  const webDetail = web?.detail && `/jmx: ${web.detail}`;
  if (unavailable !== undefined && web?.facts === undefined) {
    const details = [detail, isRefused && unavailable !== 'slow' && webDetail].filter(Boolean).join('; ');
    return { ...base, state: unavailable === 'down' ? 'dead' : 'running', unavailable, detail: details };
  }
  const isFailing = unavailable !== undefined && !isRefused;
  const state = isFailing && web?.facts?.haState && `${web.facts.haState.toLowerCase()} according to /jmx`;
  const details = [state, main?.facts?.detail, web?.facts?.detail, detail && `RPC: ${detail}`, webDetail];
  return {
    ...base,
    ...web?.facts,
    ...main?.facts,
    ...(isFailing && { rpcUnavailable: unavailable }),
    ...(unavailable === 'slow' && { unavailable }),
    ...(web?.detail !== undefined && { jmxProblem: web.detail }),
    state: 'running',
    answers: true,
    detail: details.filter(Boolean).join('; '),
  };
}
