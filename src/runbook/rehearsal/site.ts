/** The user's cluster as a rehearsal sees it, and whether a runbook fits it. */
import { serves } from '../../base/cluster-map.js';
import { LabError } from '../../base/errors.js';
import { dispensable, type Voting } from '../../base/quorum.js';
import type { Drafted } from '../../cluster/plan/draft.js';
import type { PlannedRole } from '../../cluster/plan/plan.js';
import { zooFileFor } from '../../config/ensemble.js';
import { clusterServices, type Nameservice } from '../../config/hadoop/cluster.js';
import { configuredVoting } from '../../config/quorum-peer-config.js';
import type { RunbookFile } from '../file.js';
import type { Releases } from './upgrade/releases.js';

export const AUTOMATIC_FAILOVER = 'dfs.ha.automatic-failover.enabled';

export interface SiteUpgrade extends Releases {
  /** The lab starts from a copy of the user's name directory. */
  readonly hasMetadata: boolean;
}

/** One nameservice of the user's configuration, before the rehearsal changes anything. */
export class Site {
  readonly drafted: Drafted;
  readonly service: Nameservice;
  /** How many of its NameNodes are observers. */
  readonly observers: number;
  readonly upgrade: SiteUpgrade | undefined;

  constructor(drafted: Drafted, nameservice: string | undefined, observers = 0, upgrade?: SiteUpgrade) {
    const services = clusterServices(drafted.cluster);
    this.drafted = drafted;
    this.service = services.find(({ id }) => id === nameservice) ?? services[0];
    this.observers = observers;
    this.upgrade = upgrade;
  }

  get isFederated(): boolean {
    return this.drafted.cluster.nameservices.length > 1;
  }

  /** Those that serve the nameservice. */
  roles(kind?: PlannedRole['kind']): readonly PlannedRole[] {
    const all = this.drafted.draft.hosts.flatMap(({ roles }) => roles);
    return all.filter((role) => serves(role, this.service.id) && (kind === undefined || role.kind === kind));
  }

  /** The JournalNodes or the ZooKeeper servers that vote. */
  voting(kind: 'journalnode' | 'zookeeper'): Voting<PlannedRole> {
    const roles = this.roles(kind);
    const zoo = kind === 'zookeeper' && roles[0] && zooFileFor(this.drafted.ensemble, roles[0].host, roles[0].sid);
    if (!zoo || zoo.servers.length === 0) return { voters: roles };
    const { voters, groups } = configuredVoting(zoo);
    return { voters: roles.filter((role) => voters.some(({ sid }) => sid === role.sid)), groups };
  }

  /** The ZooKeeper server that is damaged: the first voter that the quorum can lose. */
  get affectedZooKeeper(): PlannedRole | undefined {
    return dispensable(this.voting('zookeeper'))[0];
  }

  /** A daemon whose host has another one of its kind. The commands could not tell them apart. */
  get sharingRole(): PlannedRole | undefined {
    const all = this.drafted.draft.hosts.flatMap(({ roles }) => roles);
    return this.roles().find(
      (role) =>
        role.kind !== 'datanode' && all.some((it) => it !== role && it.kind === role.kind && it.host === role.host),
    );
  }

  /** A name for the host that a runbook adds. */
  get newHost(): string {
    const taken = this.drafted.draft.hosts.map(({ name }) => name.toLowerCase());
    return firstFree(1, (number) => `new-host${number}`, taken);
  }

  /** The JournalNode that is damaged or moved. */
  get affectedJournalNode(): number {
    return this.service.journal.nodes.length - 1;
  }
}

/** The first value from `start` on that is not taken. */
export function firstFree<T>(start: number, make: (number: number) => T, taken: readonly T[]): T {
  return taken.includes(make(start)) ? firstFree(start + 1, make, taken) : make(start);
}

/** Throws LabError `UNSUPPORTED` with the reason. `source` names the configuration. */
export function checkFit({ runbook, scenario }: RunbookFile, site: Site, source: string, selected?: string): void {
  const refuse = (reason: string, remedy: string): never => {
    throw new LabError('UNSUPPORTED', `runbook ${runbook.id} does not fit ${source}: ${reason}`, { remedy });
  };
  const { service, drafted } = site;
  const ids = drafted.cluster.nameservices.map(({ id }) => id);
  if (ids.length > 1 && selected === undefined)
    refuse(`it has several nameservices (${ids.join(', ')})`, `Select one, as in --ns ${ids[0]}.`);
  if (service.nameNodes.length < 2)
    refuse('it has one NameNode', 'The runbooks are for a nameservice with a standby NameNode and JournalNodes.');
  if (!service.automaticFailover && scenario.plan[AUTOMATIC_FAILOVER] === undefined && !scenario.upgrade)
    refuse(
      `${AUTOMATIC_FAILOVER} is not true, and the rehearsal needs ZKFCs`,
      'Rehearse enable-automatic-failover first, or rehearse with a copy of the files in which the key is true.',
    );
  const shared = site.sharingRole;
  if (shared !== undefined)
    refuse(
      `${shared.host} has more than one ${shared.kind}`,
      'The commands address a daemon by its host. Give each its own.',
    );
  if (site.observers > service.nameNodes.length - 2)
    refuse('all NameNodes but one are observers', 'The runbooks are for a nameservice with a standby NameNode.');
  const { repairs } = scenario;
  const count = repairs === undefined ? Infinity : site.voting(repairs).voters.length;
  if (count < 3) {
    const name = repairs === 'zookeeper' ? 'ZooKeeper server' : 'JournalNode';
    refuse(
      `it has ${count} ${name}${count === 1 ? '' : 's'}, so there is no majority while one is stopped`,
      `The runbook needs at least three ${name}s.`,
    );
  }
  if (repairs === 'zookeeper' && site.affectedZooKeeper === undefined)
    refuse(
      'its groups and weights leave no quorum while any one ZooKeeper server is stopped',
      'The runbook needs a server that the quorum can lose.',
    );
}
