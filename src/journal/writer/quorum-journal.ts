/**
 * A quorum journal as a NameNode opens it: its connections, the writer, the reader, and what is done at format. Writing
 * is in writer.ts and its shell, reading in quorum-reader.ts. Mirrors
 * org.apache.hadoop.hdfs.qjournal.client.QuorumJournalManager.
 */
import { LabError } from '../../base/errors.js';
import type { Host } from '../../host/host.js';
import { createRpcClient } from '../../wire/hadoop/rpc/client.js';
import type { RpcClient } from '../../wire/hadoop/rpc/client.js';
import type {
  EditsRange,
  LoggerStatus,
  NamespaceInfo,
  QuorumJournal,
  QuorumJournalOptions,
  ReadOptions,
} from './api.js';
import { LoggerClient, type QJournalMethod, type QJournalRequest, type QJournalResponse } from './logger-client.js';
import { journalName, namespaceInfoProto } from './protos.js';
import { QuorumAsker } from './quorum-asker.js';
import { QuorumReader } from './quorum-reader.js';
import { parseQuorumJournalUri } from './uri.js';
import { WriterShell } from './writer-shell.js';

export function openQuorumJournal(host: Host, options: QuorumJournalOptions): QuorumJournal {
  return new QuorumJournalFace(host, options);
}

class QuorumJournalFace implements QuorumJournal {
  readonly journalId: string;
  readonly #options: QuorumJournalOptions;
  readonly #rpc: RpcClient;
  readonly #asker: QuorumAsker;
  readonly #writer: WriterShell;
  readonly #reader: QuorumReader;
  #epoch = 0n;

