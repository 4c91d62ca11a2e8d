/** The dashboard as a pure state machine: keys and clicks in, a new state and effects as data out. */
import { rolesOf, servicesOf } from '../observe/cluster-state.js';
import { failoverCommand, faultsFor } from './commands.js';
import { renderFrame } from './frame.js';
import { servingOf } from './history/service.js';
import { roleIn } from './history/status.js';
import { actionOf, BINDINGS, inScope, type Action } from './keys.js';
import { isList, listOf, selectedRole, unwrappedId } from './list.js';
import { confirmNextStep, offerNextStep } from './next-step.js';
import { onCompleted, onPromptKey } from './prompt.js';
import {
  ask,
  bodyHeight,
  refuse,
  step,
  viewsOf,
  withLogOf,
  withView,
  type DashboardState,
  type Input,
  type Page,
  type Step,
} from './state.js';
import { plainText, span } from './text.js';
import { catalogId } from './views/drills.js';
import { overview } from './views/overview.js';

const MESSAGE_MS = 15_000;
const LEVELS = ['debug', 'info', 'warn', 'error'] as const;

const after = <T>(all: readonly T[], current: T, by = 1): T | undefined =>
  all[(all.indexOf(current) + by + all.length) % all.length];

/** Removes a message that has been shown for `shownMs`, and with it the question that it asks. */
export const withoutOldMessage = (state: DashboardState, shownMs: number): DashboardState =>
  shownMs < MESSAGE_MS ? state : { ...state, message: undefined, output: undefined, pending: undefined };

export function update(before: DashboardState, input: Input): Step {
  if (input.type === 'completed') return onCompleted(before, input.candidates);
  const state = { ...before, message: undefined, output: undefined, pending: undefined };
  if (input.type === 'click') {
    const { hit } = input;
    if ('key' in hit) return update({ ...before, prompt: undefined }, { type: 'key', key: hit.key });
    // A click on the selection opens it.
    if (hit.select === (isList(state) ? state.cursor : state.role)) return entered(state);
    return step(state, isList(state) ? { cursor: hit.select } : { role: hit.select });
  }
  const { key } = input;
  const action = actionOf(key, state);
  if (state.prompt !== undefined && action !== 'suspend') return onPromptKey(state, state.prompt, key);
  if (before.pending?.key === key) {
    const { command } = before.pending;
    return action === 'next' ? confirmNextStep(state, command) : step(state, {}, { type: 'run', command });
  }
  if ((before.pending ?? before.output) !== undefined && key === 'escape') return step(state, {});
  if (key === 'wheelup' || key === 'wheeldown') return scrolled(state, key === 'wheelup' ? -3 : 3);
  if (action === undefined) return step(state, {});
  if (inScope(BINDINGS[action], state)) return perform(state, action, key);
  if (BINDINGS[action].scope !== 'live') return step(state, {});
  return refuse(state, state.scene.watched ? 'This cluster is watched read-only.' : 'A recording cannot be changed.');
}

function perform(state: DashboardState, action: Action, key: string): Step {
  const { history } = state.scene;
  switch (action) {
    case 'kill':
    case 'pause':
    case 'restart':
    case 'resume':
    case 'fault': {
      const role = selectedRole(state);
      if (role === undefined) return refuse(state, 'Select a role first.');
      if (action === 'fault') return opened(state, { kind: 'faults', role });
      return action === 'resume'
        ? step(state, {}, { type: 'run', command: [action, role] })
        : ask(state, key, [action, role]);
    }
    case 'failover': {
      const command = failoverCommand(history, state.role);
      return typeof command === 'string' ? refuse(state, command) : ask(state, key, command);
    }
    case 'heal':
      return step(state, {}, { type: 'run', command: ['heal'] });
    case 'next':
      return offerNextStep(state, key);
    case 'shell': {
      if (state.scene.sim) return refuse(state, 'A simulation has no shell. Type :shell HOST -- hdfs ... instead.');
      const host = roleIn(history.status, selectedRole(state))?.host;
      return host === undefined ? refuse(state, 'Select a role first.') : step(state, {}, { type: 'shell', host });
    }
    case 'suspend':
      return step(state, {}, { type: 'suspend' });
    case 'wrap':
      return step(state, { wrapsLogs: !state.wrapsLogs });
    case 'writer':
      return step(state, {}, { type: 'toggleWriter' });
    case 'command':
    case 'filter':
      return step(state, { prompt: { kind: action === 'command' ? ':' : '/', text: '' } });
    case 'toggle':
      return step(state, {}, { type: 'play', play: 'toggle' });
    case 'seek':
      return step(state, {}, { type: 'play', play: key === 'left' ? 'back' : 'forward' });
    case 'speed':
      return step(state, {}, { type: 'play', play: key === '+' ? 'faster' : 'slower' });
    case 'jump':
      return step(state, {}, { type: 'play', play: key === '[' ? 'start' : 'end' });
    case 'skip':
    case 'undo':
    case 'forget':
      return step(state, {}, { type: 'play', play: action });
    case 'save':
      return step(state, { prompt: { kind: ':', text: 'save my-drill.yaml' } });
    case 'active': {
      const actives = servicesOf(history.status).flatMap(
        ({ nameservice }) => servingOf(history, nameservice)?.id ?? [],
      );
      const role = after(actives, state.role ?? '');
      return role === undefined ? refuse(state, 'No NameNode is active.') : step(state, { role });
    }
    case 'column':
      return movedAcross(state, key === 'left' ? -1 : 1);
    case 'allEvents':
      return step(state, { showsAllEvents: !state.showsAllEvents, eventScroll: 0 });
    case 'level':
      return step(state, { logFilter: { ...state.logFilter, level: after(LEVELS, state.logFilter.level) ?? 'info' } });
    case 'source': {
      const role = after([undefined, ...rolesOf(history.status).map(({ id }) => id)], state.logFilter.role);
      return step(state, { logFilter: { ...state.logFilter, role }, cursor: undefined });
    }
    case 'log': {
      if (state.scene.watched) return refuse(state, 'Logs are not read from a real cluster.');
      const role = selectedRole(state);
      if (role === undefined) return refuse(state, 'Select a role first.');
      return step(state, withLogOf(state, role));
    }
    case 'move':
      return moved(state, { up: -1, down: 1, home: -Infinity }[key] ?? Infinity);
    case 'scroll':
      return scrolled(state, (key === 'pageup' ? -1 : 1) * (isList(state) ? bodyHeight(state.size) - 1 : 5));
    case 'view': {
      const views = viewsOf(state.scene);
      const view = key.endsWith('tab') ? after(views, state.view, key === 'tab' ? 1 : -1) : views[Number(key) - 1];
      return step(state, view === undefined ? {} : withView(state, view));
    }
    case 'enter':
      return entered(state);
    case 'back':
      return wentBack(state);
    case 'help':
      return state.page?.kind === action ? wentBack(state) : opened(state, helpFor(state));
    case 'readiness':
      return state.page?.kind === action ? wentBack(state) : opened(state, { kind: action });
    case 'quit':
      return step(state, {}, { type: 'quit' });
  }
}

