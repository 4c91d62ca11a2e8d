/** What happens in a run as entries of a recording. */
import { mappedRoles } from '../../base/cluster-map.js';
import type { Arena } from '../../arena/arena.js';
import type { ClusterState } from '../../observe/cluster-state.js';
import type { Entry, Fact, OperationFact } from '../../recorder/entry.js';
import { ENDED_EARLY } from '../../report/outcome.js';
import type { RunResult } from '../../report/result.js';
import { SeenStates } from '../../report/seen-states.js';
import type { Story } from './story.js';

export interface RunRecorder {
  /** How all roles stand as the run begins. */
  begin(state: ClusterState | undefined): void;
  step(index: number, phase: 'begun' | 'done' | 'failed', text: string): void;
  action(text: string, targets: readonly string[]): void;
  operation(client: string, operation: OperationFact, wallMs: number): void;
  verdict(result: RunResult): void;
}

const DRILL = 'drill';

export function recordStory(story: Story, arena: Arena, record: (entry: Entry) => void): RunRecorder {
  const roles = new Set(mappedRoles(arena.map).map(({ id }) => id));
  const note = (role: string, wallMs: number, fact: Fact): void => record({ ...fact, role, wallMs });
  const now = (fact: Fact): void => note(DRILL, arena.clock.wallMs(), fact);
  story.hear((heard) => {
    switch (heard.what) {
      case 'event': {
        const { wallMs, role, ...event } = heard.event;
        note(role, wallMs, { kind: 'event', event });
        return;
      }
      case 'fault':
        note(DRILL, arena.clock.wallMs(), { kind: 'fault', phase: heard.phase, fault: heard.fault });
        return;
      case 'end':
        // In the simulator, no event reports a power loss or a crash.
        if (arena.kind === 'sim' && roles.has(heard.end.role) && ['power', 'crash'].includes(heard.end.how))
          note(heard.end.role, arena.clock.wallMs(), { kind: 'state', state: 'dead', detail: heard.end.reason });
        return;
      case 'log': {
        const { role, level, text, wallMs } = heard.line;
        if (roles.has(role) && (level === 'warn' || level === 'error'))
          note(role, wallMs, { kind: 'log', level, text });
        return;
      }
      default:
    }
  });
  return {
    begin(state) {
      if (state === undefined) return;
      const seen = new SeenStates().changes(
        state.hosts,
        state.lockHolder?.id,
        state.observedAtMs,
        state.lockHolder?.session,
      );
      for (const entry of seen) record(entry);
    },
    step: (index, phase, text) => now({ kind: 'step', index, phase, text }),
    action: (text, targets) => now({ kind: 'action', text, targets }),
    operation: (client, operation, wallMs) => note(client, wallMs, { kind: 'operation', operation }),
    verdict({ verdict, error, expectations, violations, steps, client }) {
      const wrong = [
        ...expectations.filter(({ held }) => !held).map(({ text }) => text),
        ...violations.map(({ message }) => message),
        ...steps.flatMap((step) => step.error ?? []),
        ...(client?.lost.slice(0, 1) ?? []),
      ];
      now({
        kind: 'verdict',
        verdict: verdict === 'passed' ? 'passed' : 'failed',
        text: error ?? (verdict === 'passed' ? 'all expectations passed' : wrong.join('; ') || ENDED_EARLY),
      });
    },
  };
}
