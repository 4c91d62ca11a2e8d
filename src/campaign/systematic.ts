/**
 * Faults of two seconds at every step of a failover, one run each: not by chance, as a storm has them, but all. A first
 * run kills whoever leads and notes the steps of what follows, as events tell them; then, for each step and each role
 * concerned, the same run is made again with a kill, a freeze and a cut, just before the step and just behind it.
 */
import { isProgressEvent, type LabEvent } from '../base/events.js';
import { runSeed } from './campaign.js';
import type { Job } from './worker.js';
import { SCENARIOS } from './scenarios.js';
import type { Blow, Strike } from './strikes.js';

export type SystematicScenario = 'zk' | 'ha';

export interface Trial extends Job {
  /** What it is about: `LockCreated of zkfc2: kill zkfc2, just before`. */
  readonly text: string;
}

interface Step {
  readonly atMs: number;
  readonly type: LabEvent['type'];
  readonly role: string;
  readonly concerned: readonly string[];
}

/** Whoever had this event last leads. */
const LEADS = { zk: 'LeaderEstablished', ha: 'BecameActive' } as const;
/** Long enough that whoever leads does not come back in the midst of it. */
const OPENING = { atMs: 300, forMs: 4000 } as const;
/** What comes later is another failover. */
const WINDOW_MS = 8000;
const FAULT_MS = 2000;
const JUST_BEFORE_MS = 1;
/** Who can be struck: clients are not part of the protocol. */
const ROLE = /^(zk|jn|nn|zkfc)\d+$/;

/** All trials of a seed; empty if nobody leads when the storm begins. */
export async function trialsOf(scenario: SystematicScenario, seed: number): Promise<readonly Trial[]> {
  let leader: string | undefined;
  await runSeed(SCENARIOS[scenario], seed, {
    strikes: [],
    onEvent: ({ type, role }, atMs) => {
      if (atMs === undefined && type === LEADS[scenario]) leader = role;
    },
  });
  if (leader === undefined) return [];
  const opening: Strike = { ...OPENING, type: 'kill', target: leader };
  const steps = new Map<string, Step>();
  await runSeed(SCENARIOS[scenario], seed, {
    strikes: [opening],
    onEvent: (event, atMs) => {
      if (isProgressEvent(event)) return;
      const { type, role } = event;
      const key = `${type} ${role}`;
      if (atMs === undefined || atMs <= OPENING.atMs || atMs > WINDOW_MS || !ROLE.test(role) || steps.has(key)) return;
      const target = 'target' in event && ROLE.test(event.target) ? [event.target] : [];
      steps.set(key, { atMs, type, role, concerned: [...new Set([role, ...target])] });
    },
  });
  return [...steps.values()].flatMap((step) =>
    step.concerned.flatMap((role) =>
      blowsAt(role).flatMap(({ words, blow }) =>
        [JUST_BEFORE_MS, 0].map((beforeMs): Trial => {
          const strike: Strike = { atMs: Math.max(0, step.atMs - beforeMs), ...blow };
          return {
            text: `${step.type} of ${step.role}: ${words}, just ${beforeMs > 0 ? 'before' : 'behind'}`,
            scenario,
            seed,
            options: { strikes: [opening, strike].sort((a, b) => a.atMs - b.atMs) },
          };
        }),
      ),
    ),
  );
}

function blowsAt(role: string): readonly { readonly words: string; readonly blow: Blow }[] {
  return [
    { words: `kill ${role}`, blow: { type: 'kill', target: role, forMs: FAULT_MS } },
    { words: `pause ${role}`, blow: { type: 'pause', target: role, forMs: FAULT_MS } },
    {
      words: `cut ${role} off`,
      blow: { type: 'fault', fault: { type: 'cut', from: [role], to: ['*'] }, forMs: FAULT_MS },
    },
  ];
}
