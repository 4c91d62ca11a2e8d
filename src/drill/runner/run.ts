/**
 * Carries a drill out over an Arena, live or simulated, and judges it: steps, expectations, clients, checks, and in the
 * end the proof that nothing acknowledged is lost. Knows no process and no file: what is recorded goes to a sink, what
 * is shown to callbacks.
 */
import { durationText } from '../../base/duration.js';
import type { Arena } from '../../arena/arena.js';
import { mappedRoles } from '../../base/cluster-map.js';
import { apacheNameNodesOf } from '../../cluster/plan/runtime-traits.js';
import { untilAborted, withTimeout } from '../../base/abort.js';
import { LabError, messageOf } from '../../base/errors.js';
import type { Configuration } from '../../config/hadoop/contract.js';
import { repairAllowanceMs, timerAllowanceMs } from '../../config/timer-allowance.js';
import type { ClusterState } from '../../observe/cluster-state.js';
import type { Entry } from '../../recorder/entry.js';
import type { RunMeta } from '../../recorder/run-file.js';
import type { Violation } from '../../checks/check.js';
import { stubGaps, type NotTested } from '../../base/not-tested.js';
import { outsideIn, stubbedIn } from '../../report/outside.js';
import type { Drill } from '../file/drill.js';
import { replayOf } from '../file/replay.js';
import { isOfStandby } from '../own-files/targets.js';
import type { ExpectationResult, LossCause, NotChecked, RunResult, StepResult } from '../../report/result.js';
import type { Failover } from '../../account/failover.js';
import { probeWrite, type WriteProbe } from '../../hdfs-client/write-probe.js';
import type { Step } from '../file/steps.js';
import type { LostRepeat } from '../../workload/durable.js';
import { nameNodesOf, writableTogether, type Handover } from '../../workload/writer.js';
import { abortableArena } from './abortable-arena.js';
import type { EndedCommand } from './command.js';
import { compareServers, SERVERS_AGREE } from './compare-servers.js';
import { DrillClock } from './drill-clock.js';
import { Expectations } from './expectations.js';
import { RunAccount } from './failovers.js';
import { judgeAfterwards } from './judge.js';
import { liveChecks, stormChecks } from './live-checks.js';
import { differs } from './look.js';
import { SlowStarts } from './slow-starts.js';
import { Names } from './names.js';
import { recordStory } from './record.js';
import { safeModePeriods } from './safe-mode.js';
import { Steps } from './steps.js';
import { isChange, pause, Story } from './story.js';
import { checkAwaitedEvents, reliesOnLogs, uncheckedInvariants } from './unobservable.js';
import { expandedStepText } from './words.js';
import { Clients } from './workload.js';

/** A Supervisor controls a run on a cluster that outlives it, where settling and healing everything would be wrong. */
export interface Supervisor {
  /** The state in which the run begins. The runner does not wait for the cluster to settle. */
  readonly before: ClusterState;
  /** The roles that its steps have killed, also by means that leave no event. */
  readonly killed?: readonly string[];
  /** Awaited before each step. False fails the run, and a rejection breaks it. */
  mayBegin(step: Step, clients: Clients): Promise<boolean | 'skip'>;
  /** Undoes the steps. Called after the writers have stopped and before their writes are read back. */
  restore(): Promise<void>;
  /** Aborting kills the commands that have a timeout, with their background processes. */
  readonly commandSignal?: AbortSignal;
  onCommandEnded?(ended: EndedCommand): void;
  /** Completes the result before its verdict is recorded. */
  conclude?(result: RunResult): RunResult;
}

