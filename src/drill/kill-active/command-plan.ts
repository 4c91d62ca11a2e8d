/** One round of `halab kill-active --with` as a drill. */
import type { Arena } from '../../arena/arena.js';
import { OUTSIDE } from '../../base/client-commands.js';
import { mappedRoles, type ClusterMap } from '../../base/cluster-map.js';
import { LabError } from '../../base/errors.js';
import { printableLine } from '../../base/printable.js';
import { shownFenceCommand } from '../../base/shown/fencing.js';
import type { Drill } from '../file/drill.js';
import { callStep, type RunAction, type Step } from '../file/steps.js';
import { Names } from '../runner/names.js';
import type { RoundPlan } from './plan.js';

/** A user's command that replaces the round's own kill. */
export interface KillCommand {
  /** A line for bash. */
  readonly line: string;
  /** A host, a role or alias that stands for its host, or `client`. */
  readonly on: string;
  /** Names what has Windows line ends, given the output of a run that failed. */
  readonly findCrlf?: (output: string) => string | undefined;
}

interface Given {
  readonly with?: string | undefined;
  readonly on?: string | undefined;
  readonly target?: string | undefined;
}

/** `option` spells an option's name in an error. Throws LabError `USAGE`. */
export function killCommandOf(
  { with: line, on, target = 'active' }: Given,
  option: (name: string) => string,
): KillCommand | undefined {
  const refuse = (message: string, remedy: string): never => {
    throw new LabError('USAGE', message, { remedy });
  };
  if (line === undefined)
    return on === undefined
      ? undefined
      : refuse(`${option('on')} requires ${option('with')}`, 'It selects the host on which your own command runs.');
  if (line.trim() === '') refuse(`${option('with')}: the command is empty`, 'Specify a script, or a line for bash.');
  if (target !== 'active')
    refuse(`${option('target')} cannot be combined with ${option('with')}`, 'Your command decides what is killed.');
  return { line, on: on ?? 'active' };
}

/** Rejects LabError `UNKNOWN_TARGET`, `USAGE`. */
export async function hostFor(arena: Arena, on: string): Promise<string> {
  if (on === OUTSIDE || arena.map.hosts.some(({ name }) => name === on)) return on;
  const [host, ...more] = await new Names(arena).hosts([on]);
  if (host !== undefined && more.length === 0) return host;
  throw new LabError('USAGE', `cannot run the command on ${on}, which is not a single host`, {
    remedy: `Name one of ${arena.map.hosts.map(({ name }) => name).join(', ')}, or active, standby or ${OUTSIDE}.`,
  });
}

export function commandAction(map: ClusterMap, plan: RoundPlan, command: KillCommand, timeoutMs: number): RunAction {
  const variables = (prefix: string, id: string | undefined): readonly (readonly [string, string])[] => {
    const role = mappedRoles(map).find((each) => each.id === id);
    if (role === undefined) return [];
    return [
      [prefix, role.id],
      [`${prefix}_HOST`, role.host],
      [`${prefix}_SERVICE_ID`, role.nameNodeId ?? role.id],
    ];
  };
  return {
    ...{ does: 'run', argv: [command.line], shell: true, host: command.on, timeoutMs },
    ...{ stdin: undefined, exit: [0], stdout: undefined, stderr: undefined, background: false },
    env: [
      ...variables('HALAB_ACTIVE', plan.active),
      ...variables('HALAB_STANDBY', plan.standby),
      ['HALAB_NAMESERVICE', map.nameservice],
    ],
  };
}

const TITLE_LENGTH = 200;

/** The drill of an ordinary round, with `run` in place of its kill, and `restore` in place of its restart. */
export function commandDrill(ordinary: Drill, run: RunAction, restore: () => Promise<void>): Drill {
  const replaced = (step: Step): Step => {
    if (step.action.does === 'kill') return { ...step, action: run, as: undefined };
    return step.action.does === 'start' ? callStep({ does: 'call', text: 'restore the lab', perform: restore }) : step;
  };
  const line = [...printableLine(shownFenceCommand(run.argv.join(' ')))];
  const title = `${line.slice(0, TITLE_LENGTH).join('')}${line.length > TITLE_LENGTH ? '...' : ''}, under load`;
  // The time for a takeover counts from the end of the command, so the supervisor judges it.
  const expectations = ordinary.expectations.filter(({ claim }) => claim.claims !== 'event');
  return { ...ordinary, title, expectations, steps: ordinary.steps.map(replaced) };
}
