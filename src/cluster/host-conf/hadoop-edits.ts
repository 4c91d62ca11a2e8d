/** The Hadoop keys that a host's own files change. */
import { join } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { currentName } from '../../config/hadoop/deprecated.js';
import { readSites } from '../../config/hadoop/config-maps.js';
import { configurationIn, type Edit, type Edits, type LoadedConfiguration } from '../../config/hadoop/load.js';
import { readPropertyFile, type Property } from '../../config/hadoop/xml.js';
import { DISK } from '../../config/input-file.js';
import { OVERLAYS } from '../../config/profile.js';
import { javaTrim } from '../../config/properties.js';
import type { Lab } from '../plan/plan.js';
import { configuredPorts } from '../plan/port-shift.js';
import { listensOn, namesOf } from '../plan/shared-address.js';
import { hadoopDirOf } from '../process/environment.js';
import { filesOver, type OwnFiles } from './own-files.js';
import { differingKeys, hadoopVersions, nearest } from './versions.js';

type Site = 'core' | 'hdfs';

/** A site file of one version, without and with the host's own files. */
interface Compared {
  readonly version: string;
  readonly before: readonly Property[];
  readonly after: readonly Property[];
  readonly keys: readonly string[];
}

/** Ports are unshifted. Throws LabError if one of the host's files cannot be read. */
export function hadoopEdits(lab: Lab, host: string, own: OwnFiles): Edits {
  const [followed, versions] = [hadoopDirOf(lab, host), hadoopVersions(lab, host)];
  const [ownCore, ownHdfs] = [changedSite('core', versions, own), changedSite('hdfs', versions, own)];
  // The versions divide the keys between the two files differently.
  const core = ownCore ?? compare('core', ownHdfs?.version ?? followed, own);
  const hdfs = ownHdfs ?? compare('hdfs', core.version, own);
  const load = (side: 'before' | 'after'): LoadedConfiguration =>
    configurationIn(own.dir, DISK, {}, { core: core[side], hdfs: hdfs[side], files: [] });
  const after = load('after');
  const values = writtenValues(after);
  const overlay = OVERLAYS[lab.plan.profile].hadoop;
  const labs = writtenValues(configurationIn(followed, DISK, { overlay }, readSites(followed)));
  const edits = new Map<string, Edit>();
  for (const key of differingKeys(writtenValues(load('before')), values)) {
    const value = values.has(key) ? unshifted(lab, after.untrimmed(key) ?? '') : undefined;
    const file = join(own.dir, hdfs.keys.includes(key) ? 'hdfs-site.xml' : 'core-site.xml');
    const source = value === undefined ? file : after.sourceOf(key);
    if (values.get(key) !== labs.get(key))
      edits.set(key, { value, source, writtenAs: after.writtenAs(key), final: after.isFinal(key) });
  }
  // A value such as that of dfs.hosts.exclude can name a file of the configuration directory.
  for (const key of new Set([...labs.keys(), ...edits.keys()])) {
    const value = edits.has(key) ? values.get(key) : labs.get(key);
    const name = own.names.find((it) => [...versions, CONF_DIR].some((dir) => value === join(dir, it)));
    if (name !== undefined) edits.set(key, { value: join(own.dir, name), source: join(own.dir, name), writtenAs: key });
  }
  return edits;
}

const CONF_DIR = `\${env.HADOOP_CONF_DIR}`;

/** Undefined if neither the file nor one that it includes is the host's own. */
function changedSite(site: Site, versions: readonly string[], own: OwnFiles): Compared | undefined {
  const compareWith = (version: string): Compared => compare(site, version, own);
  if (own.names.includes(`${site}-site.xml`)) return nearest(versions, compareWith);
  const readable = versions.filter((version) => orElse(() => readSites(version), undefined) !== undefined);
  return readable.map(compareWith).find(({ keys }) => keys.length > 0);
}

function compare(site: Site, version: string, own: OwnFiles): Compared {
  const [name, files] = [`${site}-site.xml`, filesOver(version, own)];
  const before = readSites(version)[site];
  // Without a file, the properties may come from a manifest.
  const withoutFile = own.names.includes(name) ? [] : before;
  const after = files.has(join(version, name)) ? readPropertyFile(files, join(version, name)) : withoutFile;
  const valuesOf = (properties: readonly Property[]): Map<string, string | undefined> =>
    new Map(properties.map((property) => [currentName(property.name), property.value && javaTrim(property.value)]));
  return { version, before, after, keys: differingKeys(valuesOf(before), valuesOf(after)) };
}

const writtenValues = (conf: LoadedConfiguration): ReadonlyMap<string, string | undefined> =>
  new Map([...conf.settings().keys()].map((key) => [key, javaTrim(conf.untrimmed(key) ?? '')]));

function unshifted({ plan }: Lab, value: string): string {
  return value.replace(/(?<![\w.-])([\w.-]+):(\d+)/g, (whole, name: string, port: string) => {
    const host = plan.hosts.find((each) => namesOf(each).includes(name.toLowerCase()) && listensOn(each, Number(port)));
    return host === undefined ? whole : `${name}:${configuredPorts(host, Number(port))[0] ?? port}`;
  });
}
