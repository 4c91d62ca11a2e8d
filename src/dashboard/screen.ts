/** The dashboard on a terminal or a page: keys in, frames out, and effects carried out, until the user leaves. */
import type { OnOutput } from '../arena/arena.js';
import { progressOf } from '../account/progress.js';
import { messageOf } from '../base/errors.js';
import { REAL_CLOCK, type RealClock, type RealTimer } from './clock.js';
import { placeOutput } from './command-output.js';
import { commandText } from './commands.js';
import { renderFrame } from './frame.js';
import { runningTimers } from './protocol/facts.js';
import { opened, update, withoutOldMessage } from './model.js';
import type { CatalogItem, Scene } from './scene.js';
import type { Source } from './sources/source.js';
import {
  initialState,
  type Command,
  type DashboardState,
  type Page,
  type Effect,
  type Input,
  type Size,
} from './state.js';
import { hitAt, span, type Line, type Span } from './text.js';
import { catalogCommand } from './views/drills.js';

export interface PainterListener {
  /** A printable character, or a name such as `up`, `enter`, `space`, `S-tab`, `C-c` or `wheeldown`. */
  onKey(key: string): void;
  /** Both count from 0. */
  onClick(column: number, row: number): void;
  onResize(): void;
}

export interface Painter {
  size(): Size;
  /** Writes the rows that have changed. */
  paint(lines: readonly Line[]): void;
  /** Leaves the terminal to another program. Returns how to take it again. */
  release?(): () => void;
  /** Gives the terminal back as it was. */
  close(): void;
}

/** Job control, which only a terminal has. */
export interface Jobs {
  /** Resolves with the exit code of an interactive shell on that host of the lab in `dir`. */
  shell(host: string, dir: string): Promise<number>;
  /** Stops this process. Resolves when it is in the foreground again, or `signal` has aborted. */
  suspend(signal: AbortSignal): Promise<void>;
  /** The commands and drills that are running in real time, and would be stopped with this process. */
  running(): readonly Command[];
}

/** What the dashboard needs from the CLI. */
export interface Services {
  readonly jobs?: Jobs;
  /** Runs `halab` on the lab in `dir`. `onOutput` receives the output of Apache's commands while they run. */
  run(
    command: Command,
    dir: string | undefined,
    onOutput?: OnOutput,
  ): Promise<{ readonly ok: boolean; readonly output: string }>;
  parse(line: string): Command;
  complete(line: string, dir: string | undefined): Promise<readonly string[]>;
  catalog(): Promise<readonly CatalogItem[]>;
  /** Starts a drill or opens a recording. `next` resolves with the recording once a running drill has ended. */
  open(item: CatalogItem): Promise<{ readonly source: Source; readonly next?: Promise<Source> }>;
}

export interface ScreenOptions {
  openPainter(listener: PainterListener): Promise<Painter>;
  readonly clock?: RealClock;
  /** Default: true. A page has nothing to return to. */
  readonly canQuit?: boolean;
  readonly hint?: string | undefined;
  /** Aborting it closes the dashboard. */
  readonly signal: AbortSignal;
}

/** A command that still runs this long after printing something has its output so far shown. */
const PARTIAL_OUTPUT_MS = 300;

/** Frames come quickly while something counts up, and otherwise once a second. */
function tickMs({ replay, sim, history }: Scene): number {
  // A simulation asks for a frame whenever its time moves.
  if (sim !== undefined) return 1000;
  if (replay !== undefined) return replay.paused ? 1000 : 100;
  const isFailingOver = [...history.services.values()].some(({ account }) => progressOf(account)?.isUnderWay);
  return isFailingOver || runningTimers(history.protocol).length > 0 ? 100 : 1000;
}