export interface RunDrillOptions {
  readonly supervisor?: Supervisor;
  /** How many JournalNodes the journal has at a time, if one replaces another. Default: all in the arena. */
  readonly journalNodes?: number;
  /** The HDFS directory and the znode that the writers use. Default: new ones. */
  readonly path?: string;
  /** Tests whether the healed cluster accepts a write. Default: an RPC from a client of the arena. */
  readonly probeWrite?: () => Promise<WriteProbe>;
  readonly meta: Omit<RunMeta, 'startedAtMs'>;
  /** The cluster's superuser: as whom clients write. */
  readonly user: string;
  /** Everything that happens, for a recording. */
  readonly record?: (entry: Entry) => void;
  /** What an arena's own checks have found; without it, the checks of a live run watch. */
  readonly violations?: () => readonly Violation[];
  /** Looks up the known bug that explains these lost writes. */
  readonly lossCauseOf?: (repeats: readonly LostRepeat[]) => LossCause | undefined;
  readonly onStep?: (text: string, index: number) => void;
  readonly onStepDone?: (result: StepResult) => void;
  readonly onExpectation?: (result: ExpectationResult) => void;
  readonly say?: (text: string) => void;
  /** The run begins: a recording can be opened. In virtual time nothing real may be waited for. */
  readonly onBegin?: (meta: RunMeta) => Promise<void> | void;
  /** Aborting ends a live run at once, without healing. The run then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/** These two limits are for the fast profile, and grow with longer timers. */
const SETTLE_LIMIT_MS = 60_000;
const CONDITION_LIMIT_MS = 30_000;
const TAIL_MS = 1000;
const HEAL_EVERY_MS = 3000;

/** Never rejects over what the drill does: what cannot be carried out is the verdict `broken`. */
export async function runDrill(drill: Drill, arena: Arena, options: RunDrillOptions): Promise<RunResult> {
  const { signal } = options;
  const conf = await arena.configuration();
  signal?.throwIfAborted();
  if (signal === undefined || arena.kind !== 'live') return new DrillRun(drill, arena, conf, options).run();
  const run = new DrillRun(drill, abortableArena(arena, signal), conf, options);
  try {
    return await untilAborted(run.run(), signal);
  } finally {
    if (signal.aborted) run.abandon();
  }
}

class DrillRun {
  readonly #drill: Drill;
  readonly #arena: Arena;
  readonly #conf: Configuration;
  readonly #options: RunDrillOptions;
  readonly #story: Story;
  readonly #clock: DrillClock;
  readonly #names: Names;
  readonly #slowStarts: SlowStarts;
  readonly #account: RunAccount;
  readonly #violations: Violation[] = [];
  readonly #notChecked: NotChecked[] = [];
  #stubbedAtStart: readonly NotTested[] = [];
  readonly #lookEveryMs: number;
  readonly #allowanceMs: number;
  readonly #commands = new AbortController();
  #clients: Clients | undefined;
  #error: string | undefined;
  #hasRunAllSteps = false;
  #writableAfterHealing: string | undefined;
  #break!: (error: unknown) => void;
  readonly #broken: Promise<never>;

  constructor(drill: Drill, arena: Arena, conf: Configuration, options: RunDrillOptions) {
    this.#drill = drill;
    this.#conf = conf;
    this.#arena = arena;
    this.#options = options;
    this.#lookEveryMs = arena.kind === 'live' ? 150 : 250;
    this.#allowanceMs = timerAllowanceMs(conf, 'fast');
    this.#story = new Story(arena);
    this.#clock = new DrillClock(arena.clock, drill.adapted?.graceMs ?? 0);
    this.#account = new RunAccount(arena, conf, this.#story, drill);
    this.#names = new Names(arena);
    this.#slowStarts = new SlowStarts(arena.map, () => this.#story.nowMs);
    this.#broken = new Promise((_resolve, reject) => (this.#break = reject));
    this.#broken.catch(() => {});
  }

