/** Follows the script, with a fault between two steps or with interruptions. */
import { createHash } from 'node:crypto';
import { Operator } from '../../../src/runbook/rehearsal/operator.js';
import { afterBackup } from '../../../src/runbook/rehearsal/plan.js';
import { unexpected } from '../../../src/runbook/rehearsal/task.js';
import { numberedSteps } from '../../../src/runbook/runbook.js';

/** RUNBOOK_SEED moves the faults to other steps, and the interruptions to other moments. */
const pick = (items, ...words) =>
  items[
    createHash('md5')
      .update([process.env.RUNBOOK_SEED, ...words].join())
      .digest()[0] % items.length
  ];

/** A killed script leaves its command running. Ctrl-C and a dead machine do not. */
const INTERRUPTIONS = [
  ['SIGKILL', 'script'],
  ['SIGKILL', 'script'],
  ['SIGINT', 'all'],
  ['SIGKILL', 'all'],
];

const CONTINUE = ['--continue', 'last'];

/** What the script finds by itself, and the rehearsal knows from the lab's plan. */
const COMPARED = /^(THIS_ID|NAME_DIRS|JOURNAL_DIR|DATA_DIR|ZK_\w+_DIR|ACTIVE_ID|OBSERVER_IDS|BLOCK_POOL_ID)$/;

export class WithScript {
  /** How often the script was interrupted, and whether the fault was injected and stopped it. */
  seen = { interruptions: 0, injected: false, stoppedByFault: false };
  #interrupted = new Set();
  #isInterrupting = false;
  #hasChanged = false;
  #victim;

  /** `impact.suspend(work)` keeps what happens during `work` out of the runbook's account. */
  constructor(given, runbook, stage, witness, impact) {
    const { interrupts = false, recast } = given.factors.find(({ axis }) => axis === 'mistake') ?? {};
    const fault = given.factors.find(({ before }) => before);
    const steps = numberedSteps(runbook).filter(
      ({ section, step }) => section !== 'preconditions' && fault?.before.test(JSON.stringify(step)),
    );
    const options = { specifies: recast ? ['ACTIVE_ID', 'STANDBY_ID'] : [] };
    Object.assign(this, { given, stage, witness, impact, interrupts, fault });
    this.faultStep = fault && pick(steps, given.name).number;
    this.operator = new Operator(runbook, stage, options);
  }

  async #do(tasks) {
    await this.impact.suspend(async () => {
      for (const each of tasks) await each.perform(this.witness.arena);
    });
  }

  #observer(clients) {
    const ownWork = afterBackup(this.stage.upgrade?.afterBackup(clients) ?? [], this.witness.arena);
    let [last, running, interrupt] = [];
    return {
      begun: async (line, script) => {
        // A change that was quicker than the interruption has it now.
        if (interrupt !== undefined) return interrupt();
        if (last?.changes) this.witness.checkFiles(`step ${last.number}`, last.text);
        [last, running] = [line, script];
        this.#hasChanged ||= line.section !== 'preconditions';
        await ownWork(line);
        if (line.number !== this.faultStep || this.seen.injected) return;
        this.seen.injected = true;
        this.#victim = this.fault.victim?.(this.stage.cast, line.host);
        await this.#do(this.fault.inject(this.stage, this.#victim));
      },
      printed: (_host, text) => {
        const key = `${last?.number} ${last?.text}`;
        if (!this.interrupts || !text.startsWith('  + ') || this.#interrupted.has(key) || this.#isInterrupting) return;
        this.#interrupted.add(key);
        const [signal, receiver] = pick(INTERRUPTIONS, key);
        const timer = setTimeout(() => interrupt(), pick([0, 30, 100, 250], key, 'delay'));
        interrupt = () => {
          clearTimeout(timer);
          interrupt = undefined;
          this.#isInterrupting = running.signal(signal, receiver);
        };
      },
    };
  }

  async #run(observer, args) {
    for (let words = args; ; words = CONTINUE) {
      const outcome = await this.operator.follow(this.witness.arena, observer, words);
      this.witness.checkFiles('the script', outcome.output);
      if (!this.#isInterrupting || outcome.kind === 'completed') return outcome;
      this.#isInterrupting = false;
      this.seen.interruptions++;
    }
  }

  /** Resolves with the step at which the script refused, or with undefined if it completed. */
  async follow(clients, args) {
    const before = await this.witness.condition();
    const observer = this.#observer(clients);
    const lost = this.given.factors.find((each) => each.lost)?.lost;
    let outcome = await this.#run(observer, lost ? [...args, `LOST_HOSTS=${lost}`] : args);
    if (this.operator.found.has(lost)) throw unexpected(`the script asked for ${lost}, which is lost`);
    if (this.seen.injected) {
      this.seen.stoppedByFault = outcome.kind === 'stopped';
      const held = (await this.witness.condition()).roles.find(({ isHeld }) => isHeld);
      if (held !== undefined) throw unexpected(`left ${held.id} in safe mode: ${outcome.output}`);
      await this.#do(this.fault.undo?.(this.stage, this.#victim) ?? []);
      if (outcome.kind === 'stopped') outcome = await this.#run(observer, [...CONTINUE, 'WAIT=120']);
    }
    if (outcome.kind === 'completed') return undefined;
    const error = outcome.output?.replace(/^.*\n(?=STOPPED)/s, '') ?? 'declined';
    if (this.#hasChanged) throw unexpected(`stopped after its preconditions: ${error}`);
    await this.witness.checkUnchanged(before, `stopped at a precondition: ${error}`);
    return { number: outcome.line?.number, error: `refused: ${error}` };
  }

  /** The values that differ from the lab's. */
  get wrongValues() {
    const { values, cast } = this.stage;
    const isOn = (host, name) => !/_DIRS?$|^THIS_ID$/.test(name) || !cast.new.includes(host) || name === 'JOURNAL_DIR';
    return [...this.operator.found].flatMap(([host, found]) =>
      [...found]
        .filter(([name, value]) => COMPARED.test(name) && isOn(host, name) && value !== values.on(host, name))
        .map(([name, value]) => `the script found ${name}=${value} on ${host}, not ${values.on(host, name)}`),
    );
  }
}
