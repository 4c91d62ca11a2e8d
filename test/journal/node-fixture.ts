/** A JournalNode on a simulated machine, and a client of its two ports. */
import { configurationOf } from '../../src/config/hadoop/load.js';
import { journalNodeConfigFrom } from '../../src/journal/config.js';
import { startJournalNode } from '../../src/journal/journal-node.js';
import { namespaceInfoProto } from '../../src/journal/writer/protos.js';
import { qjournalProtocol } from '../../src/wire/hadoop/protocols/qjournal.js';
import { createRpcClient } from '../../src/wire/hadoop/rpc/client.js';
import { httpRequest } from '../../src/wire/http/client.js';
import { collect } from './machine-bench.js';
import { ops } from './quorum-fixture.js';
import { storage } from './state/machine-fixture.js';

export const nsInfo = namespaceInfoProto({ ...storage, blockPoolId: 'BP-1' });

/** Matches the error of a call that the JournalNode refused. */
export const remote = (className, message) => ({ code: 'REMOTE', data: { className }, message });

export async function startNode(bench, settings = {}) {
  const { address } = bench.machine;
  const conf = configurationOf({ 'dfs.journalnode.edits.dir': '/jn', ...settings });
  const role = await startJournalNode(bench.host, journalNodeConfigFrom(conf, { address }));
  const client = createRpcClient(bench.host, { user: 'hdfs', connectRetries: 0 });
  let serial = 0n;

  /** Adds the journal id and the request info that most methods need. */
  function call(method, { journal = 'book', epoch = 1n, committedTxId, nameServiceId, ...fields } = {}) {
    const jid = { identifier: journal };
    const reqInfo = { journalId: jid, epoch, ipcSerialNumber: serial++, committedTxId, nameServiceId };
    const request = { jid, reqInfo, epoch, nameServiceId, ...fields };
    return client.call(qjournalProtocol, method, { host: address, port: 8485 }, request);
  }

  async function write(first, count, fields = {}) {
    await call('startLogSegment', { txid: first, ...fields });
    await call('journal', {
      segmentTxnId: first,
      firstTxnId: first,
      numTxns: count,
      records: ops(first, count),
      ...fields,
    });
  }

  async function http(path, method = 'GET') {
    const request = { endpoint: { host: address, port: 8480 }, path, method, connectTimeoutMs: 1000, timeoutMs: 1000 };
    const { status, headers, body } = await httpRequest(bench.host, request);
    return { status, type: headers.get('content-type'), text: `${await collect(body)}` };
  }

  return { role, call, write, http };
}
