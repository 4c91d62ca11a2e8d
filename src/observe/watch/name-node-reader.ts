/**
 * Reads a NameNode's web server. NameNodeInfo and FSNamesystemState are read by attribute, because the whole beans
 * list every DataNode and user. Each attribute exists in Hadoop 2.7 too: a NameNode logs an error for an unknown one.
 */
import type { Clock } from '../../host/host.js';
import { HA_STATES } from '../ask-role.js';
import type { RoleState } from '../cluster-state.js';
import { nameNodeFacts } from '../name-node-facts.js';
import { journalListOf, type SettingsView } from './failover-settings.js';
import { HealthChecks } from './health-checks.js';
import { JournalTraffic } from './journal-traffic.js';
import { LiveNodes } from './live-nodes.js';
import { UnavailableError } from './polled-endpoint.js';
import { propertiesIn, settingsOf, viewOf, type Settings } from './settings.js';
import { readHadoopSoftware, type Software } from './software.js';
import type { WatchTarget } from './target.js';
import type { Bean, WebClient } from './web-client.js';

const BEAN = 'Hadoop:service=NameNode,name=';
const QUERIES = [
  `qry=${BEAN}NameNodeStatus`,
  ...['Safemode', 'NameJournalStatus', 'JournalTransactionInfo', 'NameDirStatuses'].map(
    (attribute) => `get=${BEAN}NameNodeInfo::${attribute}`,
  ),
  `get=${BEAN}FSNamesystemState::NumLiveDataNodes`,
  `get=${BEAN}FSNamesystemState::NumDeadDataNodes`,
  'get=java.lang:type=Runtime::Uptime',
];
/** Their values are cached, so they must not overwrite those of QUERIES. */
const METRICS = [`qry=${BEAN}FSNamesystem`, `qry=${BEAN}NameNodeActivity`];
const COUNTERS = `qry=${BEAN}RpcDetailedActivityForPort*`;

export class NameNodeReader {
  readonly #web: WebClient;
  readonly #clock: Clock;
  readonly #files: WatchTarget['properties'];
  readonly #ids: Parameters<typeof viewOf>[1];
  readonly #checks = new HealthChecks();
  readonly #liveNodes = new LiveNodes();
  #traffic = new JournalTraffic();
  /** /conf is read once for each process. */
  #settings: Settings | undefined;
  #served: Bean | undefined;
  #view: SettingsView | undefined;
  #startedMs = 0;

  constructor(web: WebClient, clock: Clock, { map, properties }: WatchTarget, nameNodeId: string) {
    this.#web = web;
    this.#clock = clock;
    this.#files = properties;
    this.#ids = { nameserviceId: map.nameservice, nameNodeId };
  }

  /** The /conf that the last `read` saw. It is not among the facts, because it can contain secrets. */
  get view(): SettingsView | undefined {
    return this.#view;
  }

  /** `config` also has the settings of the NameNode's ZKFC. Rejects as WebClient does. */
  async read(): Promise<Partial<RoleState>> {
    try {
      return await this.#read();
    } catch (error) {
      this.#checks.reset();
      throw error;
    }
  }

  /** The settings are those that the last `read` saw. */
  async identify(): Promise<Software> {
    const properties = propertiesIn(this.#served);
    return { ...(await readHadoopSoftware(this.#web, 'namenode')), properties: properties && new Map(properties) };
  }

  async #read(): Promise<Partial<RoleState>> {
    const beforeMs = this.#clock.nowMs();
    const fresh = await this.#web.attributes(QUERIES);
    const { State, Safemode, NumLiveDataNodes: live, NumDeadDataNodes: dead, Uptime: uptimeMs } = fresh;
    if (typeof uptimeMs === 'number') {
      // The process started between these two times, and a later one starts after both.
      if (beforeMs - uptimeMs > this.#startedMs + 1000) this.#forget();
      this.#startedMs = this.#clock.nowMs() - uptimeMs;
    }
    if (this.#settings === undefined) {
      this.#served = await this.#readConf();
      this.#settings = settingsOf(this.#files, this.#ids, this.#served);
      this.#view = viewOf(this.#served, this.#ids);
    }
    const { limits, ...settings } = this.#settings;
    const bean = { ...(await this.#web.attributes(METRICS)), ...fresh };
    const facts = nameNodeFacts(bean);
    const liveNodes = typeof live === 'number' ? await this.#liveNodes.read(this.#web, live, limits, beforeMs) : {};
    const counters = await this.#web.beans(COUNTERS);
    return {
      haState: Object.values(HA_STATES).find((state) => state.toLowerCase() === State) ?? 'INITIALIZING',
      detail: Safemode ? 'safe mode' : '',
      ...facts,
      ...settings,
      ...this.#checks.add(counters, this.#clock.nowMs(), limits.checkIntervalMs),
      ...this.#traffic.add(bean, facts.txid, beforeMs),
      ...liveNodes,
      journal: this.#view && journalListOf(this.#view, fresh.NameJournalStatus),
      ...(typeof live === 'number' && typeof dead === 'number' && { dataNodeCounts: { live, dead } }),
      ...(typeof uptimeMs === 'number' && { uptimeMs }),
    };
  }

  #forget(): void {
    this.#settings = undefined;
    this.#traffic = new JournalTraffic();
    this.#checks.reset();
  }

  #readConf(): Promise<Bean | undefined> {
    return this.#web.conf().catch((error: unknown) => {
      if (error instanceof UnavailableError) return undefined;
      throw error;
    });
  }
}
