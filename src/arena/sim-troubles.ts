/** The events, logs and disks from which cluster/diagnosis/role-troubles.ts explains a simulated lab. */
import type { RoleStopped, TroubleSources } from '../cluster/diagnosis/role-troubles.js';
import { DirectoryNode, FileNode } from '../host/sim/file-system.js';
import type { Complaint } from '../logs/problems/last-words.js';
import type { SimLab } from './sim-lab.js';
import { directoriesOf } from './sim-roles.js';

const KEPT_COMPLAINTS = 20;

/** It observes the lab from now on, and sends no message. */
export function simTroubleSources({ world, roles, map }: SimLab): TroubleSources {
  const stops = new Map<string, RoleStopped>();
  const complaints = new Map<string, readonly Complaint[]>();
  world.observe({
    onEvent(event): void {
      // A role's own clock may have been stepped.
      if (event.type === 'RoleStopped') stops.set(event.role, { ...event, wallMs: world.wallMs() });
      else if (event.type === 'RoleLaunched') for (const each of [stops, complaints]) each.delete(event.target);
    },
    onLog(id, level, text): void {
      if ((level !== 'warn' && level !== 'error') || !roles.has(id)) return;
      complaints.set(id, [...(complaints.get(id) ?? []).slice(1 - KEPT_COMPLAINTS), { wallMs: world.wallMs(), text }]);
    },
  });
  return {
    stopOf: ({ id }) => stops.get(id),
    complaintsOf: ({ id }) => complaints.get(id) ?? [],
    storageOf({ id, host }): ReturnType<TroubleSources['storageOf']> {
      const role = roles.get(id);
      if (role === undefined) return undefined;
      const { files } = world.machine(host);
      const directories =
        role.kind === 'journalnode'
          ? [`${role.config.editsDirs[map.nameservice] ?? role.config.editsDir}/${map.journal}`]
          : directoriesOf(role);
      return {
        directories,
        list(path): readonly string[] {
          const node = files.find(path);
          return node instanceof DirectoryNode ? [...node.children.keys()] : [];
        },
        read(path): Buffer | undefined {
          const node = files.find(path);
          return node instanceof FileNode ? node.read(0, node.size) : undefined;
        },
      };
    },
  };
}
