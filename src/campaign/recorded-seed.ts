/**
 * One seed, told as a drill's run is: a result and the entries of a recording, for the same reports. What a storm has
 * not (steps, expectations) stays empty.
 */
import { concerned } from '../base/fault-text.js';
import type { Entry } from '../recorder/entry.js';
import type { RunResult } from '../report/result.js';
import { accountOfRun, type Evidence } from '../account/run.js';
import { failoverOf } from '../account/takeover.js';
import { longestGap } from '../drill/runner/workload.js';
import { runSeed, type SeedOptions, type SeedResult } from './campaign.js';
import { mapOf } from './run-map.js';
import type { ClientOperation, Run, Scenario, Staged } from './scenario.js';
import { describeBlow, type Strike } from './strikes.js';

export interface RecordedSeed {
  readonly seed: SeedResult;
  readonly result: RunResult;
  readonly entries: readonly Entry[];
}

/** `repeat`: the one line that repeats it. */
export async function recordSeed(
  scenario: Scenario,
  seed: number,
  repeat: string,
  options: SeedOptions = {},
): Promise<RecordedSeed> {
  const entries: Entry[] = [];
  const injections: Evidence[] = [];
  const strikes: Strike[] = [];
  let staged: { readonly run: Run; readonly scene: Staged } | undefined;
  let startedAtMs = 0;
  const ran = await runSeed(scenario, seed, {
    ...options,
    onStaged(run, scene) {
      staged = { run, scene };
      const { world } = run;
      startedAtMs = world.wallMs();
      world.observe({
        onEvent: (event) => {
          const { wallMs, role, ...fact } = event;
          entries.push({ kind: 'event', event: fact, wallMs, role });
        },
        onFault: ({ phase, fault }) => {
          entries.push({ kind: 'fault', phase, fault, wallMs: world.wallMs(), role: 'storm' });
        },
        onLog: (role, level, text) => {
          if (level === 'warn' || level === 'error')
            entries.push({ kind: 'log', level, text, wallMs: world.wallMs(), role });
        },
      });
    },
    onStrike(strike) {
      strikes.push(strike);
      const wallMs = staged!.run.world.wallMs();
      const targets = 'target' in strike ? [strike.target] : 'machine' in strike ? [strike.machine] : [];
      injections.push({
        kind: 'injection',
        wallMs,
        text: describeBlow(strike),
        targets: strike.type === 'fault' ? concerned(strike) : targets,
      });
      if (strike.type !== 'fault')
        entries.push({ kind: 'action', text: describeBlow(strike), targets, wallMs, role: 'storm' });
    },
  });
  const { run, scene } = staged!;
  const map = mapOf(run);
  const operations = scene.operations ?? [];
  entries.push(...operations.flatMap((operation) => operationEntry(operation, startedAtMs)));
  entries.sort((a, b) => a.wallMs - b.wallMs);
  const { finished } = accountOfRun(map, { startedAtMs }, [...injections, ...entries]);
  const held = ran.verdict === 'held';
  entries.push({
    kind: 'verdict',
    verdict: held ? 'passed' : 'failed',
    text: held ? 'no invariant was violated' : ran.violations.map(({ message }) => message).join('; '),
    wallMs: run.world.wallMs(),
    role: 'storm',
  });
  return {
    seed: ran,
    entries,
    result: {
      id: `sim-${scenario.name}-${seed}`,
      drill: `sim-${scenario.name}`,
      title: `Random faults in ${TITLES[scenario.name]}, seed ${seed}`,
      mode: 'sim',
      seed,
      profile: 'fast',
      source: `the simulator's scenario ${scenario.name}`,
      startedAtMs,
      durationMs: ran.virtualMs,
      hosts: map.hosts.map(({ name, roles }) => ({ name, roles: roles.map(({ id, kind }) => ({ id, kind })) })),
      verdict: held ? 'passed' : 'failed',
      steps: [],
      expectations: [],
      violations: ran.violations,
      // A scenario's clients do not record which NameNode answered, so its first write is not known.
      failovers: finished.map((each) => ({
        ...failoverOf(each, startedAtMs, () => 'the scenario'),
        writeAcknowledged: undefined,
      })),
      client: clientOf(operations, ran),
      explanation: [`${strikes.length} faults were injected; ${ran.notes.at(-1) ?? 'no further details'}.`],
      lesson: '',
      repeat,
    },
  };
}

const TITLES = {
  zk: 'an ensemble',
  reconfig: 'an ensemble with dynamic reconfiguration',
  readonly: 'an ensemble that serves reads without a quorum',
  qjm: 'a quorum journal',
  ha: 'the whole cluster',
  data: 'the whole cluster, with files',
  recipes: 'clients that use recipes',
} as const;

function operationEntry(
  { client, kind, path, startMs, endMs, outcome }: ClientOperation,
  startedAtMs: number,
): Entry[] {
  // Asked, and never answered before the end.
  if (endMs === undefined) return [];
  return [
    {
      kind: 'operation',
      operation: {
        operation: kind,
        path,
        tookMs: endMs - startMs,
        outcome: outcome === 'ok' ? 'acknowledged' : 'failed',
        retries: 0,
      },
      wallMs: startedAtMs + Math.floor(endMs),
      role: client,
    },
  ];
}

function clientOf(operations: readonly ClientOperation[], { violations }: SeedResult): RunResult['client'] {
  const answered = operations.filter(({ endMs }) => endMs !== undefined);
  if (answered.length === 0) return undefined;
  const acknowledged = answered.filter(({ outcome }) => outcome === 'ok');
  const ends = acknowledged.map(({ endMs }) => endMs!);
  const first = operations.reduce((least, { startMs }) => Math.min(least, startMs), Infinity);
  const gap = longestGap(ends, first, Math.max(first, ...ends));
  return {
    acknowledged: acknowledged.length,
    retried: 0,
    failed: operations.length - acknowledged.length,
    longestOutageMs: Math.round(gap.lengthMs),
    longestOutageAtMs: Math.round(gap.sinceMs),
    lost: violations.filter(({ check }) => check === 'AcknowledgedWriteKept').map(({ message }) => message),
  };
}
