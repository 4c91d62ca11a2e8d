/** Operator follows a runbook's script through a lab as a person would: from host to host, doing what it asks for. */
import type { Arena } from '../../arena/arena.js';
import { durationText } from '../../base/duration.js';
import { sharesAddress } from '../../cluster/plan/shared-address.js';
import { assert } from '../../base/errors.js';
import type { Timer } from '../../host/host.js';
import { type NumberedStep, numberedSteps, type Runbook, scriptNameOf } from '../runbook.js';
import { runbookScript } from '../script/script.js';
import { linesOf } from '../script/step-functions.js';
import { usedVariables } from '../script/variables.js';
import { expandCommand, isVariable, type Variable } from '../vocabulary.js';
import { COMMAND_LIMIT_MS, type Stage, tasksOf } from './perform.js';
import { launchScript, reportVersion, type ScriptProcess } from './script-process.js';
import type { Task } from './task.js';

/** A command of the script, or work that it waits for. */
export interface Line extends NumberedStep {
  readonly host: string;
  /** A command is `HOST$ COMMAND`. */
  readonly text: string;
  readonly expanded: string | undefined;
  readonly changes: boolean;
}

interface Observer {
  /** The script waits until this has resolved. */
  begun?(line: Line, script: ScriptProcess): Promise<void>;
  /** What the script prints for the operator. */
  printed?(host: string, line: string): void;
  ended?(line: Line, outcome: { readonly result?: string; readonly error?: string }): void;
}

export type Outcome =
  | { readonly kind: 'completed' | 'declined' }
  /** `line` is the one that failed, if one did. */
  | { readonly kind: 'stopped'; readonly host: string; readonly line: Line | undefined; readonly output: string };

interface OperatorOptions {
  /** Variables that the operator specifies although the script could find them. */
  readonly specifies?: readonly Variable[];
  /** The operator does not confirm the irreversible step. */
  readonly declines?: boolean;
}

const EXIT = { complete: 0, elsewhere: 3, waiting: 4 } as const;

const RESULTS: Readonly<Record<string, string>> = {
  applies: 'succeeded, so the step applies',
  skipped: 'failed, so the step does not apply',
};

/** The user's own metadata has no blocks in the lab. */
function withoutBlockChecks(runbook: Runbook): Runbook {
  const strip = (steps: Runbook['repair']): Runbook['repair'] =>
    steps.map((step) => {
      if (!('commands' in step)) return step;
      return { ...step, commands: step.commands.filter(({ fact = step.fact }) => fact !== 'no-missing-blocks') };
    });
  return {
    ...runbook,
    preconditions: strip(runbook.preconditions),
    repair: strip(runbook.repair),
    check: strip(runbook.check),
  };
}

export class Operator {
  /** By host: the values that the script has found there. */
  readonly found = new Map<string, Map<string, string>>();
  readonly #runbook: Runbook;
  readonly #stage: Stage;
  readonly #options: OperatorOptions;
  #script: string | undefined;
  #host: string;
  #specified: readonly Variable[];

  constructor(runbook: Runbook, stage: Stage, options: OperatorOptions = {}) {
    const { cast, site } = stage;
    const used = usedVariables(runbook);
    this.#runbook = site.upgrade?.hasMetadata ? withoutBlockChecks(runbook) : runbook;
    this.#stage = stage;
    this.#options = options;
    this.#host = (used.includes('ZK_HOST') ? cast.zookeeper : cast.standby)[0] ?? '';
    const specified = [...runbook.choices.map(({ name }) => name), 'KEY', 'VALUE', ...(options.specifies ?? [])];
    // By default, a new NameNode gets the ports of the first.
    if (sharesAddress(stage.lab.plan)) specified.push('NEW_RPC', 'NEW_HTTP');
    this.#specified = used.filter((name) => specified.includes(name));
  }

