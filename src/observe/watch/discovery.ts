/**
 * Finds a cluster's daemons through a NameNode's /conf, starting from a client's files or from one web address.
 *
 * A lab's /conf names the hosts of the user's production files, and a lab listens only on loopback. A /conf that was
 * read through a loopback address therefore never leads away from this machine, whoever served it.
 */
import { noNameservice } from '../../base/cluster-map.js';
import { LabError, messageOf } from '../../base/errors.js';
import { endpointText, isAddress, isLoopback, isWildcard } from '../../base/host-port.js';
import { configurationOf, type LoadedConfiguration } from '../../config/hadoop/load.js';
import { nameserviceIds } from '../../config/hadoop/nameservice.js';
import type { Endpoint, Host } from '../../host/host.js';
import { withLimit } from '../election-reader.js';
import { closableHost } from './closable-host.js';
import { withJournalNodes } from './journal-names.js';
import { lacksDaemons, servedConfiguration, withServedTopology } from './served-topology.js';
import { propertiesIn } from './settings.js';
import {
  isWebAddress,
  readWatchFiles,
  selectNameservice,
  targetOf,
  webEndpointsOf,
  withDaemons,
  type Daemon,
  type WatchTarget,
} from './target.js';
import { readTrust } from './trust-store.js';
import { WebClient, type WebAccess } from './web-client.js';

/** What is known of a cluster before any connection. */
export interface Start extends WebAccess {
  readonly files: LoadedConfiguration;
  readonly env: NodeJS.ProcessEnv;
  readonly nameservice: string | undefined;
  /** Absent for a web address. */
  readonly target?: WatchTarget;
  /** The web servers to ask, each with its alternative ports. Empty if the files name every daemon. */
  readonly origins: readonly (readonly Endpoint[])[];
}

/** Gives a daemon the addresses that it has in a lab. Undefined if it is not one of that lab's roles. */
export type Relocate = (daemon: Daemon, nameservice: string) => Daemon | undefined;

export interface Discovery {
  readonly host: Host;
  readonly user: string;
  readonly timeoutMs: number;
  /** Returns undefined unless a lab of this machine listens there. */
  readonly labAt?: (endpoint: Endpoint) => Relocate | undefined;
}

const EXAMPLE = "Specify a NameNode's web address, such as http://nn1:9870, or a configuration directory.";

/** `cluster` is a directory or a URL. Throws as `readWatchTarget` does, and LabError `USAGE` for a wrong URL. */
export function startOf(cluster: string, env: NodeJS.ProcessEnv, nameservice?: string): Start {
  if (!isWebAddress(cluster)) {
    const files = readWatchFiles(cluster, env);
    const target = targetOf(files, env, nameservice);
    const { map, daemons, usesHttps, trusted } = target;
    const nameNodes = lacksDaemons(files, map.nameservice) ? daemons.filter(({ kind }) => kind === 'namenode') : [];
    return { files, env, nameservice, target, usesHttps, trusted, origins: nameNodes.map(webEndpointsOf) };
  }
  const url = URL.canParse(cluster) ? new URL(cluster) : undefined;
  if (url === undefined || !/^https?:$/.test(url.protocol))
    throw new LabError('USAGE', `--cluster ${cluster}: expected an http or https address`, { remedy: EXAMPLE });
  const usesHttps = url.protocol === 'https:';
  const files = configurationOf(usesHttps ? { 'dfs.http.policy': 'HTTPS_ONLY' } : {}, url.origin);
  const origin = { host: url.hostname.replace(/^\[|\]$/g, ''), port: Number(url.port) || (usesHttps ? 443 : 80) };
  return { files, env, nameservice, usesHttps, trusted: readTrust(files, env).certificates, origins: [[origin]] };
}

/** If no /conf can be used, the files' own target gets a note. Without files, it rejects LabError instead. */
export async function discover(start: Start, discovery: Discovery): Promise<WatchTarget> {
  return withJournalNodes(await servedTarget(start, discovery), discovery.host, discovery.timeoutMs);
}

