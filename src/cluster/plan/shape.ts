/** The options that change a lab without editing its files. `startLab` takes them under these names. */
import type { Profile } from '../../config/profile.js';

export type Settings = Readonly<Record<string, string | number | boolean>>;

/** What the lab writes into its own copy of the configuration. Only the default cluster can get more roles. */
export interface Shape {
  /** NameNodes that can become active, from 2 to 9. Default: 2. */
  readonly nameNodes?: number | undefined;
  /** DataNodes, from 0 to 32. Fewer than 3 also lower `dfs.replication`. Default: 3. */
  readonly dataNodes?: number | undefined;
  /**
   * NameNodes that start as observers, from 0 to 9. The default cluster gets further ones, and clients of `confDir`
   * read from them. In your own files, they are the last of each nameservice. Default: 0, or as the topology says.
   */
  readonly observers?: number | undefined;
  /** Run without automatic failover. The start makes the first NameNode active. */
  readonly manualFailover?: boolean | undefined;
  /** Hadoop properties that override the topology's files and the profile. */
  readonly config?: Settings | undefined;
  /** Lines of zoo.cfg that override the topology's files and the profile. */
  readonly zoo?: Settings | undefined;
}

/** Endpoints that are known before the lab starts. By default every lab gets a free range of loopback addresses. */
export interface FixedEndpoints {
  /** The loopback address of the first host. The others follow it, and all keep the ports of the configuration. */
  readonly address?: string | undefined;
  /** The RPC ports of the NameNodes, in order. All hosts then share 127.0.0.1. */
  readonly rpcPorts?: readonly number[] | undefined;
  /** The HTTP and WebHDFS ports of the NameNodes, in order. All hosts then share 127.0.0.1. */
  readonly httpPorts?: readonly number[] | undefined;
}

/** Which programs run the roles. A value is a version, a directory, or `halab` for halab's own implementation. */
export interface RuntimeOptions {
  /** Run Apache Hadoop's daemons: a version, which Maven fetches once, an installation or a directory of jars. */
  readonly hadoop?: string | undefined;
  /** The same for Apache ZooKeeper. */
  readonly zookeeper?: string | undefined;
  /** Secure the cluster with Kerberos, in a realm of its own. It runs Apache Hadoop's daemons, by default 3.3.6. */
  readonly kerberos?: boolean | undefined;
}

/** What the files of a lab with a shape were written from. */
export interface StoredShape extends Shape {
  /** Absolute. Absent for the default cluster. */
  readonly topology?: string | undefined;
  /** It is written into the files, so that the settings can override it. The plan's own profile is `production`. */
  readonly profile: Profile;
  /** The topology's profile when the lab was made. */
  readonly declaredProfile?: Profile | undefined;
}

export const changesCounts = ({ nameNodes, dataNodes, observers = 0 }: Shape): boolean =>
  nameNodes !== undefined || dataNodes !== undefined || observers !== 0;

export const hasSettings = ({ config, zoo }: Shape): boolean => Object.keys({ ...config, ...zoo }).length > 0;

export const changesFiles = (shape: Shape): boolean =>
  changesCounts(shape) || shape.observers !== undefined || shape.manualFailover === true || hasSettings(shape);

export const asText = (settings: Settings = {}): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(settings).map(([key, value]) => [key, String(value)]));
