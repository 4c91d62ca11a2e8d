/** The steps of a runbook as bash functions. Each command appears exactly as in the JSON. */
import { controlIn } from '../idioms.js';
import { commandsOf, type RunbookCommand, type RunbookSection, type RunbookStep } from '../runbook.js';
import { expand, CONSENTS } from '../vocabulary.js';

/** A text in double quotes, with `{NAME}` for its variables, which the script fills in when it prints it. */
export const quotedText = (text: string): string =>
  `"${expand(text, (name) => `{${name}}`).replace(/["$\\`]/g, '\\$&')}"`;

/** What the script counts within a step. `undefined` stands for the condition, or for work that has no command. */
export function linesOf(step: RunbookStep): readonly (RunbookCommand | undefined)[] {
  if (!('commands' in step)) return [undefined];
  if (step.kind === 'commands') return step.commands;
  const isHostCheck = ({ checksHost }: RunbookCommand): boolean => checksHost === true;
  return [...step.commands.filter(isHostCheck), undefined, ...step.commands.filter((each) => !isHostCheck(each))];
}

const definition = (name: string, command: string): string =>
  command.includes('\n') ? `${name}() {\n${command.replace(/^/gm, '  ')}\n}` : `${name}() { ${command}; }`;

function callOf(each: RunbookCommand, step: RunbookStep, section: RunbookSection): string {
  const { command, changes, wait, prints, notes, summary, always, checksHost } = each;
  const commands = commandsOf(step);
  const firstChange = commands.findIndex((it) => it.changes);
  const isResult = section !== 'preconditions' && !changes && commands.indexOf(each) > firstChange;
  // A process that was told to stop ends within seconds.
  const isLong = isResult && !command.startsWith('pgrep');
  const that = checksHost ? undefined : (each.checks ?? step.checks);
  const next = commands[commands.indexOf(each) + 1];
  const holds = command.includes('-safemode enter') && commands.some((it) => it.always);
  const options = {
    that: that && quotedText(that),
    // Of several commands that establish one thing, the last reports it.
    quiet: that !== undefined && next !== undefined && (next.checks ?? step.checks) === that && 'yes',
    prints: notes === undefined && prints !== undefined && quotedText(prints),
    notes,
    wait: wait && (isLong ? '"$LONG_WAIT"' : '"$WAIT"'),
    summary: summary && quotedText(summary),
    starts: changes && controlIn(command, 'start')?.daemon,
    stops: changes && controlIn(command, 'stop')?.daemon,
    holds: holds && '1',
    always: always && 'yes',
  };
  const words = Object.entries(options).flatMap(([name, value]) => (value ? `--${name} ${value}` : []));
  return [changes ? 'change' : 'check', ...words].join(' ');
}

function blocksOf(step: RunbookStep, section: RunbookSection): readonly string[] {
  if (step.kind === 'configure') return ['configure'];
  if (step.kind === 'manual')
    return [step.done === undefined ? 'by_hand asked' : `${definition('cmd', step.done)}\nby_hand recognized`];
  return linesOf(step).map((each) => {
    if (each === undefined) return `${definition('cmd', 'condition' in step ? step.condition : ':')}\nonly_if`;
    if (each.consent !== undefined) return `consent ${quotedText(CONSENTS[each.consent])}`;
    const done = each.done === undefined ? [] : [definition('is_done', each.done)];
    return [definition('cmd', each.command), ...done, callOf(each, step, section)].join('\n');
  });
}

export function stepFunction(number: number, step: RunbookStep, section: RunbookSection, heading: string): string {
  const body = [`about ${quotedText(step.text)}`, ...blocksOf(step, section)].join('\n\n');
  // The script changes a configuration for all NameNodes at once.
  const group = step.kind === 'configure' ? 'any' : step.on;
  const place = `GROUP[${number}]=${group} HEADING[${number}]=${quotedText(heading)}`;
  return `${place}\nstep_${number}() {\n${body.replace(/^(?=.)/gm, '  ')}\n}`;
}

/** The function that lists what the `configure` step wants. */
export function settingsFunction(step: RunbookStep | undefined): string {
  if (step?.kind !== 'configure') return '';
  const wants = Object.entries(step.settings).map(([key, value]) => `wants ${quotedText(key)} ${quotedText(value)}`);
  if (step.on === 'any') return definition('settings', wants.join('\n'));
  return `${definition('own_settings', wants.join('\n'))}\nsettings() { for_each_namenode own_settings; }`;
}