  constructor(host: Host, options: QuorumJournalOptions) {
    const { nodes: endpoints, journalId } = parseQuorumJournalUri(options.uri);
    const { config } = options;
    this.journalId = journalId;
    this.#options = options;
    const { connectTimeoutMs, connectRetries, connectRetriesOnTimeouts, connectRetryIntervalMs } = config;
    this.#rpc = createRpcClient(host, {
      user: options.rpcUser,
      connectTimeoutMs,
      pingIntervalMs: config.pingIntervalMs,
      connectRetries,
      connectRetriesOnTimeouts,
      connectRetryIntervalMs,
    });
    const nodes = endpoints.map((endpoint) => new LoggerClient(this.#rpc, endpoint));
    this.#asker = new QuorumAsker(host, nodes);
    this.#writer = new WriterShell(host, options, journalId, nodes);
    const { nameServiceId, nsInfo } = options;
    this.#reader = new QuorumReader({ host, config, journalId, nameServiceId, nsInfo, nodes, asker: this.#asker });
    if (nodes.length % 2 === 0)
      host.log.warn(
        `Quorum journal URI '${options.uri}' has an even number of Journal Nodes specified. This is not recommended!`,
      );
  }

  async format({ force }: { force: boolean }): Promise<void> {
    const nsInfo = namespaceInfoProto(this.#options.nsInfo);
    await this.#askAll('format', { ...this.#name, nsInfo, force }, 'Could not format one or more JournalNodes');
  }

  async isFormatted(): Promise<boolean> {
    const answers = await this.#asker.askAll(
      'isFormatted',
      this.#name,
      'hasSomeData',
      this.#options.config.operationsTimeoutMs,
      'Unable to check if JNs are ready for formatting',
    );
    return answers.some(({ value }) => value.isFormatted);
  }

  get epoch(): bigint {
    return this.#epoch;
  }

  async becomeWriter(): Promise<{ epoch: bigint; lastTxid: bigint }> {
    const writer = await this.#writer.becomeWriter();
    this.#epoch = writer.epoch;
    return writer;
  }

  startSegment(txid: bigint): Promise<void> {
    return this.#writer.startSegment(txid);
  }

  write(bytes: Uint8Array, firstTxid: bigint, count: number): void {
    this.#writer.write(bytes, firstTxid, count);
  }

  flush(): Promise<void> {
    return this.#writer.flush();
  }

  finalizeSegment(firstTxid: bigint, lastTxid: bigint): Promise<void> {
    return this.#writer.finalizeSegment(firstTxid, lastTxid);
  }

  purge(minTxid: bigint): void {
    this.#writer.purge(minTxid);
  }

  async discardSegments(startTxid: bigint): Promise<void> {
    const request = { ...this.#name, startTxId: startTxid };
    await this.#askAll('discardSegments', request, 'Could not perform discardSegments of one or more JournalNodes');
  }

  async cTimes(): Promise<readonly bigint[]> {
    const answers = await this.#askAll(
      'getJournalCTime',
      this.#name,
      'Could not journal CTime for one more JournalNodes',
    );
    return answers.map(({ resultCTime }) => resultCTime);
  }

  async upgrade(to: NamespaceInfo): Promise<void> {
    // These calls have no epoch: two NameNodes that are upgraded side by side would each get some of the nodes.
    const states = await this.#askAll('getJournalState', this.#name, 'Could not ask one or more JournalNodes');
    if (states.some(({ lastPromisedEpoch }) => lastPromisedEpoch > this.#epoch))
      throw new LabError('FENCED', 'Another NameNode has become the writer of the shared log during this upgrade', {
        remedy: 'With HA one NameNode is upgraded; then run "hdfs namenode -bootstrapStandby" on the others.',
      });
    await this.#askAll('doPreUpgrade', this.#name, 'Could not do pre-upgrade of one or more JournalNodes');
    const request = { ...this.#name, sInfo: namespaceInfoProto(to).storageInfo };
    await this.#askAll('doUpgrade', request, 'Could not perform upgrade of one or more JournalNodes');
  }

  async canRollBack(to: NamespaceInfo): Promise<readonly boolean[]> {
    const { storageInfo } = namespaceInfoProto(to);
    const request = {
      ...this.#name,
      storage: storageInfo,
      prevStorage: storageInfo,
      targetLayoutVersion: to.layoutVersion,
    };
    const answers = await this.#askAll(
      'canRollBack',
      request,
      'Could not check if roll back possible for one or more JournalNodes',
    );
    return answers.map(({ canRollBack }) => canRollBack);
  }

  async rollBack(): Promise<void> {
    // Hadoop spells the field differently in this one message.
    const { jid, nameServiceId: nameserviceId } = this.#name;
    await this.#askAll('doRollback', { jid, nameserviceId }, 'Could not perform rollback of one or more JournalNodes');
  }

  async finalizeUpgrade(): Promise<void> {
    await this.#askAll('doFinalize', this.#name, 'Could not finalize one or more JournalNodes');
  }

  /** Answers in the URI's order. `what`: what to say if one fails. */
  async #askAll<M extends QJournalMethod>(
    method: M,
    request: QJournalRequest<M>,
    what: string,
  ): Promise<readonly QJournalResponse<M>[]> {
    const { operationsTimeoutMs } = this.#options.config;
    const answers = await this.#asker.askAll(method, request, method, operationsTimeoutMs, what);
    return answers.map(({ value }) => value);
  }

  segmentsFrom(fromTxid: bigint): Promise<readonly bigint[]> {
    return this.#reader.segmentsFrom(fromTxid);
  }

  readEdits(fromTxid: bigint, options: ReadOptions): AsyncIterable<EditsRange> {
    return this.#reader.readEdits(fromTxid, options);
  }

  status(): readonly LoggerStatus[] {
    return this.#writer.status();
  }

  close(): Promise<void> {
    this.#writer.close(new LabError('CLOSED', `the quorum journal ${this.journalId} is closed`));
    this.#rpc.close();
    return Promise.resolve();
  }

  get #name(): ReturnType<typeof journalName> {
    return journalName(this.journalId, this.#options.nameServiceId);
  }
}
