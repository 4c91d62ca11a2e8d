/** The repairs that a step can advise. Each is a typed value, and gets its sentence only when it is reported. */
import { shellWord } from '../base/shell-word.js';
import { conditionOf, type ConditionRef } from '../conditions/catalogue.js';
import type { RoleState, TypedCommand } from '../observe/cluster-state.js';
import { traitsOf, type RepairKind } from '../takeover/repairs.js';
import type { Remedy } from './readiness.js';

/** A role, a host or a fault. */
export interface Target {
  readonly id: string;
  readonly description?: string;
}

export interface Repair extends Pick<Remedy, 'command' | 'typed' | 'edit'> {
  readonly kind: RepairKind;
  readonly targets?: readonly Target[];
  /** What its command runs on a host. */
  readonly onHost?: TypedCommand;
  /** `purpose` continues the sentence, as in ` to regain a standby`. Some sentences take none. */
  text(purpose?: string): string;
  /** The cause would also end without it. */
  readonly transient?: boolean;
  /** The condition whose remedy in the catalogue it is. */
  readonly remedyOf?: ConditionRef;
  /** Of a decision: the usual cure, and the data that it discards. */
  readonly cure?: { readonly step: Repair; readonly discards: string };
}

export const idsOf = (roles: readonly Target[]): string => roles.map(({ id }) => id).join(', ');

export const NO_REPAIR: Repair = { kind: 'none', text: () => '' };

export const waitFor = (what: string): Repair => ({
  kind: 'wait',
  text: (purpose = '') => `Wait ${what}${purpose}.`,
  transient: true,
});

export const act = (sentence: string, command?: string): Repair => ({
  kind: command === undefined ? 'advise' : 'run',
  text: () => sentence,
  command,
});

/** One of Hadoop's commands that has to run on the role's host. */
export const runOn = ({ host }: RoleState, sentence: string, line: string): Repair => ({
  ...act(sentence, `shell ${shellWord(host)} -- ${line}`),
  onHost: { host, line },
});

/** The catalogue's remedy. `command` performs it in a lab. */
export const advise = (remedyOf: ConditionRef, command?: string): Repair => ({
  ...act(conditionOf(remedyOf).remedies.join(' '), command),
  remedyOf,
});

export const inspecting = (repair: Repair): Repair => ({ ...repair, kind: 'inspect' });

export const readLog = ({ id }: Target): Repair =>
  inspecting(act(`Look for the reason in the log of ${id}.`, `logs ${id}`));

export const decision = (what: string): Repair => ({ ...act(`A person must decide: ${what}.`), kind: 'decide' });

const VERBS = { power: 'Bring back', heal: 'End', resume: 'Resume', start: 'Start', stop: 'Stop', restart: 'Restart' };

export type TargetedKind = keyof typeof VERBS;

function listText(kind: TargetedKind, targets: readonly Target[]): string {
  const names = targets.map(({ id, description }) => (description === undefined ? id : `${id} (${description})`));
  const noun = kind === 'power' ? 'host' : kind === 'heal' ? 'fault' : undefined;
  const list = [names.slice(0, -1).join(', '), names.at(-1)].filter(Boolean).join(' and ');
  return noun === undefined ? list : `${noun}${targets.length > 1 ? 's' : ''} ${list}`;
}

/** One command for all targets. A bare `heal` brings back every host, and also ends every fault. */
export function repairOf(kind: TargetedKind, all: readonly Target[]): Repair {
  const targets = [...new Map(all.map((target) => [target.id, target])).values()];
  const { command } = traitsOf(kind);
  return {
    kind,
    targets,
    text: (purpose = '') => `${VERBS[kind]} ${listText(kind, targets)}${purpose}.`,
    command: command === undefined ? 'heal' : [command, ...targets.map(({ id }) => id)].join(' '),
  };
}

export const withPurpose = (repair: Repair, purpose: string): Repair => ({
  ...repair,
  text: () => repair.text(purpose),
});
