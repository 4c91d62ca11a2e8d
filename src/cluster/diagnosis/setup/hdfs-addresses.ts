/** Whether the addresses in a host's site files lead to the daemons that they are meant for. */
import { isWildcard } from '../../../base/host-port.js';
import { exampleJournal } from '../../../config/hadoop/examples.js';
import { SHARED_DIRECTORY } from '../../../config/hadoop/for-lab.js';
import type { LoadedConfiguration } from '../../../config/hadoop/load.js';
import {
  type HostPort,
  keySet,
  nameNodeIds,
  parseHostPort,
  parseQuorumJournal,
  SHARED_EDITS,
  zooKeeperQuorum,
} from '../../../config/hadoop/nameservice.js';
import { clientOf } from '../../../config/zoo.js';
import { ruleOf } from '../../by-hand/cluster-keys.js';
import { attempt, type HostFiles, mostCommon } from '../../by-hand/files.js';
import { hostNamed } from '../../by-hand/follow.js';
import { hdfsLayoutOf, LISTENERS, listenersOf } from '../../plan/layout.js';
import { hostOf, type Lab, type Plan, rolesOfPlan } from '../../plan/plan.js';
import { addressProblem, type Flaw, fileOfKey, flawOfError } from './flaw.js';
import { QUORUM } from './hdfs-names.js';

const JOURNAL_ADDRESS = 'dfs.journalnode.rpc-address';
const condition = 'invalid-configuration/address';

/** The keys that name other hosts, with the functions that parse them. */
function addressKeys(conf: LoadedConfiguration): ReadonlyMap<string, () => readonly HostPort[]> {
  const { nameservice } = hdfsLayoutOf(conf);
  const single = (key: string) => () => [parseHostPort(conf.get(key) ?? '', 0, key)];
  const edits = keySet(conf, SHARED_EDITS, nameservice, nameNodeIds(conf, nameservice)[0]);
  const ofNameNodes = nameNodeIds(conf, nameservice).flatMap((id) =>
    ['rpc', 'http'].map((name) => `dfs.namenode.${name}-address.${nameservice}.${id}`),
  );
  const all: readonly (readonly [string, () => readonly HostPort[]])[] = [
    ...ofNameNodes.map((key) => [key, single(key)] as const),
    [edits, () => parseQuorumJournal(conf.get(edits) ?? '', edits).nodes],
    [QUORUM, () => zooKeeperQuorum(conf)],
  ];
  return new Map(all.filter(([key]) => conf.settings().has(key)));
}

/** Shared edits that are no quorum journal, such as a directory on NFS or Hadoop 2's BookKeeper. */
function journalFlaw(plan: Plan, conf: LoadedConfiguration, key: string): Omit<Flaw, 'host' | 'file'> {
  const written = conf.get(key) ?? '';
  const named = written.split(/[^\w.-]+/).flatMap((word) => hostNamed(plan, word)?.name ?? []);
  const hosts = [...new Set([...named, ...plan.hosts.map(({ name }) => name)])];
  const example = exampleJournal(hosts, hdfsLayoutOf(conf).nameservice);
  const problem = SHARED_DIRECTORY.test(written)
    ? 'is a directory, but the hosts of a lab share edits only through JournalNodes'
    : 'does not have the form qjournal://HOST:PORT;HOST:PORT;HOST:PORT/JOURNAL';
  return { text: `${key} ${problem}`, example, condition: 'ha-misconfigured/shared-edits' };
}

