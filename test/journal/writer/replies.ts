/** Short notations for the replies of JournalNodes. */
import type { PrepareRecoveryReply } from '../../../src/journal/state/types.js';

/**
 * A reply to prepareRecovery: `-` none, `1-5` finalized, `1-5?` in progress, `w2` last writer epoch, `a3` accepted in
 * epoch, `c4` committed. Spaces or commas separate the parts.
 */
export function preparedReply(text: string): PrepareRecoveryReply {
  const [segment = '-', ...facts] = text.split(/[ ,]/);
  const match = /^(\d+)-(\d+)(\?)?$/.exec(segment);
  const fact = (letter: string): bigint | undefined => {
    const found = facts.find((word) => word.startsWith(letter));
    return found === undefined ? undefined : BigInt(found.slice(1));
  };
  return {
    segment:
      match === null
        ? undefined
        : { startTxid: BigInt(match[1]), endTxid: BigInt(match[2]), isInProgress: match[3] !== undefined },
    acceptedInEpoch: fact('a'),
    lastWriterEpoch: fact('w') ?? 1n,
    lastCommittedTxid: fact('c'),
  };
}

export const FAILURES = {
  down: { className: undefined, message: 'Connection refused' },
  fenced: { className: 'java.io.IOException', message: 'Proposed epoch 1 <= last promise 1' },
  unformatted: { className: 'org.apache.hadoop.hdfs.qjournal.protocol.JournalNotFormattedException', message: 'empty' },
};
