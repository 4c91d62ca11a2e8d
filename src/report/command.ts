/** The words for the command of `kill-active --with` and its effects, in every kind of report. */
import type { RoleEffect } from '../account/effects.js';
import { OUTSIDE } from '../base/client-commands.js';
import { durationText } from '../base/duration.js';
import type { TestedCommand } from './result.js';

type Effects = Pick<TestedCommand, 'effects' | 'faults' | 'before'>;

/** `killed nn1 (active), zkfc1; started nn1`. Only the first mention of a NameNode has its earlier state. */
function listed({ effects, before }: Effects, cause: RoleEffect['by']): readonly string[] {
  const own = effects.filter(({ by }) => by === cause);
  const name = (each: RoleEffect): string =>
    (each.effect === 'demoted' ? before[each.role] === 'active' : Object.hasOwn(before, each.role)) &&
    effects.find(({ role }) => role === each.role) === each
      ? `${each.role} (${before[each.role]})`
      : each.role;
  return [...new Set(own.map(({ effect }) => effect))].map((effect) => {
    const roles = own.flatMap((each) => (each.effect === effect ? name(each) : [])).join(', ');
    if (cause === 'itself' || cause === 'unknown') return `${roles} ${effect}`;
    return `${effect === 'exited' ? 'ended' : effect} ${roles}`;
  });
}

/** Completes "the command ...". */
export function effectText(command: Effects): string {
  const parts = [...listed(command, 'command'), ...command.faults.map((fault) => `injected a fault (${fault})`)];
  if (parts.length > 0) return parts.join('; ');
  return command.effects.length > 0 ? 'had no proven effect' : 'killed, stopped, paused or demoted no role';
}

export function commandFacts(command: TestedCommand): readonly (readonly [name: string, text: string])[] {
  const { host, exitCode, timedOut, durationMs } = command;
  const end = exitCode !== null ? `exited with code ${exitCode}` : timedOut ? 'timed out' : 'was interrupted';
  const others = [
    ...listed(command, 'fencing').map((text) => `fencing ${text}`),
    ...listed(command, 'itself'),
    ...listed(command, 'unknown').map((text) => `${text}, cause unknown`),
  ];
  return [
    ['Command', `${end} after ${durationText(durationMs)}, ${host === OUTSIDE ? 'as a client' : `on ${host}`}`],
    ['Effect', effectText(command)],
    ...(others.length > 0 ? [['Also', others.join('; ')] as const] : []),
  ];
}
