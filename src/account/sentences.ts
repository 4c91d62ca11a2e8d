/** A sentence for each phase of a failover. The dashboard and the playground show them, and the latter translates. */
import { JOURNAL_TIMEOUT } from '../base/timer-keys.js';
import type { FencingRun } from './failover.js';
import { memberOf, type Account } from './state.js';
import type { Step } from './steps.js';
import type { Takeover } from './takeover.js';

/** The old and the new active NameNode, and their ZKFCs. */
export type Names = Readonly<Record<'from' | 'to' | 'fromZkfc' | 'toZkfc', string>>;

export type Sentence = (names: Names) => string;

type Fencing = Pick<FencingRun, 'by' | 'target' | 'method'>;

/** What the sentences say of one failover, as plain data. A name is undefined until it is known. */
export interface PhaseFacts extends Readonly<Record<keyof Names, string | undefined>> {
  readonly release: Takeover['release'];
  readonly hasAborted?: boolean;
  /** The NameNodes whose promotion failed, and the ZKFC that had the lock first. */
  readonly failed?: Pick<Names, 'to' | 'toZkfc'>;
  /** The fencing that ended the `fence` phase. */
  readonly fenced: (Fencing & { readonly wasDown: boolean }) | undefined;
}

export interface PhaseSentences {
  readonly steps: Readonly<
    Record<Step, { readonly name: string; readonly current: Sentence; readonly ended: Sentence }>
  >;
  /** For a `detect` phase that waited for the NameNode's own timeout. */
  readonly aborted: Sentence;
  readonly released: Readonly<Record<'expired' | 'closed', Sentence>>;
  /** By how the fenced NameNode met the request to become standby. */
  readonly fenced: Readonly<Record<'obeyed' | 'down' | 'unconfirmed', (fencing: Fencing) => string>>;
  /** Time that belongs to no phase. */
  readonly operatorWaits: Readonly<Record<'repair' | 'transition', (time: string) => string>>;
  /** For those that are not known yet. */
  readonly unnamed: Names;
}

export const PHASE_SENTENCES: PhaseSentences = {
  steps: {
    detect: {
      name: 'Detect',
      current: ({ fromZkfc }) => `${fromZkfc} has to notice the failure first.`,
      ended: ({ fromZkfc }) => `${fromZkfc} noticed the failure and left the election.`,
    },
    expire: {
      name: 'Expire',
      current: ({ fromZkfc }) => `The lock stays with ${fromZkfc} until its session ends.`,
      ended: ({ fromZkfc }) => `The session of ${fromZkfc} ended and freed the lock.`,
    },
    elect: {
      name: 'Elect',
      current: () => 'The lock is free for a ZKFC with a healthy NameNode.',
      ended: ({ toZkfc }) => `${toZkfc} took the lock.`,
    },
    fence: {
      name: 'Fence',
      current: ({ from }) => `${from} must stop serving first, or two NameNodes could be active.`,
      ended: ({ from }) => `An attempt was made to fence ${from}.`,
    },
    recover: {
      name: 'Recover',
      current: ({ to }) => `The JournalNodes must grant ${to} a new epoch.`,
      ended: ({ to }) => `The JournalNodes granted ${to} a new epoch, and reject older ones.`,
    },
    catchUp: {
      name: 'Catch up',
      current: ({ to }) => `The edits that ${to} has not read yet are being applied.`,
      ended: ({ to }) => `${to} applied the remaining edits and became active.`,
    },
    serve: {
      name: 'Serve',
      current: ({ to }) => `The client has yet to reach ${to}.`,
      ended: ({ to }) => `${to} acknowledged its first write.`,
    },
    demote: {
      name: 'Demote',
      current: ({ from, fromZkfc }) => `${fromZkfc} asks ${from} to become standby.`,
      ended: ({ from, fromZkfc }) => `${from} became standby, as ${fromZkfc} asked.`,
    },
    release: {
      name: 'Release',
      current: ({ fromZkfc }) => `${fromZkfc} is giving up the lock.`,
      ended: ({ fromZkfc }) => `${fromZkfc} gave up the lock.`,
    },
    leave: {
      name: 'Leave',
      current: ({ fromZkfc }) => `${fromZkfc} is leaving the election.`,
      ended: ({ fromZkfc }) => `${fromZkfc} left the election without a failed health check.`,
    },
    announce: {
      name: 'Announce',
      current: ({ to }) => `ZooKeeper is recording ${to} as the next active.`,
      ended: ({ to, toZkfc }) => `${toZkfc} recorded ${to} in ZooKeeper, with no need to fence.`,
    },
    retry: {
      name: 'Failed',
      current: ({ to }) => `The promotion of ${to} has failed.`,
      ended: ({ to }) => `The promotion of ${to} failed, so the lock had to be taken again.`,
    },
  },
  aborted: ({ from }) => `${from} timed out waiting for the JournalNodes, and aborted.`,
  released: {
    expired: ({ fromZkfc }) => `The session of ${fromZkfc} expired and freed the lock.`,
    closed: ({ fromZkfc }) => `The session of ${fromZkfc} closed and freed the lock.`,
  },
  fenced: {
    obeyed: ({ by, target }) => `${target} became standby, as ${by} asked.`,
    down: ({ by, target, method }) => `${target} was down and could not answer, so ${by} fenced it with ${method}.`,
    unconfirmed: ({ by, target, method }) => `${target} did not confirm standby, so ${by} fenced it with ${method}.`,
  },
  operatorWaits: {
    repair: (time) => `Of the total, ${time} was spent waiting for a repair.`,
    transition: (time) => `Of the total, ${time} was spent waiting for a manual transition.`,
  },
  unnamed: { from: 'the old active', to: 'the standby', fromZkfc: 'its ZKFC', toZkfc: 'another ZKFC' },
};

