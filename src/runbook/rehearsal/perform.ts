/** Turns steps into tasks for a drill: those that cause a problem or prove a repair, and what a script waits for. */
import type { Arena, CommandResult } from '../../arena/arena.js';
import { withTimeout } from '../../base/abort.js';
import { durationText } from '../../base/duration.js';
import { assert } from '../../base/errors.js';
import type { Lab } from '../../cluster/plan/plan.js';
import { sleep } from '../../host/host.js';
import type { RunbookCommand, RunbookStep } from '../runbook.js';
import { expand, expandCommand, isVariable, type ManualAction, variablesIn } from '../vocabulary.js';
import { type Cast, roleOn } from './cast.js';
import type { LabFiles } from './lab-files.js';
import type { Site } from './site.js';
import { type Task, task, unexpected } from './task.js';
import type { Upgrade } from './upgrade/upgrade.js';
import type { Values } from './values.js';
import { shownHadoopValue } from '../../config/hadoop/shown.js';

export interface Stage {
  /** The lab as the nameservice sees it. */
  readonly lab: Lab;
  /** With the other nameservices of a federation. */
  readonly whole: Lab;
  readonly site: Site;
  readonly cast: Cast;
  readonly files: LabFiles;
  readonly values: Values;
  /** Present if the runbook needs two releases. */
  readonly upgrade?: Upgrade | undefined;
  /** How long a command is repeated if it checks a condition of a change, and if it waits for a result. */
  readonly waits: { readonly conditionMs: number; readonly resultMs: number };
  /** A directory of programs that the script finds before the lab's. */
  readonly programs?: string | undefined;
}

export const COMMAND_LIMIT_MS = 300_000;
const RETRY_MS = { first: 300, most: 3000 };
const QUOTED_LINES = 4;

/** A client prints its error first, and a tool that logs prints it last. */
function excerpt(output: string): string {
  const lines = output
    .trim()
    .split('\n')
    .filter((line) => !/^\s+at /.test(line));
  if (lines.length > 2 * QUOTED_LINES) lines.splice(QUOTED_LINES, lines.length - 2 * QUOTED_LINES, '...');
  return lines.join('\n');
}

/** How the result differs from what the runbook says, if it does. */
function mismatch({ exitCode, stdout, stderr }: CommandResult, fails: boolean, prints: string): string | undefined {
  const output = [stdout, stderr].map((text) => excerpt(text)).filter((text) => text !== '');
  const quoted = output.length === 0 ? '' : `: ${output.join('\n')}`;
  if (fails !== (exitCode !== 0))
    return `${fails ? 'succeeded, but must fail' : `exited with code ${exitCode}`}${quoted}`;
  return stdout.includes(prints) ? undefined : `did not print "${prints}"${quoted}`;
}

/** The values are passed in the environment, so bash never parses them. Rejects LabError `UNEXPECTED_RESULT`. */
async function runOnce(arena: Arena, stage: Stage, host: string, command: string): Promise<CommandResult> {
  const { values, upgrade } = stage;
  await upgrade?.installations.applyToStopped();
  const assignments = variablesIn(command)
    .filter(isVariable)
    .map((name) => `${name}=${values.on(host, name)}`);
  const running = arena.command(['env', ...assignments, 'bash', '-c', command], { host });
  const result = await withTimeout(arena.clock, COMMAND_LIMIT_MS, running);
  if (result === undefined) throw unexpected(`did not exit within ${durationText(COMMAND_LIMIT_MS)}`);
  return result;
}

/** Resolves with the result in words. Rejects LabError `UNEXPECTED_RESULT`. */
async function runCommand(arena: Arena, stage: Stage, host: string, given: RunbookCommand): Promise<string> {
  const { command, prints = '', fails = false, wait = false } = given;
  const { clock } = arena;
  const expected = expand(prints, (name) => stage.values.on(host, name));
  const limitMs = wait ? stage.waits.resultMs : 0;
  const untilMs = clock.nowMs() + limitMs;
  for (let pauseMs = RETRY_MS.first; ; pauseMs = Math.min(pauseMs * 1.5, RETRY_MS.most)) {
    const result = await runOnce(arena, stage, host, command);
    const wrong = mismatch(result, fails, expected);
    if (wrong === undefined) return fails ? 'failed, as it must' : excerpt(result.stdout) || 'succeeded';
    if (clock.nowMs() >= untilMs) throw unexpected(wait ? `after ${durationText(limitMs)}, it still ${wrong}` : wrong);
    await sleep(clock, pauseMs);
  }
}

