/** The watcher of real clusters, pointed at a simulated one. It learns nothing from the simulator. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { awaitEvidence } from '../../src/api/watch-cluster.js';
import { xmlText } from '../../src/base/xml-text.js';
import { HostLists } from '../../src/namenode/blocks/host-lists.js';
import { discover, startOf } from '../../src/observe/watch/discovery.js';
import { readWatchTarget } from '../../src/observe/watch/target.js';
import { ClusterWatcher } from '../../src/observe/watch/watcher.js';
import { WebClient } from '../../src/observe/watch/web-client.js';
import { assessReadiness } from '../../src/readiness/assess.js';
import { strictly } from '../../src/readiness/unseen-links.js';
import { ALL_DATANODES, GONE_HOST } from './set-ups/table.js';

export function siteDirectory(settings, zoo?) {
  const dir = mkdtempSync(join(tmpdir(), 'watch-'));
  const properties = Object.entries(settings)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `<property><name>${key}</name><value>${xmlText(String(value))}</value></property>`);
  writeFileSync(join(dir, 'hdfs-site.xml'), `<configuration>\n${properties.join('\n')}\n</configuration>`);
  if (zoo !== undefined) writeFileSync(join(dir, 'zoo.cfg'), zoo);
  return dir;
}

/** `files` changes the watcher's copy of the configuration. */
export function watcherOf(arena, files = {}) {
  const dir = siteDirectory({ ...Object.fromEntries(arena.conf.settings()), ...files });
  return new ClusterWatcher(readWatchTarget(dir, {}), arena.client('watcher'), 'visitor');
}

export const checkFromOutside = (arena, files = {}, { zoo, isStrict } = {}) =>
  checkAt(arena, siteDirectory({ ...Object.fromEntries(arena.conf.settings()), ...files }, zoo), isStrict);

/** `check --cluster`, with a directory or a web address. */
export async function checkAt(arena, cluster, isStrict = false) {
  const host = arena.client('watcher');
  // A simulated host has a loopback address, and its own name leads there.
  const labAt = () => (daemon) => daemon;
  const target = await discover(startOf(cluster, {}), { host, user: 'visitor', timeoutMs: 5000, labAt });
  const watcher = new ClusterWatcher(target, host, 'visitor');
  try {
    const readiness = assessReadiness(target.map, await awaitEvidence(watcher, { timeoutMs: 5000, isStrict }));
    return isStrict ? strictly(readiness) : readiness;
  } finally {
    await watcher.close();
  }
}

/** Settings with which only the ZKFCs can read the election's znodes. */
export const CLOSED_ELECTION = {
  'ha.zookeeper.auth': 'digest:hauser:hapass',
  'ha.zookeeper.acl': 'digest:hauser:n6ELNiw2qUglLXQsh8dTVmN2kW8=:rwcda',
};

/** Makes /jmx serve each bean of metrics unchanged for `periodMs` after it was computed, as Hadoop does. */
export function cacheMetrics({ clock }, periodMs) {
  const { beans } = WebClient.prototype;
  const cache = new Map();
  return vi.spyOn(WebClient.prototype, 'beans').mockImplementation(async function (query) {
    const fresh = await beans.call(this, query);
    if (!/Activity|name=(FSNamesystem$|Journal-)/.test(query)) return fresh;
    const key = `${this.origin} ${query}`;
    if (!(clock.nowMs() < cache.get(key)?.untilMs)) cache.set(key, { fresh, untilMs: clock.nowMs() + periodMs });
    return cache.get(key).fresh;
  });
}

/** Restarts one role with other settings than the rest of the cluster. */
export async function restartWith(arena, id, settings) {
  // A simulated NameNode has no files to read its lists from, so any other path stands for its contents.
  const { read } = HostLists;
  const addresses = arena.map.hosts.map(({ address }) => address).join('\n');
  using _lists = vi
    .spyOn(HostLists, 'read')
    .mockImplementation((files) => read(files, (path) => (path === ALL_DATANODES ? addresses : path)));
  const gone = arena.world.addMachine(GONE_HOST, '127.9.9.9');
  arena.lab.settings.set(id, settings);
  const roles = await arena.resolve([id]);
  await arena.kill(roles);
  await arena.start(roles);
  gone.address = undefined;
}
