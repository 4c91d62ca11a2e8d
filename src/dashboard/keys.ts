/** The one table of key bindings. It drives the handler, the footer, the help page and the manual. */
import type { RoleStatus } from '../cluster/status.js';
import { modeOf, type Scene } from './scene.js';
import type { DashboardState } from './state.js';
import type { KeyHint } from './text.js';

/** `replay` is for whatever has time controls: a recording or a simulation. */
export type Scope = 'all' | 'live' | 'replay' | 'sim' | 'Overview' | 'Logs';

export interface Binding {
  readonly keys: readonly string[];
  readonly label: string;
  readonly scope: Scope;
  readonly help: string;
  /** Its word in the footer, if it is shown there. */
  readonly footer?: string;
}

export const BINDINGS = {
  kill: { keys: ['k'], label: 'k', scope: 'live', footer: 'kill', help: 'Kill the selected role' },
  pause: { keys: ['p'], label: 'p', scope: 'live', footer: 'pause', help: 'Pause it with SIGSTOP' },
  resume: { keys: ['r'], label: 'r', scope: 'live', footer: 'resume', help: 'Resume it' },
  restart: { keys: ['R'], label: 'R', scope: 'live', footer: 'restart', help: 'Restart it' },
  fault: { keys: ['f'], label: 'f', scope: 'live', footer: 'fault', help: 'Choose a fault for it' },
  failover: { keys: ['F'], label: 'F', scope: 'live', footer: 'failover', help: 'Fail over gracefully' },
  heal: { keys: ['h'], label: 'h', scope: 'live', footer: 'heal', help: 'End all faults and start dead roles' },
  next: { keys: ['n'], label: 'n', scope: 'live', footer: 'next', help: 'Run the Next step' },
  writer: { keys: ['w'], label: 'w', scope: 'live', footer: 'load', help: 'Start or stop a background writer' },
  command: { keys: [':'], label: ':', scope: 'live', footer: 'cmd', help: 'Run a halab command; Tab completes it' },
  shell: { keys: ['!'], label: '!', scope: 'live', footer: 'shell', help: "Open a shell on the selected role's host" },
  toggle: { keys: ['space'], label: 'space', scope: 'replay', footer: 'pause', help: 'Pause or continue' },
  seek: { keys: ['left', 'right'], label: '← →', scope: 'replay', footer: 'step', help: 'Step between events' },
  speed: { keys: ['+', '-'], label: '+ -', scope: 'replay', footer: 'speed', help: 'Play faster or slower' },
  jump: { keys: ['[', ']'], label: '[ ]', scope: 'replay', footer: 'start, end', help: 'Go to the start or the end' },
  skip: { keys: ['>'], label: '>', scope: 'sim', footer: 'skip', help: 'Skip ahead until a NameNode becomes active' },
  undo: {
    keys: ['u'],
    label: 'u',
    scope: 'sim',
    footer: 'undo',
    help: 'Rewind to before your last action, and drop it',
  },
  forget: {
    keys: ['x'],
    label: 'x',
    scope: 'sim',
    footer: 'drop',
    help: 'After a rewind, drop the actions that lie ahead',
  },
  save: { keys: ['S'], label: 'S', scope: 'sim', footer: 'save', help: 'Save your actions as a drill' },
  active: { keys: ['a'], label: 'a', scope: 'Overview', help: 'Select the active NameNode' },
  column: { keys: ['left', 'right'], label: '← →', scope: 'Overview', help: 'Select a role in the next column' },
  allEvents: {
    keys: ['d'],
    label: 'd',
    scope: 'Overview',
    footer: 'all events',
    help: 'Show all events, or only the main ones',
  },
  level: { keys: ['l'], label: 'l', scope: 'Logs', footer: 'level', help: 'Change the lowest level shown' },
  source: { keys: ['s'], label: 's', scope: 'Logs', footer: 'role', help: 'Show one role after another, or all' },
  wrap: { keys: ['W'], label: 'W', scope: 'Logs', footer: 'wrap', help: 'Wrap long lines, or cut them' },
  log: { keys: ['l'], label: 'l', scope: 'all', footer: 'log', help: "Open the selected role's log" },
  readiness: { keys: ['c'], label: 'c', scope: 'all', help: 'Show the failover, all findings and the requirements' },
  move: { keys: ['up', 'down', 'home', 'end'], label: '↑ ↓ Home End', scope: 'all', help: 'Select a role or a row' },
  scroll: {
    keys: ['pageup', 'pagedown'],
    label: 'PgUp PgDn',
    scope: 'all',
    footer: 'scroll',
    help: 'Scroll the events or the list',
  },
  view: { keys: [...'12345678', 'tab', 'S-tab'], label: '1-8 Tab', scope: 'all', help: 'Change the view' },
  enter: {
    keys: ['enter'],
    label: 'Enter',
    scope: 'all',
    footer: 'select',
    help: 'Show details, or run the selected item',
  },
  filter: { keys: ['/'], label: '/', scope: 'all', footer: 'filter', help: 'Filter the events or the list' },
  back: { keys: ['escape'], label: 'Esc', scope: 'all', footer: 'back', help: 'Go back, as far as the overview' },
  help: { keys: ['?'], label: '?', scope: 'all', help: 'Explain the terms on the screen, and list the keys' },
  suspend: { keys: ['C-z'], label: 'Ctrl-Z', scope: 'all', help: 'Suspend the dashboard; fg continues it' },
  quit: { keys: ['q', 'C-c'], label: 'q', scope: 'all', footer: 'quit', help: 'Quit; the lab keeps running' },
} as const satisfies Record<string, Binding>;

