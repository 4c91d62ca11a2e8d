/** The hosts and values that a script is written with, from the files of a real cluster. */
import { rootCertificates } from 'node:tls';
import { LabError } from '../../base/errors.js';
import { configurationOf } from '../../config/hadoop/load.js';
import { SHARED_EDITS } from '../../config/hadoop/nameservice.js';
import { readWorkers } from '../../config/hadoop/workers.js';
import type { Daemon, WatchTarget } from '../../observe/watch/target.js';
import type { Runbook } from '../runbook.js';
import type { ScriptTarget } from '../script/script.js';
import { usedVariables, variablesFrom } from '../script/variables.js';
import { checkNames } from './inspect.js';
import { written } from './values.js';
import { quorumJournalOf } from './view.js';

/** The script separates hosts by commas and white space, and Ansible reads them as names. */
const PLAIN_NAME = /^\w[\w.:-]*$/;

/** Hadoop's own workers file says localhost. */
function dataNodeHosts(dir: string): string | undefined {
  const hosts = readWorkers(dir)?.hosts.filter((host) => host !== 'localhost');
  return hosts?.join(',') || undefined;
}

/** Throws LabError `USAGE` if the files lack something that the script needs. */
export function scriptTargetOf(runbook: Runbook, target: WatchTarget, given: ScriptTarget['values']): ScriptTarget {
  const files = { conf: configurationOf(Object.fromEntries(target.properties)), target };
  const daemons = (kind: Daemon['kind']): readonly Daemon[] => target.daemons.filter((each) => each.kind === kind);
  const nameNodes = daemons('namenode');
  const refuse = (problem: string, remedy: string): never => {
    throw new LabError('USAGE', `${target.dir}: ${problem}`, { remedy });
  };
  if (nameNodes.length < 2)
    refuse('the configuration has one NameNode', 'The runbooks are for a nameservice with a standby NameNode.');
  checkNames(target, given);
  const used = usedVariables(runbook);
  const found = {
    NAMESERVICE: target.map.nameservice,
    NAMENODE_IDS: nameNodes.map(({ nameNodeId }) => nameNodeId).join(','),
    SHARED_EDITS: written(files, SHARED_EDITS, nameNodes[0]?.nameNodeId),
    ZK_QUORUM: written(files, 'ha.zookeeper.quorum'),
    DATANODE_HOSTS: dataNodeHosts(target.dir),
  };
  const known = Object.entries(found).filter(([name, value]) => value && used.some((each) => each === name));
  const values: ScriptTarget['values'] = { ...Object.fromEntries(known), ...given };
  if (used.includes('DATANODE_HOSTS') && !values.DATANODE_HOSTS)
    refuse(
      `${runbook.id} has steps for the DataNodes, but no workers file names them`,
      'Add --var DATANODE_HOSTS=dn1,dn2,... `hdfs dfsadmin -report` lists them.',
    );
  const lacking = variablesFrom('written').find((name) => used.includes(name) && !values[name]);
  if (lacking !== undefined)
    refuse(
      `the files do not give ${lacking}`,
      `Use the configuration of a NameNode's host, or add --var ${lacking}=...`,
    );
  const hosts = {
    nameNodeHosts: nameNodes.map(({ endpoint }) => endpoint.host),
    journalNodeHosts: quorumJournalOf(values.SHARED_EDITS)?.nodes.map(({ host }) => host) ?? [],
    zooKeeperHosts: daemons('zookeeper').map(({ endpoint }) => endpoint.host),
  };
  for (const list of [
    hosts.nameNodeHosts,
    hosts.journalNodeHosts,
    used.includes('ZK_HOST') ? hosts.zooKeeperHosts : [],
  ]) {
    const shared = list.find((host, index) => list.indexOf(host) !== index);
    if (shared !== undefined)
      refuse(
        `${shared} has two daemons of one kind`,
        'The script addresses a daemon by its host. Follow --full by hand.',
      );
  }
  const names = [
    Object.values(hosts),
    values.NAMENODE_IDS?.split(','),
    values.DATANODE_HOSTS?.split(','),
    values.NEW_HOST,
  ];
  const odd = names.flat(2).find((name) => name !== undefined && !PLAIN_NAME.test(name));
  if (odd !== undefined) refuse(`"${odd}" is not a plain name`, 'Use letters, digits, dots and hyphens.');
  const certificates = target.trusted?.filter((each) => !rootCertificates.includes(each));
  return { values, ...hosts, certificates: certificates?.flatMap((pem) => pem.match(CERTIFICATE) ?? []) };
}

/** A PEM file can also contain a private key, which must not be copied to the hosts. */
const CERTIFICATE = /-----BEGIN CERTIFICATE-----[\w+/=\s]*-----END CERTIFICATE-----/g;
