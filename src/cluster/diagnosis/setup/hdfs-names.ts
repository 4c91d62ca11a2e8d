/** The keys that an HA nameservice needs, and whether they agree on its name and on its NameNodes' ids. */
import { nearestWord } from '../../../base/nearest.js';
import { orElse } from '../../../base/or-else.js';
import { PROXY_PROVIDERS } from '../../../config/hadoop/class-names.js';
import type { LoadedConfiguration } from '../../../config/hadoop/load.js';
import { judgeKeys } from '../../../config/hadoop/misspelt.js';
import { keySet, SHARED_EDITS } from '../../../config/hadoop/nameservice.js';
import { straySettings } from '../../../config/hadoop/stray-settings.js';
import { mostCommon } from '../../by-hand/files.js';
import { hostNamed } from '../../by-hand/follow.js';
import { AUTOMATIC_FAILOVER } from '../../plan/layout.js';
import { type Plan, rolesOfPlan } from '../../plan/plan.js';
import { type Flaw, fileOfKey } from './flaw.js';

export const QUORUM = 'ha.zookeeper.quorum';
export const FENCING = 'dfs.ha.fencing.methods';
const PROVIDER = 'dfs.client.failover.proxy.provider';
const NAMED_KEY =
  /^dfs\.(?:(?:ha\.namenodes|client\.failover\.proxy\.provider)\.(.+)|namenode\.(?:rpc|http)-address\.(.+)\.[^.]+)$/;
const MOST_TYPOS = 3;

const written = (conf: LoadedConfiguration, key: string): string | undefined => conf.settings().get(key) || undefined;

/** The name that most keys use, so that the one with a typo is the one that is reported. */
export function intendedNameservice(plan: Plan, conf: LoadedConfiguration): string | undefined {
  const authority = /^hdfs:\/\/([^/:]+)/.exec(written(conf, 'fs.defaultFS') ?? '')?.[1];
  return mostCommon([
    ...(written(conf, 'dfs.nameservices')?.split(/\s*,\s*/, 1) ?? []),
    ...[...conf.settings().keys()].flatMap((key) => NAMED_KEY.exec(key)?.slice(1).filter(Boolean) ?? []),
    ...(authority === undefined || hostNamed(plan, authority) ? [] : [authority]),
  ]);
}

/** The key that the user may have written for this one: a misspelling, or the key without its suffix. */
function writtenFor(conf: LoadedConfiguration, key: string, wanted: readonly string[]): string | undefined {
  const others = judgeKeys(conf).filter((each) => !wanted.includes(each.key));
  const unknown = others.filter(({ verdict }) => verdict !== 'known').map((each) => each.key);
  const shorter = others.find((each) => key.startsWith(`${each.key}.`))?.key;
  return others.find(({ meant }) => meant === key)?.key ?? nearestWord(key, unknown, MOST_TYPOS) ?? shorter;
}

interface Requirement extends Pick<Flaw, 'value' | 'example' | 'condition' | 'effect' | 'readers'> {
  readonly key: string;
  /** By default any value will do. */
  readonly accepts?: (value: string) => boolean;
}

function idRequirements(plan: Plan, conf: LoadedConfiguration, name: string): readonly Requirement[] {
  const key = `dfs.ha.namenodes.${name}`;
  const idsOf = (base: string): readonly string[] =>
    [...conf.settings().keys()].flatMap((each) =>
      each.startsWith(`${base}.${name}.`) ? each.slice(base.length + name.length + 2) : [],
    );
  const [addressed, withWeb] = [idsOf('dfs.namenode.rpc-address'), idsOf('dfs.namenode.http-address')];
  const listed = orElse(() => conf.getList(key), []);
  // An id that no address has is a typo if an address has an id that is not listed.
  const hasTypo =
    listed.some((id) => ![...addressed, ...withWeb].includes(id)) &&
    addressed.some((id) => !listed.includes(id) && (withWeb.length === 0 || withWeb.includes(id)));
  const webHostOf = (id: string): string | undefined =>
    written(conf, `dfs.namenode.http-address.${name}.${id}`)?.split(':')[0];
  const condition = 'ha-misconfigured';
  const known = addressed.length > 1 ? { value: addressed.join(',') } : { example: 'nn1,nn2' };
  return [
    {
      key,
      ...known,
      accepts: () => listed.length > 1 && !hasTypo && new Set(listed).size === listed.length,
      condition,
    },
    ...listed.map((id, index) => ({
      key: `dfs.namenode.rpc-address.${name}.${id}`,
      example: `${webHostOf(id) ?? plan.hosts[index]?.name ?? 'HOST'}:8020`,
      condition,
    })),
  ];
}

