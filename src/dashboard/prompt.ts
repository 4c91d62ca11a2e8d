/** Line editing for the command line and the filter. */
import { logRoleOf } from './commands.js';
import { step, withLogOf, type DashboardState, type Step } from './state.js';
import { graphemesOf, span } from './text.js';

type Prompt = NonNullable<DashboardState['prompt']>;

export function onPromptKey(state: DashboardState, { kind, text }: Prompt, key: string): Step {
  const edited = (next: string): Step =>
    step(state, { prompt: { kind, text: next }, ...(kind === '/' ? { filter: next, eventScroll: 0 } : {}) });
  switch (key) {
    case 'escape':
    case 'C-c':
      return step(state, { prompt: undefined, ...(kind === '/' ? { filter: '' } : {}) });
    case 'enter':
      if (kind === '/') return step(state, { prompt: undefined, filter: text });
      return entered(state, text.trim());
    case 'up':
    case 'down': {
      const lines = kind === ':' ? state.commandHistory : [];
      const at = (lines.includes(text) ? lines.indexOf(text) : lines.length) + (key === 'up' ? -1 : 1);
      return edited(at === lines.length ? '' : (lines[at] ?? text));
    }
    case 'C-w':
      return edited(text.replace(/\S*\s*$/, ''));
    case 'tab':
      return kind === ':' ? step(state, {}, { type: 'complete', line: text }) : step(state, {});
    case 'backspace':
      return edited(graphemesOf(text).slice(0, -1).join(''));
    case 'C-u':
      return edited('');
    case 'space':
      return edited(`${text} `);
    default:
      return [...key].length === 1 ? edited(text + key) : step(state, {});
  }
}

function entered(state: DashboardState, line: string): Step {
  if (line === '') return step(state, { prompt: undefined });
  const commandHistory = [...state.commandHistory.filter((each) => each !== line), line];
  const role = logRoleOf(state.scene.history, line);
  if (role !== undefined) return step(withLogOf(state, role), { prompt: undefined, commandHistory });
  return step(
    state,
    { prompt: undefined, commandHistory },
    line === 'q' ? { type: 'quit' } : { type: 'runLine', line },
  );
}

/** Extends the last word by what all candidates share, and lists them if there are several. */
export function onCompleted(state: DashboardState, candidates: readonly string[]): Step {
  const [first] = candidates;
  if (state.prompt === undefined || first === undefined) return step(state, {});
  let shared = first;
  while (!candidates.every((word) => word.startsWith(shared))) shared = shared.slice(0, -1);
  const text = state.prompt.text.replace(/\S*$/, () => (candidates.length === 1 ? `${shared} ` : shared));
  const message = candidates.length === 1 ? undefined : span(candidates.join('  '), 'dim');
  return step(state, { prompt: { kind: ':', text }, message });
}
