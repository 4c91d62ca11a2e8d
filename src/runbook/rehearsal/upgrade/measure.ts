/** Measures the rehearsal of an upgrade while its steps run, and makes its report. */
import type { Clock } from '../../../host/host.js';
import type { Lab } from '../../../cluster/plan/plan.js';
import { type Clients, longestGap } from '../../../drill/runner/workload.js';
import type { RunResult } from '../../../report/result.js';
import { numberedSteps, type Runbook } from '../../runbook.js';
import type { RehearsedStep } from '../result.js';
import { daemonErrorsOf, markLogs } from './daemon-errors.js';
import type { DaemonError, UpgradeReport } from './report.js';
import type { Upgrade } from './upgrade.js';

const LISTED_DIFFERENCES = 50;

export class UpgradeMeasure {
  readonly #upgrade: Upgrade;
  readonly #lab: Lab;
  readonly #clock: Clock;
  readonly #run: ReturnType<typeof markLogs>;
  #step: ReturnType<typeof markLogs>;
  #number: number | undefined;
  /** The commands of printed steps, on the wall clock. */
  readonly #spans: { readonly number: number; readonly fromMs: number; readonly toMs: number }[] = [];
  #daemonErrors: readonly DaemonError[] = [];

  constructor(upgrade: Upgrade, lab: Lab, clock: Clock) {
    this.#upgrade = upgrade;
    this.#lab = lab;
    this.#clock = clock;
    this.#run = this.#step = markLogs(lab);
  }

  begun({ number }: RehearsedStep): void {
    if (number === undefined || number !== this.#number) this.#step = markLogs(this.#lab);
    this.#number = number;
  }

  done({ number, tookMs = 0, error }: RehearsedStep): void {
    const toMs = this.#clock.wallMs();
    if (number !== undefined) this.#spans.push({ number, fromMs: toMs - tookMs, toMs });
    if (error === undefined) return;
    const { versions } = this.#upgrade.installations;
    this.#daemonErrors = daemonErrorsOf(this.#lab, versions, { run: this.#run, step: this.#step });
  }

  report(runbook: Runbook, { client }: RunResult, clients: Clients | undefined): UpgradeReport {
    const { releases, data, discardedWrites } = this.#upgrade;
    const { differences, results } = data;
    const times = new Map<number, number>();
    for (const { number, fromMs, toMs } of this.#spans) times.set(number, (times.get(number) ?? 0) + toMs - fromMs);
    const step = numberedSteps(runbook).find((each) => each.step.irreversible)?.number ?? 0;
    const isKnown = client?.readBack === true && results.every(({ result }) => result !== 'not-compared');
    return {
      from: releases.from.version,
      to: releases.to.version,
      stepTimes: [...times].map(([number, tookMs]) => ({ number, tookMs })),
      longestOutage: this.#longestOutage(clients),
      pointOfNoReturn: { step, passed: times.has(step) },
      lost: differences.length > 0 || (client?.lost.length ?? 0) > 0 ? 'yes' : isKnown ? 'no' : 'unknown',
      discardedWrites,
      comparedPaths: data.comparedPaths,
      data: results,
      differences: differences.slice(0, LISTED_DIFFERENCES),
      differenceCount: differences.length,
      daemonErrors: this.#daemonErrors,
    };
  }

  /** The drill's own longest outage also covers the failover that ends a rehearsal. */
  #longestOutage(clients: Clients | undefined): UpgradeReport['longestOutage'] {
    const [first, last] = [this.#spans[0], this.#spans.at(-1)];
    if (first === undefined || last === undefined || clients === undefined) return undefined;
    const ackedAtMs = clients.durable.map((each) => each.ackedAtMs);
    const { lengthMs, sinceMs } = longestGap(ackedAtMs, first.fromMs, last.toMs);
    return { lengthMs, step: (this.#spans.findLast(({ fromMs }) => fromMs <= sinceMs) ?? first).number };
  }
}