  /** Runs the script on the host where it last ended. `args` are for that first host. */
  async follow(arena: Arena, observer: Observer = {}, args: readonly string[] = []): Promise<Outcome> {
    const { values } = this.#stage;
    const choices = (): readonly string[] => this.#specified.map((name) => `${name}=${values.typed(this.#host, name)}`);
    for (let words = [...choices(), ...args]; ;) {
      const { exitCode, output, last, failed } = await this.#visit(arena, observer, words);
      const [next, token] = last.get('next') ?? [];
      const [lacking = ''] = last.get('lacks') ?? [];
      if (exitCode === EXIT.complete) return { kind: 'completed' };
      if (exitCode === EXIT.waiting) return { kind: 'declined' };
      if (exitCode === EXIT.elsewhere && next !== undefined && token !== undefined) {
        this.#host = values.hostCalled(next);
        words = ['--continue', token];
      } else if (isVariable(lacking) && !this.#specified.includes(lacking)) {
        this.#specified = [...this.#specified, lacking];
        words = [...words, `${lacking}=${values.typed(this.#host, lacking)}`];
      } else return { kind: 'stopped', host: this.#host, line: failed, output };
    }
  }

  #launch(args: readonly string[]): ScriptProcess {
    const { lab, values, waits, programs } = this.#stage;
    const seconds = (ms: number): string => String(Math.ceil(ms / 1000));
    if (this.#script === undefined) {
      const target = values.scriptTarget(this.#runbook);
      const limits = { WAIT: seconds(waits.conditionMs), LONG_WAIT: seconds(waits.resultMs) };
      this.#script = runbookScript(this.#runbook, { ...target, values: { ...target.values, ...limits } });
    }
    this.#reportVersion();
    const name = `${scriptNameOf(this.#runbook)}.sh`;
    return launchScript(lab, this.#host, { name, text: this.#script, args, programs });
  }

  #reportVersion(): void {
    const { lab, upgrade } = this.#stage;
    if (upgrade !== undefined) reportVersion(lab, this.#host, upgrade.installations.versionOn(this.#host));
  }

  #lineAt(number: number, index: number): { readonly line: Line; readonly work: readonly Task[] } {
    const host = this.#host;
    const numbered = numberedSteps(this.#runbook)[number - 1];
    assert(numbered !== undefined, `the runbook has a step ${number}`);
    const { step } = numbered;
    if (!('commands' in step)) {
      const work = tasksOf(step, this.#stage, step.kind === 'manual' ? [host] : undefined);
      const text = work.map((each) => each.text).join('; ');
      return { line: { ...numbered, host, text, expanded: undefined, changes: true }, work };
    }
    const { command = 'condition' in step ? step.condition : '', changes = false } = linesOf(step)[index - 1] ?? {};
    const expanded = `${host}$ ${expandCommand(command, (name) => this.found.get(host)?.get(name))}`;
    return { line: { ...numbered, host, text: `${host}$ ${command}`, expanded, changes }, work: [] };
  }

  async #visit(arena: Arena, observer: Observer, args: readonly string[]): Promise<Visit> {
    const { upgrade, waits } = this.#stage;
    const script = this.#launch(args);
    const found = this.found.get(this.#host) ?? new Map<string, string>();
    this.found.set(this.#host, found);
    const last = new Map<string, readonly string[]>();
    const limitMs = Math.max(waits.conditionMs, waits.resultMs) + COMMAND_LIMIT_MS;
    let isOverdue = false;
    const watch = (): Timer =>
      arena.clock.after(limitMs, () => {
        isOverdue = true;
        script.signal('SIGKILL');
      });
    let timer = watch();
    let [line, failed]: (Line | undefined)[] = [];
    let work: readonly Task[] = [];
    /** False if the script waits for work that has been done. */
    const doWork = async (): Promise<boolean> => {
      const tasks = work;
      work = [];
      for (const each of tasks) await each.perform(arena);
      this.#reportVersion();
      return tasks.length > 0;
    };
    try {
      for await (const [kind = '', ...fields] of script.records) {
        if (kind === '') {
          observer.printed?.(this.#host, fields.join(''));
          continue;
        }
        timer.cancel();
        last.set(kind, fields);
        const [first = '', second = '', status = '', text = ''] = fields;
        if (kind === 'value') found.set(first, second);
        if (kind === 'begin') {
          ({ line, work } = this.#lineAt(Number(first), Number(second)));
          await observer.begun?.(line, script);
          await upgrade?.installations.applyToStopped();
          script.answer('');
        }
        if (kind === 'end' && line !== undefined) {
          if (status === 'failed') failed ??= line;
          const result = RESULTS[status] ?? (text || 'succeeded');
          observer.ended?.(line, status === 'failed' ? { error: text } : { result });
        }
        if (kind === 'await') await doWork().then((isNew) => (isNew ? script.answer('') : script.signal('SIGTERM')));
        if (kind === 'ask')
          await doWork().then(() => script.answer(this.#options.declines && first === 'irreversible' ? 'no' : 'yes'));
        timer = watch();
      }
    } catch (error) {
      script.signal('SIGKILL');
      throw error;
    } finally {
      timer.cancel();
    }
    const { exitCode, output } = await script.ended();
    const overdue = isOverdue ? `\nThe script did not go on within ${durationText(limitMs)}.` : '';
    return { exitCode, output: output + overdue, last, failed };
  }
}

interface Visit {
  readonly exitCode: number | undefined;
  readonly output: string;
  /** The fields of the last record of each kind. */
  readonly last: ReadonlyMap<string, readonly string[]>;
  readonly failed: Line | undefined;
}