function requirementsOf(plan: Plan, conf: LoadedConfiguration): readonly Requirement[] {
  const known = intendedNameservice(plan, conf);
  const name = known ?? 'mycluster';
  const given = (value: string): Pick<Flaw, 'value' | 'example'> => (known ? { value } : { example: value });
  const own = (key: string): string =>
    orElse(() => keySet(conf, key, name, conf.getList(`dfs.ha.namenodes.${name}`)[0]), key);
  const hosts = plan.hosts.slice(0, 3).map((host) => host.name);
  const servers = rolesOfPlan(plan).flatMap(({ kind, host }) => (kind === 'zookeeper' ? host : []));
  const isAutomatic = written(conf, own(AUTOMATIC_FAILOVER))?.toLowerCase() === 'true';
  // A cluster without HA, or with manual failover, is a stage of many tutorials.
  const isPlain = known === undefined && rolesOfPlan(plan).some(({ kind }) => kind === 'namenode');
  const isManual = written(conf, own(AUTOMATIC_FAILOVER)) === undefined && written(conf, own(QUORUM)) === undefined;
  const later = (isLater: boolean): Pick<Flaw, 'effect'> => (isLater ? { effect: 'pending' } : {});
  const all: readonly Requirement[] = [
    {
      key: 'fs.defaultFS',
      ...given(`hdfs://${name}`),
      accepts: (value) => known !== undefined && value.replace(/(:8020)?\/?$/, '') === `hdfs://${name}`,
      condition: 'client-misconfigured',
    },
    {
      key: 'dfs.nameservices',
      ...given(name),
      accepts: (value) => value.split(/\s*,\s*/).includes(name),
      condition: 'ha-misconfigured',
    },
    ...idRequirements(plan, conf, name),
    {
      key: own(SHARED_EDITS),
      example: `qjournal://${hosts.map((host) => `${host}:8485`).join(';')}/${name}`,
      readers: ['namenode'],
      condition: 'ha-misconfigured/shared-edits',
    },
    { key: `${PROVIDER}.${name}`, value: PROXY_PROVIDERS[0], condition: 'client-misconfigured/proxy-provider' },
    {
      key: own(AUTOMATIC_FAILOVER),
      value: 'true',
      accepts: () => isAutomatic,
      condition: 'automatic-failover-off',
      ...later(isManual),
    },
    { key: own(FENCING), value: 'shell(/bin/true)', condition: 'fencing-fails/not-configured', ...later(isManual) },
    {
      key: own(QUORUM),
      example: (servers.length > 0 ? servers : hosts).map((host) => `${host}:2181`).join(','),
      condition: 'ha-misconfigured/zookeeper-quorum',
      ...later(isManual),
    },
  ];
  return all.map((each) => ({ ...each, ...later(isPlain) }));
}

export function nameFlaws(plan: Plan, host: string, conf: LoadedConfiguration): readonly Flaw[] {
  const requirements = requirementsOf(plan, conf);
  const wanted = requirements.map(({ key }) => key);
  return requirements.flatMap(({ accepts, ...requirement }) => {
    const { key } = requirement;
    const value = written(conf, key);
    if (value !== undefined && (accepts?.(value) ?? true)) return [];
    const replaces = value === undefined ? writtenFor(conf, key, wanted) : undefined;
    const stray = straySettings(conf).find((each) => each.key === (replaces ?? key));
    const plain =
      value !== undefined
        ? `${key} is ${value}`
        : replaces
          ? `${key} is misspelled as ${replaces}`
          : `${key} is not set`;
    const text = stray?.problem ?? plain;
    return { ...requirement, host, file: fileOfKey(key), replaces, text };
  });
}
