/** The event files, logs and directories from which role-troubles.ts explains a live lab. */
import { readFileSync } from 'node:fs';
import type { StampedEvent } from '../../base/events.js';
import { orElse } from '../../base/or-else.js';
import type { LoadedConfiguration } from '../../config/hadoop/load.js';
import type { Complaint } from '../../logs/problems/last-words.js';
import type { RoleState } from '../../observe/cluster-state.js';
import { hadoopStorage, zooKeeperStorage } from '../directory/storage-dirs.js';
import { rolesOfPlan, type Lab } from '../plan/plan.js';
import { readZooOf } from '../host-conf/describe-host.js';
import { followEventsOfType, type EventReader } from '../process/lab-events.js';
import { LogTail } from '../process/logs.js';
import type { TroubleSources } from './role-troubles.js';
import { roleEventReader } from '../runtime/events.js';
import { eventsFile, logFile } from '../state/state-dir.js';
import { namesIn } from '../state/storage-files.js';

/** Enough for several of a JVM's stack traces. */
const LOG_LINES = 300;

/** `configurationOn` returns undefined for a host whose files cannot be read. */
export function troubleSources(
  lab: Lab,
  configurationOn: (host: string) => LoadedConfiguration | undefined,
): TroubleSources {
  const readLaunches = followEventsOfType(eventsFile(lab.dir, 'lab'), 'RoleLaunched');
  const launches = new Map<string, number>();
  const launchOf = (id: string): number => {
    for (const event of readLaunches()) if (event.type === 'RoleLaunched') launches.set(event.target, event.wallMs);
    return launches.get(id) ?? 0;
  };
  const lives = new Map<string, { readonly read: EventReader; last?: StampedEvent | undefined }>();
  const known = new Map<string, { readonly conf: LoadedConfiguration; readonly directories: readonly string[] }>();
  const directoriesOf = ({ id }: RoleState): readonly string[] | undefined => {
    const role = rolesOfPlan(lab.plan).find((each) => each.id === id);
    const conf = role && configurationOn(role.host);
    if (role === undefined || conf === undefined) return undefined;
    if (known.get(id)?.conf !== conf) {
      const zoo = role.kind === 'zookeeper' ? readZooOf(lab, role) : undefined;
      known.set(id, { conf, directories: zoo ? zooKeeperStorage(lab, role, zoo) : hadoopStorage(lab, role, conf) });
    }
    return known.get(id)?.directories;
  };
  return {
    stopOf({ id }): ReturnType<TroubleSources['stopOf']> {
      const life = lives.get(id) ?? { read: roleEventReader(lab.dir, lab.plan, id) };
      lives.set(id, life);
      life.last = life.read().findLast(({ type }) => type === 'RoleStarted' || type === 'RoleStopped') ?? life.last;
      return life.last?.type === 'RoleStopped' && life.last.wallMs >= launchOf(id) ? life.last : undefined;
    },
    complaintsOf({ id }): readonly Complaint[] {
      const sinceMs = launchOf(id);
      const records: Complaint[] = [];
      for (const { wallMs, level, text, continued } of new LogTail(id, logFile(lab.dir, id), LOG_LINES).read()) {
        if (wallMs < sinceMs || (level !== 'warn' && level !== 'error')) continue;
        const head = continued ? records.pop() : undefined;
        records.push({ wallMs, text: head === undefined ? text : `${head.text}\n${text}` });
      }
      return records;
    },
    storageOf(role): ReturnType<TroubleSources['storageOf']> {
      const directories = orElse(() => directoriesOf(role), undefined);
      return directories && { directories, list: namesIn, read: (path) => orElse(() => readFileSync(path), undefined) };
    },
  };
}
