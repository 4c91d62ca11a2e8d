/**
 * The shared journal of the moment (dfs.namenode.shared.edits.dir): opened when it is first needed. A journal that has
 * been a writer is done with; the next use opens another. What is read and written is others' business.
 */
import { hasCode, LabError } from '../../base/errors.js';
import { endpointText } from '../../base/host-port.js';
import type { Host } from '../../host/host.js';
import type { QuorumJournal } from '../../journal/writer/api.js';
import { openQuorumJournal } from '../../journal/writer/quorum-journal.js';
import { parseQuorumJournalUri } from '../../journal/writer/uri.js';
import type { NameNodeConfig } from '../config.js';
import type { NamespaceInfo } from '../image/storage-info.js';

export class SharedEdits {
  readonly #host: Host;
  readonly #config: NameNodeConfig;
  readonly #info: NamespaceInfo;
  #journal: QuorumJournal | undefined = undefined;

  constructor(host: Host, config: NameNodeConfig, info: NamespaceInfo) {
    this.#host = host;
    this.#config = config;
    this.#info = info;
  }

  /** To read from or to become the writer of; undefined without HA. */
  get journal(): QuorumJournal | undefined {
    if (this.#journal === undefined && this.#config.sharedEdits !== undefined) {
      this.#journal = quorumJournalAt(this.#config.sharedEdits, this.#host, this.#config, this.#info);
    }
    return this.#journal;
  }

  /**
   * Looks up the name of every JournalNode. Apache does so whenever it constructs the journal: at start-up and at each
   * transition between standby and active. One name that does not resolve is fatal, quorum or not (HDFS-4957).
   */
  async resolveJournalNodes(): Promise<void> {
    const uri = this.#config.sharedEdits;
    if (uri !== undefined) await resolveJournalNodes(this.#host, uri);
  }

  async close(): Promise<void> {
    const journal = this.#journal;
    this.#journal = undefined;
    await journal?.close();
  }
}

/** Rejects LabError `HOST_UNKNOWN` with the text of FSEditLog.createJournal. */
async function resolveJournalNodes({ net }: Host, uri: string): Promise<void> {
  for (const node of parseQuorumJournalUri(uri).nodes) {
    try {
      await net.resolve(node.host);
    } catch (error) {
      if (!hasCode(error, 'HOST_UNKNOWN')) throw error;
      throw new LabError(
        'HOST_UNKNOWN',
        `Unable to construct journal, ${uri}: java.net.UnknownHostException: ${endpointText(node)}`,
        {
          remedy: `Make ${node.host} resolve. Every name in dfs.namenode.shared.edits.dir must, even with a quorum.`,
          data: error.data,
          cause: error,
        },
      );
    }
  }
}

/** For the tools. Rejects LabError `BAD_CONFIG` or `HOST_UNKNOWN`. */
export async function openSharedJournal(
  host: Host,
  config: NameNodeConfig,
  nsInfo: NamespaceInfo,
): Promise<QuorumJournal> {
  if (config.sharedEdits === undefined) throw new LabError('BAD_CONFIG', 'dfs.namenode.shared.edits.dir is not set');
  await resolveJournalNodes(host, config.sharedEdits);
  return quorumJournalAt(config.sharedEdits, host, config, nsInfo);
}

function quorumJournalAt(uri: string, host: Host, config: NameNodeConfig, nsInfo: NamespaceInfo): QuorumJournal {
  return openQuorumJournal(host, {
    uri,
    nsInfo,
    config: config.quorumJournal,
    rpcUser: config.limits.superUser,
    ...(config.nameserviceId === undefined ? {} : { nameServiceId: config.nameserviceId }),
  });
}
