/**
 * The configuration of each role, as the role's own code resolves it. Rules take their values from here, so suffixes,
 * deprecated names, units, variables and defaults are read once, in the way that the simulation reads them.
 */
import { LabError } from '../base/errors.js';
import { forLab } from '../config/hadoop/for-lab.js';
import { keysTried } from '../config/hadoop/key-scopes.js';
import type { LoadedConfiguration } from '../config/hadoop/load.js';
import { clientOptionsFrom } from '../hdfs-client/config.js';
import type { ClientOptions } from '../hdfs-client/failover-proxy-shell.js';
import { journalNodeConfigFrom, type JournalNodeConfig } from '../journal/config.js';
import { nameNodeConfigFrom, type NameNodeConfig } from '../namenode/config.js';
import { zkfcConfigFrom, type ZkfcConfig } from '../zkfc/config.js';
import type { Service } from './subject.js';

/** The configuration of one NameNode, or of its ZKFC. */
export interface Resolved<Config> {
  readonly nameserviceId: string;
  readonly nameNodeId: string;
  readonly config: Config;
  /** The key from which this role takes the value of `key`: the key itself, or one with a suffix. */
  keyOf(key: string): string;
}

/** A role that refuses its configuration is missing here. */
export interface Roles {
  readonly nameNodes: readonly Resolved<NameNodeConfig>[];
  /** Also with manual failover, where haadmin reads the same keys. */
  readonly zkfcs: readonly Resolved<ZkfcConfig>[];
  readonly journalNode: JournalNodeConfig | undefined;
  readonly client: ClientOptions | undefined;
  /** Every key that one of them looked up. */
  readonly keysRead: ReadonlySet<string>;
}

export const USER = 'hdfs';

/** Runs `read`. If it throws LabError, records the error and returns undefined. */
export function attempt<T>(refused: LabError[], read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    refused.push(error);
    return undefined;
  }
}

export function resolveRoles(conf: LoadedConfiguration, services: readonly Service[], refused: LabError[]): Roles {
  const keysRead = new Set<string>();
  const resolve = <Config>(
    read: (conf: LoadedConfiguration) => Config,
    errors = refused,
  ): { config: Config | undefined; keys: ReadonlySet<string> } => {
    const keys = new Set<string>();
    // halab's roles refuse some values that Hadoop's accept, such as a relative directory. A lab replaces those.
    const config = attempt([], () => read(recording(conf, keys))) ?? attempt(errors, () => read(forLab(conf)));
    for (const key of keys) keysRead.add(key);
    return { config, keys };
  };
  const ofEachNameNode = <Config>(
    read: (conf: LoadedConfiguration, who: { nameserviceId: string; nameNodeId: string; user: string }) => Config,
    runs: (service: Service) => boolean,
  ): Resolved<Config>[] =>
    services.flatMap((service) =>
      service.nameNodes.flatMap(({ nameNodeId }) => {
        const who = { nameserviceId: service.id, nameNodeId };
        const { config, keys } = resolve((it) => read(it, { ...who, user: USER }), runs(service) ? refused : []);
        const keyOf = (key: string): string =>
          keysTried(key, service.id, nameNodeId).find((each) => keys.has(each) && conf.untrimmed(each) !== undefined) ??
          key;
        return config === undefined ? [] : [{ ...who, config, keyOf }];
      }),
    );
  const hasHa = services.length > 0;
  return {
    nameNodes: ofEachNameNode(nameNodeConfigFrom, () => true),
    zkfcs: ofEachNameNode(zkfcConfigFrom, (it) => it.automaticFailover && it.nameNodeIds.length > 1),
    journalNode: hasHa ? resolve(journalNodeConfigFrom).config : undefined,
    client: hasHa ? resolve((it) => clientOptionsFrom(it, { user: USER, ha: true })).config : undefined,
    keysRead,
  };
}

/** The keys from which the NameNodes and ZKFCs of a nameservice take the value of `key`. */
export function keysInEffect({ nameNodes, zkfcs }: Roles, key: string, nameservice: string | undefined): string[] {
  const kinds = [zkfcs, nameNodes].map((roles) =>
    roles.filter(({ nameserviceId }) => nameserviceId === nameservice).map(({ keyOf }) => keyOf(key)),
  );
  return [...new Set(kinds.find((keys) => keys.some((each) => each !== key)) ?? [key])];
}

/** The same configuration, which adds every key that it is asked for to `keys`. */
function recording(conf: LoadedConfiguration, keys: Set<string>): LoadedConfiguration {
  return new Proxy(conf, {
    get(_, name) {
      const member: unknown = Reflect.get(conf, name);
      if (typeof member !== 'function') return member;
      return (...args: unknown[]): unknown => {
        if (String(name).startsWith('get')) keys.add(String(args[0]));
        return member.apply(conf, args);
      };
    },
  });
}
