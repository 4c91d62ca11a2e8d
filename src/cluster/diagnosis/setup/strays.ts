/** A character that only looks right explains a flaw better than what the parser made of the value. */
import { shownHadoopValue } from '../../../config/hadoop/shown.js';
import { straySettings } from '../../../config/hadoop/stray-settings.js';
import { withoutStrays } from '../../../config/stray-characters.js';
import { invisibleIn, readable, visibleKey } from '../../../config/zookeeper/invisible.js';
import type { HostFiles } from '../../by-hand/files.js';
import type { Flaw } from './flaw.js';

interface Stray {
  /** As it is read, and as an editor shows it. */
  readonly key: string;
  readonly meant: string;
  readonly value: string;
  readonly problem: string;
  readonly remedy: string;
}

function straysOf({ conf, zoo }: HostFiles): readonly Stray[] {
  const ofZooKeeper = [...(zoo?.properties.values() ?? [])].flatMap((property) => {
    const found = invisibleIn(property);
    return found ? { ...found, key: property.key, meant: visibleKey(property), value: readable(property.value) } : [];
  });
  const ofHadoop = conf ? straySettings(conf).map((it) => ({ ...it, value: conf.untrimmed(it.key) ?? '' })) : [];
  return [...ofHadoop, ...ofZooKeeper];
}

/** If the flaw's key has such a character in its name or value, the repair is to replace it. */
export function namingStray(flaw: Flaw, all: readonly HostFiles[]): Flaw {
  const files = all.find(({ host }) => host === flaw.host);
  const stray = files && straysOf(files).find(({ key, meant }) => meant === flaw.key || key === flaw.replaces);
  if (stray === undefined) return flaw;
  const { typed: _typed, ...rest } = flaw;
  const { key, meant, problem: text, remedy } = stray;
  if (key !== meant) return { ...rest, text, fix: `${remedy}, in the name ${meant}`, replaces: key };
  const plain = withoutStrays(stray.value).trim();
  const isShown = flaw.file === 'zoo.cfg' || shownHadoopValue(key, plain) === plain;
  return { ...rest, text, fix: `${remedy}, in the value of ${key}`, value: isShown ? plain : undefined };
}
