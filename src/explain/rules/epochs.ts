/** What a refused epoch proves. A new writer needs the promises of a majority, so one refusal shows only an attempt. */
import { groupBy, type Observation } from '../observation.js';
import type { Scene } from '../scene.js';
import { endsQuorum, journalAnswers } from './journal-answers.js';
import { anywhere, type Condition } from './rule.js';

/** The JournalNodes that a NameNode's record names as refusing. */
const refusersIn = ({ record: { message } }: Observation): readonly string[] =>
  message.match(/(?<=^Remote journal )\S+|[\w.-]+:\d+(?=: IPC's epoch)/g) ?? [];

/** A NameNode gave up, and no JournalNode's error of another kind was needed for that. */
function endsWriter(refusal: Observation, all: readonly Observation[]): boolean {
  const own = all.filter(({ record }) => record === refusal.record);
  const failure = own.find(({ name }) => name === 'quorum-failed');
  if (failure === undefined) return own.some(({ name }) => name === 'journal-failed');
  return (
    endsQuorum(failure, ['newer-epoch']) || journalAnswers(failure).every(({ reason }) => reason === 'newer-epoch')
  );
}

/** There are three JournalNodes, unless the logs show more. */
function majorityOf({ daemons }: Scene, refusals: readonly Observation[]): number {
  const stated = refusals.map(({ record }) => /quorum size (\d+)/.exec(record.message)?.[1]).find(Boolean);
  const logged = daemons.filter(({ kind }) => kind === 'journalnode').length;
  return Number(stated ?? Math.floor(Math.max(3, logged) / 2) + 1);
}

/** The refusals, if a majority agrees, if they ended the writer, or if the logs show the promotion. */
export const superseded: Condition = (scene) => {
  const refusals = anywhere('epoch-refused')(scene);
  if (refusals === undefined || scene.attempt !== undefined) return refusals;
  const logged = (anywhere('epoch-refused', 'epoch-promised')(scene) ?? []).filter(
    ({ daemon, values }) => daemon.kind === 'journalnode' && values.epoch === refusals[0]?.values.epoch,
  );
  const count = Math.max(new Set(refusals.flatMap(refusersIn)).size, groupBy(logged, ({ daemon }) => daemon).size);
  return count >= majorityOf(scene, refusals) || refusals.some((seen) => endsWriter(seen, scene.all))
    ? refusals
    : undefined;
};
