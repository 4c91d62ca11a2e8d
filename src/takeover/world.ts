/** What the requirements of a takeover ask about a cluster. Observed state and folded events each answer it. */
import { condition, type Obstacle, type Requirement } from './tree.js';

export interface Role {
  readonly id: string;
}

/** What a connection is used for. That decides its ports and its timeout. */
export type Link = 'quorum' | 'session' | 'health' | 'fence' | 'journal';

/** Each condition returns its obstacles. A world that has no evidence about one leaves it out. */
export interface Conditions<R extends Role, O extends Obstacle> {
  /** The process runs and responds. */
  running(role: R): readonly O[];
  /** Its disk takes writes. */
  writable(role: R): readonly O[];
  connected(from: R, to: R, link: Link): readonly O[];
  /** The ZooKeeper server serves under this leader, or could. */
  following(server: R, leader: R): readonly O[];
  /** The JournalNode has the nameservice's journal. */
  formatted(journalNode: R): readonly O[];
  inStandbyState(nameNode: R): readonly O[];
  healthy(nameNode: R): readonly O[];
  /** The NameNode has a ZKFC that takes part in the election. `mayJoin`: nothing else explains its absence. */
  joined(nameNode: R, mayJoin: boolean): readonly O[];
  /** Without ZKFCs: haadmin reaches the NameNode, and each other NameNode answers or has exited. */
  promotable(nameNode: R): readonly O[];
  /** If the NameNode's ZKFC has the lock and cannot use it, it gives it up. */
  yielding(nameNode: R): readonly O[];
  /** The ZKFC recognizes the address in the breadcrumb of `former`. */
  recognized(zkfc: R, former: R): readonly O[];
  /** `former` accepts the request to become standby. */
  demotable(zkfc: R, former: R): readonly O[];
  /** The fencing method at this index succeeds. */
  effective(zkfc: R, former: R, method: number): readonly O[];
  /** The NameNode resolves the name of every JournalNode. */
  resolving(nameNode: R): readonly O[];
  /** The JournalNodes that it can use, which `journal` shows, can agree on the open segment. */
  recovering(nameNode: R, journal: Requirement<O>): readonly O[];
  /** They have every edit that it has not read. */
  current(nameNode: R, journal: Requirement<O>): readonly O[];
  outOfSafeMode(nameNode: R): readonly O[];
  /** Clients reach the NameNode and get answers. */
  answering(nameNode: R): readonly O[];
  /** The NameNode would place a block on the DataNode, and clients can write it there. */
  storing(dataNode: R, nameNode: R): readonly O[];
  /** Where DataNodes are only counted: the NameNode has enough. */
  supplied(nameNode: R): readonly O[];
}

export interface World<R extends Role, O extends Obstacle> {
  readonly conditions: Partial<Conditions<R, O>>;
  readonly isAutomatic: boolean;
  /** The NameNodes that could take over, now or after a repair. */
  readonly successors: readonly R[];
  /** The NameNodes whose ZKFCs may take the lock next, and the one whose ZKFC has already taken it. */
  readonly contenders: readonly R[];
  readonly winner: R | undefined;
  /** The NameNode that was active last, which the breadcrumb names. */
  readonly former: R | undefined;
  /** `former` is assumed to have died, so it cannot step down. */
  readonly isFormerLost: boolean;
  zkfcOf(nameNode: R): R | undefined;
  /** How many fencing methods the ZKFC would try on `former`. */
  methodCount(zkfc: R, former: R): number;
  /** ZooKeeper's voters, those of them that may lead, and the one that does. */
  readonly voters: readonly R[];
  readonly electable: readonly R[];
  readonly leader: R | undefined;
  isQuorum(counts: (voter: R) => boolean): boolean;
  /** The ZooKeeper servers that the ZKFC is configured with. */
  serversOf(zkfc: R): readonly R[];
  /** The JournalNodes that the NameNode is configured with. By default, those of the active. */
  journalNodesOf(nameNode?: R): readonly R[];
  readonly dataNodes: readonly R[];
  /** Whether these DataNodes are enough for a block. */
  hasReplicas(nameNode: R, counts: (dataNode: R) => boolean): boolean;
}

export type ConditionName = keyof Conditions<Role, Obstacle>;

/** Asks the world about a condition, and returns the answer as a leaf of the tree. */
export type Ask<R extends Role, O extends Obstacle> = <Name extends ConditionName>(
  name: Name,
  ...values: Parameters<Conditions<R, O>[Name]>
) => Requirement<O>;

const isRole = (value: unknown): value is Role => typeof value === 'object' && value !== null && 'id' in value;

export const askerOf =
  <R extends Role, O extends Obstacle>({ conditions }: World<R, O>): Ask<R, O> =>
  (name, ...values: readonly unknown[]) => {
    const obstaclesOf = conditions[name] as ((...values: readonly unknown[]) => readonly O[]) | undefined;
    return condition(name, values.filter(isRole), obstaclesOf?.(...values) ?? []);
  };

/** Builds once for each list of roles, so that a part which several requirements share is one object. */
export function shared<Roles extends readonly Role[], T>(build: (...roles: Roles) => T): (...roles: Roles) => T {
  const built = new Map<string, T>();
  return (...roles) => {
    const key = roles.length === 1 ? (roles[0] as Role).id : roles.map(({ id }) => id).join(' ');
    if (!built.has(key)) built.set(key, build(...roles));
    return built.get(key) as T;
  };
}

type Step = 'release' | 'election' | 'fencing' | 'promotion' | 'service';

/** The whole tree, and its parts by role. requirements.ts describes them. */
export interface Requirements<R extends Role, O extends Obstacle>
  extends Readonly<
    Record<Step | 'standby' | 'running' | 'ledBy' | 'session' | 'journalOf' | 'blocks', (role: R) => Requirement<O>>
  > {
  takeover(goal: 'active' | 'serving'): Requirement<O>;
  ensemble(): Requirement<O>;
  journal(): Requirement<O>;
}
