/** The dashboard's state, its inputs and its effects. */
import type { LogLevel } from '../cluster/process/logs.js';
import { commandText } from './commands.js';
import { rolesOfKind } from './protocol/roles.js';
import type { CatalogItem, Scene } from './scene.js';
import { span, type Hit, type Line, type Span } from './text.js';

const CLUSTER_VIEWS = ['Overview', 'ZooKeeper', 'Journal', 'ZKFC', 'Znodes'] as const;
export const VIEWS = [...CLUSTER_VIEWS, 'Logs', 'Drills', 'Outages'] as const;
export type ViewName = (typeof VIEWS)[number] | 'Endpoints';

/** A view, or the page of `c`. */
export type Screen = ViewName | 'Readiness';

export const viewsOf = ({ watched }: Scene): readonly ViewName[] =>
  watched === undefined ? VIEWS : [...CLUSTER_VIEWS, 'Endpoints', 'Outages'];

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The lines that the header, the verdict, the tabs, the status line and the keys leave. */
export const bodyHeight = ({ height }: Size): number => Math.max(height - 5, 0);

/** The words after `halab`. */
export type Command = readonly string[];

/** A page that covers the view until Esc. */
export type Page =
  | { readonly kind: 'readiness' }
  /** `shown` is the text of the screen from which it was opened. */
  | { readonly kind: 'help'; readonly screen: Screen; readonly shown: string }
  | { readonly kind: 'text'; readonly lines: readonly Line[] }
  /** The details of a row or a role, kept current. `lines` are shown once the row is gone. */
  | { readonly kind: 'details'; readonly id: string; readonly lines: readonly Line[] }
  | { readonly kind: 'faults'; readonly role: string };

export interface DashboardState {
  readonly scene: Scene;
  readonly size: Size;
  readonly view: ViewName;
  readonly page?: Page | undefined;
  /** The role that is selected in the overview. */
  readonly role?: string | undefined;
  /** The selected row of a list, by its key. Undefined: the first one, or the end of the logs. */
  readonly cursor?: string | undefined;
  /** The cursor of the view below an open page. */
  readonly coveredCursor?: string | undefined;
  readonly filter: string;
  readonly showsAllEvents: boolean;
  /** Lines scrolled back in the event list. */
  readonly eventScroll: number;
  readonly logFilter: { readonly role: string | undefined; readonly level: LogLevel };
  readonly wrapsLogs: boolean;
  readonly prompt?: { readonly kind: ':' | '/'; readonly text: string } | undefined;
  /** The command lines entered so far, oldest first. */
  readonly commandHistory: readonly string[];
  /** A destructive command that waits for `key` to be pressed again. A Next step also has its `advice`. */
  readonly pending?:
    | { readonly key: string; readonly command: Command; readonly advice?: string | undefined }
    | undefined;
  /** The commands that have not ended yet. */
  readonly running: readonly Command[];
  readonly message?: Span | undefined;
  /** The lines of a command's output that are shown below the events. Esc dismisses it even if it has none. */
  readonly output?: readonly string[] | undefined;
  readonly catalog: readonly CatalogItem[];
  /** A drill or a recording from the Drills view is shown in place of the lab. */
  readonly isVisiting: boolean;
  readonly canQuit: boolean;
}

export type Play = 'toggle' | 'back' | 'forward' | 'faster' | 'slower' | 'start' | 'end' | 'skip' | 'undo' | 'forget';

export type Input =
  | { readonly type: 'key'; readonly key: string }
  | { readonly type: 'click'; readonly hit: Hit }
  | { readonly type: 'completed'; readonly candidates: readonly string[] };

export type Effect =
  | { readonly type: 'quit' | 'toggleWriter' | 'leaveVisit' | 'suspend' }
  | { readonly type: 'shell'; readonly host: string }
  | { readonly type: 'run'; readonly command: Command }
  | { readonly type: 'runLine' | 'complete'; readonly line: string }
  | { readonly type: 'open'; readonly item: CatalogItem }
  | { readonly type: 'play'; readonly play: Play };

export interface Step {
  readonly state: DashboardState;
  readonly effects: readonly Effect[];
}

export function initialState(scene: Scene, size: Size): DashboardState {
  const { status } = scene.history;
  return {
    scene,
    size,
    view: 'Overview',
    role: status.active ?? (rolesOfKind(status, 'namenode')[0] ?? status.hosts[0]?.roles[0])?.id,
    filter: '',
    showsAllEvents: false,
    eventScroll: 0,
    logFilter: { role: undefined, level: 'info' },
    wrapsLogs: false,
    commandHistory: [],
    running: [],
    catalog: [],
    isVisiting: false,
    canQuit: true,
  };
}

export const withView = (state: DashboardState, view: ViewName): DashboardState => ({
  ...state,
  view,
  page: undefined,
  cursor: undefined,
  filter: '',
  eventScroll: 0,
});

export const withLogOf = (state: DashboardState, role: string): DashboardState => ({
  ...withView(state, 'Logs'),
  logFilter: { ...state.logFilter, role },
});

export const step = (state: DashboardState, changes: Partial<DashboardState>, ...effects: Effect[]): Step => ({
  state: { ...state, ...changes },
  effects,
});

export const refuse = (state: DashboardState, text: string): Step => step(state, { message: span(text, 'strong') });

export const ask = (state: DashboardState, key: string, command: Command, advice?: string): Step =>
  step(state, {
    pending: { key, command, advice },
    message: span(`Press ${key === 'enter' ? 'Enter' : key} again to run: ${commandText(command)}`, 'strong'),
  });
