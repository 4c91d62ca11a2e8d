/** The settings on which the hosts of a cluster must agree, and a record of those with which each daemon started. */
import { dirname, resolve } from 'node:path';
import { keySet } from '../../config/hadoop/nameservice.js';
import { directoriesOf } from '../../config/hadoop/storage-keys.js';
import type { RoleName } from '../../config/topology.js';
import { makeDirectory } from '../../host/live/make-directory.js';
import { hdfsLayoutOf } from '../plan/layout.js';
import type { Lab, PlannedRole } from '../plan/plan.js';
import { startedSettingsFile } from '../state/state-dir.js';
import { readStateFile, writeStateFile } from '../state/state-file.js';
import { attempt, type HostFiles } from './files.js';

const VERSION = 1;

/** `client` is any `hdfs dfs` or `haadmin`. */
export type Reader = RoleName | 'client';

interface KeyRule {
  readonly key: RegExp;
  readonly readers: readonly Reader[];
  /** Each host may have a value of its own. */
  readonly isLocal?: true;
}

const RULES: readonly KeyRule[] = [
  { key: /^fs\.defaultFS$/, readers: ['client'] },
  { key: /^dfs\.client\.failover\.proxy\.provider\./, readers: ['client'], isLocal: true },
  { key: /^dfs\.(nameservices$|ha\.namenodes\.)/, readers: ['client', 'namenode', 'zkfc', 'datanode'] },
  { key: /^dfs\.namenode\.rpc-address/, readers: ['client', 'namenode', 'zkfc', 'datanode'] },
  { key: /^dfs\.namenode\.(servicerpc|lifeline\.rpc)-address/, readers: ['namenode', 'zkfc', 'datanode'] },
  { key: /^dfs\.namenode\.(http-address|shared\.edits\.dir)/, readers: ['namenode'] },
  { key: /^dfs\.ha\.automatic-failover\.enabled/, readers: ['namenode', 'zkfc'] },
  { key: /^(ha\.zookeeper\.(quorum|parent-znode)|dfs\.ha\.zkfc\.port)/, readers: ['zkfc'] },
  { key: /^dfs\.ha\.namenode\.id$/, readers: ['namenode', 'zkfc'], isLocal: true },
  { key: /^dfs\.ha\.fencing\.methods/, readers: ['zkfc'], isLocal: true },
  { key: /^dfs\.namenode\.name\.dir(?!\.restore)/, readers: ['namenode'], isLocal: true },
  { key: /^dfs\.journalnode\.(edits\.dir|rpc-address)/, readers: ['journalnode'], isLocal: true },
  { key: /^dfs\.datanode\.data\.dir$/, readers: ['datanode'], isLocal: true },
  { key: /^hadoop\.tmp\.dir$/, readers: ['namenode', 'datanode'], isLocal: true },
  { key: /^(server\.\d+|tickTime)$/, readers: ['zookeeper'] },
  { key: /^(clientPort|dataDir)$/, readers: ['zookeeper'], isLocal: true },
];

export const ruleOf = (key: string): KeyRule | undefined => RULES.find((rule) => rule.key.test(key));

/** All that a host's files set. The keys of zoo.cfg cannot be mistaken for Hadoop's. */
export const settingsOf = ({ conf, zoo }: HostFiles): ReadonlyMap<string, string> =>
  new Map([
    ...[...(conf?.settings() ?? [])].map(([key, value]) => [key, value.trim()] as const),
    ...[...(zoo?.properties ?? [])].map(([key, { value }]) => [key, value] as const),
  ]);

const readBy = (files: HostFiles, { kind }: PlannedRole): Readonly<Record<string, string>> =>
  Object.fromEntries([...settingsOf(files)].filter(([key]) => ruleOf(key)?.readers.some((each) => each === kind)));

export const STORAGE_KEYS: Readonly<Record<string, string>> = {
  namenode: 'dfs.namenode.name.dir',
  datanode: 'dfs.datanode.data.dir',
  journalnode: 'dfs.journalnode.edits.dir',
};

/** The role's only storage directory, and its key. Undefined if it has none or several. */
export function storageOf(
  { kind, nameNodeId }: PlannedRole,
  { conf }: HostFiles,
): { readonly key: string; readonly directory: string } | undefined {
  const base = STORAGE_KEYS[kind];
  if (base === undefined || conf === undefined) return undefined;
  const key = keySet(conf, base, hdfsLayoutOf(conf).nameservice, nameNodeId);
  const [[directory, ...others] = []] = attempt(() => directoriesOf(conf, key));
  return directory === undefined || others.length > 0 ? undefined : { key, directory: resolve('/', directory) };
}

/** The storage directories with which the role has been started, the latest first. */
export const directoriesUsed = ({ dir }: Lab, { host, kind }: PlannedRole): readonly string[] =>
  (readStateFile(startedSettingsFile(dir, host, kind), VERSION)?.directories ?? []) as readonly string[];

/** Throws LabError `DISK_FULL`, `DISK_FAILED`. */
export function recordSettings(lab: Lab, role: PlannedRole, files: HostFiles): void {
  const file = startedSettingsFile(lab.dir, role.host, role.kind);
  const directories = [...new Set([storageOf(role, files)?.directory ?? [], directoriesUsed(lab, role)].flat())];
  makeDirectory(dirname(file));
  writeStateFile(file, { version: VERSION, settings: readBy(files, role), directories });
}

/** The keys whose values have changed since the role was started. Throws LabError `NEWER_FORMAT`. */
export function changedSinceStart({ dir }: Lab, role: PlannedRole, files: HostFiles): readonly string[] {
  const now = readBy(files, role);
  const record = readStateFile(startedSettingsFile(dir, role.host, role.kind), VERSION);
  const before = (record?.settings ?? now) as typeof now;
  return Object.keys({ ...now, ...before }).filter((key) => before[key] !== now[key]);
}
