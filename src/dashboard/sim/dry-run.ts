/** Finds out whether a command is refused, without touching the run. */
import type { Arena } from '../../arena/arena.js';
import type { Controls, Outcome } from './context.js';
import type { Loaded } from './program.js';

/** These read what is known already. Any other member may send a message or change the cluster. */
const READERS: ReadonlySet<PropertyKey> = new Set<keyof Arena>([
  'kind',
  'map',
  'configuration',
  'resolve',
  'parties',
  'observe',
  'isRunning',
  'wasObserver',
  'faults',
]);

/** Runs a command up to its first effect. Resolves with its outcome if it has thrown an error before that. */
export async function earlyRefusalOf(command: Loaded, controls: Controls): Promise<Outcome | undefined> {
  let hasEffect = false;
  const stop = (): never => {
    hasEffect = true;
    throw new Error('A dry run has no effects.');
  };
  const outcome = await command({
    ...controls,
    arena: new Proxy(controls.arena, { get: (arena, key) => (READERS.has(key) ? Reflect.get(arena, key) : stop()) }),
    probing: new Proxy(controls.probing, { get: stop }),
    setWriter: stop,
    setLoaded: stop,
  });
  return hasEffect || outcome.code === undefined ? undefined : outcome;
}
