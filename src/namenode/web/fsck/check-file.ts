/** One file of an fsck: its blocks counted, and told as far as they are in trouble or were asked for. */
import type { Block } from '../../../wire/edits/ops/writable.js';
import type { NameNodeCore } from '../../core.js';
import { policyOf } from '../../namespace/erasure-coding.js';
import type { InodeFile } from '../../namespace/inode.js';
import type { StorageType } from '../../namespace/storage-policies.js';
import type { FsckOptions } from './options.js';
import { locationsText, replicasOf, type Replicas } from './replicas.js';
import type { Tally } from './tally.js';

/** What the replicas of a file say of it. */
interface Findings {
  missing: number;
  missingSize: number;
  corrupt: number;
  corruptSize: number;
  under: number;
  misplaced: number;
}

export interface CheckedFile {
  readonly text: string;
  readonly broken: boolean;
  /** Slots of blocks on too few racks. */
  readonly misplaced: readonly number[];
  /** Of the replicas of each block. */
  readonly storageTypes: readonly (readonly StorageType[])[];
}

export function checkFile(
  core: NameNodeCore,
  path: string,
  file: InodeFile,
  tally: Tally,
  options: FsckOptions,
): CheckedFile {
  const { blocks } = core;
  const { poolId } = blocks.parts;
  const open = file.underConstruction !== undefined;
  const size = file.blocks.reduce((sum, { numBytes }) => sum + numBytes, 0);
  if (open && !options.openForWrite) {
    tally.openFiles++;
    tally.openSize += size;
    tally.openBlocks += file.blocks.length;
    return { text: '', broken: false, misplaced: [], storageTypes: [] };
  }
  tally.files++;
  tally.size += size;
  tally.blocks += file.blocks.length;
  const policy = policyOf(core.namespace, file)?.name ?? '';
  const kind = tally.striped ? `erasure-coded: policy=${policy}` : `replicated: replication=${file.replication}`;
  const about = `${path} ${size} bytes, ${kind}, ${file.blocks.length} block(s)`;
  let text = open ? `${about}, OPENFORWRITE: ` : options.files ? `${about}: ` : tally.files % 100 === 0 ? '.' : '';
  const found: Findings = { missing: 0, missingSize: 0, corrupt: 0, corruptSize: 0, under: 0, misplaced: 0 };
  const misplaced: number[] = [];
  const storageTypes: StorageType[][] = [];
  let report = '';
  const nameOf = (block: Block): string => `${poolId}:blk_${block.blockId}_${block.generationStamp}`;
  const last = file.blocks.at(-1);
  const writing = last !== undefined && blocks.writing.has(blocks.map.find(last.blockId)) ? last : undefined;
  file.blocks.forEach((block, index) => {
    if (block === writing) return;
    const replicas = replicasOf(blocks, block);
    storageTypes.push(replicas.storages.map(({ type }) => type));
    const total = count(tally, replicas, file.replication, blocks.parts.config.minReplication);
    if (replicas.corrupt > 0 && total === 0) {
      found.corrupt++;
      found.corruptSize += block.numBytes;
      text += `\n${path}: CORRUPT blockpool ${poolId} block blk_${block.blockId}\n`;
    } else if (total === 0) {
      found.missing++;
      found.missingSize += block.numBytes;
    }
    if (total < file.replication && total > 0) {
      tally.under++;
      tally.missingReplicas += file.replication - total;
      found.under++;
      if (!options.files) text += `\n${path}: `;
      text += underReplicated(nameOf(block), file.replication, replicas, options.maintenance);
    }
    const racks = new Set(replicas.storages.map(({ node }) => node.rack)).size;
    const { stayingRacks } = blocks.nodes;
    const wanted = Math.min(2, file.replication, stayingRacks);
    if (total > 0 && racks < wanted) {
      tally.misplaced++;
      found.misplaced++;
      misplaced.push(blocks.map.find(block.blockId));
      if (!options.files) text += `${found.under === 0 ? '\n' : ''}${path}: `;
      text +=
        ` Replica placement policy is violated for ${nameOf(block)}. Block should be additionally replicated on ` +
        `${wanted - racks} more rack(s). Total number of racks in the cluster: ${stayingRacks}\n`;
    }
    const gone = total === 0 && replicas.corrupt === 0;
    report +=
      `${index}. ${nameOf(block)} len=${block.numBytes}` +
      `${gone ? ' MISSING!' : ` Live_repl=${replicas.live}${info(block, replicas)}`}\n`;
  });
  function info(block: Block, { storages }: Replicas): string {
    const places = locationsText(blocks, block, storages, options);
    return places === '' ? '' : ` ${places}`;
  }
  if (writing !== undefined) {
    const replicas = replicasOf(blocks, writing);
    report +=
      `\nUnder Construction Block:\n${file.blocks.length - 1}. ${nameOf(writing)} len=${writing.numBytes} ` +
      `Expected_repl=${replicas.storages.length}${info(writing, replicas)}`;
  }
  text += verdict(path, tally, found, options, report);
  return { text, broken: broken(found) && !open, misplaced, storageTypes };
}

const broken = ({ missing, corrupt }: Findings): boolean => missing > 0 || corrupt > 0;

/** Gives how many replicas there are that hold the bytes, wherever they are. */
function count(tally: Tally, replicas: Replicas, wanted: number, least: number): number {
  const { live, excess, decommissioned, decommissioning, enteringMaintenance, inMaintenance } = replicas;
  const total = live + excess + decommissioned + decommissioning + enteringMaintenance + inMaintenance;
  tally.decommissioned += decommissioned;
  tally.decommissioning += decommissioning;
  tally.enteringMaintenance += enteringMaintenance;
  tally.inMaintenance += inMaintenance;
  tally.replicas += total;
  tally.wantedReplicas += wanted;
  if (total < least) tally.belowMinimum++;
  else tally.minimal++;
  if (live > wanted) tally.over++;
  return total;
}

function underReplicated(block: string, wanted: number, replicas: Replicas, maintenance: boolean): string {
  const { live, decommissioned, decommissioning, enteringMaintenance, inMaintenance } = replicas;
  return (
    ` Under replicated ${block}. Target Replicas is ${wanted} but found ${live} live replica(s), ${decommissioned} ` +
    `decommissioned replica(s), ${decommissioning} decommissioning replica(s)` +
    (maintenance
      ? `${enteringMaintenance}, entering maintenance replica(s) and ${inMaintenance} in maintenance replica(s).`
      : '.') +
    '\n'
  );
}

function verdict(path: string, tally: Tally, found: Findings, { files, blocks }: FsckOptions, report: string): string {
  const { missing, missingSize, corrupt, corruptSize, under, misplaced } = found;
  tally.missing += missing;
  tally.missingSize += missingSize;
  tally.corruptBlocks += corrupt;
  tally.corruptSize += corruptSize;
  if (broken(found)) tally.corruptFiles++;
  const lines = [
    ...(missing > 0 ? [`MISSING ${missing} blocks of total size ${missingSize} B`] : []),
    ...(corrupt > 0 ? [`CORRUPT ${corrupt} blocks of total size ${corruptSize} B`] : []),
  ];
  if (!files) return lines.map((line) => `\n${path}: ${line}.`).join('');
  const end = lines.length > 0 ? lines.map((line) => ` ${line}\n`).join('') : under + misplaced === 0 ? ' OK\n' : '';
  return blocks ? `${end}${report}\n` : end;
}
