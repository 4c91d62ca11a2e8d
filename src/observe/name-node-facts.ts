/** Reads the attributes of a NameNode's beans NameNodeInfo and FSNamesystem. A missing attribute stays absent. */
import type { RoleState, SafeModeReason } from './cluster-state.js';
import { jsonAttribute } from './data-nodes.js';

type Bean = Readonly<Record<string, unknown>>;

/**
 * Hadoop reports the reason only as text. The first match counts. The first two texts replace the others, so a NameNode
 * with such a reason may also be waiting for block reports.
 */
const SAFE_MODE_REASONS: readonly (readonly [string, SafeModeReason])[] = [
  ['turned on manually', 'manual'],
  ['Resources are low', 'resources'],
  ['generation stamps in future', 'future-blocks'],
  ['needs ', 'block-reports'],
  ['safe mode extension', 'extension'],
];

export function nameNodeFacts(bean: Bean): Partial<RoleState> {
  const { LastCheckpointTime, TransactionsSinceLastCheckpoint, MillisSinceLastLoadedEdits } = bean;
  const txid = jsonAttribute(bean.JournalTransactionInfo)?.LastAppliedOrWrittenTxId;
  const failed = jsonAttribute(bean.NameDirStatuses)?.failed;
  return {
    ...(/^\d{1,19}$/.test(String(txid)) && { txid: String(txid) }),
    ...(typeof bean.Safemode === 'string' && safeModeFacts(bean.Safemode)),
    ...(typeof bean.BlockPoolId === 'string' && { blockPoolId: bean.BlockPoolId }),
    ...(typeof bean.FilesTotal === 'number' && { files: bean.FilesTotal }),
    ...(Number(bean.NumberOfMissingBlocks) > 0 && { missingBlocks: Number(bean.NumberOfMissingBlocks) }),
    ...(failed instanceof Object && { failedDirectories: Object.keys(failed) }),
    ...(typeof MillisSinceLastLoadedEdits === 'number' && { sinceEditsMs: MillisSinceLastLoadedEdits }),
    ...(typeof LastCheckpointTime === 'number' && {
      checkpoint: { atMs: LastCheckpointTime, txnsSince: Number(TransactionsSinceLastCheckpoint) },
    }),
    ...writerFacts(jsonAttribute(bean.NameJournalStatus)),
  };
}

function safeModeFacts(tip: string): Partial<RoleState> {
  if (tip === '') return { safeMode: false };
  const safeModeReason = SAFE_MODE_REASONS.find(([text]) => tip.includes(text))?.[1] ?? 'starting';
  const seconds = safeModeReason === 'extension' ? /in (\d+) seconds/.exec(tip)?.[1] : undefined;
  return { safeMode: true, safeModeReason, ...(seconds !== undefined && { safeModeLeftMs: Number(seconds) * 1000 }) };
}

export interface JournalLag {
  readonly address: string;
  readonly written: number;
  /** A lower bound on the committed transactions after `written`. */
  readonly txns: number;
}

/** The JournalNodes that the active reports as behind, apart from those that it has dropped from the segment. */
export function journalLags({ NameJournalStatus }: Bean): readonly JournalLag[] {
  const reports = String(NameJournalStatus).matchAll(
    /(?:\\n|, )(\S+) \(Written txid (\d+) \((?:(\d+) txns\/\d+ms behind\)|never written)\)/g,
  );
  return [...reports].map(([, address = '', written, txns = 1]) => ({
    address,
    written: Number(written),
    txns: Number(txns),
  }));
}

/** The quorum's stream reads `Writing segment beginning at txid 7. ADDRESS (Written txid 9), ADDRESS (...)`. */
function writerFacts(journals: unknown): Partial<RoleState> {
  const streams = (Array.isArray(journals) ? (journals as readonly (Bean | null)[]) : []).flatMap((journal) => {
    const [, firstTxid, reports] = /beginning at txid (\d{1,19})\.\s+(.*)/s.exec(String(journal?.stream)) ?? [];
    // NameNodes of earlier halab releases have one entry for each JournalNode, and disable it.
    return firstTxid && reports ? [{ firstTxid, reports, isDisabled: journal?.disabled === 'true' }] : [];
  });
  const [first] = streams;
  if (first === undefined) return {};
  const outOfSync = streams.flatMap(({ reports, isDisabled }) =>
    reports
      .split(', ')
      .filter((report) => isDisabled || report.includes('will try to re-sync'))
      .map((report) => report.replace(/ .*/s, '')),
  );
  return { openSegment: { firstTxid: first.firstTxid, outOfSync } };
}