  async run(): Promise<RunResult> {
    const { record = () => {}, supervisor, journalNodes } = this.#options;
    const checks =
      this.#options.violations === undefined ? liveChecks(this.#arena, this.#story, journalNodes) : undefined;
    const aborts = stormChecks(this.#drill, this.#arena, this.#story, this.#names);
    const recorder = recordStory(this.#story, this.#arena, record);
    let clients: Clients | undefined;
    const steps = this.#makeSteps(recorder.action, recorder.step, (role) => checks?.forget(role));
    const expectations = this.#makeExpectations();
    let before: ClusterState | undefined;
    let endedMs = 0;
    try {
      checkAwaitedEvents(this.#drill, this.#arena.map);
      before = supervisor?.before ?? (await this.#settledBefore());
      const choosesStandby = this.#drill.adapted?.choosesStandby === true;
      await this.#names.keep(keptNames(this.#drill), (name) => choosesStandby && isOfStandby(`$${name}`));
      clients = new Clients(this.#arena, await this.#workload(), {
        user: this.#options.user,
        conf: this.#conf,
        path: this.#options.path,
        repairGraceMs: this.#clock.canStop ? repairAllowanceMs(this.#conf) : 0,
        measuresService: supervisor !== undefined,
        onOperation: recorder.operation,
        onTold: (client, error, wallMs) => this.#story.toldAClient(client, error, wallMs),
        onDiscard: () => checks?.restartJournal(),
      });
      this.#clients = clients;
      this.#story.hear((happening) => {
        if (isChange(happening)) clients?.stir();
      });
      await clients.begin();
      this.#story.begin();
      await this.#options.onBegin?.({ ...this.#options.meta, startedAtMs: this.#story.startedAtMs });
      recorder.begin(before);
      await Promise.race([this.#main(steps, expectations, clients), this.#broken]);
      await expectations.finish();
    } catch (error) {
      this.#error = messageOf(error);
    }
    this.#commands.abort();
    await clients?.confirm();
    // The wall clock has whole milliseconds.
    const runMs = this.#story.nowMs + 1;
    try {
      await clients?.stop();
      await supervisor?.restore();
      if (this.#error === undefined) await this.#mend(clients);
      else if (this.#drill.heals) await this.#arena.heal().catch(() => {});
    } catch (error) {
      this.#error ??= messageOf(error);
    }
    endedMs = this.#story.nowMs;
    // The last events of a live lab come a moment after they happened.
    if (this.#arena.kind === 'live') await Promise.all([pause(this.#arena, GRACE_MS), this.#compareServers()]);
    const { failovers, outages, explanation } = this.#account.finish({
      before,
      runMs,
      acknowledged: clients?.durable ?? [],
      client: clients?.view(),
      gaps: clients?.gaps ?? [],
      killed: supervisor?.killed ?? [],
    });
    await this.#arena.keepOutages?.(outages);
    if (this.#error === undefined)
      judgeAfterwards({ drill: this.#drill, expectations, clients, failovers, story: this.#story });
    this.#judgeWriters(clients);
    // The roles read these before the run, so its events do not show them.
    if (this.#arena.stubbedScripts) this.#stubbedAtStart = await this.#arena.stubbedScripts(['env-file', 'topology']);
    this.#violations.unshift(...aborts);
    const result = this.#result({
      steps,
      expectations,
      clients,
      failovers,
      checks: checks?.violations(),
      endedMs,
    });
    const explained = { ...result, outages, safeMode: safeModePeriods(before, this.#story), explanation };
    const told = supervisor?.conclude?.(explained) ?? explained;
    recorder.verdict(told);
    await clients?.close().catch(() => {});
    this.#story.close();
    return told;
  }

  /** Releases what an aborted run holds. The clients may never finish closing, because their timers are gone. */
  abandon(): void {
    this.#commands.abort();
    this.#story.close();
    this.#clients?.close().catch(() => {});
  }

  #makeSteps(
    onAction: (text: string, targets: readonly string[]) => void,
    onStep: (index: number, phase: 'begun' | 'done' | 'failed', text: string) => void,
    forget: (role: string) => void,
  ): Steps {
    return new Steps(this.#drill.steps, {
      arena: this.#arena,
      names: this.#names,
      story: this.#story,
      clock: this.#clock,
      slowStarts: this.#slowStarts,
      lookEveryMs: this.#lookEveryMs,
      conditionLimitMs: CONDITION_LIMIT_MS + this.#allowanceMs,
      graceMs: this.#drill.adapted?.graceMs ?? 0,
      stormSeed: this.#options.meta.mode === 'live' ? this.#options.meta.seed : undefined,
      expectedToEnd: ({ name }) =>
        this.#drill.expectations.flatMap(({ claim, after }) =>
          claim.claims === 'ends' && name !== undefined && after === name ? claim.role : [],
        ),
      onBegun: (index, step) => {
        this.#expectations?.open(index, step.name);
        const text = expandedStepText(step, this.#names.expand);
        onStep(index, 'begun', text);
        this.#options.onStep?.(text, index);
      },
      onDone: (result) => {
        this.#expectations?.acted(result.index);
        onStep(result.index, result.error === undefined ? 'done' : 'failed', result.text);
        this.#options.onStepDone?.(result);
      },
      onAction,
      onWipe: forget,
      onStrike: (text, met) => this.#account.injected(text, met),
      commandSignal: this.#options.supervisor?.commandSignal ?? this.#commands.signal,
      onCommandEnded: (ended) => this.#options.supervisor?.onCommandEnded?.(ended),
    });
  }

  #expectations: Expectations | undefined;

  #makeExpectations(): Expectations {
    this.#expectations = new Expectations(this.#drill.expectations, {
      arena: this.#arena,
      names: this.#names,
      story: this.#story,
      clock: this.#clock,
      slowStarts: this.#slowStarts,
      graceMs: this.#arena.kind === 'live' ? GRACE_MS : 0,
      lookEveryMs: this.#lookEveryMs,
      hasHdfsWriter: this.#drill.workload.hdfs !== undefined,
      onDecided: (result) => this.#options.onExpectation?.(result),
      onBroken: (error) => this.#break(error),
    });
    return this.#expectations;
  }

  async #settledBefore(): Promise<ClusterState | undefined> {
    if (this.#drill.begin !== 'settled') return undefined;
    return this.#settled('the cluster to settle before the drill');
  }

  /** A hard-wired client's NameNode may be one that is only known by now. */
  async #workload(): Promise<Drill['workload']> {
    const { workload } = this.#drill;
    if (workload.hdfs === undefined || !workload.hdfs.client.startsWith('$')) return workload;
    const [client] = await this.#names.roles([workload.hdfs.client]);
    return { ...workload, hdfs: { ...workload.hdfs, client: client!.id } };
  }

  async #main(steps: Steps, expectations: Expectations, clients: Clients): Promise<void> {
    const { supervisor } = this.#options;
    expectations.open('start');
    this.#hasRunAllSteps = await steps.run(supervisor && ((step) => supervisor.mayBegin(step, clients)));
    if (!this.#hasRunAllSteps) return;
    await expectations.whenDecided();
    if (this.#clock.canStop) await this.#untilWritesResume(clients);
    // What the clients make of the last thing that happened belongs to the run.
    await pause(this.#arena, TAIL_MS);
    await pause(this.#arena, this.#drill.lengthMs - this.#story.nowMs);
  }

  /** With long timers, a writer that the drill expects to resume may do so well after the cluster has recovered. */
  async #untilWritesResume(clients: Clients): Promise<void> {
    const { expectations, adapted } = this.#drill;
    const writes = expectations.flatMap(({ claim }) =>
      claim.claims === 'outage' && claim.rangeMs.atMost !== undefined ? clients.nextWrite(claim.writer) : [],
    );
    clients.stir();
    await withTimeout(this.#arena.clock, adapted?.graceMs ?? 0, Promise.all(writes));
  }

  /** Rejects LabError `NOT_READY`. */
  async #settled(what: string, again?: () => Promise<unknown>): Promise<ClusterState> {
    const limitMs = SETTLE_LIMIT_MS + this.#allowanceMs;
    const untilMs = this.#story.nowMs + limitMs;
    let againAtMs = this.#story.nowMs + HEAL_EVERY_MS;
    for (;;) {
      const state = await this.#arena.observe({ timeoutMs: 1000 });
      const how = differs(state, { of: 'cluster', is: 'settled' }, [], this.#arena.map);
      if (how === undefined) return state;
      if (this.#story.nowMs > untilMs)
        throw new LabError('NOT_READY', `timed out after ${durationText(limitMs)} waiting for ${what}: ${how}`, {
          remedy: 'Check the logs of the roles.',
        });
      if (again !== undefined && this.#story.nowMs >= againAtMs) {
        await again();
        againAtMs = this.#story.nowMs + HEAL_EVERY_MS;
      }
      await this.#story.untilNews(this.#lookEveryMs);
    }
  }

  /** Everything is healed, the cluster accepts a write, and what was acknowledged is there. */
  async #mend(clients: Clients | undefined): Promise<void> {
    if (this.#drill.heals) {
      this.#options.say?.('healing');
      await this.#arena.heal();
      try {
        this.#writableAfterHealing = await this.#writable();
      } catch (error) {
        this.#violations.push({ check: 'Converges', atMs: this.#story.nowMs, message: messageOf(error) });
        return;
      }
    } else if (clients?.view()?.outageOpen !== false || this.#drill.workload.hdfs === undefined) {
      // No write shows that a NameNode could answer.
      const { active } = await this.#arena.observe({ timeoutMs: 1000 });
      if (active === undefined) return;
    }
    await clients?.readBack();
    for (const flaw of clients?.fileFlaws.slice(0, LISTED_FLAWS) ?? [])
      this.#violations.push({ ...flaw, atMs: Math.round(this.#story.nowMs) });
  }

  /** Resolves with the NameNode that acknowledged a write on the settled cluster. Rejects LabError `NOT_READY`. */
  async #writable(): Promise<string> {
    const arena = this.#arena;
    const options = { user: this.#options.user, timeoutMs: HEAL_EVERY_MS };
    const probe =
      this.#options.probeWrite ?? (() => probeWrite(arena.client('client-check'), nameNodesOf(arena.map), options));
    const limitMs = SETTLE_LIMIT_MS + this.#allowanceMs + this.#conf.getTimeMs('dfs.namenode.safemode.extension');
    const untilMs = this.#story.nowMs + limitMs;
    for (;;) {
      // A NameNode that finds that it has been replaced aborts, and is started again.
      await this.#settled('the cluster to settle after all faults were healed', () => arena.heal());
      const { by, errors } = await probe();
      if (by !== undefined) return by;
      if (this.#story.nowMs > untilMs)
        throw new LabError(
          'NOT_READY',
          `no NameNode accepted a write within ${durationText(limitMs)} after healing: ${errors.join('; ')}`,
        );
    }
  }

  /** A supervised run only measures. In the simulator, the checks of ZAB see every transaction. */
  async #compareServers(): Promise<void> {
    if (this.#options.supervisor !== undefined || this.#error !== undefined) return;
    const { differences, gaps } = await compareServers(this.#arena);
    for (const message of differences)
      this.#violations.push({ check: SERVERS_AGREE, atMs: Math.round(this.#story.nowMs), message });
    if (gaps.length > 0) this.#notChecked.push({ of: 'invariant', text: SERVERS_AGREE, reason: gaps.join('; ') });
  }

  get #handovers(): readonly Handover[] {
    return this.#story.events
      .filter(({ type }) => type === 'BecameActive')
      .map(({ role, wallMs }) => ({ nameNode: role, atMs: wallMs }));
  }

  #judgeWriters(clients: Clients | undefined): void {
    // In Apache's log, another thread writes the record of a finished promotion, so a write can precede it.
    const logged = apacheNameNodesOf(mappedRoles(this.#arena.map));
    const begun = this.#story.events
      .filter(({ type, role }) => type === 'PromotionStarted' && logged.has(role))
      .map(({ role, wallMs }) => ({ nameNode: role, atMs: wallMs }));
    const conflicts = writableTogether(clients?.acknowledged ?? [], [...this.#handovers, ...begun]);
    for (const { other, write } of conflicts.slice(0, 10))
      this.#violations.push({
        check: 'WritableTogether',
        atMs: this.#story.sinceZero(write.ackedAtMs),
        message: `${write.by} acknowledged ${write.path} after ${other.by} had acknowledged ${other.path}`,
      });
  }

  #result(parts: {
    steps: Steps;
    expectations: Expectations;
    clients: Clients | undefined;
    failovers: readonly Failover[];
    checks: readonly Violation[] | undefined;
    endedMs: number;
  }): Omit<RunResult, 'explanation'> {
    const { steps, expectations, clients, failovers, checks } = parts;
    const { map } = this.#arena;
    const { adapted } = this.#drill;
    const client = clients?.view();
    const lost = client?.lost ?? [];
    const results = expectations.results.filter((result) => result !== undefined);
    const violations = [...(this.#options.violations?.() ?? checks ?? []), ...this.#violations];
    const failed =
      !this.#hasRunAllSteps ||
      results.some(({ held }) => !held) ||
      violations.length > 0 ||
      lost.length > 0 ||
      steps.unexpected.length > 0;
    const unlessFailed = expectations.notChecked.length > 0 ? 'inconclusive' : 'passed';
    const verdict = this.#error !== undefined ? 'broken' : failed ? 'failed' : unlessFailed;
    const notChecked = [...expectations.notChecked, ...uncheckedInvariants(map), ...this.#notChecked];
    const lossCause = clients && this.#options.lossCauseOf?.(clients.lostRepeats(this.#handovers));
    const outside = outsideIn(this.#story.events);
    const replay = replayOf(this.#drill, steps.drawn, this.#options.meta.seed);
    return {
      ...this.#options.meta,
      startedAtMs: this.#story.startedAtMs,
      id: `${this.#drill.name}${this.#options.meta.seed === undefined ? '' : `-seed${this.#options.meta.seed}`}`,
      durationMs: Math.round(parts.endedMs),
      verdict,
      ...(this.#error === undefined ? {} : { error: this.#error }),
      steps: steps.results,
      expectations: results,
      violations,
      ...((reliesOnLogs(map) || notChecked.length > 0) && { notChecked }),
      ...(adapted && { adapted: { leftOut: adapted.leftOut, notes: adapted.notes } }),
      ...(outside.length > 0 && { outside }),
      ...stubGaps([...this.#stubbedAtStart, ...stubbedIn(outside, this.#arena.kind)]),
      ...(replay !== undefined && { replay }),
      failovers,
      client,
      ...(lossCause && { lossCause }),
      ...(this.#writableAfterHealing === undefined ? {} : { writableAfterHealing: this.#writableAfterHealing }),
    };
  }
}

const LISTED_FLAWS = 10;

/** How late a live event may come. */
const GRACE_MS = 500;

/** The `$names` of a drill that stand for what they meant in the beginning. */
function keptNames(drill: Drill): readonly string[] {
  const text = JSON.stringify([drill.steps, drill.expectations, drill.workload]);
  const given = drill.steps.flatMap((step) => step.as ?? []);
  const found = [...text.matchAll(/"\$([A-Za-z][\w.:-]*)"|\$\{([A-Za-z][\w.:-]*)\}/g)].map(
    ([, word, within]) => word ?? within!,
  );
  return [...new Set(found)].filter((name) => !given.includes(name));
}
