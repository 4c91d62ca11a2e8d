/** A recording on the dashboard's screen: time passes as fast as the user likes, stands still, or goes step by step. */
import type { StampedEvent } from '../base/events.js';
import type { RunResult } from '../report/result.js';
import type { Entry } from '../recorder/entry.js';
import { renderFrame } from './frame.js';
import { statusLines } from './lines.js';
import { initialState, type DashboardState, type Play, type ReplayState } from './model.js';
import { Replay } from './replay.js';
import { runScreen } from './screen.js';
import { renderSvg } from './svg.js';
import { eventLine } from './event-line.js';
import { plainText } from './text.js';

const TICK_MS = 100;
const SPEEDS = [0.0625, 0.125, 0.25, 0.5, 1, 2, 4, 8, 16, 32, 64] as const;

export interface Recorded {
  readonly result: RunResult;
  readonly entries: readonly Entry[];
}

/** The state at the moment `atMs`, with the replay's own line. */
function shown(
  replay: Replay,
  id: string,
  state: DashboardState,
  atMs: number,
  more: Partial<ReplayState>,
): DashboardState {
  const before = state.replay ?? { run: id, fromMs: replay.fromMs, toMs: replay.toMs, paused: false, speed: 1 };
  return replay.at({ ...state, replay: { ...before, ...more } }, atMs);
}

/** Resolves when the user leaves. */
export async function runReplay({ result, entries }: Recorded, speed: number): Promise<void> {
  const replay = new Replay(result, entries);
  const first = shown(replay, result.id, initialState(replay.fromMs), replay.fromMs, { speed });
  await runScreen(first, TICK_MS, (screen) => {
    let lastMs = Date.now();
    return {
      onEffect(effect) {
        if (effect.type === 'play') screen.change((state) => played(replay, result.id, state, effect.play));
      },
      onTick() {
        const nowMs = Date.now();
        const passedMs = nowMs - lastMs;
        lastMs = nowMs;
        screen.change((state) => {
          const { paused, speed: times } = state.replay!;
          if (paused) return state;
          const atMs = Math.min(state.nowMs + passedMs * times, replay.toMs);
          return shown(replay, result.id, state, atMs, { paused: atMs >= replay.toMs });
        });
      },
      end() {},
    };
  });
}

/** What a key of the replay does. */
export function played(replay: Replay, id: string, state: DashboardState, play: Play): DashboardState {
  const { paused, speed } = state.replay!;
  switch (play) {
    case 'toggle':
      // At the end it begins anew.
      return paused && state.nowMs >= replay.toMs
        ? shown(replay, id, state, replay.fromMs, { paused: false })
        : shown(replay, id, state, state.nowMs, { paused: !paused });
    case 'forward':
      return shown(replay, id, state, replay.after(state.nowMs), { paused: true });
    case 'back':
      return shown(replay, id, state, replay.before(state.nowMs), { paused: true });
    case 'faster':
      return shown(replay, id, state, state.nowMs, { speed: SPEEDS.find((each) => each > speed) ?? speed });
    case 'slower':
      return shown(replay, id, state, state.nowMs, { speed: SPEEDS.findLast((each) => each < speed) ?? speed });
  }
}

/** For no terminal: how it stood in the end, and the events. */
export function replayLines({ result, entries }: Recorded): readonly string[] {
  const replay = new Replay(result, entries);
  const state = replay.at(initialState(replay.toMs), replay.toMs);
  return [...statusLines(state.status!), ...state.events.map((event: StampedEvent) => plainText(eventLine(event)))];
}

/** One frame of its end, as SVG. */
export function replayPicture({ result, entries }: Recorded, size: { width: number; height: number }): string {
  const replay = new Replay(result, entries);
  const state = shown(replay, result.id, initialState(replay.toMs), replay.toMs, { paused: true });
  return renderSvg(renderFrame(state, size), `replay of ${result.id}`);
}