async function servedTarget(start: Start, discovery: Discovery): Promise<WatchTarget> {
  const problems: LabError[] = [];
  for (const origin of start.origins) {
    const host = closableHost(discovery.host);
    try {
      return await withLimit(host, discoverAt(start, origin, { ...discovery, host }), discovery.timeoutMs);
    } catch (error) {
      const where = origin.map(endpointText).join(' or ');
      const { code = 'NO_ANSWER', remedy = EXAMPLE } = error instanceof LabError ? error : {};
      problems.push(new LabError(code, `/conf of ${where}: ${messageOf(error).replace(/^\S+:\d+: /, '')}`, { remedy }));
    } finally {
      host.close();
    }
  }
  const { target } = start;
  if (target === undefined) throw problems[0];
  return { ...target, notes: [...problems.map(({ message }) => `${message}.`), ...target.notes] };
}

const isThisMachine = (host: string): boolean =>
  host === 'localhost' || (isAddress(host) && (isLoopback(host) || isWildcard(host) || /^::ffff:(7f|127)/.test(host)));

const endpointsOf = ({ endpoint, service, web }: Daemon): readonly Endpoint[] =>
  [endpoint, service, web].filter((each) => each !== undefined);

async function discoverAt(
  start: Start,
  origin: readonly Endpoint[],
  { host, user, labAt }: Discovery,
): Promise<WatchTarget> {
  const client = new WebClient(host, start, user, origin);
  const properties = propertiesIn(await client.conf());
  if (properties === undefined) throw new LabError('MALFORMED', "the response is not a Hadoop daemon's configuration");
  const source = `${client.origin}/conf`;
  const target = completed(start, servedConfiguration(properties, source));

  const { host: name, port } = client.endpoint;
  const local = (await host.net.resolve(name)).filter(isThisMachine);
  const relocate = local.map((address) => labAt?.({ host: address, port })).find(Boolean);
  const given = start.target?.daemons ?? [];
  const givenHosts = [name, ...given.flatMap(endpointsOf).map((each) => each.host)];
  const asGiven = (daemon: Daemon): Daemon | undefined =>
    given.find((each) => endpointsOf(each).map(endpointText).join() === endpointsOf(daemon).map(endpointText).join());
  const confined = (daemon: Daemon): Daemon => {
    if (local.length === 0) return daemon;
    const outside = endpointsOf(daemon).find((each) => !isThisMachine(each.host) && !givenHosts.includes(each.host));
    const inside = relocate ? relocate(daemon, target.map.nameservice) : outside ? undefined : daemon;
    if (inside !== undefined) return inside;
    const problem = `it was read on a loopback address, so ${(outside ?? daemon.endpoint).host} is not contacted`;
    throw new LabError('OUTSIDE_LAB', problem, {
      remedy: "For a real cluster, specify the NameNode's network address. For a lab, use the files of `halab conf`.",
    });
  };
  const daemons = target.daemons.map((daemon) => asGiven(daemon) ?? confined(daemon));
  // Only the names of the user's own files are resolved after a /conf on this machine.
  const journalNames = (local.length === 0 ? target : start.target)?.journalNames ?? [];
  return withDaemons(
    { ...target, journalNames, cookies: client.cookies },
    daemons.map((daemon) => asGiven(daemon) ?? { ...daemon, discoveredFrom: source }),
  );
}

function completed({ files, env, nameservice, target }: Start, served: LoadedConfiguration): WatchTarget {
  const all = nameserviceIds(served);
  const wanted = target?.map.nameservice ?? nameservice;
  if (target === undefined && wanted !== undefined && !all.includes(wanted))
    throw noNameservice(wanted, all.join(', '));
  const own = all.find((id) => id === served.get('dfs.nameservice.id'));
  // Only its own NameNodes are sure to have a nameservice's journal.
  if (wanted !== undefined && (own === undefined ? !all.includes(wanted) && all.length > 0 : own !== wanted))
    throw new LabError('USAGE', `it belongs to the nameservice ${own ?? all.join(', ')}, not to ${wanted}`, {
      remedy: `Specify a NameNode of ${wanted}.`,
    });
  const ns = wanted ?? own ?? selectNameservice(served, undefined);
  return { ...targetOf(withServedTopology(files, ns, served), env, ns || undefined), given: target?.given };
}
