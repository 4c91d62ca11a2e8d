/**
 * Copies of one cluster's files below a directory that holds none itself: one a host (`m1/`, `m2/`), or one a role, as
 * several roles on one machine need them (`conf-nn1/`, `conf-jn2/`). They are one configuration here, with what a copy
 * says of its own NameNode under Apache's suffixed keys. Of JournalNodes and DataNodes, which have no such keys, `own`
 * tells.
 */
import { join, relative } from 'node:path';
import { LabError } from '../../base/errors.js';
import { checkLimit } from '../../base/limits.js';
import { withNextStep } from '../generators/next-step.js';
import { unreadFiles } from '../unread-files.js';
import { findManifestDirs } from './config-maps.js';
import { entriesOf } from './image-env.js';
import type { LoadedConfiguration } from './load.js';
import { mergeCopies, unappliedValues, type NameNodeCopy } from './merge-copies.js';
import { nameNodeIds, nameNodesOf, nameserviceIds, ownNameserviceIds } from './nameservice.js';
import { DATANODE_KEYS, JOURNALNODE_KEYS } from './one-host.js';
import { plainTemplatesIn } from './plain-templates.js';
import { holdsSites } from './read.js';

/** In an installation of Hadoop, below its root: no configuration of a cluster. */
const NOT_THERE = /^(\.|node_modules$|share$|lib|logs?$|data$|templates?$)/;
/** Whoever has some near has others, of other clusters, deeper: module/src/main/resources/conf. */
const NEAR = 3;
export const DEEPEST = 5;

/**
 * Where the site files are, or what an image makes them of: `dir`, or the directories below it that have some. Where
 * there are none, those with Kubernetes' manifests of them.
 */
export function findHadoopDirs(dir: string): readonly string[] {
  const sites = findSiteDirs(dir);
  const found = sites.length > 0 ? sites : findManifestDirs(dir);
  checkLimit('hosts', found.length, `${dir}: copies of the configuration`);
  return found;
}

/** As findHadoopDirs, without the manifests. */
export function findSiteDirs(dir: string, holds = holdsSites): readonly string[] {
  for (const depth of [NEAR, DEEPEST]) {
    let searched = 0;
    const counted = (at: string): boolean => {
      checkLimit('directories', ++searched, `searching ${dir} for core-site.xml and hdfs-site.xml`);
      return holds(at);
    };
    const found = findBelow(dir, counted, depth);
    if (found.length > 0) return found;
  }
  return [];
}

/** Whether a directory that is at any depth below `root` counts. In `templates`, only a `.j2` without Jinja does. */
export function isSiteDir(root: string, dir: string): boolean {
  const skipped = relative(root, dir)
    .split('/')
    .filter((name) => NOT_THERE.test(name));
  if (skipped.length === 0) return holdsSites(dir);
  return skipped.every((name) => name.startsWith('template')) && plainTemplatesIn(dir).length > 0;
}

/** A directory that Hadoop would take, with nothing but defaults, and that no cluster can come of. */
export function withoutFiles(dir: string): LabError {
  const error = new LabError('CONFIG_MISSING', `${dir} contains neither core-site.xml nor hdfs-site.xml`, {
    remedy:
      unreadFiles(dir, ['core-site.xml', 'hdfs-site.xml']) ??
      'Specify the directory that contains them (--config DIR, HADOOP_CONF_DIR, halab up DIR).',
  });
  return withNextStep(error, dir);
}

function findBelow(dir: string, holds: (dir: string) => boolean, depth: number): readonly string[] {
  if (holds(dir)) return [dir];
  if (depth === 0) return [];
  return entriesOf(dir)
    .filter((entry) => entry.isDirectory() && !NOT_THERE.test(entry.name))
    .flatMap(({ name }) => findBelow(join(dir, name), holds, depth - 1));
}

export class Copies {
  readonly #dir: string;
  readonly #all: readonly LoadedConfiguration[];

