/** The dashboard's background load: one steady writer for each nameservice of a lab. */
import type { Arena } from '../../arena/arena.js';
import { mappedServices, seenBy } from '../../base/cluster-map.js';
import type { Entry } from '../../recorder/entry.js';
import { startSteadyWriter, type SteadyWriterOptions } from '../../workload/steady-writer.js';
import { nameNodesOf } from '../../workload/writer.js';

interface WriterOptions extends Pick<SteadyWriterOptions, 'pace' | 'onFailure'> {
  readonly user: string;
  /** Makes its directory unique. */
  readonly id: string;
  onWrite(entry: Entry): void;
  onLost(count: number): void;
}

/** Returns how to stop. */
export function startLabWriter(arena: Arena, options: WriterOptions): () => Promise<unknown> {
  const { user, id, pace, onWrite, onLost, onFailure } = options;
  const { map } = arena;
  const role = 'client-dashboard';
  const writers = mappedServices(map).map(({ nameservice }) =>
    startSteadyWriter(arena.client(role), nameNodesOf(seenBy(map, nameservice)), {
      user,
      directory: `/halab-writer-${id}`,
      pace,
      onAcknowledged(path, by, ms) {
        // With 0, the whole time since the last write counts as a wait. A paced writer's long pause must not.
        const tookMs = pace === undefined ? 0 : ms;
        const operation = { operation: 'mkdirs', path, by, tookMs, retries: 0, outcome: 'acknowledged' } as const;
        onWrite({ kind: 'operation', operation, role, wallMs: arena.clock.wallMs() });
      },
      onLost,
      onFailure,
    }),
  );
  return () => Promise.all(writers.map((writer) => writer.stop()));
}
