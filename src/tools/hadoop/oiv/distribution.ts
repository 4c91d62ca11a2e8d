/** `hdfs oiv -p FileDistribution`: how many files there are of which size. Mirrors FileDistributionCalculator. */
import { INodeSection, INodeSection_INode, INodeSection_INode_Type } from '../../../wire/hadoop/gen/fsimage.js';
import { byteText } from '../../../base/byte-text.js';
import { long, type Image } from './image.js';

const DEFAULT_MAX_SIZE = 2 ** 37;
const DEFAULT_STEP = 2 ** 21;
const MAX_INTERVALS = 2 ** 27;
const TOLD_EVERY = 1 << 20;

export interface DistributionOptions {
  /** 0: 128 GB. */
  readonly maxSize: number;
  /** 0: 2 MB. */
  readonly step: number;
  /** Sizes for people. */
  readonly format: boolean;
}

/** Undefined, or why there cannot be one. */
export function writeDistribution(
  image: Image,
  write: (text: string) => void,
  { maxSize: most, step: width, format }: DistributionOptions,
): string | undefined {
  const maxSize = most === 0 ? DEFAULT_MAX_SIZE : most;
  const step = width === 0 ? DEFAULT_STEP : width;
  const intervals = Math.trunc(maxSize / step);
  if (intervals > MAX_INTERVALS)
    return `Too many distribution intervals (maxSize/step): ${intervals}, should be less than ${MAX_INTERVALS + 1}.`;
  const files = new Map<number, number>();
  let [totalFiles, totalDirectories, totalBlocks, totalSpace, maxFileSize] = [0, 0, 0, 0n, 0n];
  const section = image.section('INODE');
  if (section === undefined) return undefined;
  const count = Number(section.next(INodeSection).numInodes ?? 0n);
  for (let i = 0; i < count; i++) {
    const { type, file } = section.next(INodeSection_INode);
    if (type === INodeSection_INode_Type.FILE) {
      const size = (file?.blocks ?? []).reduce((sum, { numBytes }) => sum + long(numBytes), 0n);
      totalFiles++;
      totalBlocks += file?.blocks.length ?? 0;
      totalSpace += size * BigInt(file?.replication ?? 0);
      if (size > maxFileSize) maxFileSize = size;
      const bucket = size > maxSize ? intervals : Math.min(intervals, Math.ceil(Number(size) / step));
      files.set(bucket, (files.get(bucket) ?? 0) + 1);
    } else if (type === INodeSection_INode_Type.DIRECTORY) totalDirectories++;
    if (i % TOLD_EVERY === 0) write(`Processed ${i} inodes.\n`);
  }
  write(`${format ? 'Size Range' : 'Size'}\tNumFiles\n`);
  for (const [bucket, number] of [...files].sort(([a], [b]) => a - b)) {
    const upper = bucket === intervals ? maxFileSize : BigInt(bucket * step);
    const range = `${bucket === 0 ? '[' : '('}${byteText(BigInt(Math.max(0, bucket - 1) * step))}, ${byteText(upper)}]`;
    write(`${format ? range : bucket * step}\t${number}\n`);
  }
  write(`totalFiles = ${totalFiles}\ntotalDirectories = ${totalDirectories}\ntotalBlocks = ${totalBlocks}\n`);
  write(`totalSpace = ${totalSpace}\nmaxFileSize = ${maxFileSize}\n`);
  return undefined;
}
