/** Mistakes that stop nothing. They are reported, and do not change the verdict. */
import { changedBy, judgeKeys } from '../../../config/hadoop/misspelt.js';
import { STORAGE_KEYS } from '../../by-hand/cluster-keys.js';
import type { HostFiles } from '../../by-hand/files.js';
import { hostOf, type Lab } from '../../plan/plan.js';
import { disagreements } from './between-hosts.js';
import { type Flaw, fileOfKey } from './flaw.js';

export function harmlessFlaws({ plan }: Lab, { host, conf }: HostFiles): readonly Flaw[] {
  const own = hostOf(plan, host);
  const rest = { host, effect: 'harmless' } as const;
  const typos = (conf ? judgeKeys(conf) : []).flatMap(({ key, meant }) =>
    conf === undefined || meant === undefined || conf.settings().has(meant) || !changedBy(conf, key, meant)
      ? []
      : {
          ...rest,
          file: fileOfKey(meant),
          key: meant,
          replaces: key,
          text: `${meant} is misspelled as ${key}`,
          condition: 'setting-ignored',
        },
  );
  const inTmp = Object.entries(STORAGE_KEYS)
    .filter(([kind, key]) => own.roles.some((role) => role.kind === kind) && !typos.some((typo) => typo.key === key))
    .filter(([, key]) => ![...(conf?.settings().keys() ?? [])].some((each) => each.startsWith(key)))
    .filter(([, key]) => /^(file:\/*)?\/tmp\//.test(conf?.entries().get(key) ?? ''))
    .map(([, key]) => ({
      ...rest,
      file: fileOfKey(key),
      key,
      text: `${key} is not set, so the data is in /tmp`,
      condition: 'data-in-tmp',
    }));
  return [...typos, ...inTmp];
}

/** ZooKeeper measures its timeouts in ticks, including the shortest and longest session. */
export function tickFlaws(all: readonly HostFiles[]): readonly Flaw[] {
  const servers = all.filter(({ zoo }) => zoo !== undefined);
  const differing = disagreements(servers, (key) => key === 'tickTime');
  const unset = servers
    .filter(({ zoo }) => !zoo?.properties.has('tickTime'))
    .map(({ host }) => ({
      host,
      file: 'zoo.cfg',
      key: 'tickTime',
      value: '2000',
      text: 'tickTime is not set, so a tick takes 3000 ms',
      condition: 'zookeeper-misconfigured',
    }));
  return (differing.length > 0 ? differing : unset).map((flaw) => ({ ...flaw, effect: 'harmless' }));
}
