/**
 * What the lab writes for its hosts in place of the user's files: a zoo.cfg where there is none, and, where hosts share
 * one address, the whole configuration with every port shifted. Nothing is written where each host has an address
 * of its own and files that do.
 */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { ownFile, zooFileFor } from '../config/ensemble.js';
import { configurationOf, type LoadedConfiguration } from '../config/hadoop/load.js';
import { nameNodesApart } from '../config/hadoop/one-host.js';
import { readInputFile } from '../config/input-file.js';
import { lenientTextIn } from '../config/text-file.js';
import { envFilesIn } from '../config/zoo.js';
import { refreshPathTables } from './paths/table-file.js';
import type { PathTable } from './paths/table.js';
import type { Described } from './plan/draft.js';
import { zooFileOf } from './process/environment.js';
import { ownDirectory } from './directory/ownership.js';
import { hadoopStorage } from './directory/storage-dirs.js';
import { hostOf, type Lab, type PlannedHost } from './plan/plan.js';
import { clientSettings, hostSettings, siteFiles, zooText } from './plan/render.js';
import { labScripts } from './state/script-choice.js';
import { hostConf } from './state/state-dir.js';
import { environmentOfCopy } from './plan/zoo-for-lab.js';
import { replaceFile } from './state/state-file.js';
import { PRIVATE } from './plan/copy-mode.js';

/** Also writes the table of the hosts' paths, and resolves with it. */
export async function renderHosts(lab: Lab, described: Described): Promise<PathTable> {
  const { ensemble } = described;
  const written = new Map<string, readonly (readonly [name: string, text: string])[]>();
  for (const host of lab.plan.hosts) {
    const files: (readonly [string, string])[] = [];
    if (host.portShift !== 0) files.push(...siteFiles(settingsOn(lab, host, described)));
    else if (lab.plan.hasCopies === true) files.push(...siteFiles(described.cluster.conf.settings()));
    const servers = host.roles.filter(({ kind }) => kind === 'zookeeper');
    // A host without one has it for its clients.
    for (const sid of servers.length === 0 ? [undefined] : servers.map((role) => role.sid)) {
      const name = basename(zooFileOf(lab, host.name, sid));
      const zoo = zooFileFor(ensemble, host.name, sid);
      const own = ownFile(ensemble.own, host.name, sid)?.written ?? ensemble.written;
      const text = host.portShift === 0 ? own : zoo && zooText(lab, zoo, host);
      if (text === undefined) continue;
      files.push([name, text]);
      // What a server reads beside zoo.cfg has to lie beside this one too.
      const beside = zoo === undefined ? [] : envFilesIn(dirname(zoo.file));
      if (beside.length > 0 && Object.keys(await environmentOfCopy(zoo!, labScripts(lab.dir))).length > 0)
        for (const file of beside) files.push([basename(file), lenientTextIn(readInputFile(file))]);
    }
    if (files.length > 0) written.set(hostConf(lab.dir, host.name), files);
  }
  // Each call rewrites the whole record.
  if (written.size > 0) ownDirectory(lab.dir, ...written.keys());
  for (const [directory, files] of written)
    for (const [name, text] of files) replaceFile(join(directory, name), text, PRIVATE.mode);
  return refreshPathTables(lab, described);
}

/** The configuration as a role on this host reads it, without reading it again. */
export function configurationOn(lab: Lab, hostName: string, described: Described): LoadedConfiguration {
  const host = hostOf(lab.plan, hostName);
  if (host.portShift === 0) return described.cluster.conf;
  return configurationOf(Object.fromEntries(settingsOn(lab, host, described)), hostConf(lab.dir, host.name));
}

/**
 * Releases up to 0.5 wrote addresses in place of names. NameNodes that shared an address then counted as those of one
 * host, and got their ids added to their directories. A host that has such a directory keeps it.
 */
function settingsOn(lab: Lab, host: PlannedHost, described: Described): ReadonlyMap<string, string> {
  const settings = hostSettings(lab, host, described);
  const older = configurationOf(Object.fromEntries(clientSettings(lab, described)), hostConf(lab.dir, host.name));
  const renames = [...nameNodesApart(older).settings].filter(([key]) => key.includes('.dir.'));
  const hasRenamed = host.roles.some((role) => {
    const id = role.nameNodeId || role.nameservices?.[0];
    if (role.kind !== 'namenode' || !renames.some(([key]) => key.endsWith(`.${id}`))) return false;
    const usual = hadoopStorage(lab, role, older);
    const renamed = hadoopStorage(lab, role, older.saying({ properties: renames }));
    return renamed.some((path) => !usual.includes(path) && existsSync(join(path, 'current')));
  });
  return hasRenamed ? new Map([...settings, ...renames]) : settings;
}
