/** `-count`. Mirrors Count, ContentSummary and QuotaUsage. */
import { StorageTypeProto, type StorageTypeQuotaInfosProto } from '../../../wire/hadoop/gen/hdfs.js';
import { options, type Commands } from './command.js';
import { LineFault } from './fault.js';
import { signed, sizeText } from './sizes.js';

/** In Hadoop's order. */
const STORAGE_TYPES = ['RAM_DISK', 'SSD', 'DISK', 'ARCHIVE', 'PROVIDED'] as const;
type StorageType = (typeof STORAGE_TYPES)[number];

const columns = (cells: readonly (readonly [text: string, width: number])[]): string =>
  cells.map(([text, width]) => `${text.padStart(width)} `).join('');

const QUOTA_HEADER = columns([
  ['QUOTA', 12],
  ['REM_QUOTA', 15],
  ['SPACE_QUOTA', 15],
  ['REM_SPACE_QUOTA', 15],
]);
const SUMMARY_HEADER = columns([
  ['DIR_COUNT', 12],
  ['FILE_COUNT', 12],
  ['CONTENT_SIZE', 18],
]);
const SNAPSHOT_HEADER = columns([
  ['SNAPSHOT_LENGTH', 18],
  ['SNAPSHOT_FILE_COUNT', 24],
  ['SNAPSHOT_DIR_COUNT', 24],
  ['SNAPSHOT_SPACE_CONSUMED', 28],
]);

interface Usage {
  readonly used: bigint;
  readonly quota: bigint;
  readonly spaceConsumed: bigint;
  readonly spaceQuota: bigint;
  readonly typeQuotaInfos?: StorageTypeQuotaInfosProto | undefined;
}

export const commands: Commands = {
  count(words, { print }) {
    const given = options(words, { least: 1, flags: ['q', 'h', 'v', 'u', 'x', 'e', 's'], valued: ['t'] });
    const human = given.has('h');
    const usageOnly = given.has('u');
    const quotas = given.has('q') || usageOnly;
    const typed = given.value('t');
    const types = quotas && typed !== undefined ? typesOf(typed) : undefined;
    if (quotas && given.has('x')) print('q or u option is given, the -x option is ignored.');
    const withoutSnapshots = !quotas && given.has('x');
    if (given.has('v')) {
      const usage = types === undefined ? QUOTA_HEADER : typeHeader(types);
      print(
        (quotas ? usage : '') +
          (usageOnly || types !== undefined ? '' : SUMMARY_HEADER) +
          (given.has('e') ? 'ERASURECODING_POLICY ' : '') +
          (given.has('s') ? SNAPSHOT_HEADER : '') +
          'PATHNAME',
      );
    }
    const size = (value: bigint): string => sizeText(value, human);
    return {
      async visit({ fs, path, shown }) {
        let line = '';
        const summary = async () => (await fs.call('getContentSummary', { path })).summary;
        if (usageOnly || types !== undefined) {
          const { usage } = await fs.call('getQuotaUsage', { path });
          const found = { ...usage, used: usage.fileAndDirectoryCount };
          line += types === undefined ? quotaText(found, size) : typeText(found, types, size);
        } else {
          const found = await summary();
          if (quotas) line += quotaText({ ...found, used: found.fileCount + found.directoryCount }, size);
          const less = (value: bigint | undefined): bigint => (withoutSnapshots ? (value ?? 0n) : 0n);
          line += columns([
            [size(found.directoryCount - less(found.snapshotDirectoryCount)), 12],
            [size(found.fileCount - less(found.snapshotFileCount)), 12],
            [size(found.length - less(found.snapshotLength)), 18],
          ]);
        }
        if (given.has('e')) {
          const policy = (await summary()).erasureCodingPolicy ?? '';
          line += `${policy === 'Replicated' ? '' : 'EC:'}${policy} `;
        }
        if (given.has('s')) {
          const found = await summary();
          line += columns([
            [size(found.snapshotLength ?? 0n), 18],
            [size(found.snapshotFileCount ?? 0n), 24],
            [size(found.snapshotDirectoryCount ?? 0n), 24],
            [size(found.snapshotSpaceConsumed ?? 0n), 28],
          ]);
        }
        print(`${line}${shown}`);
      },
    };
  },
};

function quotaText(usage: Usage, size: (value: bigint) => string): string {
  const [quota, spaceQuota] = [signed(usage.quota), signed(usage.spaceQuota)];
  return columns([
    [quota > 0n ? size(quota) : 'none', 12],
    [quota > 0n ? size(quota - usage.used) : 'inf', 15],
    [spaceQuota >= 0n ? size(spaceQuota) : 'none', 15],
    [spaceQuota >= 0n ? size(spaceQuota - usage.spaceConsumed) : 'inf', 15],
  ]);
}

function typeText(usage: Usage, types: readonly StorageType[], size: (value: bigint) => string): string {
  const infos = usage.typeQuotaInfos?.typeQuotaInfo ?? [];
  return types
    .map((type) => {
      const info = infos.find((found) => found.type === StorageTypeProto[type]);
      const quota = info === undefined ? -1n : signed(info.quota);
      const left = quota < 0n ? 'inf' : size(quota - info!.consumed);
      return columns([
        [quota < 0n ? 'none' : size(quota), 13],
        [left, 17],
      ]);
    })
    .join('');
}

function typeHeader(types: readonly StorageType[]): string {
  return types
    .map((type) =>
      columns([
        [`${type}_QUOTA`, 13],
        [`REM_${type}_QUOTA`, 17],
      ]),
    )
    .join('');
}

/** Throws LineFault. */
function typesOf(typed: string): readonly StorageType[] {
  if (typed === '' || typed.toLowerCase() === 'all') return STORAGE_TYPES.slice(1);
  return typed
    .split(',')
    .filter((word) => word !== '')
    .map((word) => {
      const found = STORAGE_TYPES.find((type) => type === word.toUpperCase());
      if (found === undefined)
        throw new LineFault(`No enum constant org.apache.hadoop.fs.StorageType.${word.toUpperCase()}`);
      return found;
    });
}
