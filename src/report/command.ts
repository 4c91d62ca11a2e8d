/** The words for the command of `kill-active --with` and its effects, in every kind of report. */
import type { RoleEffect } from '../account/effects.js';
import { OUTSIDE } from '../base/client-commands.js';
import { durationText } from '../base/duration.js';
import type { TestedCommand } from './result.js';

type Effects = Pick<TestedCommand, 'effects' | 'faults' | 'faultsAtMs'>;

/** Consecutive effects of one kind and cause share a phrase: `killed nn1 (active), zkfc1`. A text stays as it is. */
function phrasesOf(items: readonly (RoleEffect | string)[]): readonly string[] {
  const groups: ([RoleEffect, ...RoleEffect[]] | string)[] = [];
  for (const item of items) {
    const last = groups.at(-1);
    if (typeof item === 'string') groups.push(item);
    else if (Array.isArray(last) && last[0].effect === item.effect && last[0].by === item.by) last.push(item);
    else groups.push([item]);
  }
  return groups.map((group) => {
    if (typeof group === 'string') return group;
    const [{ effect, by }] = group;
    const roles = group.map(({ role, state }) => (state === undefined ? role : `${role} (${state})`)).join(', ');
    if (by === 'itself' || by === 'unknown') return `${roles} ${effect}${by === 'unknown' ? ', cause unknown' : ''}`;
    return `${by === 'fencing' ? 'fencing ' : ''}${effect === 'exited' ? 'ended' : effect} ${roles}`;
  });
}

/** Completes "the command ...". */
export function effectText({ effects, faults, faultsAtMs }: Effects): string {
  const timed = [
    ...effects.flatMap((item) => (item.by === 'command' ? { item, atMs: item.atMs } : [])),
    ...faults.map((text, at) => ({ item: `injected a fault (${text})`, atMs: faultsAtMs?.[at] ?? Number.MAX_VALUE })),
  ];
  if (timed.length > 0) return phrasesOf(timed.sort((a, b) => a.atMs - b.atMs).map(({ item }) => item)).join('; ');
  return effects.length > 0 ? 'had no proven effect' : 'killed, stopped, paused or demoted no role';
}

/** An older recording has only the states before the command, which are certain for its first effect. */
function withFirstState(command: TestedCommand): TestedCommand {
  const [first, ...rest] = command.effects;
  const state = first && new Map(Object.entries(command.before)).get(first.role);
  return first && state ? { ...command, effects: [{ state, ...first }, ...rest] } : command;
}

export function commandFacts(stored: TestedCommand): readonly (readonly [name: string, text: string])[] {
  const command = withFirstState(stored);
  const { host, exitCode, timedOut, durationMs, effects, allDown = [], backgroundKilled } = command;
  const end = exitCode !== null ? `exited with code ${exitCode}` : timedOut ? 'timed out' : 'was interrupted';
  const periods = allDown.map(({ fromMs, toMs }) =>
    toMs === undefined
      ? `from ${durationText(fromMs)} until halab restored the lab`
      : `for ${durationText(toMs - fromMs)}, from ${durationText(fromMs)}`,
  );
  const facts = [
    ['Command', `${end} after ${durationText(durationMs)}, ${host === OUTSIDE ? 'as a client' : `on ${host}`}`],
    ['Effect', effectText(command)],
    ['Also', phrasesOf(effects.filter(({ by }) => by !== 'command')).join('; ')],
    ['Warning', periods.length > 0 ? `every NameNode was down ${periods.join(', and ')}` : ''],
    ['Warning', backgroundKilled ? 'halab killed its background jobs, so their later effects are unknown' : ''],
  ] as const;
  return facts.filter(([, text]) => text !== '');
}