  /** Throws LabError `CONFIG_MISSING` where they are those of several clusters. */
  constructor(dir: string, all: readonly LoadedConfiguration[]) {
    this.#dir = dir;
    const clusterOf = (conf: LoadedConfiguration): string =>
      nameserviceIds(conf).join(', ') || (conf.get('fs.defaultFS') ?? '');
    const services = all.flatMap(nameserviceIds);
    // A client's core-site.xml alone names the nameservice only.
    const isClients = (conf: LoadedConfiguration): boolean =>
      nameserviceIds(conf).length === 0 && services.some((id) => conf.get('fs.defaultFS') === `hdfs://${id}`);
    const withNameNodes = all.filter((conf) => ownNameserviceIds(conf).length > 0 && !isClients(conf));
    this.#all = withNameNodes.length === 0 ? all : withNameNodes;
    const clusters = new Map(this.#all.map((conf) => [clusterOf(conf), this.#label(conf)]));
    if (clusters.size > 1)
      throw new LabError(
        'CONFIG_MISSING',
        `${dir} contains neither core-site.xml nor hdfs-site.xml, and its subdirectories describe several ` +
          'clusters: ' +
          [...clusters].map(([name, label]) => `${label} (${name})`).join(', '),
        { remedy: 'Specify the directory of one cluster.' },
      );
  }

  get all(): readonly LoadedConfiguration[] {
    return this.#all;
  }

  /** All of them as one. */
  merged(): LoadedConfiguration {
    const merged = mergeCopies(this.#all, this.#nameNodes());
    return merged.amended(new Map([['dfs.ha.namenode.id', '']]), this.#labels(), this.warnings(merged));
  }

  /** That they were merged, and the values of a copy that `merged` does not give to its role. */
  warnings(merged: LoadedConfiguration): readonly string[] {
    const ownKeys = [...JOURNALNODE_KEYS, ...(this.dataNodePorts().length > 0 ? DATANODE_KEYS : [])];
    return [
      `${this.#dir}: ${this.#labels()}: treated as copies of one cluster's files; each applies to its own role`,
      ...unappliedValues(merged, this.#all, this.#nameNodes(), ownKeys),
    ];
  }

  /** A NameNode's own copy, if it can be identified. */
  ofNameNode(nameservice: string, nameNode: string): LoadedConfiguration | undefined {
    return this.#nameNodes().find(({ id, nameNodeId }) => id === nameservice && nameNodeId === nameNode)?.copy;
  }

  #labels(): string {
    return this.#all.map((conf) => this.#label(conf)).join(', ');
  }

  #nameNodes(): readonly NameNodeCopy[] {
    const [base] = this.#all as [LoadedConfiguration];
    const described = (id: string): boolean => nameNodeIds(base, id).length > 0 || ownNameserviceIds(base).includes(id);
    return [...new Set(this.#all.flatMap(ownNameserviceIds))].filter(described).flatMap((id) =>
      nameNodesOf(base, id).map(({ nameNodeId, rpc }) => ({
        id,
        nameNodeId,
        // Nameservices may use the same NameNode ids.
        copy:
          this.#all.find((conf) => id !== '' && isCalled(this.#label(conf), `${id}-${nameNodeId}`)) ??
          this.#whose([nameNodeId, rpc.host], (conf) => conf.get('dfs.ha.namenode.id') === nameNodeId),
      })),
    );
  }

  /** What the copy of a role says under these keys; `port`: of the first one, which tells whose copy it is. */
  own(names: readonly string[], port: number, keys: readonly string[]): Readonly<Record<string, string>> {
    const conf = this.#whose(names, (each) => isAt(each, keys[0]!, port));
    return Object.fromEntries(
      keys.flatMap((key) => (conf === undefined || conf.sourceOf(key) === 'default' ? [] : [[key, conf.get(key)!]])),
    );
  }

  /** The ports of several DataNodes on one machine; none where all copies have the same. */
  dataNodePorts(): readonly number[] {
    const said = this.#all.filter((conf) => conf.sourceOf(DATANODE_KEYS[0]) !== 'default');
    const ports = [...new Set(said.map((conf) => Number(/:(\d+)$/.exec(conf.get(DATANODE_KEYS[0]) ?? '')?.[1])))];
    return ports.length < 2 ? [] : ports.filter((port) => port > 0);
  }

  /** The one that says so itself, else the one whose directory is called so. */
  #whose(names: readonly string[], fits: (conf: LoadedConfiguration) => boolean): LoadedConfiguration | undefined {
    const fitting = this.#all.filter(fits);
    if (fitting.length === 1) return fitting[0];
    return this.#all.find((conf) => names.some((name) => isCalled(this.#label(conf), name)));
  }

  #label(conf: LoadedConfiguration): string {
    return relative(this.#dir, conf.dir);
  }
}

/** A directory that has this name in its own: conf-nn2, nn2/etc/hadoop. */
export function isCalled(path: string, name: string): boolean {
  const words = (text: string): string => ` ${text.toLowerCase().replace(/[/_-]+/g, ' ')} `;
  return name !== '' && words(path).includes(words(name));
}

function isAt(conf: LoadedConfiguration, key: string, port: number): boolean {
  return conf.sourceOf(key) !== 'default' && conf.get(key)?.endsWith(`:${port}`) === true;
}
