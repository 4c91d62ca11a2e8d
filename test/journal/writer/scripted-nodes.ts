/** Three simulated JournalNodes whose replies a test scripts, and the quorum client that calls them. */
import { sleep } from '../../../src/host/host.js';
import { openQuorumJournal } from '../../../src/journal/writer/quorum-journal.js';
import { qjournalProtocol } from '../../../src/wire/hadoop/protocols/qjournal.js';
import { bindProtocol, createRpcServer } from '../../../src/wire/hadoop/rpc/server.js';
import { createHttpServer } from '../../../src/wire/http/server.js';
import { simulated } from '../../ground.js';
import { nsInfo, writerConfig } from '../quorum-fixture.js';

const HTTP_PORT = 8480;

/** A reply that never comes. */
export const SILENCE = new Promise(() => {});

/** The replies of a formatted, empty JournalNode. Other methods reply with an empty message. */
const DEFAULTS = { getJournalState: () => ({ lastPromisedEpoch: 0n }) };

/**
 * `script` maps an RPC method, or `getJournal` for HTTP, to `(node, request) => reply`. The function may be
 * asynchronous, and what it throws becomes an IOException. The nodes are named jn1 to jn3 and numbered from 0.
 */
export const withScriptedNodes = (script, body) =>
  simulated(async (ground) => {
    const calls = [];
    for (const node of [0, 1, 2]) {
      const name = `jn${node + 1}`;
      const host = ground.host(name, `127.0.1.${node + 1}`);
      const handlerOf = (method) => async (request, call) => {
        calls.push({ node, method, request, user: call.user });
        await sleep(host.clock, 5 * (node + 1));
        try {
          call.reply({ httpPort: HTTP_PORT, ...(await (script[method] ?? DEFAULTS[method])?.(node, request)) });
        } catch (error) {
          call.fail('java.io.IOException', error.message);
        }
      };
      const handlers = Object.fromEntries(Object.keys(qjournalProtocol.methods).map((name) => [name, handlerOf(name)]));
      await createRpcServer(
        host,
        { host: name, port: 8485 },
        { protocols: [bindProtocol(qjournalProtocol, handlers)] },
      );
      await createHttpServer(host, { host: name, port: HTTP_PORT }, ({ query }) => script.getJournal(node, query));
    }
    const [events, traces, log] = [[], [], []];
    const logAt = (level) => (message) => log.push(`${level} ${message}`);
    const host = {
      ...ground.host('nn1', '127.0.1.9'),
      emit: (event) => events.push(event),
      trace: (event) => traces.push(event),
      log: { info: logAt('INFO'), warn: logAt('WARN') },
    };
    const open = ({ config = {}, ...options } = {}) =>
      openQuorumJournal(host, {
        uri: 'qjournal://jn1;jn2;jn3/book',
        nsInfo,
        rpcUser: 'alice',
        nameServiceId: 'ns',
        config: { ...writerConfig, ...config },
        ...options,
      });
    const requests = (method, node = 0) =>
      calls.filter((call) => call.method === method && call.node === node).map(({ request }) => request);
    return body({ open, host, calls, requests, events, traces, log, pass: ground.pass });
  });

export function refuse(message = 'refused') {
  throw new Error(message);
}
