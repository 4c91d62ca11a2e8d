/**
 * Writes what was done to a simulation as a drill. A live lab is slower than the simulator and elects its own leaders,
 * so the drill waits for the promotions that the user waited for, and expects only what does not depend on a race.
 */
import { isClientCommand, OUTSIDE } from '../../base/client-commands.js';
import { Document, isMap, isSeq, visit } from 'yaml';
import { durationText } from '../../base/duration.js';
import { LabError } from '../../base/errors.js';
import { describeFault } from '../../base/fault-text.js';
import type { LabStatus } from '../../cluster/status.js';
import { rolesOf } from '../../observe/cluster-state.js';
import { isDown } from '../../observe/lab-facts.js';
import { roleIn } from '../history/status.js';
import { rolesOfKind } from '../protocol/roles.js';
import { timeWord } from '../../drill/file/words.js';
import { faultItem, type Item } from './drill-faults.js';
import type { Trail, TrailOutcome, TrailStep } from './trail.js';

/** The drill's name, and the top-level keys that describe its cluster, as they are written in a drill file. */
export interface DrillHeader {
  readonly name: string;
  readonly topology?: unknown;
  readonly profile?: string | undefined;
  readonly config?: object | undefined;
}

export interface SavedDrill {
  readonly text: string;
  /** What the drill leaves out or does differently. The text has them as comments. */
  readonly notes: readonly string[];
}

interface Ending {
  readonly status: LabStatus;
  readonly atMs: number;
  readonly seed: number;
  /** Without automatic failover: the command that made the first NameNode active. */
  readonly promotion: readonly string[] | undefined;
}

const LEAD_IN_MS = 2000;
/** What has lasted for less than this may be a transition. */
const STABLE_MS = 1000;
const MAX_WATCH_MS = 120_000;
const MAX_TITLE_STEPS = 4;

/** A limit for what took `ms` in the simulator, on a machine that may be busy. */
const limitFor = (ms: number): string => `${Math.ceil((2 * ms) / 1000) + 20}s`;
const nameOf = (index: number): string => `step-${index + 1}`;

/** Throws LabError `USAGE` if nothing was done that a drill can repeat. */
export function drillOf(trail: Trail, end: Ending, { name, ...cluster }: DrillHeader): SavedDrill {
  const writer = new DrillWriter(trail);
  const last = writer.written.at(-1);
  if (last === undefined)
    throw new LabError('USAGE', ['There is no action to save yet.', ...writer.notes].join(' '), {
      remedy: 'Inject a fault first. After a rewind, only the actions up to the present are saved.',
    });
  const titles = writer.written.map(({ operation }) => {
    if (operation.does === 'fault') return describeFault(operation.fault);
    if (operation.does === 'run') return operation.argv.join(' ');
    return operation.does === 'heal' ? 'heal' : `${operation.does} ${operation.targets.join(' ')}`;
  });
  const expected = writer.expectations(last, end);
  const document = new Document(
    {
      drill: name,
      title: titles.slice(0, MAX_TITLE_STEPS).join('; ') + (titles.length > MAX_TITLE_STEPS ? '; and more' : ''),
      lesson: `Saved from a simulation with seed ${end.seed}. It expects what was seen there.`,
      ...cluster,
      seed: end.seed,
      begin: end.promotion && 'started',
      workload: writer.workload(end.promotion === undefined),
      heal: false,
      steps: [...(end.promotion ? [{ run: { command: end.promotion } }] : []), ...writer.steps],
      // A drill needs an expectation.
      expect: expected.length > 0 ? expected : [{ state: { cluster: 'serving' }, after: 'start', within: limitFor(0) }],
    },
    { aliasDuplicateObjects: false },
  );
  visit(document, (_, node, path) => {
    // Each step and each expectation takes one line.
    if ((isMap(node) || isSeq(node)) && path.slice(1).some(isSeq)) node.flow = true;
  });
  const { notes } = writer;
  if (notes.length > 0) document.commentBefore = notes.map((note) => ` ${note.replace(/\s+/g, ' ')}`).join('\n');
  return { text: document.toString({ lineWidth: 0, flowCollectionPadding: false }), notes };
}

