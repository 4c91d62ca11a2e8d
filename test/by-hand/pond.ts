/** Correct files for the hosts ash, birch and cedar, whose names no advice can have by accident. */
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { hostPath } from '../../src/cluster/state/state-dir.js';
import type { BlankLab } from './blank-lab.js';

export const POND_HOSTS = ['ash', 'birch', 'cedar'] as const;
export const EDITS = 'dfs.namenode.shared.edits.dir';
export const QUORUM = 'ha.zookeeper.quorum';

export const SETTINGS: Readonly<Record<string, string>> = {
  'fs.defaultFS': 'hdfs://pond',
  'hadoop.tmp.dir': '/pond/tmp',
  [QUORUM]: 'ash:2181,birch:2181,cedar:2181',
  'dfs.nameservices': 'pond',
  'dfs.ha.namenodes.pond': 'east,west',
  'dfs.namenode.rpc-address.pond.east': 'ash:8020',
  'dfs.namenode.rpc-address.pond.west': 'birch:8020',
  'dfs.namenode.http-address.pond.east': 'ash:9870',
  'dfs.namenode.http-address.pond.west': 'birch:9870',
  [EDITS]: 'qjournal://ash:8485;birch:8485;cedar:8485/pond',
  'dfs.journalnode.edits.dir': '/pond/jn',
  'dfs.ha.automatic-failover.enabled': 'true',
  'dfs.ha.fencing.methods': 'shell(/bin/true)',
  'dfs.client.failover.proxy.provider.pond':
    'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
};

export const STANDALONE = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/pond/zk\nclientPort=2181\n';
export const ENSEMBLE = STANDALONE + POND_HOSTS.map((host, at) => `server.${at + 1}=${host}:2888:3888\n`).join('');

export interface Changes {
  /** An empty value removes the key. */
  readonly settings?: Readonly<Record<string, string>>;
  /** An undefined text removes the file. */
  readonly files?: Readonly<Record<string, string | undefined>>;
}

/** Replaces the configuration of every host. */
export function writePond(lab: BlankLab, { settings = {}, files = {} }: Changes = {}): void {
  const site = (isHdfs: boolean): string => {
    const properties = Object.entries({ ...SETTINGS, ...settings })
      .filter(([key, value]) => value !== '' && key.startsWith('dfs') === isHdfs)
      .map(([key, value]) => `<property><name>${key}</name><value>${value}</value></property>\n`);
    return `<configuration>\n${properties.join('')}</configuration>\n`;
  };
  const usual = { 'core-site.xml': site(false), 'hdfs-site.xml': site(true), 'zoo.cfg': ENSEMBLE };
  const all = Object.entries({ ...usual, workers: `${POND_HOSTS.join('\n')}\n`, ...files });
  for (const [index, host] of POND_HOSTS.entries()) {
    for (const file of [...readdirSync(dirname(lab.pathOf(host, 'workers'))), 'zoo.cfg'])
      rmSync(lab.pathOf(host, file), { force: true });
    for (const [file, text] of all) if (text !== undefined) lab.write(host, file, text);
    mkdirSync(hostPath(lab.dir, host, '/pond/zk'), { recursive: true });
    writeFileSync(hostPath(lab.dir, host, '/pond/zk/myid'), `${index + 1}\n`);
  }
}
