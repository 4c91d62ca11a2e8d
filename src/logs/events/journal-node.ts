/** The events in the log of one of Apache's JournalNodes. It does not log the start of a segment. */
import { UNKNOWN } from '../../base/events.js';
import { decimal, type Daemon, type Translate, type Translator } from './translator.js';

export const JOURNAL_NODE: Translator = { loggers: ['Journal', 'FileJournalManager'], start };

function start({ map, onJournal }: Daemon): Translate {
  const promised = new Map<string, bigint>();

  return ({ name, values, others, record }) => {
    const { nameservice: journal = map.journal } = values;
    const epoch = decimal(values.epoch);
    switch (name) {
      case 'journal-opened':
        onJournal(record.message.slice(record.message.indexOf('/')));
        return [];
      case 'journal-formatted':
        promised.delete(journal);
        return [{ type: 'JournalFormatted', journal, namespaceId: Number(values.count) }];
      case 'epoch-promised':
        promised.set(journal, epoch);
        return [{ type: 'EpochPromised', journal, epoch, previous: decimal(values.count) }];
      case 'journal-call-failed':
        if (epoch === UNKNOWN) return [];
        return [
          { type: 'WriterRefused', journal, epoch: decimal(values.count), promised: epoch, call: values.word ?? '' },
        ];
      case 'recovery-accepted': {
        const [firstTxid, lastTxid] = [decimal(values.txid), decimal(values.lastTxid)];
        return [{ type: 'RecoveryAccepted', journal, epoch, firstTxid, lastTxid }];
      }
      case 'segment-finalized':
      case 'segment-renamed': {
        const file = others.find((other) => other.name === 'segment-renamed')?.values ?? values;
        if (file.nameservice === undefined || !record.message.startsWith('Finalizing')) return [];
        const [firstTxid, lastTxid] = [decimal(file.txid), decimal(file.lastTxid)];
        // Only the writer of the promised epoch can finalize a segment.
        const writer = promised.get(file.nameservice) ?? UNKNOWN;
        return [{ type: 'SegmentFinalized', journal: file.nameservice, epoch: writer, firstTxid, lastTxid }];
      }
      default:
        return [];
    }
  };
}