class DrillWriter {
  readonly steps: Item[] = [];
  /** The part of the trail that `steps` repeat. */
  readonly written: TrailStep[] = [];
  readonly notes: string[] = [];
  readonly #trail: Trail;
  /** Roles that a step chose by an alias, and that later steps name by a variable. */
  readonly #variables = new Set<string>();

  constructor(trail: Trail) {
    this.#trail = trail;
    for (const [index, step] of trail.steps.entries()) {
      const action = this.#actionOf(step, trail.steps[index + 1]);
      if (action === undefined) continue;
      this.steps.push({ name: nameOf(this.steps.length), ...this.#timingOf(step), ...action });
      this.written.push(step);
    }
  }

  /** A drill waits for its first write, so it can write only if it begins with an active NameNode. */
  workload(beginsActive: boolean): unknown {
    const { load } = this.#trail;
    const firstMs = this.written[0]?.atMs ?? 0;
    const isConstant = load.every(({ atMs }) => atMs <= firstMs);
    if (isConstant && load.at(-1)?.isOn !== true) return 'none';
    if (!beginsActive) return this.#leftOut('a writer together with manual failover') ?? 'none';
    if (!isConstant)
      this.notes.push('A drill cannot start or stop its writer between steps, so it writes from start to end.');
    return { hdfs: { lanes: 1, every: '40ms' } };
  }

  expectations(last: TrailStep, { status, atMs }: Ending): readonly Item[] {
    const outcomes = this.#trail.outcomes.filter((each) => each.atMs >= (this.written[0]?.atMs ?? 0));
    const seen = outcomes.map((outcome): Item => {
      const index = this.written.findLastIndex((step) => step.atMs <= outcome.atMs);
      const timing = { after: nameOf(index), within: limitFor(outcome.atMs - (this.written[index]?.atMs ?? 0)) };
      return {
        ...(outcome.is === 'exited' ? { ends: this.#known(outcome.role) } : this.#promotion(outcome)),
        ...timing,
      };
    });
    const after = nameOf(this.written.length - 1);
    const promotions = outcomes.filter(({ is }) => is === 'promoted');
    const watchedMs = atMs - last.atMs;
    // A timer that is about to expire in the simulator may have expired in a live lab.
    if (watchedMs >= STABLE_MS && !promotions.some((each) => each.atMs >= last.atMs))
      seen.push({ event: 'BecameActive', after, never: true, for: timeWord(Math.min(watchedMs / 2, MAX_WATCH_MS)) });
    const hasEnded = promotions.some((each) => each.atMs >= last.atMs) || watchedMs >= STABLE_MS;
    if (!hasEnded || last.doneMs === undefined) {
      this.notes.push(`The last action was ${durationText(watchedMs)} ago, so the drill does not expect its outcome.`);
      return seen;
    }
    const states = rolesOfKind(status, 'namenode').flatMap((role) => {
      const state = isDown(role) ? 'down' : role.answers ? role.haState?.toLowerCase() : undefined;
      return state === undefined || state === 'initializing' || state === 'stopping' ? [] : [[role.id, state] as const];
    });
    const isServing = states.some(([, state]) => state === 'active');
    const state = this.#hadRace(atMs) ? { cluster: isServing ? 'serving' : 'headless' } : Object.fromEntries(states);
    const within = limitFor(watchedMs);
    return Object.keys(state).length === 0 ? seen : [...seen, { state, after, within }];
  }

  #timingOf({ atMs }: TrailStep): Item {
    const previous = this.written.at(-1);
    if (previous === undefined) return { at: timeWord(LEAD_IN_MS) };
    const between = this.#trail.outcomes.filter((each) => each.atMs >= previous.atMs && each.atMs <= atMs);
    const awaited = between.find(({ is }) => is === 'promoted') ?? between[0];
    if (awaited === undefined)
      return { after: { step: nameOf(this.written.length - 1), plus: timeWord(atMs - previous.atMs) } };
    const event =
      awaited.is === 'promoted' ? this.#promotion(awaited) : { event: 'RoleStopped', role: this.#known(awaited.role) };
    return { after: { ...event, plus: timeWord(atMs - awaited.atMs), limit: limitFor(awaited.atMs - previous.atMs) } };
  }

  #actionOf(step: TrailStep, next: TrailStep | undefined): Item | undefined {
    const { operation, exitCode, doneMs = Infinity } = step;
    const fails = step.hasDied === true && { fails: '/./' };
    switch (operation.does) {
      case 'fault': {
        const { fault, forMs } = operation;
        const item = faultItem(fault, (party) => this.#aliasOf(party, step) ?? party);
        if (item === undefined) return this.#leftOut(`the fault "${describeFault(fault)}"`);
        return { ...item, ...(forMs !== undefined && { for: timeWord(forMs) }) };
      }
      case 'heal': {
        const indexes = operation.ids?.map((id) => this.written.findIndex(({ faultId }) => faultId === id));
        const names = indexes?.filter((index) => index >= 0).map(nameOf) ?? 'all';
        return names.length === 0 ? undefined : { heal: names, ...fails };
      }
      case 'run': {
        const { argv } = operation;
        if (argv.length === 1 || argv.some((word) => /^\$[A-Za-z]|\$\{/.test(word) || word === ''))
          return this.#leftOut(`the command ${argv.join(' ')}`);
        const background = doneMs > (next?.atMs ?? Number.MAX_VALUE) || undefined;
        const on = operation.host ?? (isClientCommand(argv) ? OUTSIDE : undefined);
        return { run: { command: argv, on, exit: exitCode ?? [0, 1, 255], background } };
      }
      default: {
        const [first = '', ...others] = operation.targets;
        const alias = others.length === 0 ? this.#aliasOf(first, step) : undefined;
        if (alias === undefined) return { [operation.does]: operation.targets.map((id) => this.#known(id)), ...fails };
        if (alias.startsWith('$') || !/^[a-z][a-z\d]*$/i.test(first)) return { [operation.does]: alias, ...fails };
        this.#variables.add(first);
        return { [operation.does]: alias, as: first, ...fails };
      }
    }
  }

  #leftOut(what: string): undefined {
    this.notes.push(`A drill cannot express ${what}, so it is left out.`);
    return undefined;
  }

  #known(id: string): string {
    return this.#variables.has(id) ? `$${id}` : id;
  }

  /** The name of a role whose part was decided by an election that a live lab may decide otherwise. */
  #aliasOf(id: string, { before, atMs }: TrailStep): string | undefined {
    const role = roleIn(before, id);
    if (role?.answers !== true) return this.#variables.has(id) ? `$${id}` : undefined;
    // A follower's alias needs a leader, and must not name a server that is cut off.
    const isCalm =
      !before.faults.some(({ fault }) => fault.type === 'cut') &&
      rolesOf(before).some(({ mode, answers }) => mode === 'leader' && answers);
    if (isCalm && (role.mode === 'leader' || role.mode === 'follower')) return `zk-${role.mode}`;
    return role.haState === 'ACTIVE' && this.#hadRace(atMs) ? 'active' : undefined;
  }

  #promotion(outcome: TrailOutcome): Item {
    return { event: 'BecameActive', ...(!this.#hadRace(outcome.atMs) && { role: outcome.role }) };
  }

  /** Whether, up to `untilMs`, another NameNode could have won an election. */
  #hadRace(untilMs: number): boolean {
    let previous = this.#trail.steps[0]?.before.active;
    for (const outcome of this.#trail.outcomes) {
      if (outcome.is !== 'promoted' || outcome.atMs > untilMs) continue;
      const cause = this.#trail.steps.findLast(({ atMs }) => atMs <= outcome.atMs)?.operation.does;
      // The old active is a rival only if it has come back, or has merely lost its session.
      const isBack = cause === 'start' || cause === 'restart' || cause === 'heal' || cause === 'expire';
      const hasRival = rolesOfKind(outcome.before, 'namenode').some(
        ({ id, state, haState }) =>
          id !== outcome.role && state === 'running' && haState !== 'OBSERVER' && (id !== previous || isBack),
      );
      if (hasRival && cause !== 'run') return true;
      previous = outcome.role;
    }
    return false;
  }
}
