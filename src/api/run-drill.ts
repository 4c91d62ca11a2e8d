/** `runDrill`: one drill, on live processes or in the simulator. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LabError } from '../base/errors.js';
import { shellWord } from '../base/shell-word.js';
import { draftPlan } from '../cluster/plan/draft.js';
import type { RuntimeOptions } from '../cluster/plan/shape.js';
import { writeClusterFiles } from '../cluster/cluster-files.js';
import type { Drill } from '../drill/file/drill.js';
import { runSimulated } from '../drill/runner/simulated.js';
import { openRecording } from '../recorder/recording.js';
import type { Entry } from '../recorder/entry.js';
import type { RunResult } from '../report/result.js';
import { onCluster, type ClusterChoice } from './drill-cluster.js';
import { runLive, stormSeedOf, type LiveOptions } from './drill-live.js';
import { findDrill } from './drills.js';
import type { RunDrillOptions } from './run-types.js';
import { simCommand } from './sim-commands.js';
import { defaultEnvironment } from './start-lab.js';

/** Resolves with the result whatever the verdict. Rejects LabError if the drill or its cluster is invalid. */
export async function runDrill(nameOrFile: string, options: RunDrillOptions = {}): Promise<RunResult> {
  const {
    sim = false,
    scripts = 'stub',
    env = defaultEnvironment(),
    recordTo: runs,
    onWarning: notice = () => {},
  } = options;
  const runtimes = {
    hadoop: options.hadoop ?? undefined,
    zookeeper: options.zookeeper ?? undefined,
    kerberos: options.kerberos || undefined,
  };
  if (sim && (runtimes.hadoop ?? runtimes.zookeeper ?? runtimes.kerberos) !== undefined)
    throw new LabError('USAGE', "runDrill: the simulator cannot run Apache's daemons.", {
      remedy: 'Omit sim, or hadoop, zookeeper and kerberos.',
    });
  const cluster = {
    topology: options.topology ?? undefined,
    observers: options.observers ?? undefined,
    nameservice: options.nameservice ?? undefined,
  };
  const drill = await onCluster(findDrill(nameOrFile), cluster, env);
  const simSeed = options.seed ?? drill.seed ?? 1;
  const seed = sim ? simSeed : stormSeedOf(drill, options.seed);
  const repeat = repeatLine(nameOrFile, { ...runtimes, ...cluster, ns: options.nameservice, sim, seed });
  const common = { ...options, runs, notice, repeat, env };
  return sim
    ? runInSimulator(drill, simSeed, common)
    : runLive(drill, { ...common, seed, runtimes, consent: { mode: scripts, warn: notice } });
}

interface Repeated extends RuntimeOptions, Pick<ClusterChoice, 'topology' | 'observers'> {
  readonly ns?: string | undefined;
  readonly scripts?: string | undefined;
  readonly sim?: boolean | undefined;
  readonly seed?: number | undefined;
}

/** The command that repeats a run. */
export function repeatLine(nameOrFile: string, options: Repeated = {}): string {
  const { topology, observers, ns, scripts, sim, seed, hadoop, zookeeper, kerberos } = options;
  const words = [
    nameOrFile.replace(/^-/, './-'),
    ...(topology === undefined ? [] : ['--topology', topology]),
    ...(observers === undefined ? [] : ['--observers', String(observers)]),
    ...(ns === undefined ? [] : ['--ns', ns]),
    ...(scripts === undefined ? [] : ['--scripts', scripts]),
    ...(hadoop === undefined ? [] : ['--hadoop', hadoop]),
    ...(zookeeper === undefined ? [] : ['--zookeeper', zookeeper]),
    ...(kerberos === true ? ['--kerberos'] : []),
    ...(sim === true ? ['--sim'] : []),
    ...(seed === undefined ? [] : ['--seed', String(seed)]),
  ];
  return `halab drill run ${words.map(shellWord).join(' ')}`;
}

export async function runInSimulator(drill: Drill, seed: number, options: LiveOptions): Promise<RunResult> {
  const { runs, notice, env, signal } = options;
  signal?.throwIfAborted();
  const files = mkdtempSync(join(tmpdir(), 'halab-drill-'));
  try {
    const entries: Entry[] = [];
    const result = await runSimulated(drill, {
      ...options,
      drafted: await draftPlan(writeClusterFiles(drill, files), { env }),
      seed,
      runCommand: simCommand,
      ...(runs === undefined ? {} : { record: (entry) => void entries.push(entry) }),
    });
    signal?.throwIfAborted();
    if (runs === undefined) return result;
    const recording = await openRecording(runs, result, { labName: options.name, onTrouble: notice });
    for (const entry of entries) recording.append(entry);
    const recorded = { ...result, id: recording.id };
    await recording.finish(recorded);
    await recording.close();
    return recorded;
  } finally {
    rmSync(files, { recursive: true, force: true });
  }
}