export function phaseFactsOf(account: Account, takeover: Takeover): PhaseFacts {
  const { from, to, release, fencing, isTargetDown, failedPromotions, phases } = takeover;
  const successes = fencing.filter(({ succeeded }) => succeeded);
  const run = successes.at(failedPromotions.some(({ phase }) => phase !== 'fence') ? 0 : -1);
  const candidates = [...new Set(failedPromotions.flatMap((each) => each.candidates))];
  const toZkfc = memberOf(account, candidates[0])?.zkfc;
  const hasAborted = phases.some(
    ({ phase, waits }) => phase === 'detect' && waits.some(({ key }) => key === JOURNAL_TIMEOUT),
  );
  return {
    from,
    to,
    fromZkfc: memberOf(account, from)?.zkfc,
    toZkfc: memberOf(account, to)?.zkfc,
    release,
    ...(hasAborted && { hasAborted }),
    ...(toZkfc !== undefined && { failed: { to: candidates.join(', '), toZkfc } }),
    fenced: run && { by: run.by, target: run.target, method: run.method, wasDown: isTargetDown === true },
  };
}

export const namesOf = ({ from, to, fromZkfc, toZkfc }: PhaseFacts, { unnamed }: PhaseSentences): Names => ({
  from: from ?? unnamed.from,
  to: to ?? unnamed.to,
  fromZkfc: fromZkfc ?? unnamed.fromZkfc,
  toZkfc: toZkfc ?? unnamed.toZkfc,
});

export function phaseSentence(
  step: Step,
  state: 'current' | 'ended',
  facts: PhaseFacts,
  words: PhaseSentences = PHASE_SENTENCES,
): string {
  const { release, fenced } = facts;
  const names = { ...namesOf(facts, words), ...((step === 'elect' || step === 'retry') && facts.failed) };
  if (state === 'ended' && step === 'detect' && facts.hasAborted) return words.aborted(names);
  if (state === 'ended' && step === 'expire' && release !== undefined) return words.released[release](names);
  if (state === 'current' || step !== 'fence' || fenced === undefined) return words.steps[step][state](names);
  const isObeyed = fenced.method === 'transitionToStandby';
  return words.fenced[isObeyed ? 'obeyed' : fenced.wasDown ? 'down' : 'unconfirmed'](fenced);
}