export type Action = keyof typeof BINDINGS;

/** The scopes that apply to a source in every view. */
export const scopesOf = (scene: Scene): readonly string[] =>
  scene.sim === undefined ? ['all', modeOf(scene)] : ['all', 'live', 'replay', 'sim'];

export function inScope(binding: Binding, { scene, view, page, canQuit }: DashboardState): boolean {
  if (binding === BINDINGS.quit || binding === BINDINGS.suspend) return canQuit;
  return scopesOf(scene).includes(binding.scope) || (binding.scope === view && page === undefined);
}

/** The first action of this key that is in scope, or else its first action. */
export function actionOf(key: string, state: DashboardState): Action | undefined {
  const actions = (Object.keys(BINDINGS) as Action[]).filter((action) =>
    (BINDINGS[action].keys as readonly string[]).includes(key),
  );
  return actions.find((action) => inScope(BINDINGS[action], state)) ?? actions[0];
}

/** The keys for the footer, the most useful first. `role` is the selected one. */
export function hintsOf(state: DashboardState, role: RoleStatus | undefined, canRunNext: boolean): readonly KeyHint[] {
  const onRole: Action[] =
    role === undefined ? [] : ['kill', role.state === 'paused' ? 'resume' : 'pause', 'restart', 'fault'];
  const log: Action[] = role === undefined || state.scene.watched ? [] : ['log'];
  const time: Action[] = state.scene.sim === undefined ? ['toggle', 'seek', 'speed', 'jump'] : [];
  const shell: Action[] = role === undefined || state.scene.sim ? [] : ['shell'];
  const commands: Action[] = canRunNext ? ['next', 'command', 'writer'] : ['writer', 'command'];
  const onCluster: Action[] = [...onRole, 'failover', 'heal', ...commands, ...shell, ...time];
  let actions: Action[] = ['enter', 'level', 'source', 'wrap', 'filter', 'back', ...log, ...onCluster];
  if (state.page !== undefined) actions = [state.page.kind === 'faults' ? 'enter' : 'scroll', 'back'];
  else if (state.view === 'Overview') actions = [...onCluster, ...log, 'enter', 'allEvents', 'filter'];
  return hintsFor([...actions, 'quit'], state);
}

/** A simulation's time keys have a line of their own. */
export function timeHintsOf(state: DashboardState): readonly KeyHint[] {
  const hints = hintsFor(['toggle', 'seek', 'speed', 'skip', 'undo', 'save', 'jump'], state);
  return hints.map((hint) => (hint.key === 'space' && state.scene.sim?.paused ? { ...hint, word: 'continue' } : hint));
}

export function hintsFor(actions: readonly Action[], state: DashboardState): readonly KeyHint[] {
  return actions
    .map((action): Binding => BINDINGS[action])
    .filter((binding) => inScope(binding, state))
    .map(({ keys: [key = ''], label, footer: word = '' }) => ({ key, label, word }));
}
