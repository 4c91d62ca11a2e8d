/** The steps of a runbook as bash functions. Each command appears exactly as in the JSON, and only once. */
import { controlIn } from '../idioms.js';
import {
  commandsOf,
  type NumberedStep,
  type RunbookCommand,
  type RunbookSection,
  type RunbookStep,
} from '../runbook.js';
import { expand, CONSENTS } from '../vocabulary.js';

/** A text in double quotes, with `{NAME}` for its variables, which the script fills in when it prints it. */
export const quotedText = (text: string): string =>
  `"${expand(text, (name) => `{${name}}`).replace(/["$\\`]/g, '\\$&')}"`;

/** What the script counts within a step. `undefined` stands for the condition, or for work that has no command. */
export function linesOf(step: RunbookStep): readonly (RunbookCommand | undefined)[] {
  if (!('commands' in step)) return [undefined];
  const commands = step.commands.filter(({ byHand }) => !byHand);
  if (step.kind === 'commands') return commands;
  const isHostCheck = ({ checksHost }: RunbookCommand): boolean => checksHost === true;
  return [...commands.filter(isHostCheck), undefined, ...commands.filter((each) => !isHostCheck(each))];
}

const definition = (name: string, command: string): string =>
  command.includes('\n') ? `${name}() {\n${command.replace(/^/gm, '  ')}\n}` : `${name}() { ${command}; }`;

/** The options with which an operator can start a daemon that this command leaves stopped, or `never`. */
function restartOf({ command, staysDown }: RunbookCommand, step: RunbookStep): string | undefined {
  const daemon = (controlIn(command, 'start') ?? controlIn(command, 'stop'))?.daemon;
  const starts = commandsOf(step).flatMap((each) => controlIn(each.command, 'start') ?? []);
  const { options } = starts.find((each) => each.daemon === daemon) ?? {};
  const isDiscarding = options !== undefined && commandsOf(step).some(({ discards }) => discards);
  return staysDown || isDiscarding ? 'never' : options;
}

function callOf(each: RunbookCommand, step: RunbookStep, section: RunbookSection): string {
  const { command, changes, wait, prints, notes, summary, always, checksHost, setsAside } = each;
  const commands = commandsOf(step);
  const firstChange = commands.findIndex((it) => it.changes);
  const isResult = section !== 'preconditions' && !changes && commands.indexOf(each) > firstChange;
  const that = checksHost ? undefined : (each.checks ?? step.checks);
  const next = commands[commands.indexOf(each) + 1];
  const previous = commands[commands.indexOf(each) - 1];
  const ended = previous?.changes && controlIn(previous.command, 'stop')?.daemon;
  // A process that was told to stop ends within seconds.
  const isLong = isResult && !ended;
  const started = changes ? controlIn(command, 'start') : undefined;
  const restart = restartOf(each, step);
  const holds = each.blocksWrites && commands.some((it) => it.always);
  const isEvidence =
    (each.proves === 'dispensable' || each.proves === 'stopped') &&
    commands.slice(commands.indexOf(each)).some((it) => it.setsAside);
  const options = {
    // Of several commands that establish one thing, the last reports it.
    [next !== undefined && (next.checks ?? step.checks) === that ? 'towards' : 'that']: that && quotedText(that),
    // The exit code says whether it has printed OK.
    prints: notes === undefined && prints !== undefined && prints !== 'OK' && quotedText(prints),
    notes,
    renews: each.renews && 'yes',
    evidence: isEvidence && 'yes',
    limit: wait && (isLong ? '"$LONG_WAIT"' : '"$WAIT"'),
    // The script has its own message for a daemon that does not exit.
    summary: !ended && summary && quotedText(summary),
    // biome-ignore lint/suspicious/noTemplateCurlyInString: this is bash.
    unless: each.checksSupervisor && '"${START_COMMAND:+$STOP_COMMAND}"',
    ended,
    starts: started?.daemon,
    passes: started?.options && quotedText(started.options),
    restart: changes && restart && quotedText(restart),
    moves: each.movesActive && 'yes',
    repeats: each.repeatsPrevious && 'yes',
    aside: setsAside && quotedText(setsAside.name),
    within: setsAside && quotedText(setsAside.within),
    of: setsAside?.daemon,
    stops: changes && controlIn(command, 'stop')?.daemon,
    holds: holds && '1',
    always: always && 'yes',
  };
  const words = Object.entries(options).flatMap(([name, value]) => (value ? `--${name} ${value}` : []));
  return [changes ? 'change' : 'check', ...words].join(' ');
}

