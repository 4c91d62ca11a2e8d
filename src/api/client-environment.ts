/** What a client outside the lab needs to reach it: addresses, configuration files and environment variables. */
import { mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { connectStringOf } from '../base/cluster-map.js';
import { assert } from '../base/errors.js';
import { hostPortText } from '../base/host-port.js';
import { ownDirectory } from '../cluster/directory/ownership.js';
import type { Described } from '../cluster/plan/draft.js';
import { kerberosEnvironment } from '../cluster/plan/kerberos.js';
import { noProxyVariables } from '../cluster/plan/no-proxy.js';
import { envOf, hostOf, labSeenBy, nameNodesOfPlan, type Lab, type PlannedRole } from '../cluster/plan/plan.js';
import { credentialsIn, renderClient } from '../cluster/plan/render.js';
import { commandsDir } from '../cluster/process/environment.js';
import { clientDir } from '../cluster/state/state-dir.js';
import type { Endpoints, Environment, NameNodeEndpoint } from './types.js';

export function endpointsOf({ plan }: Lab): Endpoints {
  const addressOf = ({ host }: PlannedRole): string => hostOf(plan, host).address;
  const nameNodes = nameNodesOfPlan(plan).map((role) => {
    const { id, ports, httpPort } = role;
    assert(ports[0] !== undefined && httpPort !== undefined, `${id} has no ports`);
    return {
      id,
      rpc: hostPortText(addressOf(role), ports[0]),
      webhdfs: `http://${hostPortText(addressOf(role), httpPort)}`,
    };
  });
  // Without HA there is no logical name.
  const authority = plan.journal === '' ? nameNodes[0]?.rpc : plan.nameservice;
  return { fs: `hdfs://${authority}`, nameNodes, zookeeper: connectStringOf(plan, addressOf) };
}

/** `HALAB_NN1_RPC` and `HALAB_NN1_WEBHDFS` for the label `nn1`; `HALAB_NS1_NN1_RPC` for `ns1.nn1`. */
function variablesOf(label: string, { rpc, webhdfs }: NameNodeEndpoint): Environment {
  const prefix = `HALAB_${label.toUpperCase().replace(/\W/g, '_')}`;
  return { [`${prefix}_RPC`]: rpc, [`${prefix}_WEBHDFS`]: webhdfs };
}

/**
 * Writes the client configuration into the lab's directory. Returns `env` with the variables that lead to the lab.
 * `activeId` is the active NameNode of the first nameservice; by default that of a new lab.
 */
export function clientEnvironment(
  lab: Lab,
  described: Described,
  env: Environment = envOf(lab),
  activeId = nameNodesOfPlan(labSeenBy(lab, lab.plan.nameservice).plan)[0]?.id,
): Environment {
  const dir = clientDir(lab.dir);
  const [conf, bin] = [join(dir, 'conf'), join(dir, 'bin')];
  ownDirectory(lab.dir, dir);
  renderClient(lab, described, conf);
  rmSync(bin, { recursive: true, force: true });
  mkdirSync(bin);
  symlinkSync(join(commandsDir, 'halab'), join(bin, 'halab'));
  const { fs, nameNodes, zookeeper } = endpointsOf(lab);
  const active = nameNodes.find(({ id }) => id === activeId);
  // Those of an enclosing lab would mislead the lab's commands, and a token file is that of a real cluster.
  const isInherited = (name: string): boolean =>
    !name.startsWith('HALAB_') && !(lab.plan.kerberos !== undefined && name.startsWith('HADOOP_TOKEN'));
  return {
    ...Object.fromEntries(Object.entries(env).filter(([name]) => isInherited(name))),
    ...(lab.plan.kerberos && kerberosEnvironment(credentialsIn(conf), env)),
    ...noProxyVariables(lab.plan, env),
    ...Object.fromEntries(nameNodes.flatMap((nameNode) => Object.entries(variablesOf(nameNode.id, nameNode)))),
    ...(active && { HALAB_ACTIVE: active.id, ...variablesOf('active', active) }),
    HADOOP_CONF_DIR: conf,
    HALAB_DIR: lab.dir,
    HALAB_FS: fs,
    HALAB_NAMENODES: nameNodes.map(({ rpc }) => rpc).join(','),
    HALAB_WEBHDFS: nameNodes.map(({ webhdfs }) => webhdfs).join(','),
    HALAB_ZOOKEEPER: zookeeper,
    // The lab's `hdfs` and `zkCli.sh` come last, so that they do not hide Apache's.
    PATH: [bin, env.PATH ?? '/usr/bin:/bin', commandsDir].join(delimiter),
  };
}
