/** What the dashboard's loop needs for a simulation. It reaches nothing outside of the simulator. */
import { HAADMIN_COMMANDS } from '../../api/sim-haadmin.js';
import { mappedRoles } from '../../base/cluster-map.js';
import { durationMs } from '../../base/duration.js';
import { LabError } from '../../base/errors.js';
import { HELD_STATES } from '../../base/fault.js';
import { splitLine } from '../../base/split-line.js';
import type { HalabCommand } from '../../commands/command.js';
import { newProgram } from '../../commands/program.js';
import { MOVING_TARGETS } from '../../observe/targets.js';
import type { Services } from '../screen.js';
import type { Command } from '../state.js';
import { simTimeText } from '../views/sim.js';
import { addSimCommands, SELECTION, TOOLS } from './program.js';
import type { SimSource } from './source.js';

export interface SimServicesOptions {
  /** Saves the run as a drill, and resolves with what to print. */
  save?(file: string): Promise<string>;
}

/** These control the session, and are not actions. */
const SESSION_COMMANDS: readonly string[] = ['goto', 'save'];

const wordsOf = (line: string): Command => splitLine(line.replace(/^\s*(halab\s+)?/, ''));

/** `1:11.250` as the header shows it, `71s`, or with a sign relative to `nowMs`. Throws LabError `USAGE`. */
function timeOf(text: string, nowMs: number): number {
  if (/^[+-]/.test(text)) return nowMs + timeOf(text.slice(1), 0) * (text.startsWith('-') ? -1 : 1);
  if (!/^\d+(:\d\d){1,2}(\.\d+)?$/.test(text)) return durationMs(text, 'goto');
  return Math.round(text.split(':').reduce((seconds, part) => seconds * 60 + Number(part), 0) * 1000);
}

export function simServices(source: SimSource, { save }: SimServicesOptions = {}): Services {
  function addSessionCommands(halab: HalabCommand): void {
    const add = (
      name: string,
      description: string,
      argument: string,
      run: (value: string) => Promise<string>,
    ): void => {
      const command = halab.command(name).description(description).argument(argument).jsonOption();
      command.acts(async () => async (context, _, value: string) => context.print(await run(value)));
    };
    add('goto', 'Go to a time and pause', '<time>', async (time) => {
      await source.seek(timeOf(time, source.time.atMs));
      return `now at ${simTimeText(source.time.atMs)}`;
    });
    add('save', 'Save the actions up to the present as a drill', '<file>', async (file) => {
      if (save === undefined) throw new LabError('UNSUPPORTED', 'Drills can be saved in `halab dash --sim`.');
      await source.arrived();
      return save(file);
    });
  }
  const halab = newProgram(() => {}, {});
  addSimCommands(halab);
  addSessionCommands(halab);
  return {
    async run(command): ReturnType<Services['run']> {
      const isAboutSession = SESSION_COMMANDS.includes(command[0] ?? '');
      const ran = isAboutSession ? source.query(command, addSessionCommands) : source.run(command);
      const { exitCode, output } = await ran;
      return { ok: exitCode === 0, output };
    },
    parse: (line) => wordsOf(line.trimEnd()),
    complete: async (line) => completions(halab, source, wordsOf(line)),
    catalog: async () => [],
    open: () => Promise.reject(new LabError('UNSUPPORTED', 'Drills run in `halab dash`.')),
  };
}

function completions(halab: HalabCommand, source: SimSource, words: Command): readonly string[] {
  const [before, partial = ''] = [words.slice(0, -1), words.at(-1)];
  const { map, status } = source.scene('Overview').history;
  let [command, args] = [halab, before];
  while (command.commands.length > 0 && args.length > 0) {
    const below = command.commands.find((each) => each.name() === args[0]);
    if (below === undefined) return [];
    [command, args] = [below as HalabCommand, args.slice(1)];
  }
  const roles = mappedRoles(map).flatMap(({ id, host, kind }) => [id, host, kind]);
  const takesTargets = command.registeredArguments.some((each) => /^(targets?|hosts|a)$/.test(each.name()));
  let candidates: readonly string[] = takesTargets
    ? [...roles, ...MOVING_TARGETS, 'all']
    : command.commands.map((each) => each.name());
  if (partial.startsWith('--'))
    candidates = command.options.flatMap(({ long = '' }) => (SELECTION.test(long) ? [] : long));
  else if (before[0] === 'heal') candidates = status.faults.map(({ id }) => id);
  else if (before.join() === 'hold') candidates = HELD_STATES;
  else if (TOOLS.has(command.name())) candidates = haadminWords(before, mappedRoles(map));
  return [...new Set(candidates)].filter((word) => word.startsWith(partial));
}

function haadminWords(before: Command, roles: ReturnType<typeof mappedRoles>): readonly string[] {
  if (!before.includes('haadmin'))
    return before.join() === 'hdfs' ? ['haadmin', 'dfs', 'dfsadmin', 'fsck', 'getconf'] : [];
  return before.at(-1) === 'haadmin' ? HAADMIN_COMMANDS : roles.flatMap(({ nameNodeId }) => nameNodeId ?? []);
}