/** The tabs and the keys are the same in every view, so their words do not count as being on this screen. */
function helpFor(state: DashboardState): Page {
  const [header = '', verdict = '', _tabs, ...rows] = renderFrame(state).map(plainText);
  const screen = state.page?.kind === 'readiness' ? 'Readiness' : state.view;
  const shown = [...(screen === 'Overview' ? [header, verdict] : []), ...rows.slice(0, -1)];
  return { kind: 'help', screen, shown: shown.join('\n') };
}

export function opened(state: DashboardState, page: Page): Step {
  const coveredCursor = state.page === undefined ? state.cursor : state.coveredCursor;
  return step(state, { page, cursor: undefined, coveredCursor });
}

function wentBack(state: DashboardState): Step {
  if (state.page !== undefined) return step(state, { page: undefined, cursor: state.coveredCursor });
  if (state.filter !== '') return step(state, { filter: '' });
  if (state.eventScroll > 0) return step(state, { eventScroll: 0 });
  if (state.view !== 'Overview') return step(state, { view: 'Overview', cursor: undefined });
  if (state.isVisiting) return step(state, {}, { type: 'leaveVisit' });
  return step(state, { message: state.canQuit ? span('This is the overview. Press q to quit.') : undefined });
}

const clamp = (index: number, count: number): number => Math.max(0, Math.min(index, count - 1));

function moved(state: DashboardState, by: number): Step {
  if (!isList(state)) {
    const ids = overview(state)
      .columns.flat()
      .filter((id) => id !== undefined);
    return step(state, { role: ids[clamp(ids.indexOf(state.role ?? '') + by, ids.length)] });
  }
  const { rows, at, stops } = listOf(state);
  const to =
    by > 0
      ? (stops.find((row) => row >= at + by) ?? stops.at(-1))
      : (stops.findLast((row) => row <= at + by) ?? stops[0]);
  const follows = state.view === 'Logs' && state.page === undefined && to === stops.at(-1);
  return step(state, { cursor: follows ? undefined : rows[to ?? 0]?.id });
}

function movedAcross(state: DashboardState, by: number): Step {
  const { columns } = overview(state);
  const at = columns.findIndex((ids) => ids.includes(state.role));
  const next = columns[at + by] ?? [];
  const role = next.slice(columns[at]?.indexOf(state.role)).find(Boolean) ?? next.findLast(Boolean) ?? state.role;
  return step(state, { role });
}

function scrolled(state: DashboardState, by: number): Step {
  if (isList(state)) return moved(state, by);
  return step(state, { eventScroll: clamp(state.eventScroll - by, overview(state).olderEvents() + 1) });
}

function entered(state: DashboardState): Step {
  if (!isList(state)) return opened(state, { kind: 'details', id: state.role ?? '', lines: [] });
  const { rows, at } = listOf(state);
  const row = rows[at];
  const { page } = state;
  if (page?.kind === 'faults') {
    const command = faultsFor(state.scene.history, page.role).find(({ title }) => title === row?.id)?.command;
    if (command?.[0] === 'kill') return ask(wentBack(state).state, 'enter', command);
    return command === undefined ? step(state, {}) : { ...wentBack(state), effects: [{ type: 'run', command }] };
  }
  if (page !== undefined || row === undefined) return wentBack(state);
  const item = state.view === 'Drills' ? state.catalog.find((each) => catalogId(each) === row.id) : undefined;
  if (item !== undefined) return step(state, {}, { type: 'open', item });
  return opened(state, { kind: 'details', id: unwrappedId(row.id), lines: row.details?.() ?? [row.line] });
}
