/**
 * Finds the next problem of an exercise's cluster, from its present state. It blames only a daemon that fails, and
 * repairs towards the files with which the cluster worked, so it also covers the learner's own mistakes.
 */
import { statSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { orElse } from '../../base/or-else.js';
import type { Lab } from '../../cluster/plan/plan.js';
import { hostPath } from '../../cluster/state/state-dir.js';
import { hasElectionZnode } from '../live/facts.js';
import { HOSTS } from '../live/lesson.js';
import { CORE, type FileName, HDFS, myidOf, ZOO } from '../mistakes/procedure.js';
import { confFile, hasOriginalStorage, reopened } from './build.js';
import { controlLine, type Daemon, KINDS } from './daemons.js';
import { type Difference, differencesOf, type Fix, type Reader } from './differences.js';
import { type DaemonState, failedReads, firstAiling, lastRunOf, settledStates } from './examine.js';
import type { Exercise } from './exercise.js';

/** A change to a file, which the learner makes with an editor. */
export type Edit = Extract<Fix, { type: 'key' | 'lines' }> & { readonly hosts: readonly string[] };

export type Repair =
  | { readonly cause: 'edit'; readonly edit: Edit }
  /** `outdated`: the daemon has not been started since its files changed. `lost`: only a new cluster helps. */
  | { readonly cause: 'copy' | 'myid' | 'bootstrap' | 'formatZK' | 'outdated' | 'start' | 'lost' };

export interface Problem {
  readonly reader: Reader;
  readonly host: string;
  readonly isRunning: boolean;
  /** Absent for a client. */
  readonly log?: string;
  readonly complaint: readonly string[];
  readonly repair: Repair;
  /** To be typed on any host, after the edit. */
  readonly commands: readonly string[];
}

export interface History {
  /** A cluster that looks well has failed the final test. */
  readonly hasFailedTest: boolean;
  /** When a plain start of each daemon was advised, by kind and host. */
  readonly advisedStarts: ReadonlyMap<string, number>;
}

export const daemonKey = (reader: Reader, host: string): string => `${reader} on ${host}`;

export const typedPath = (file: FileName): string =>
  `/opt/${file === ZOO ? 'zookeeper/conf' : 'hadoop/etc/hadoop'}/${file}`;

const onHosts = (hosts: readonly string[], line: string): string =>
  hosts.length === 1 ? `ssh ${hosts[0]} ${line}` : `for h in ${hosts.join(' ')}; do ssh $h ${line}; done`;

function controlLines(action: 'start' | 'stop', daemons: readonly Daemon[]): readonly string[] {
  return (action === 'start' ? KINDS : KINDS.toReversed()).flatMap((kind) => {
    const hosts = daemons.flatMap((each) => (each.kind === kind ? each.host : []));
    return hosts.length === 0 ? [] : onHosts(hosts, controlLine(action, kind));
  });
}

type Remedy = Pick<Problem, 'repair' | 'commands'>;

class Finder {
  readonly #lab: Lab;
  readonly #exercise: Exercise;
  readonly #history: History;
  readonly #states: readonly DaemonState[];
  readonly #differences: readonly Difference[];

  constructor(lab: Lab, exercise: Exercise, history: History, states: readonly DaemonState[]) {
    this.#lab = lab;
    this.#exercise = exercise;
    this.#history = history;
    this.#states = states;
    this.#differences = differencesOf(lab, exercise.correct);
  }

  async find(): Promise<Problem | undefined> {
    const ailing = firstAiling(this.#states);
    if (ailing.length > 0) return this.#ofAiling(ailing);
    const [read] = await failedReads(this.#lab, this.#exercise);
    if (read !== undefined) {
      const difference = this.#differenceFor('client', read.host) ?? this.#differences[0];
      return { reader: 'client', isRunning: true, ...read, ...(difference ? this.#undo(difference) : LOST) };
    }
    return this.#history.hasFailedTest ? this.#ofFailedTest() : undefined;
  }

  async #ofAiling(ailing: readonly DaemonState[]): Promise<Problem | undefined> {
    for (const daemon of ailing)
      if (this.#isOutdated(daemon)) return this.#blame(daemon, this.#restart('outdated', ailing));
    for (const daemon of ailing) {
      const difference = this.#differenceFor(daemon.kind, daemon.host);
      if (difference !== undefined) return this.#blame(daemon, this.#undo(difference));
    }
    // A NameNode is bootstrapped from the other, which must therefore run first.
    const daemon = ailing.find((each) => this.#hasStorage(each)) ?? ailing[0];
    return daemon && this.#blame(daemon, (await this.#ofStorage(daemon)) ?? this.#lastResort(daemon, ailing));
  }

  /** Some mistakes show only in a failover. So does a daemon that still runs with one. */
  #ofFailedTest(): Problem | undefined {
    for (const difference of this.#differences) {
      const daemon = this.#states.find(
        ({ kind, host }) => host === difference.host && difference.affects.includes(kind),
      );
      if (daemon !== undefined) return this.#blame(daemon, this.#undo(difference));
    }
    const outdated = this.#states.filter((each) => this.#isOutdated(each));
    const daemon = outdated.find(({ kind }) => kind === 'namenode') ?? outdated[0];
    return daemon && this.#blame(daemon, this.#restart('outdated', outdated));
  }

  #blame(daemon: DaemonState, remedy: Remedy): Problem {
    const { log, complaint } = lastRunOf(this.#lab, daemon);
    return { reader: daemon.kind, host: daemon.host, isRunning: daemon.isRunning, log, complaint, ...remedy };
  }

  #differenceFor(reader: Reader, host: string): Difference | undefined {
    return this.#differences.find((each) => each.host === host && each.affects.includes(reader));
  }

  #isOutdated(daemon: Daemon): boolean {
    const [lab, { host, kind }] = [this.#lab, daemon];
    const myid = hostPath(lab.dir, host, this.#exercise.correct.values.dataDir, 'myid');
    const paths =
      kind === 'zookeeper' ? [confFile(lab, host, ZOO), myid] : [CORE, HDFS].map((it) => confFile(lab, host, it));
    const { startedMs } = lastRunOf(lab, daemon);
    return paths.some((path) => orElse(() => statSync(path).mtimeMs, 0) > startedMs);
  }

  /** Stops those of `daemons` that run, types `between`, and starts them and every other daemon that is down. */
  #commands(daemons: readonly DaemonState[], between: readonly string[] = []): readonly string[] {
    const running = daemons.filter(({ isRunning }) => isRunning);
    const starting = this.#states.filter((each) => !each.isRunning || running.includes(each));
    return [...controlLines('stop', running), ...between, ...controlLines('start', starting)];
  }

  #restart(cause: 'outdated' | 'start', daemons: readonly DaemonState[]): Remedy {
    return { repair: { cause }, commands: this.#commands(daemons) };
  }

  #undo({ fix, affects }: Difference): Remedy {
    const hosts = this.#differences.flatMap((each) => (isDeepStrictEqual(each.fix, fix) ? each.host : []));
    const readers = this.#states.filter(({ kind, host }) => hosts.includes(host) && affects.includes(kind));
    const { dataDir } = this.#exercise.correct.values;
    switch (fix.type) {
      case 'myid': {
        const lines = hosts.map((host) => `ssh ${host} 'mkdir -p ${dataDir}; echo ${myidOf(host)} > ${dataDir}/myid'`);
        return { repair: { cause: 'myid' }, commands: this.#commands(readers, lines) };
      }
      case 'copy': {
        const lines = hosts.map((host) => `ssh ${fix.from} scp ${typedPath(fix.file)} ${host}:${typedPath(fix.file)}`);
        return { repair: { cause: 'copy' }, commands: this.#commands(readers, lines) };
      }
      default:
        return { repair: { cause: 'edit', edit: { ...fix, hosts } }, commands: this.#commands(readers) };
    }
  }

  #hasStorage({ kind, host }: Daemon): boolean {
    return kind !== 'namenode' || hasOriginalStorage(this.#lab, this.#exercise.correct.values, kind, host);
  }

  async #ofStorage(daemon: DaemonState): Promise<Remedy | undefined> {
    const { values } = this.#exercise.correct;
    const journals = HOSTS.filter((host) => hasOriginalStorage(this.#lab, values, 'journalnode', host));
    const nameNodes = this.#states.filter((each) => each.kind === 'namenode' && this.#hasStorage(each));
    if (journals.length < 2 || nameNodes.length === 0) return LOST;
    if (!this.#hasStorage(daemon)) {
      const line = `ssh ${daemon.host} hdfs namenode -bootstrapStandby -force`;
      return { repair: { cause: 'bootstrap' }, commands: this.#commands([daemon], [line]) };
    }
    const leader = this.#states.find(({ role }) => role?.mode === 'leader')?.role;
    if (daemon.kind !== 'zkfc' || leader === undefined || (await hasElectionZnode(reopened(this.#lab), leader)))
      return undefined;
    const line = `ssh ${daemon.host} hdfs zkfc -formatZK`;
    return { repair: { cause: 'formatZK' }, commands: this.#commands([daemon], [line]) };
  }

  /** A start comes first. If that has not helped, the cause is in another daemon's files, or it is unknown. */
  #lastResort(daemon: DaemonState, ailing: readonly DaemonState[]): Remedy {
    const advisedMs = this.#history.advisedStarts.get(daemonKey(daemon.kind, daemon.host)) ?? Infinity;
    if (lastRunOf(this.#lab, daemon).startedMs < advisedMs) return this.#restart('start', ailing);
    const [difference] = this.#differences;
    if (difference !== undefined) return this.#undo(difference);
    const outdated = this.#states.filter((each) => this.#isOutdated(each));
    return outdated.length > 0 ? this.#restart('start', [...outdated, ...ailing]) : LOST;
  }
}

const LOST: Remedy = { repair: { cause: 'lost' }, commands: ['restart'] };

/** Undefined if nothing is known to be wrong. */
export async function findProblem(
  lab: Lab,
  exercise: Exercise,
  history: History,
  signal: AbortSignal,
): Promise<Problem | undefined> {
  return new Finder(lab, exercise, history, await settledStates(lab, exercise, signal)).find();
}
