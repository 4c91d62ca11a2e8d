/** Completion of the arguments that `halab hdfs` and `halab haadmin` pass on to Hadoop's commands. */
import { COMMANDS as HAADMIN_COMMANDS } from '../../tools/hadoop/haadmin/usage.js';
import { candidatesOf, nameNodeIds, valuesOf, type Candidate, type Values } from './values.js';

/** `before`: the complete words after `hdfs`. */
export function hdfsCandidates(before: readonly string[], partial: string, context: Values): readonly Candidate[] {
  const [command, ...rest] = before;
  if (command === undefined) return candidatesOf(context.hdfsCommands);
  if (command === 'haadmin') return haadminCandidates(rest, partial, context);
  return rest.length > 0 ? [] : candidatesOf(context.subcommandsOf?.(command) ?? []);
}

function haadminCandidates(before: readonly string[], partial: string, context: Values): readonly Candidate[] {
  if (before.at(-1) === '-ns') return valuesOf('nameservice', context);
  const nameservice = before.includes('-ns') ? before[before.indexOf('-ns') + 1] : undefined;
  const at = before.findIndex((word) => Object.hasOwn(HAADMIN_COMMANDS, word));
  const usage = HAADMIN_COMMANDS[before[at] ?? ''];
  if (usage === undefined)
    return [
      ...Object.entries(HAADMIN_COMMANDS).map(([word, { help }]) => ({ word, description: help.split('\n')[0] ?? '' })),
      ...(nameservice === undefined ? [{ word: '-ns', description: 'Select a nameservice' }] : []),
    ];
  const given = before.slice(at + 1);
  if (before[at] === '-help')
    return given.length === 0 ? candidatesOf(Object.keys(HAADMIN_COMMANDS).map((name) => name.slice(1))) : [];
  const ids = given.filter((word) => !word.startsWith('-'));
  const wantsId = ids.length < (usage.args?.match(/<serviceId>/g) ?? []).length;
  const found = partial.startsWith('-')
    ? candidatesOf(usage.options.map((option) => `--${option}`))
    : wantsId
      ? nameNodeIds(context, nameservice)
      : [];
  return found.filter(({ word }) => !given.includes(word));
}