/** Values that do not parse, or name no host of the lab. */
export function addressFlaws(lab: Lab, host: string, conf: LoadedConfiguration): readonly Flaw[] {
  return [...addressKeys(conf)].flatMap(([key, parse]): Flaw | [] => {
    const [addresses = [], error] = attempt(parse);
    const place = { host, key, file: fileOfKey(key) };
    if (error !== undefined && key.startsWith(SHARED_EDITS)) return { ...place, ...journalFlaw(lab.plan, conf, key) };
    if (error !== undefined) return { ...flawOfError(lab, host, error, { condition }), ...place };
    if (key !== QUORUM && /\s/.test(conf.get(key) ?? ''))
      return { ...place, text: `${key} has white space or a line break in its value`, condition: 'setting-misread' };
    const isOnAll = key.includes('.http-address') && addresses.every((address) => isWildcard(address.host));
    const problem = isOnAll ? undefined : addressProblem(lab.plan, addresses);
    const fix = `correct the host names in ${key}`;
    return problem === undefined ? [] : { ...place, text: `${key} ${problem}`, fix, condition: 'name-resolution' };
  });
}

/** Each NameNode needs a host of its own, on which it also has its web address. */
export function nameNodeFlaws(plan: Plan, host: string, conf: LoadedConfiguration): readonly Flaw[] {
  const { nameservice, nameNodes } = hdfsLayoutOf(conf);
  const nameOf = (at: HostPort): string | undefined => hostNamed(plan, at.host)?.name;
  return nameNodes.flatMap(({ nameNodeId, rpc, http }): Flaw | [] => {
    const keyOf = (name: string): string => keySet(conf, `dfs.namenode.${name}-address`, nameservice, nameNodeId);
    const twin = nameNodes.findLast((other) => other.nameNodeId !== nameNodeId && nameOf(other.rpc) === nameOf(rpc));
    const rest = { host, file: 'hdfs-site.xml', condition: 'ha-misconfigured/ambiguous-id' };
    if (nameOf(rpc) === nameOf(http)) {
      // Of two NameNodes on one host, the one whose web address is elsewhere is the mistaken one.
      if (twin === undefined || nameOf(twin.rpc) !== nameOf(twin.http)) return [];
      return {
        ...rest,
        key: keyOf('rpc'),
        text: `${keyOf('rpc')} and that of ${twin.nameNodeId} both name ${rpc.host}`,
      };
    }
    const [key, value] = twin
      ? [keyOf('rpc'), `${http.host}:${rpc.port}`]
      : [keyOf('http'), `${rpc.host}:${http.port}`];
    const text = `${keyOf('rpc')} names ${rpc.host}, but ${keyOf('http')} names ${http.host}`;
    return { ...rest, key, value, text, condition: twin ? rest.condition : 'address-not-local' };
  });
}

/** dfs.ha.namenode.id wins over the addresses, so a copy of it makes a NameNode take itself for another. */
export function identityFlaws(plan: Plan, host: string, conf: LoadedConfiguration): readonly Flaw[] {
  const key = 'dfs.ha.namenode.id';
  const { nameNodes } = hdfsLayoutOf(conf);
  const value = nameNodes.find(({ rpc }) => hostNamed(plan, rpc.host)?.name === host)?.nameNodeId;
  if (!conf.get(key) || !value || conf.get(key) === value) return [];
  const text = `${key} is ${conf.get(key)}, but ${host} has the address of ${value}`;
  const fix = `set ${key} to ${value}, or remove it`;
  return [{ host, file: 'hdfs-site.xml', key, value, text, fix, condition: 'host-specific-files' }];
}

/** A JournalNode or DataNode cannot listen on another host's address. */
export function listenerFlaws(plan: Plan, host: string, conf: LoadedConfiguration): readonly Flaw[] {
  return (['journalnode', 'datanode'] as const)
    .filter((kind) => hostOf(plan, host).roles.some((role) => role.kind === kind))
    .flatMap((kind) =>
      listenersOf(conf, kind).flatMap((at, index) => {
        const key = Object.keys(LISTENERS[kind])[index] ?? '';
        if (isWildcard(at.host) || hostNamed(plan, at.host)?.name === host) return [];
        const text = `${key} names ${at.host}, but a daemon can listen only on its own host`;
        return {
          host,
          file: 'hdfs-site.xml',
          key,
          value: `0.0.0.0:${at.port}`,
          text,
          readers: [kind],
          condition: 'address-not-local',
        };
      }),
    );
}

