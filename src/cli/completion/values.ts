/** Looks up the values that depend on the user's labs and files. It reads files only, and never contacts a process. */
import { basename, dirname } from 'node:path';
import { shippedDrills } from '../../api/drills.js';
import { openLiveArena } from '../../arena/live.js';
import { mappedServices, serves } from '../../base/cluster-map.js';
import { describeFault } from '../../base/fault-text.js';
import { PLAY_NAMES } from '../../campaign/recipes/plays.js';
import { openLab } from '../../cluster/lab.js';
import { rolesOfPlan, type Plan } from '../../cluster/plan/plan.js';
import { knownLabs, selectLab } from '../../cluster/registry.js';
import { runsDir, stateHome, type LabPlace } from '../../cluster/state/state-dir.js';
import { COURSE } from '../../learn/format/course.js';
import { MOVING_TARGETS } from '../../observe/targets.js';
import { listRuns } from '../../recorder/runs.js';
import type { ValueKind } from '../../commands/command.js';

/** Selects the lab, like `--dir` and `--name`. Those options take precedence when they are on the line. */
export interface CompletionContext {
  readonly dir?: string | undefined;
  readonly name?: string | undefined;
  /** Default: this process's. */
  readonly env?: NodeJS.ProcessEnv | undefined;
}

export interface Candidate {
  readonly word: string;
  readonly description?: string;
}

export const candidatesOf = (words: readonly string[]): Candidate[] => words.map((word) => ({ word }));

/** A missing, damaged or unreadable lab offers nothing. The command itself will report the problem. */
function orNothing<T>(read: () => readonly T[]): readonly T[] {
  try {
    return read();
  } catch {
    return [];
  }
}

const placeIn = (context: CompletionContext): LabPlace => selectLab(context, context.env ?? process.env).place;

function fromPlan(context: CompletionContext, read: (plan: Plan) => readonly Candidate[]): readonly Candidate[] {
  return orNothing(() => read(openLab(placeIn(context)).plan));
}

function roles(plan: Plan, kind?: string): readonly Candidate[] {
  return rolesOfPlan(plan)
    .filter((role) => kind === undefined || role.kind === kind)
    .map((role) => ({ word: role.id, description: `${role.kind} on ${role.host}` }));
}

const hosts = (plan: Plan): readonly Candidate[] => plan.hosts.map(({ name }) => ({ word: name, description: 'host' }));

/** In a federated lab, all aliases but ZooKeeper's begin with a nameservice. */
function aliases(plan: Plan, pattern = /./): readonly Candidate[] {
  const services = mappedServices(plan);
  return MOVING_TARGETS.filter((alias) => pattern.test(alias))
    .flatMap((alias) =>
      services.length === 1 || alias.startsWith('zk')
        ? [alias]
        : services.map(({ nameservice }) => `${nameservice}.${alias}`),
    )
    .map((word) => ({ word, description: 'alias' }));
}

function targets(plan: Plan): readonly Candidate[] {
  const kinds = rolesOfPlan(plan).map(({ kind }) => ({ word: kind, description: `every ${kind}` }));
  return [...roles(plan), ...hosts(plan), ...aliases(plan), ...kinds, { word: 'all', description: 'every process' }];
}

function runs(context: CompletionContext): readonly Candidate[] {
  const found = listRuns(runsDir(placeIn(context), context.env));
  if (found.length === 0) return [];
  const readable = found.filter((run) => 'file' in run);
  return [
    { word: 'latest', description: 'the newest run' },
    ...readable.map(({ file }) => ({ word: file.meta.drill, description: 'the newest run of this drill' })),
    ...found.map((run) => ({ word: run.id, description: 'file' in run ? run.file.meta.title : run.state })),
  ];
}

/** The labs that `--name` can select. */
function labs({ env }: CompletionContext): readonly Candidate[] {
  return knownLabs(env)
    .filter(({ dir }) => dirname(dir) === stateHome(env))
    .map(({ dir, processes }) => ({ word: basename(dir), description: processes > 0 ? 'running' : 'stopped' }));
}

/** The ids that `hdfs haadmin` uses for NameNodes. They can differ from the ids of the roles. */
export function nameNodeIds(context: CompletionContext, nameservice: string | undefined): readonly Candidate[] {
  return fromPlan(context, (plan) =>
    rolesOfPlan(plan)
      .filter((role) => role.kind === 'namenode' && (nameservice === undefined || serves(role, nameservice)))
      .flatMap(({ nameNodeId, host }) =>
        nameNodeId ? [{ word: nameNodeId, description: `NameNode on ${host}` }] : [],
      ),
  );
}

export function valuesOf(kind: ValueKind, context: CompletionContext): readonly Candidate[] {
  switch (kind) {
    case 'target':
    case 'party':
      return fromPlan(context, targets);
    case 'host':
      return fromPlan(context, hosts);
    case 'role':
      return fromPlan(context, roles);
    case 'zkfc':
      return fromPlan(context, (plan) => [...roles(plan, 'zkfc'), ...aliases(plan, /-zkfc$/)]);
    case 'namenode':
      return fromPlan(context, (plan) => [...roles(plan, 'namenode'), ...aliases(plan, /^(active|standby)$/)]);
    case 'nameservice':
      return fromPlan(context, (plan) => mappedServices(plan).map(({ nameservice }) => ({ word: nameservice })));
    case 'fault':
      return orNothing(() =>
        openLiveArena(openLab(placeIn(context)))
          .faults()
          .map(({ id, fault }) => ({ word: id, description: describeFault(fault) })),
      );
    case 'lab':
      return orNothing(() => labs(context));
    case 'run':
      return orNothing(() => runs(context));
    case 'drill':
      return candidatesOf(shippedDrills());
    case 'lesson':
      return candidatesOf(COURSE);
    case 'recipe':
      return candidatesOf(PLAY_NAMES);
    case 'file':
    case 'directory':
      // The shell completes paths.
      return [];
  }
}
