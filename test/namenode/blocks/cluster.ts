/** An active NameNode's files with DataNodes, and a client that writes `/f`. */
import type { BlockManager } from '../../../src/namenode/blocks/block-manager.js';
import type { DataNode } from '../../../src/namenode/blocks/data-node.js';
import { HostLists } from '../../../src/namenode/blocks/host-lists.js';
import type { Namespace } from '../../../src/namenode/namespace/namespace.js';
import { noSite, type Site } from '../../../src/namenode/site.js';
import { addBlock, completeFile } from '../../../src/namenode/writing/add-block.js';
import type { Files } from '../../../src/namenode/writing/blocks-of-file.js';
import type { EditOp } from '../../../src/wire/edits/ops/ops.js';
import type { Block } from '../../../src/wire/edits/ops/writable.js';
import { createFile } from '../namespace/new-file.js';
import { hdfs, newNamespace } from '../namespace/new-namespace.js';
import { ManualHost } from './manual-host.js';
import { ReplicaEvent, addDataNode, filesOf, heartbeat, tell } from './new-files.js';

/** BlockCommandProto.Action.INVALIDATE */
const INVALIDATE = 2;

export class Cluster {
  readonly manual = new ManualHost();
  readonly files: Files;
  readonly ns: Namespace;
  readonly blocks: BlockManager;
  readonly log: EditOp[];
  readonly nodes: DataNode[];
  /** The files that the configuration names, by path. */
  readonly lists: Record<string, string>;
  readonly #clock: { ms: number };

  constructor(
    names: readonly string[],
    properties: Record<string, string> = {},
    lists: Record<string, string> = {},
    site: Partial<Site> = {},
  ) {
    const { ns, log, clock } = newNamespace();
    this.ns = ns;
    this.log = log;
    this.#clock = clock;
    this.files = filesOf(ns, this.manual, properties, { ...noSite, readFile: (path) => lists[path], ...site });
    this.blocks = this.files.blocks;
    ns.blockIndex = this.blocks;
    this.lists = lists;
    this.refreshNodes();
    this.nodes = names.map((name) => addDataNode(this.files, name));
    this.blocks.becomeActive();
    this.blocks.redundancy.start();
  }

  refreshNodes(): void {
    this.blocks.administration.follow(HostLists.read(this.blocks.parts.config.hostFiles, (path) => this.lists[path]));
  }

  advance(ms: number): void {
    this.#clock.ms += ms;
    this.manual.advance(ms);
  }

  node(name: string): DataNode {
    return this.blocks.nodes.get(name)!;
  }

  /** All of them have told what they hold since the last failover. */
  allHaveReported(): void {
    for (const node of this.nodes) for (const storage of node.storages.values()) storage.stale = false;
  }

  /** What addBlock gives a client. */
  nextBlock(previous?: Block, more: Partial<Parameters<typeof addBlock>[2]> = {}): { block: Block; nodes: DataNode[] } {
    const request = { path: '/f', clientName: 'c', fileId: 0, excluded: [], excludedCount: 0, favored: [] };
    const { value } = addBlock(this.files, hdfs, { ...request, previous, ...more });
    const { b, locs } = value;
    const block = { blockId: b.blockId, generationStamp: Number(b.generationStamp), numBytes: 0 };
    return { block, nodes: locs.map(({ id }) => this.node(id.datanodeUuid)) };
  }

  complete(last: Block): boolean {
    return completeFile(this.files, hdfs, { path: '/f', clientName: 'c', fileId: 0, last }).value;
  }

  /** `/f`, closed, of one block with all its replicas. */
  write(numBytes: number, replication = 3): Block {
    createFile(this.ns, hdfs, '/f', 'c', replication);
    const { block, nodes } = this.nextBlock();
    const written = { ...block, numBytes };
    for (const node of nodes) tell(this.files, node, written, ReplicaEvent.received);
    this.complete(written);
    return written;
  }

  holders(): string[] {
    return this.nodes.filter((node) => node.sum(({ blocks }) => blocks) > 0).map(({ uuid }) => uuid);
  }

  /** Who is asked, with its next heartbeat, to delete something. */
  deletions(): string[] {
    return this.nodes
      .filter((node) => heartbeat(this.files, node).some((command) => command.blkCmd?.action === INVALIDATE))
      .map(({ uuid }) => uuid);
  }
}