/** A command with its call, and what it is named after if several steps have it. */
interface Block {
  readonly text: string;
  readonly about?: string | undefined;
}

const defineAndCall = (command: string, ...rest: readonly string[]): string =>
  [definition('cmd', command), ...rest].join(command.includes('\n') ? '\n' : '; ');

function blocksOf(step: RunbookStep, section: RunbookSection): readonly Block[] {
  if (step.kind === 'configure') return [{ text: 'configure' }];
  if (step.kind === 'manual')
    return [{ text: step.done === undefined ? 'by_hand asked' : defineAndCall(step.done, 'by_hand recognized') }];
  return linesOf(step).map((each): Block => {
    if (each === undefined)
      return {
        text: defineAndCall('condition' in step ? step.condition : ':', 'only_if'),
        about: step.only && `if ${step.only}`,
      };
    if (each.consent !== undefined) return { text: `consent ${quotedText(CONSENTS[each.consent])}` };
    const done = each.done === undefined ? [] : [`${definition('is_done', each.done)}\n`];
    return {
      text: done.join('') + defineAndCall(each.command, callOf(each, step, section)),
      about: each.checks ?? step.checks ?? each.summary,
    };
  });
}

/** A failure prints the command or what it establishes, which a text of one sentence only repeats. */
function explanationOf(step: RunbookStep): readonly Block[] {
  const isNamed = ({ checks = step.checks, changes, wait }: RunbookCommand): boolean =>
    checks !== undefined || (changes === true && !wait);
  const isEvident =
    'commands' in step && !step.text.includes('. ') && linesOf(step).every((each) => each && isNamed(each));
  return isEvident ? [] : [{ text: `about ${quotedText(step.text)}` }];
}

/** `steps` are numbered as in `--full`. A step or a command that occurs again is called instead of repeated. */
export function stepFunctions(steps: readonly NumberedStep[]): readonly string[] {
  const bodies = steps.map(({ step, section }): readonly Block[] => [
    ...explanationOf(step),
    ...blocksOf(step, section),
  ]);
  const texts = bodies.map((blocks) => JSON.stringify(blocks));
  const blocks = bodies.filter((_, index) => texts.indexOf(texts[index] ?? '') === index).flat();
  const shared = new Map<string, string>();
  for (const { text, about } of blocks) {
    if (about === undefined || shared.has(text) || blocks.filter((each) => each.text === text).length < 2) continue;
    const name = (about.toLowerCase().match(/[a-z]+/g) ?? []).slice(0, 7).join('_');
    shared.set(text, [...shared.values()].includes(name) ? `${name}_${shared.size}` : name);
  }
  const functions = steps.map(({ number }, index) => {
    const first = texts.indexOf(texts[index] ?? '');
    const lines = (bodies[index] ?? []).map(({ text }) => shared.get(text) ?? text);
    return definition(`step_${number}`, first < index ? `step_${steps[first]?.number}` : lines.join('\n'));
  });
  return [...functions, ...[...shared].map(([text, name]) => definition(name, text))];
}

/** The present fencing methods may have a password, so the script neither keeps nor prints them. */
function wantsLines(key: string, value: string): string {
  const added = /^\$FENCING_METHODS\n(\S+)$/.exec(value)?.[1];
  if (added === undefined) return `wants ${quotedText(key)} ${quotedText(value)}`;
  return [
    "local id=''",
    '! contains "$NAMENODE_HOSTS" "$THIS_HOST" || id=$(counterpart "$THIS_HOST" "$NAMENODE_HOSTS" "$NAMENODE_IDS")',
    `[[ $(setting ${quotedText(key)} "$ACTIVE_ID" "$id" | tr -d '[:space:]') == *${quotedText(added)} ]] ||`,
    `  echo ${quotedText(`  ${added}, as the last line of ${key} for`)} "$ACTIVE_ID"`,
  ].join('\n');
}

/** The function that lists what the `configure` step wants. */
export function settingsFunction(step: RunbookStep | undefined): string {
  if (step?.kind !== 'configure') return '';
  const wants = Object.entries(step.settings).map(([key, value]) => wantsLines(key, value));
  if (step.on === 'any') return definition('settings', wants.join('\n'));
  return `${definition('own_settings', wants.join('\n'))}\nsettings() { for_each_namenode own_settings; }`;
}
