/**
 * The vocabulary of random faults, shared by a drill's `storm` step and by simulation campaigns. Each of them picks a
 * kind and draws an Injection of that kind from its own distribution.
 */
import type { Fault } from './fault.js';
import { describeFault } from './fault-text.js';

/** Campaigns draw by position in this list, so reordering it changes the run of every seed. */
export const RANDOM_FAULT_KINDS = [
  'kill',
  'powerLoss',
  'pause',
  'cut',
  'isolate',
  'bridge',
  'delay',
  'loss',
  'bandwidth',
  'refuse',
  'halfOpen',
  'unresolved',
  'slowDisk',
  'fullDisk',
  'readOnlyDisk',
  'failingSync',
  'unsyncedLost',
  'clock',
] as const;

export type RandomFaultKind = (typeof RANDOM_FAULT_KINDS)[number];

/** An Injection is one drawn fault that lasts `forMs`. Fault lists (`sim --faults`) store this shape. */
export type Injection =
  | { readonly type: 'kill'; readonly target: string; readonly forMs: number; readonly losesUnsynced?: true }
  | { readonly type: 'pause'; readonly target: string; readonly forMs: number }
  | { readonly type: 'power'; readonly machine: string; readonly forMs: number }
  | { readonly type: 'fault'; readonly fault: Fault; readonly forMs: number };

/** Describes an injection without its duration. */
export function describeInjection(injection: Injection): string {
  switch (injection.type) {
    case 'kill':
      return `kill ${injection.target}${injection.losesUnsynced === true ? ' (losing unsynced data)' : ''}`;
    case 'pause':
      return `pause ${injection.target}`;
    case 'power':
      return `cut power to ${injection.machine}`;
    case 'fault':
      return describeFault(injection.fault);
  }
}
