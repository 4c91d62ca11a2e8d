/**
 * Follows the attempts to fence one NameNode with sshfence. That method kills whichever process has the NameNode's
 * port, so an attempt that began before a restart can kill the new process.
 */
import type { StampedEvent } from '../base/events.js';
import { type Lab, type PlannedRole, rolesOfPlan } from './plan/plan.js';
import { pidFile } from './state/state-dir.js';
import { roleEventReader } from './runtime/events.js';
import { readPidFile } from './process/pid-file.js';

interface Fencer {
  readonly id: string;
  read(): readonly StampedEvent[];
  usesSsh: boolean;
  /** When its unfinished attempt began. */
  beganMs: number | undefined;
  fencedMs: number;
}

export class SshFences {
  readonly #lab: Lab;
  readonly #target: string | undefined;
  readonly #fencers: readonly Fencer[];

  constructor(lab: Lab, nameNode: PlannedRole) {
    this.#lab = lab;
    this.#target = nameNode.nameNodeId;
    this.#fencers = rolesOfPlan(lab.plan)
      .filter(({ kind, nameservices }) => kind === 'zkfc' && nameservices?.[0] === nameNode.nameservices?.[0])
      .map(({ id }) => ({
        id,
        read: roleEventReader(lab.dir, lab.plan, id),
        usesSsh: false,
        beganMs: undefined,
        fencedMs: 0,
      }));
  }

  /** The running ZKFC whose attempt began by `wallMs` and has not ended. */
  pendingFrom(wallMs: number): string | undefined {
    return this.#read().find(({ id, beganMs = Infinity }) => {
      if (beganMs > wallMs) return false;
      const found = readPidFile(pidFile(this.#lab.dir, id));
      return found.kind === 'alive' && !found.facts.paused;
    })?.id;
  }

  /** The ZKFC that has fenced the NameNode since `wallMs`. */
  succeededSince(wallMs: number): string | undefined {
    return this.#read().find(({ fencedMs }) => fencedMs >= wallMs)?.id;
  }

  #read(): readonly Fencer[] {
    for (const fencer of this.#fencers)
      for (const event of fencer.read()) {
        if (event.type === 'RoleStarted') {
          fencer.usesSsh = event.config?.zkfc?.fencing.some(({ type }) => type === 'ssh') === true;
          fencer.beganMs = undefined;
        }
        if (!('target' in event) || event.target !== this.#target) continue;
        if (event.type === 'FencingStarted') fencer.beganMs = event.wallMs;
        if (event.type === 'FencingFailed' || event.type === 'ActiveFenced') fencer.beganMs = undefined;
        if (event.type === 'ActiveFenced') fencer.fencedMs = event.wallMs;
      }
    return this.#fencers.filter(({ usesSsh }) => usesSsh);
  }
}