interface ListedService {
  /** The key that lists the servers, and the one with which a server listens. */
  readonly list: string;
  readonly listener: string;
  readonly usualPort: number;
  readonly addresses: readonly HostPort[];
  portOn(files: HostFiles): number | undefined;
  valueFor(port: number): string;
}

/** The side that departs from the other servers, or else from the default port, is the one to correct. */
function portFlaws(
  plan: Plan,
  { host, conf }: HostFiles,
  all: readonly HostFiles[],
  service: ListedService,
): readonly Flaw[] {
  const { list, listener, usualPort, addresses } = service;
  const servers = addresses.flatMap((at) => {
    const files = all.find((each) => each.host === hostNamed(plan, at.host)?.name);
    const port = files && service.portOn(files);
    return files === undefined || port === undefined ? [] : { at, name: files.host, port };
  });
  const meant = mostCommon([usualPort, ...servers.flatMap(({ at, port }) => [at.port, port])]);
  const wrong = servers.filter(({ at, port }) => at.port !== port);
  const corrected = wrong.reduce(
    (text, { at, port }) => text.replace(`${at.host}:${at.port}`, `${at.host}:${port}`),
    conf?.get(list) ?? '',
  );
  return wrong.map(({ at, name, port }): Flaw => {
    const rest = { readers: ruleOf(list)?.readers ?? [], condition: 'config-drift' };
    if (at.port === meant) {
      const text = `${listener} has the port ${port}, but ${list} has ${at.port}`;
      return { ...rest, host: name, file: fileOfKey(listener), key: listener, value: service.valueFor(at.port), text };
    }
    const text = `${list} has ${at.host}:${at.port}, but ${listener} there has the port ${port}`;
    return { host, file: fileOfKey(list), key: list, value: corrected, text, condition: rest.condition };
  });
}

/** Compares the ports in this host's lists with those on which the listed servers listen. */
export function listedPortFlaws(plan: Plan, own: HostFiles, all: readonly HostFiles[]): readonly Flaw[] {
  const { conf } = own;
  if (conf === undefined) return [];
  const { nameservice, journalNodes, nameNodes } = hdfsLayoutOf(conf);
  const services: readonly ListedService[] = [
    {
      list: keySet(conf, SHARED_EDITS, nameservice, nameNodes[0]?.nameNodeId),
      listener: JOURNAL_ADDRESS,
      usualPort: 8485,
      addresses: journalNodes,
      portOn: (files) => listenersOf(files.conf, 'journalnode')[0]?.port,
      valueFor: (port) => `0.0.0.0:${port}`,
    },
    {
      list: QUORUM,
      listener: 'clientPort',
      usualPort: 2181,
      addresses: attempt(() => zooKeeperQuorum(conf))[0] ?? [],
      portOn: ({ host, zoo }) => {
        const sid = hostOf(plan, host).roles.find(({ kind }) => kind === 'zookeeper')?.sid;
        return zoo && attempt(() => clientOf(zoo, sid))[0]?.port;
      },
      valueFor: String,
    },
  ];
  return services.flatMap((service) => portFlaws(plan, own, all, service));
}

/** A client tries each address of the quorum, so it fails only if none is a server. */
export function quorumFlaws(plan: Plan, host: string, conf: LoadedConfiguration): readonly Flaw[] {
  const servers = rolesOfPlan(plan).flatMap((role) => (role.kind === 'zookeeper' ? role.host : []));
  const [addresses = []] = attempt(() => zooKeeperQuorum(conf));
  const others = addresses.filter((at) => !servers.includes(hostNamed(plan, at.host)?.name ?? ''));
  const [other] = others;
  if (other === undefined || servers.length === 0) return [];
  return [
    {
      host,
      file: fileOfKey(QUORUM),
      key: QUORUM,
      value: servers.map((name) => `${name}:${other.port}`).join(','),
      text: `${QUORUM} names ${other.host}, which is not a server in zoo.cfg`,
      condition: 'ha-misconfigured/zookeeper-quorum',
      ...(others.length < addresses.length && { effect: 'harmless' }),
    },
  ];
}
