/** The RPC client when a SASL exchange goes wrong. test/apache has the exchanges that succeed with Apache's servers. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { LabError } from '../../../../src/base/errors.js';
import { createLiveHost } from '../../../../src/host/live/index.js';
import { RpcResponseHeaderProto, RpcSaslProto } from '../../../../src/wire/hadoop/gen/rpc-header.js';
import { haServiceProtocol } from '../../../../src/wire/hadoop/protocols/ha-service.js';
import { createRpcClient } from '../../../../src/wire/hadoop/rpc/client.js';
import { finishPacket, startPacket, writeDelimited } from '../../../../src/wire/hadoop/rpc/frame.js';

const header = (fields) => writeDelimited(startPacket(), RpcResponseHeaderProto, { callId: -33 >>> 0, ...fields });
const sasl = (message) => finishPacket(writeDelimited(header({ status: 0 }), RpcSaslProto, { auths: [], ...message }));
const offer = (method) => sasl({ state: 1, auths: [{ method, mechanism: 'GSSAPI' }] });
const ticket = { type: 'kerberos', gssapi: () => ({ answer: async () => Buffer.from('ticket') }) };

/** Calls a server that answers each piece that it receives with the next of `answers`. */
async function callWith(credentials, answers) {
  const received = [];
  const server = createServer((socket) => {
    socket.on('error', () => {});
    socket.on('data', (chunk) => socket.write(answers[received.push(chunk) - 1] ?? ''));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const rpc = createRpcClient({ ...createLiveHost({ id: 'client' }), credentials }, { user: 'alice' });
  onTestFinished(() => {
    rpc.close();
    server.close();
  });
  const endpoint = { host: '127.0.0.1', port: server.address().port };
  const error = await rpc.call(haServiceProtocol, 'monitorHealth', endpoint, {}, { timeoutMs: 500 }).catch((it) => it);
  return { error, sent: Buffer.concat(received).toString('latin1') };
}

test.each([
  ['offers only simple authentication', [offer('SIMPLE')], 'AUTH_FAILED'],
  ['rejects the ticket', [offer('KERBEROS'), finishPacket(header({ status: 2, errorMsg: 'GSS' }))], 'REMOTE'],
  ['sends an unknown state', [offer('KERBEROS'), sasl({ state: 5 })], 'AUTH_FAILED'],
  ['stops answering', [offer('KERBEROS')], 'RPC_TIMEOUT'],
])('if the server %s, the call fails and is never sent', async (_name, answers, code) => {
  const { error, sent } = await callWith(ticket, answers);
  expect(error.code).toBe(code);
  expect(sent).not.toContain('monitorHealth');
});

test("after the exchange the call is sent, without the local user's name", async () => {
  const { sent } = await callWith(ticket, [offer('KERBEROS'), sasl({ state: 0 })]);
  expect(sent).toMatch(/ticket.*monitorHealth/s);
  expect(sent).not.toContain('alice');
});

test('without a ticket nothing is sent', async () => {
  const answer = () => Promise.reject(new LabError('AUTH_FAILED', 'no ticket'));
  const { error, sent } = await callWith({ ...ticket, gssapi: () => ({ answer }) }, []);
  expect([error.message, sent]).toEqual(['no ticket', '']);
});