/** Resolves when the user leaves. The terminal is restored in any case. The caller stops `home`. */
export async function runScreen(home: Source, services: Services, options: ScreenOptions): Promise<void> {
  const { openPainter, clock = REAL_CLOCK, canQuit = true, hint, signal } = options;
  let source = home;
  let frame: readonly Line[] = [];
  let timer: RealTimer | undefined;
  let isOpen = true;
  /** Set while a shell or a suspension is under way. No key is handled, and no frame is painted. */
  let absence: Promise<void> | undefined;
  let shown: { readonly message: Span | undefined; readonly sinceMs: number } = { message: undefined, sinceMs: 0 };
  let leave: (error?: unknown) => void = () => {};
  const left = new Promise<void>((resolve, reject) => {
    leave = (error) => {
      isOpen = false;
      if (error === undefined) resolve();
      else reject(error);
    };
  });
  const painter = await openPainter({
    onKey: (key) => feed({ type: 'key', key }),
    onResize: () => show({}),
    onClick(column, row) {
      const hit = hitAt(frame, column, row);
      if (hit !== undefined) feed({ type: 'click', hit });
    },
  });
  let state: DashboardState = { ...initialState(home.scene('Overview'), painter.size()), canQuit };

  function show(changes: Partial<DashboardState>): void {
    if (!isOpen) return;
    try {
      state = { ...state, ...changes };
      if (state.message !== shown.message) shown = { message: state.message, sinceMs: clock.nowMs() };
      state = withoutOldMessage(state, clock.nowMs() - shown.sinceMs);
      const scene = source.scene(state.view);
      // A simulation's new notice replaces a message, but not an open question.
      const hasNews = scene.sim?.notice !== undefined && scene.sim.notice !== state.scene.sim?.notice;
      if (hasNews && state.pending === undefined) state = { ...state, message: undefined, output: undefined };
      state = { ...state, scene, size: painter.size() };
      if (absence === undefined) {
        frame = renderFrame(state);
        painter.paint(frame);
      }
      timer?.cancel();
      timer = clock.after(tickMs(state.scene), () => show({}));
    } catch (error) {
      leave(error);
    }
  }

  /** Shows a message that does not expire. The next key or message replaces it. */
  function showLasting(message: Span | undefined): void {
    shown = { message, sinceMs: Infinity };
    show({ message });
  }

  function feed(input: Input): void {
    if (!isOpen || absence !== undefined) return;
    const { state: next, effects } = update(state, input);
    const fail = (error: unknown): void => show({ message: span(messageOf(error), 'bad'), pending: undefined });
    if (next.view === 'Drills' && state.view !== 'Drills')
      services.catalog().then((catalog) => show({ catalog }), fail);
    state = next;
    for (const effect of effects) perform(effect).catch(fail);
    show({});
  }

  function visit(next: Source): void {
    if (source !== home) void source.stop();
    source = next;
    if (next !== home) next.start(() => show({}));
    const fresh = initialState(next.scene('Overview'), state.size);
    state = { ...fresh, canQuit, catalog: state.catalog, running: state.running, isVisiting: next !== home };
    show({});
  }

  async function run(command: Command, isTyped: boolean): Promise<void> {
    showLasting(span(`Running: ${commandText(command)}`));
    let page: Page | undefined;
    const present = (ok: boolean | undefined, output: string): void => {
      const { message, place, lines } = placeOutput(state, { command, isTyped, ok, output });
      const isOnPage = page !== undefined && state.page === page;
      // A page that the user has closed stays closed until the command ends.
      if (isOnPage || (place === 'page' && (page === undefined || ok !== undefined))) {
        page = { kind: 'text', lines: lines.map((line) => [span(line)]) };
        state = isOnPage ? { ...state, page } : opened(state, page).state;
      }
      // An open question must stay on screen.
      if (state.pending !== undefined) return show({});
      state = { ...state, output: place === 'events' ? lines : isTyped && state.page === undefined ? [] : undefined };
      if (ok === undefined) showLasting(span(message));
      else show({ message: span(message, ok ? 'good' : 'bad') });
    };
    let printed = '';
    let delay: RealTimer | undefined;
    const onOutput = (piece: string): void => {
      printed += piece;
      delay ??= clock.after(PARTIAL_OUTPUT_MS, () => {
        delay = undefined;
        present(undefined, printed);
      });
    };
    const running = services.run(command, source.dir, isTyped ? onOutput : undefined);
    state = { ...state, running: [...state.running, command] };
    const { ok, output } = await running.finally(() => {
      delay?.cancel();
      state = { ...state, running: state.running.filter((each) => each !== command) };
    });
    present(ok, output);
  }

  async function withoutTerminal<T>(work: () => Promise<T>): Promise<T> {
    const reclaim = painter.release?.();
    try {
      return await work();
    } finally {
      if (isOpen) reclaim?.();
    }
  }

  /** `work` resolves with the message to show on return. */
  function awayUntil(work: Promise<Span | undefined>): void {
    absence = work
      .catch((error: unknown) => span(messageOf(error), 'bad'))
      .then((message) => {
        absence = undefined;
        show({ message });
      });
  }

  async function shell(jobs: Jobs, host: string, dir: string): Promise<Span> {
    const exitCode = await withoutTerminal(() => jobs.shell(host, dir));
    return span(`The shell on ${host} exited${exitCode === 0 ? '' : ` with code ${exitCode}`}.`);
  }

  async function suspend(jobs: Jobs): Promise<Span | undefined> {
    // Its timeouts would expire, and a drill would measure an outage.
    const [command] = jobs.running();
    if (command !== undefined) return span(`Cannot suspend while a command runs: ${commandText(command)}`, 'strong');
    showLasting(span('Suspending…'));
    const resumes = await Promise.all([...new Set([home, source])].map((each) => each.suspend?.()));
    try {
      if (isOpen) await withoutTerminal(() => jobs.suspend(signal));
    } finally {
      for (const resume of resumes) resume?.();
    }
    return undefined;
  }

  async function perform(effect: Effect): Promise<void> {
    switch (effect.type) {
      case 'quit':
        return canQuit ? leave() : undefined;
      case 'shell':
        return services.jobs && source.dir ? awayUntil(shell(services.jobs, effect.host, source.dir)) : undefined;
      case 'suspend':
        return services.jobs && awayUntil(suspend(services.jobs));
      case 'toggleWriter':
        return source.toggleWriter?.();
      case 'play':
        return source.play?.(effect.play);
      case 'leaveVisit':
        return visit(home);
      case 'complete': {
        const candidates = await services.complete(effect.line, source.dir);
        return state.prompt?.text === effect.line ? feed({ type: 'completed', candidates }) : undefined;
      }
      case 'run':
        return run(effect.command, false);
      case 'runLine':
        return run(services.parse(effect.line), true);
      case 'open': {
        showLasting(span(`Running: ${commandText(catalogCommand(effect.item))}`));
        const visited = await services.open(effect.item);
        if (!isOpen) return visited.source.stop();
        visit(visited.source);
        const next = await visited.next;
        if (next !== undefined && isOpen && source === visited.source) visit(next);
      }
    }
  }

  if (signal.aborted) leave();
  signal.addEventListener('abort', () => leave(), { once: true });
  try {
    home.start(() => show({}));
    showLasting(hint === undefined ? undefined : span(hint, 'mark'));
    await left;
  } finally {
    timer?.cancel();
    await absence;
    painter.close();
    if (source !== home) await source.stop();
  }
}
