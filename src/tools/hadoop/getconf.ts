/** `hdfs getconf`: what a configuration says. Mirrors org.apache.hadoop.hdfs.tools.GetConf. */
import type { Configuration } from '../../config/hadoop/contract.js';
import {
  SHARED_EDITS,
  loneRpcKey,
  nameNodeIds,
  nameNodesOf,
  nameserviceIds,
  parseHostPort,
  suffixed,
  type HostPort,
} from '../../config/hadoop/nameservice.js';
import { asksForHelp } from '../shared/generic-options.js';
import { inHashOrder } from '../../base/hash-order.js';

const USAGE = `hdfs getconf is utility for getting configuration information from the config file.

hadoop getconf 
	[-namenodes]			gets list of namenodes in the cluster.
	[-secondaryNameNodes]			gets list of secondary namenodes in the cluster.
	[-backupNodes]			gets list of backup nodes in the cluster.
	[-journalNodes]			gets list of journal nodes in the cluster.
	[-includeFile]			gets the include file path that defines the datanodes that can join the cluster.
	[-excludeFile]			gets the exclude file path that defines the datanodes that need to decommissioned.
	[-nnRpcAddresses]			gets the namenode rpc addresses
	[-confKey [key]]			gets a specific key from the configuration
`;

/** Hadoop's -1. */
const FAILED = 255;

/** The commands, and what each takes behind it. */
const COMMANDS: Readonly<Record<string, string>> = {
  '-namenodes': '',
  '-secondarynamenodes': '',
  '-backupnodes': '',
  '-journalnodes': '',
  '-includefile': '',
  '-excludefile': '',
  '-nnrpcaddresses': '',
  '-confkey': '-confKey [key]',
};

export interface Said {
  out(line: string): void;
  err(line: string): void;
}

export function getconf(conf: Configuration, args: readonly string[], { out: print, err: notice }: Said): number {
  const key = (name: string): number => {
    const value = conf.get(name);
    if (value === undefined) notice(`Configuration ${name} is missing.`);
    else print(value);
    return value === undefined ? FAILED : 0;
  };
  /** Under HA there are none unless each NameNode is given its own. */
  const standIns = (what: string, name: string): number => {
    const suffixes = nameserviceIds(conf).flatMap((id) => {
      const nodes = nameNodeIds(conf, id);
      return nodes.length === 0 ? [`.${id}`] : nodes.map((node) => `.${id}.${node}`);
    });
    const found = (suffixes.length === 0 ? [''] : suffixes).flatMap((suffix) => conf.get(`${name}${suffix}`) ?? []);
    if (found.length === 0) notice(`Incorrect configuration: ${what} address ${name} is not configured.`);
    else print(found.map((address) => address.replace(/:\d+$/, '')).join(' '));
    return found.length === 0 ? FAILED : 0;
  };
  const command = (args[0] ?? '').toLowerCase();
  const takes = COMMANDS[command];
  if (takes === undefined) return wrong(args, print, notice);
  if (takes !== '' && args.length !== 2) {
    notice(`usage: ${takes}`);
    return FAILED;
  }
  if (takes === '' && args.length > 1) {
    notice(`Did not expect argument: ${args[1]}`);
    return FAILED;
  }
  switch (command) {
    case '-namenodes':
    case '-nnrpcaddresses': {
      const found = nameNodes(conf);
      if (typeof found === 'string') {
        notice(found);
        return FAILED;
      }
      if (command === '-namenodes') print(found.map(({ host }) => host).join(' '));
      else for (const { host, port } of found) print(`${host}:${port}`);
      return 0;
    }
    case '-journalnodes':
      print(journalNodes(conf).join(' '));
      return 0;
    case '-secondarynamenodes':
      return standIns('secondary namenode', 'dfs.namenode.secondary.http-address');
    case '-backupnodes':
      return standIns('backup node', 'dfs.namenode.backup.address');
    case '-includefile':
      return key('dfs.hosts');
    case '-excludefile':
      return key('dfs.hosts.exclude');
    default:
      return key(args[1]!);
  }
}

/** Where the other daemons reach those of this cluster; otherwise what is wrong. */
function nameNodes(conf: Configuration): readonly HostPort[] | string {
  const known = nameserviceIds(conf);
  const internal = conf.getList('dfs.internal.nameservices');
  const unknown = internal.find((id) => !known.includes(id));
  if (unknown !== undefined) return `Unknown nameservice: ${unknown}`;
  const ids = internal.length > 0 ? internal : known;
  const found = (ids.length === 0 ? [''] : ids)
    .filter((id) => nameNodeIds(conf, id).length > 0 || loneRpcKey(conf, id) !== undefined)
    .flatMap((id) => nameNodesOf(conf, id));
  if (found.length > 0) return found.map(({ rpc, serviceRpc }) => serviceRpc ?? rpc);
  const [service, rpc] = ['servicerpc', 'rpc'].map((kind) => `dfs.namenode.${kind}-address.[${ids.join(', ')}]`);
  return `Incorrect configuration: namenode address ${service} or ${rpc} is not configured.`;
}

/** None where the edits are not on JournalNodes, whatever else is missing. */
function journalNodes(conf: Configuration): readonly string[] {
  const suffixes = nameserviceIds(conf).flatMap((id) => [[id], ...nameNodeIds(conf, id).map((node) => [id, node])]);
  const hosts = [[], ...suffixes].flatMap((suffix) => {
    const key = suffixed(SHARED_EDITS, ...suffix);
    const [, nodes = ''] = /^qjournal:\/\/([^/]+)/.exec(conf.get(key) ?? '') ?? [];
    const named = nodes.split(';').filter((node) => node !== '');
    return named.map((node) => parseHostPort(node, 8485, `${conf.sourceOf(key)}: ${key}`).host);
  });
  return inHashOrder([...new Set(hosts)], String);
}

function wrong(args: readonly string[], print: Said['out'], notice: Said['err']): number {
  if (asksForHelp(args)) {
    print(USAGE);
    return 0;
  }
  notice(USAGE);
  return FAILED;
}
