/** The products that a lab's roles belong to, and their releases as a plan records them. This is plain data. */
import { nameNodesOfPlan, rolesOfPlan, type ApacheRuntime, type Plan, type PlannedRole } from './plan.js';

export type Product = 'hadoop' | 'zookeeper' | 'kerby';

export interface Release extends ApacheRuntime {
  readonly product: Product;
}

interface ProductFacts {
  readonly name: string;
  /** A full version. halab's own roles store their data as its minor release does. */
  readonly example: string;
}

export const PRODUCTS: Readonly<Record<Product, ProductFacts>> = {
  hadoop: { name: 'Hadoop', example: '3.3.6' },
  zookeeper: { name: 'ZooKeeper', example: '3.8.4' },
  kerby: { name: 'Kerby', example: '2.1.2' },
};

/** What a lab runs if the user names no release: the newest supported one. It runs on every Java that a lab accepts. */
export const DEFAULT_HADOOP = '3.5.0';

export const productOf = ({ kind }: Pick<PlannedRole, 'kind'>): Product =>
  kind === 'zookeeper' ? 'zookeeper' : kind === 'kdc' ? 'kerby' : 'hadoop';

export const releaseText = ({ product, version }: Release): string => `${PRODUCTS[product].name} ${version}`;

/** The releases that the roles run, each once. */
export function releaseTextsOf(plan: Plan): readonly string[] {
  const textOf = (role: PlannedRole): string | [] =>
    role.runtime === undefined ? [] : releaseText({ ...role.runtime, product: productOf(role) });
  return [...new Set(rolesOfPlan(plan).flatMap(textOf))].sort();
}

/** `3.4` for `3.4.3`. */
export const lineOf = (version: string): string => version.split('.', 2).join('.');

/** The version of the first NameNode, unless it is halab's own. */
export const hadoopVersionOf = (plan: Plan): string | undefined => nameNodesOfPlan(plan)[0]?.runtime?.version;

/** The role on this release, or unchanged if there is none. */
export const withRelease = (role: PlannedRole, runtime: ApacheRuntime | undefined): PlannedRole =>
  runtime === undefined ? role : { ...role, runtime };

/** Brings the releases in one copy of a lab's plan into another. */
export function withReleasesOf(source: Plan, plan: Plan): Plan {
  const { version, moves, runtimeOptions } = source;
  const releases = new Map(rolesOfPlan(source).map(({ id, runtime }) => [id, runtime]));
  const updated = (role: PlannedRole): PlannedRole => withRelease(role, releases.get(role.id));
  const hosts = plan.hosts.map((host) => ({ ...host, roles: host.roles.map(updated) }));
  return { ...plan, version, hosts, ...(moves && { moves }), ...(runtimeOptions && { runtimeOptions }) };
}
