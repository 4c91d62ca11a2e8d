/**
 * ha.zookeeper.acl and ha.zookeeper.auth as a lab's ZKFCs have them. Either may be `@/path`, a file that its user
 * wrote: it is read where it was written, on this machine, not below a host's root (src/ARCHITECTURE.md, Flows).
 */
import { LabError } from '../../base/errors.js';
import { unreadableReason, type Files } from '../../config/files.js';
import type { Configuration } from '../../config/hadoop/contract.js';
import { keySet } from '../../config/hadoop/nameservice.js';
import { clientLogin, clientTls } from '../../config/zookeeper/client-settings.js';
import type { Credentials } from '../../observe/election-reader.js';
import { zkfcConfigFrom, type ZkfcConfig } from '../../zkfc/config.js';
import { parseAuths } from '../../zkfc/zookeeper-security.js';

type Options = Parameters<typeof zkfcConfigFrom>[1];

/** A ZKFC's configuration with the content of such files in it. Throws LabError `BAD_CONFIG` naming key and file. */
export function zkfcConfigOn(conf: Configuration, files: Files, options: Options): ZkfcConfig {
  const config = zkfcConfigFrom(conf, options);
  const { zookeeperAcl, zookeeperAuth } = config;
  return {
    ...config,
    zookeeperAcl: contentOf(conf, files, 'ha.zookeeper.acl', zookeeperAcl, options),
    zookeeperSecurity: securityOf(conf, files),
    zookeeperAuth:
      zookeeperAuth === undefined ? undefined : contentOf(conf, files, 'ha.zookeeper.auth', zookeeperAuth, options),
  };
}

/** `-Djava.security.auth.login.config` and `-Dzookeeper.ssl.*` in HDFS_ZKFC_OPTS, as ZooKeeper's client reads them. */
function securityOf(conf: Configuration, files: Files): ZkfcConfig['zookeeperSecurity'] {
  const properties = {
    get(name: string) {
      const value = conf.systemProperty(name);
      return value === undefined ? undefined : { value, from: 'HDFS_ZKFC_OPTS' };
    },
  };
  return { sasl: clientLogin(properties, files), tls: clientTls(properties, files) };
}

function contentOf(conf: Configuration, files: Files, name: string, value: string, options: Options): string {
  if (!value.startsWith('@')) return value;
  const path = value.slice(1).trim();
  try {
    return files.read(path).toString('utf8').trim();
  } catch (error) {
    const key = keySet(conf, name, options.nameserviceId, options.nameNodeId);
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

export function credentialsOf(conf: Configuration, files: Files, options: Options): Credentials {
  const { zookeeperAuth, zookeeperSecurity } = zkfcConfigOn(conf, files, options);
  return { auth: parseAuths(zookeeperAuth), sasl: zookeeperSecurity.sasl };
}
