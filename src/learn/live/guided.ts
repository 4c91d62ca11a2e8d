/** A lesson with steps, whose coach checks the lab before each prompt. */
import { setTimeout as sleep } from 'node:timers/promises';
import { openLiveArena } from '../../arena/live.js';
import { openOrMakeLab } from '../../cluster/open-or-make.js';
import { rolesOfPlan } from '../../cluster/plan/plan.js';
import { bringUp } from '../../cluster/up.js';
import { answersIn } from '../player/progress.js';
import { Coach, type Remark, type Typed } from './coach.js';
import { errorText, reviewConfiguration } from './configuration.js';
import { readFacts } from './facts.js';
import type { LiveLesson } from './lesson.js';
import type { LessonLab } from './lesson-lab.js';
import type { LiveOptions, Say, Session } from './session.js';
import type { Prompt } from './shell.js';

const POLL_MS = 200;
/** How long the prompt is held back for an election or a failover. */
const WAIT_MS = 45_000;
/** A shorter wait is not announced. */
const QUIET_MS = 2000;

export class GuidedSession implements Session {
  readonly #coach: Coach;
  readonly #say: Say;
  readonly #lesson: LiveLesson;
  readonly #lab: LessonLab;
  readonly #options: LiveOptions;
  readonly #paths: readonly string[];

  constructor(lesson: LiveLesson, lab: LessonLab, options: LiveOptions, say: Say) {
    const [{ saved }, { length }] = [options, lesson.steps];
    this.#coach = new Coach(lesson, saved?.steps === length ? Math.min(Math.max(saved.step - 1, 0), length - 1) : 0);
    this.#say = say;
    this.#lesson = lesson;
    this.#lab = lab;
    this.#options = options;
    const files = lesson.steps
      .flatMap((step) => [...step.goal, ...step.await, ...step.mistakes.flatMap(({ when = [] }) => when)])
      .filter(({ predicate }) => predicate === 'written');
    this.#paths = [...new Set(files.map(({ subject }) => subject))];
  }

  get isFinished(): boolean {
    return this.#coach.isFinished;
  }

  async begin(isKept: boolean): Promise<void> {
    this.#say([{ type: isKept ? 'resumed' : 'intro' }]);
    this.#save();
    if (this.#lesson.start === 'running' && this.#lab.lab.startedAt === undefined) return this.#startCluster();
    if (this.#coach.expected('running').length === 0) return;
    this.#say([{ type: 'restarting' }]);
    // The coach then names the daemons that are still missing.
    await this.#restartDaemons().catch((error: unknown) => this.#say([{ type: 'mistake', text: errorText(error) }]));
  }

  #save(): void {
    const [{ steps }, { isFinished: completed, answers }] = [this.#lesson, this.#coach];
    const step = completed ? 0 : this.#coach.completed + 1;
    this.#options.onProgress({ completed, step, steps: steps.length, ...answersIn(steps, answers) });
  }

  async #startCluster(): Promise<void> {
    this.#say([{ type: 'starting' }]);
    const { dir, env } = this.#lab.lab;
    const { lab, described } = await openOrMakeLab({ dir, name: undefined, env }, { isListed: false });
    await bringUp(lab, described, { wait: 'active', memory: false, signal: this.#options.signal });
  }

  /** The ZKFC of the NameNode that was active starts first, because the next steps rely on who wins the election. */
  async #restartDaemons(): Promise<void> {
    const { lab } = this.#lab;
    const running = this.#coach.expected('running');
    const [active] = this.#coach.expected('active');
    const roles = rolesOfPlan(lab.plan).filter(({ id }) => running.includes(id));
    const rivals = roles.filter(({ kind, nameNodeId }) => kind === 'zkfc' && nameNodeId !== active);
    const arena = openLiveArena(lab);
    const start = async (wave: typeof roles): Promise<void> => {
      if (wave.length > 0) await arena.start(await arena.resolve(wave.map(({ id }) => id)));
    };
    await start(roles.filter((role) => !rivals.includes(role)));
    const deadline = performance.now() + WAIT_MS;
    while (active !== undefined && performance.now() < deadline && !this.#options.signal?.aborted) {
      await this.#lab.refresh();
      if ((await readFacts(this.#lab.lab, [])).has(`${active} active`)) break;
      await sleep(POLL_MS);
    }
    await start(rivals);
  }

  async answer({ request, argument, typed, signal }: Prompt): Promise<void> {
    if (request === 'task') this.#say(this.#coach.task());
    else if (request === 'answer') this.#advance(() => this.#coach.answer(argument));
    else if (request === 'hint') {
      await this.#update();
      this.#say(this.#coach.hint());
    } else await this.#check(typed, signal);
  }

  #advance(change: () => readonly Remark[]): void {
    const { completed } = this.#coach;
    const remarks = change();
    if (this.#coach.completed > completed) this.#save();
    this.#say(remarks);
  }

  async #update(typed?: Typed): Promise<void> {
    await this.#lab.refresh();
    if (this.isFinished) return;
    const { lab } = this.#lab;
    const facts = await readFacts(lab, this.#paths);
    this.#advance(() => this.#coach.update(facts, typed, reviewConfiguration(lab)));
  }

  async #check(typed: Typed | undefined, signal: AbortSignal): Promise<void> {
    // After a wait that timed out or was interrupted, the learner needs the prompt to investigate.
    const hasWaited = this.#coach.isWaiting;
    await this.#update(typed);
    if (hasWaited || (await this.#settles(QUIET_MS, signal))) return;
    this.#say([{ type: 'waiting' }]);
    if (!(await this.#settles(WAIT_MS, signal))) this.#say(this.#coach.hint());
  }

  /** Polls while the coach is waiting. Returns false on a timeout. */
  async #settles(timeoutMs: number, signal: AbortSignal): Promise<boolean> {
    const deadline = performance.now() + timeoutMs;
    while (this.#coach.isWaiting && !signal.aborted) {
      if (performance.now() > deadline) return false;
      await sleep(POLL_MS);
      await this.#update();
    }
    return true;
  }
}
