/** What the dashboard's loop needs for a simulation. It reaches nothing outside of the simulator. */
import { durationMs } from '../../base/duration.js';
import { LabError } from '../../base/errors.js';
import { splitLine } from '../../base/split-line.js';
import type { HalabCommand } from '../../commands/command.js';
import { complete } from '../../commands/completion/complete.js';
import { newProgram } from '../../commands/program.js';
import { resultLine } from '../commands.js';
import type { Services } from '../screen.js';
import type { Command } from '../state.js';
import { simTimeText } from '../views/sim.js';
import type { Outcome } from './context.js';
import { addSimCommands, SELECTION } from './program.js';
import type { SimSource } from './source.js';

export interface SimServicesOptions {
  /** Saves the run as a drill, and resolves with what to print. */
  save?(file: string): Promise<string>;
}

/** These control the session, and are not actions. */
const SESSION_COMMANDS: readonly string[] = ['goto', 'save'];
const HDFS_COMMANDS = ['haadmin', 'dfs', 'dfsadmin', 'fsck', 'getconf'];

const wordsOf = (line: string): Command => splitLine(line.replace(/^\s*(halab\s+)?/, ''));

/** `1:11.250` as the header shows it, `71s`, or with a sign relative to `nowMs`. Throws LabError `USAGE`. */
function timeOf(text: string, nowMs: number): number {
  if (/^[+-]/.test(text)) return nowMs + timeOf(text.slice(1), 0) * (text.startsWith('-') ? -1 : 1);
  if (!/^\d+(:\d\d){1,2}(\.\d+)?$/.test(text)) return durationMs(text, 'goto');
  return Math.round(text.split(':').reduce((seconds, part) => seconds * 60 + Number(part), 0) * 1000);
}

/** `heal` acts at once and then waits. In a paused simulation it is acknowledged first, and its result is a notice. */
async function unlessPaused(source: SimSource, healed: Promise<Outcome>): Promise<Outcome> {
  const early = await Promise.race([healed, source.arrived()]);
  if (early !== undefined || !source.time.paused || !source.time.isBusy) return healed;
  void healed.then(({ output }) => source.announce(`heal: ${resultLine(['heal'], output)}`));
  return { exitCode: 0, output: 'it finishes as time passes' };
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
    async run(command, _dir, onOutput): ReturnType<Services['run']> {
      const isAboutSession = SESSION_COMMANDS.includes(command[0] ?? '');
      const ran = isAboutSession ? source.query(command, addSessionCommands) : source.run(command, onOutput);
      const { exitCode, output } = await (command[0] === 'heal' ? unlessPaused(source, ran) : ran);
      return { ok: exitCode === 0, output };
    },
    parse: (line) => wordsOf(line.trimEnd()),
    complete: async (line) => completions(halab, source, wordsOf(line)),
    catalog: async () => [],
    open: () => Promise.reject(new LabError('UNSUPPORTED', 'Drills run in `halab dash`.')),
  };
}

function completions(program: HalabCommand, source: SimSource, words: Command): readonly string[] {
  const { map, status } = source.scene('Overview').history;
  const { candidates } = complete(words, {
    program,
    valuesIn: () => ({ cluster: () => ({ map, faults: () => status.faults }), hdfsCommands: HDFS_COMMANDS }),
  });
  return candidates.map(({ word }) => word).filter((word) => !SELECTION.test(word));
}
