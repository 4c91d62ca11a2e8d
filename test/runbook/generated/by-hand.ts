/** An operator who types the commands of `--full`, or those of an earlier release. */
import { hasCode } from '../../../src/base/errors.js';
import { tasksOf } from '../../../src/runbook/rehearsal/perform.js';
import { unexpected } from '../../../src/runbook/rehearsal/task.js';
import { numberedSteps } from '../../../src/runbook/runbook.js';

/** A host with the same kind of daemon that the step is not for, if possible the one where a mistake costs most. */
function wrongHost({ on }, { cast }) {
  const zookeepers = [...cast['other-zookeepers'], ...cast.zookeeper];
  const peers = /journalnode/.test(on) ? cast.journalnodes : /zookeeper/.test(on) ? zookeepers : cast.namenodes;
  const isForSome = !['any', 'all', 'datanode', 'datanodes', 'other-zookeepers'].includes(on);
  return isForSome
    ? [...cast.active, ...peers].find((host) => peers.includes(host) && !cast[on].includes(host))
    : undefined;
}

export class ByHand {
  constructor(runbook, stage, witness, slips) {
    Object.assign(this, { runbook, stage, witness, slips });
  }

  /** Resolves with the error of the first command whose result differs from the runbook. */
  async perform(step, number, hosts, stage = this.stage) {
    for (const each of tasksOf(step, stage, hosts)) {
      if (each.isSkipped?.()) continue;
      const error = await each.perform(this.witness.arena).then(
        () => undefined,
        (thrown) => (hasCode(thrown, 'UNEXPECTED_RESULT') ? thrown : Promise.reject(thrown)),
      );
      this.witness.checkFiles(`step ${number}`, each.text);
      if (error !== undefined) return `step ${number}, ${each.text}: ${error.message}`;
    }
    return undefined;
  }

  /** An operator whose step fails on a wrong host notices that. Otherwise the step counts as done. */
  async slip(step, number) {
    const host = wrongHost(step, this.stage);
    if (host === undefined || !('commands' in step)) return false;
    // An election that an earlier step has started can end meanwhile.
    const { states: _states, ...before } = await this.witness.condition();
    const { values, cast } = this.stage;
    const pasted = { on: (on, name) => values.on(/^THIS_/.test(name) ? cast[step.on][0] : on, name) };
    // The wrong host has its own variables first, and then those of the right one.
    for (const stage of [this.stage, { ...this.stage, values: pasted }]) {
      const error = await this.perform(step, number, [host], stage);
      if (error === undefined) return true;
      await this.witness.checkUnchanged(before, `failed too late on a wrong host: ${error}`);
    }
    return false;
  }

  /** Resolves with the step at which the runbook refused, or with undefined if it completed. */
  async follow() {
    const before = await this.witness.condition();
    const { waits } = this.stage;
    const impatient = { ...this.stage, waits: { ...waits, resultMs: waits.conditionMs } };
    for (const { section, number, step } of numberedSteps(this.runbook)) {
      const isChanging = section === 'backup' || section === 'repair';
      if (this.slips && isChanging && (await this.slip(step, number))) continue;
      const error = await this.perform(step, number, undefined, section === 'preconditions' ? impatient : this.stage);
      if (error === undefined) continue;
      if (section !== 'preconditions') throw unexpected(`stopped after its preconditions: ${error}`);
      await this.witness.checkUnchanged(before, `stopped at a precondition: ${error}`);
      return { number, error };
    }
    return undefined;
  }
}