function installTask(which: keyof Upgrade['releases'], { upgrade }: Stage, host: string): Task {
  assert(upgrade !== undefined, 'a runbook that installs a release has an upgrade as its rehearsal');
  const release = upgrade.releases[which];
  return task(`${host}: install Hadoop ${release.version}`, () => upgrade.installations.install(host, release));
}

const MANUAL: Readonly<Record<ManualAction, (stage: Stage, host: string) => Task>> = {
  'replace-journal-disk'({ lab }, host): Task {
    const { id } = roleOn(lab, host, 'journalnode');
    const wipe = async (arena: Arena): Promise<unknown> =>
      Promise.all((await arena.resolve([id])).map((role) => arena.wipe(role)));
    return { ...task(`${host}: replace the disk with an empty one`, wipe), wipes: id };
  },
  'free-space': ({ lab }, host) =>
    task(`${host}: free space on the volume`, async (arena) => {
      const { id } = roleOn(lab, host, 'journalnode');
      const own = arena.faults().filter(({ fault }) => ('on' in fault ? fault.on : fault.to).includes(id));
      return arena.heal(own.map((each) => each.id));
    }),
  'install-new': (stage, host) => installTask('to', stage, host),
  'install-old': (stage, host) => installTask('from', stage, host),
};

function commandTasks(commands: readonly RunbookCommand[], stage: Stage, host: string): readonly Task[] {
  return commands.map((each) => ({
    does: 'call',
    text: `${host}$ ${each.command}`,
    expanded: () => `${host}$ ${expandCommand(each.command, (name) => stage.values.on(host, name))}`,
    perform: (arena) => runCommand(arena, stage, host, each),
  }));
}

function conditionalTasks(
  condition: string,
  commands: readonly RunbookCommand[],
  stage: Stage,
  host: string,
): readonly Task[] {
  const tasks = (isCheck: boolean): readonly Task[] =>
    commandTasks(
      commands.filter(({ checksHost = false }) => checksHost === isCheck),
      stage,
      host,
    );
  let applies = false;
  const test: Task = {
    does: 'call',
    text: `${host}$ ${condition}`,
    expanded: () => `${host}$ ${expandCommand(condition, (name) => stage.values.on(host, name))}`,
    async perform(arena): Promise<string> {
      applies = (await runOnce(arena, stage, host, condition)).exitCode === 0;
      return applies ? 'succeeded, so the step applies' : 'failed, so the step does not apply';
    },
  };
  return [...tasks(true), test, ...tasks(false).map((each) => ({ ...each, isSkipped: () => !applies }))];
}

/** One task for each host and command. */
export function tasksOf(step: RunbookStep, stage: Stage, hosts = stage.cast[step.on]): readonly Task[] {
  const { whole, files, values } = stage;
  return hosts.flatMap((host): readonly Task[] => {
    switch (step.kind) {
      case 'commands':
        return commandTasks(step.commands, stage, host);
      case 'conditional':
        return conditionalTasks(step.condition, step.commands, stage, host);
      case 'configure': {
        const fill = (text: string): string => expand(text, (name) => values.inSetting(host, name));
        const settings = Object.entries(step.settings).map(([key, value]) => [fill(key), fill(value)] as const);
        const text = `set ${settings.map(([key, value]) => `${key}=${shownHadoopValue(key, value)}`).join(', ')}`;
        return [task(text, () => files.change(whole, Object.fromEntries(settings)))];
      }
      default:
        return [MANUAL[step.action](stage, host)];
    }
  });
}
