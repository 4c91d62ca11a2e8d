/** The result of a rehearsal. */
import type { RunbookId } from '../../base/runbooks.js';
import type { RunResult } from '../../report/result.js';
import type { RunbookSection } from '../runbook.js';
import type { UpgradeReport } from './upgrade/report.js';

/** `cause` and `proof` belong to the rehearsal; the others are the printed runbook. */
export type RehearsalPart = 'cause' | RunbookSection | 'proof';

export interface RehearsedStep {
  readonly part: RehearsalPart;
  /** A command is `HOST$ COMMAND`. */
  readonly text: string;
  /** The number of the printed step that it belongs to. */
  readonly number?: number | undefined;
  /** `text` with the values of its variables. */
  readonly expanded?: string | undefined;
  /** What a command printed, or else how it ended. */
  readonly result?: string | undefined;
  readonly error?: string | undefined;
  /** Set once it has ended. */
  readonly tookMs?: number | undefined;
}

export interface Rehearsal {
  readonly runbook: RunbookId;
  /** `broken`: the problem could not be caused, or the rehearsal could not be carried out. */
  readonly verdict: RunResult['verdict'];
  /** Why it did not pass. */
  readonly reason?: string | undefined;
  /** The steps that were begun. A rehearsal ends at the first one that fails. */
  readonly steps: readonly RehearsedStep[];
  /** The run as a drill, with the writer's counts and its longest outage in `client`. */
  readonly drill: RunResult;
  /** Present for `rolling-upgrade` and `roll-back-upgrade`. */
  readonly upgrade?: UpgradeReport | undefined;
}

function reasonOf(drill: RunResult, failed: RehearsedStep | undefined): string | undefined {
  const { error, violations, client } = drill;
  if (failed !== undefined) return `${failed.expanded ?? failed.text}\n${failed.error}`;
  if (error !== undefined || violations.length > 0) return error ?? violations.map((it) => it.message).join('\n');
  if (client?.readBack !== true) return 'the acknowledged writes could not be read back';
  return client.lost.length > 0 ? `acknowledged writes were lost: ${client.lost.join(', ')}` : undefined;
}

export function rehearsalOf(runbook: RunbookId, drill: RunResult, steps: readonly RehearsedStep[]): Rehearsal {
  const failed = steps.find(({ error }) => error !== undefined);
  const reason = reasonOf(drill, failed);
  const isBroken = drill.verdict === 'broken' || failed?.part === 'cause';
  const hasPassed = drill.verdict === 'passed' && reason === undefined;
  return { runbook, verdict: isBroken ? 'broken' : hasPassed ? 'passed' : 'failed', reason, steps, drill };
}
