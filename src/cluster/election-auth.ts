/**
 * ha.zookeeper.acl and ha.zookeeper.auth as a lab's ZKFCs have them. Either may be `@/path`, a file that its user
 * wrote: it is read where it was written, on this machine, not below a host's root (src/ARCHITECTURE.md, paths).
 */
import { LabError } from '../base/errors.js';
import type { Configuration } from '../config/hadoop/contract.js';
import { keySet } from '../config/hadoop/nameservice.js';
import { readInputFile, unreadableReason } from '../config/input-file.js';
import { clientLogin, clientTls } from '../config/zookeeper/client-settings.js';
import type { Credentials } from '../observe/election-reader.js';
import { zkfcConfigFrom, type ZkfcConfig } from '../zkfc/config.js';
import { parseAuths } from '../zkfc/zookeeper-security.js';
import { hadoopDirOf } from './process/environment.js';
import { readHadoop } from './plan/hadoop-conf.js';
import type { Lab } from './lab.js';
import { labScripts } from './state/script-choice.js';

type Options = Parameters<typeof zkfcConfigFrom>[1];

/** A ZKFC's configuration with the content of such files in it. Throws LabError `BAD_CONFIG` naming key and file. */
export function zkfcConfigOn(conf: Configuration, options: Options): ZkfcConfig {
  const config = zkfcConfigFrom(conf, options);
  const { zookeeperAcl, zookeeperAuth } = config;
  return {
    ...config,
    zookeeperAcl: contentOf(conf, 'ha.zookeeper.acl', zookeeperAcl, options),
    zookeeperSecurity: securityOf(conf),
    zookeeperAuth:
      zookeeperAuth === undefined ? undefined : contentOf(conf, 'ha.zookeeper.auth', zookeeperAuth, options),
  };
}

/** `-Djava.security.auth.login.config` and `-Dzookeeper.ssl.*` in HDFS_ZKFC_OPTS, as ZooKeeper's client reads them. */
function securityOf(conf: Configuration): ZkfcConfig['zookeeperSecurity'] {
  const properties = {
    get(name: string) {
      const value = conf.systemProperty(name);
      return value === undefined ? undefined : { value, from: 'HDFS_ZKFC_OPTS' };
    },
  };
  return { sasl: clientLogin(properties), tls: clientTls(properties) };
}

function contentOf(conf: Configuration, name: string, value: string, { nameserviceId, nameNodeId }: Options): string {
  if (!value.startsWith('@')) return value;
  const path = value.slice(1).trim();
  try {
    return readInputFile(path).toString('utf8').trim();
  } catch (error) {
    const key = keySet(conf, name, nameserviceId, nameNodeId);
    throw new LabError(
      'BAD_CONFIG',
      `${conf.sourceOf(key)}: ${key}: ${path} cannot be read: ${unreadableReason(error)}`,
      {
        remedy: 'Put the value in that file or directly in the configuration.',
        data: { key, path },
      },
    );
  }
}

/** What to say who one is. Rejects LabError of the configuration. */
export async function electionAuth(lab: Lab): Promise<Credentials> {
  const conf = await readHadoop(hadoopDirOf(lab, lab.plan.hosts[0]!.name), {
    profile: lab.plan.profile,
    inLab: true,
    env: lab.env,
    scripts: labScripts(lab.dir),
  });
  const nameNodeId = lab.plan.hosts.flatMap((host) => host.roles).find((role) => role.kind === 'zkfc')?.nameNodeId;
  if (nameNodeId === undefined) return {};
  return credentialsOf(conf, { nameserviceId: lab.plan.nameservice, nameNodeId });
}

export function credentialsOf(conf: Configuration, options: Options): Credentials {
  const { zookeeperAuth, zookeeperSecurity } = zkfcConfigOn(conf, options);
  return { auth: parseAuths(zookeeperAuth), sasl: zookeeperSecurity.sasl };
}
