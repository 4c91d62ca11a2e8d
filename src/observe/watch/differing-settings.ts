/** Finds the settings on which the running NameNodes disagree with each other, or with the given files. Pure. */
import { SHARED_EDITS, suffixed } from '../../config/hadoop/nameservice.js';
import type { DifferingSetting, RoleState } from '../cluster-state.js';
import { areDifferent, type Resolved } from './address-lists.js';
import {
  failoverSettingOf,
  valueIn,
  type FailoverSetting,
  type SettingsView,
  type SettingValue,
} from './failover-settings.js';

export interface GivenFiles extends SettingsView {
  /** They do not name all daemons, so they say nothing about the servers' own settings. */
  readonly areOfClient: boolean;
}

export interface RunningSettings {
  readonly nameNode: RoleState;
  readonly view: SettingsView;
}

/** The order of two starts within this time says nothing about which has read the newer files. */
const SAME_START_MS = 60_000;

interface Difference {
  readonly setting: DifferingSetting;
  /** The hosts in its values. Their IP addresses may show that the values are equal after all. */
  readonly hosts: readonly string[];
}

export function differencesOf(
  running: readonly RunningSettings[],
  files: GivenFiles | undefined,
  resolved?: Resolved,
): readonly Difference[] {
  const views = [...running.map(({ view }) => view), ...(files ? [files] : [])];
  const settings = new Map<string, FailoverSetting>();
  for (const { keys, nameservice } of views)
    for (const each of keys.flatMap((key) => failoverSettingOf(key, nameservice) ?? []))
      settings.set(each.nameNodeId ? suffixed(each.name, nameservice, each.nameNodeId) : each.name, each);
  // A key that is set for single NameNodes is meant to differ between them.
  for (const { name, nameNodeId } of settings.values()) if (nameNodeId !== undefined) settings.delete(name);
  return [...settings]
    .sort(([a], [b]) => a.localeCompare(b))
    .flatMap(([key, setting]) => differenceOf(key, setting, running, wantedBy(files, setting), resolved) ?? []);
}

function wantedBy(files: GivenFiles | undefined, setting: FailoverSetting): SettingValue | undefined {
  if (files === undefined || (files.areOfClient && setting.kind !== 'members')) return undefined;
  const value = valueIn(files, setting);
  // One address is enough to reach an ensemble.
  const isEntryPoint = setting.kind === 'servers' && hostsIn(value).length === 1 && setting.name !== SHARED_EDITS;
  return isEntryPoint ? undefined : value;
}

const hostsIn = (value: SettingValue | undefined): readonly string[] =>
  typeof value?.compared === 'object' ? value.compared.servers.map(({ host }) => host) : [];

function differenceOf(
  key: string,
  setting: FailoverSetting,
  running: readonly RunningSettings[],
  given: SettingValue | undefined,
  resolved: Resolved,
): Difference | undefined {
  const differ = ({ compared: a }: SettingValue, { compared: b }: SettingValue): boolean =>
    typeof a === 'object' && typeof b === 'object' ? areDifferent(a, b, resolved) : a !== b;
  const values = running.flatMap(({ nameNode, view }) => {
    const value = valueIn(view, setting);
    // An observer is never elected, and usually tails more often.
    if (value === undefined || (nameNode.haState === 'OBSERVER' && setting.kind === 'behaviour')) return [];
    return [{ ...value, ...(key === SHARED_EDITS && nameNode.journal && { compared: nameNode.journal }), nameNode }];
  });
  const [newest] = values.toSorted((a, b) => (a.nameNode.uptimeMs ?? 0) - (b.nameNode.uptimeMs ?? 0));
  const active = values.find(({ nameNode }) => nameNode.haState === 'ACTIVE');
  const isActiveAsNew = (active?.nameNode.uptimeMs ?? Infinity) - (newest?.nameNode.uptimeMs ?? 0) < SAME_START_MS;
  const peer = isActiveAsNew ? active : newest;
  const unlike = (other: SettingValue | undefined): readonly string[] =>
    values.filter((each) => other !== undefined && differ(each, other)).map(({ nameNode }) => nameNode.id);
  // A key that the files omit may be set elsewhere, so its default counts only if a NameNode runs with it.
  const wanted = given?.isDefault && unlike(given).length === values.length ? undefined : given;
  const [unlikeFiles, unlikePeer] = [unlike(wanted), unlike(peer)];
  if (unlikeFiles.length + unlikePeer.length === 0) return undefined;
  return {
    setting: {
      key,
      values: values.map(({ nameNode, shown }) => ({ nameNode: nameNode.id, value: shown })),
      inFiles: wanted?.shown,
      ...(unlikeFiles.length > 0
        ? { outdated: unlikeFiles, comparedWith: 'files' }
        : { outdated: unlikePeer, comparedWith: isActiveAsNew ? 'active' : 'newest' }),
      mayRefuseClients: setting.kind === 'service' ? unlike(active) : [],
    },
    hosts: [...values, wanted].flatMap(hostsIn),
  };
}
