/**
 * `hdfs dfsadmin -reconfig`: a NameNode or DataNode takes over what its files say now, tells what became of that, or
 * which keys it can. Mirrors DFSAdmin.reconfig.
 */
import { javaDate } from '../../../base/java-date.js';
import { DatanodeReportTypeProto } from '../../../wire/hadoop/gen/client-namenode-protocol.js';
import {
  reconfigurationProtocol,
  type reconfigurationMethods,
} from '../../../wire/hadoop/protocols/reconfiguration.js';
import type { ResponseOf } from '../../../wire/hadoop/rpc/spec.js';
import type { Admin } from './admin.js';
import { CallFault } from './fault.js';

const FAILED = 255;
const WRONG = 1;

type Methods = typeof reconfigurationMethods;

/** Resolves undefined, with a word about it, where the type of the node is none. */
async function ask<M extends keyof Methods & string>(
  admin: Admin,
  type: string,
  address: string,
  method: M,
): Promise<ResponseOf<Methods[M]> | undefined> {
  // None of the three asks for anything.
  const request = {} as never;
  if (type === 'namenode') return (await admin.daemonAt(address)).ask(reconfigurationProtocol, method, request);
  if (type === 'datanode') return admin.askDataNode(address, method, request);
  admin.world.err(`Node type ${type} does not support reconfiguration.`);
  return undefined;
}

/** What a node refuses, or that it is not there, is told with what was asked of it. */
async function told(admin: Admin, address: string, doing: string, work: () => Promise<number>): Promise<number> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof CallFault)) throw error;
    admin.world.err(`Node [${address}] ${doing}: ${error}.`);
    return WRONG;
  }
}

function start(admin: Admin, type: string, address: string): Promise<number> {
  return told(admin, address, 'reconfiguring', async () => {
    const started = await ask(admin, type, address, 'startReconfiguration');
    admin.world.out(`Started reconfiguration task on node [${address}].`);
    return started === undefined ? WRONG : 0;
  });
}

function status(admin: Admin, type: string, address: string): Promise<number> {
  const { out } = admin.world;
  const head = `Reconfiguring status for node [${address}]: `;
  return told(admin, address, 'reloading configuration', async () => {
    const answer = await ask(admin, type, address, 'getReconfigurationStatus');
    if (answer === undefined) {
      out(head);
      return WRONG;
    }
    const { startTime, endTime = 0n, changes } = answer;
    const started = `${head}started at ${javaDate(Number(startTime))}`;
    if (startTime === 0n) out(`${head}no task was found.`);
    else if (endTime === 0n) out(`${started} and is still running.`);
    else out(`${started} and finished at ${javaDate(Number(endTime))}.`);
    for (const { name, oldValue, newValue = '', errorMessage } of changes) {
      const said = errorMessage === undefined ? 'SUCCESS: Changed' : 'FAILED: Change';
      out(`${said} property ${name}\n\tFrom: "${oldValue}"\n\tTo: "${newValue}"`);
      if (errorMessage !== undefined) out(`\tError: ${errorMessage}.`);
    }
    return 0;
  });
}

function properties(admin: Admin, type: string, address: string): Promise<number> {
  return told(admin, address, 'reconfiguration', async () => {
    const answer = await ask(admin, type, address, 'listReconfigurableProperties');
    if (answer === undefined) return WRONG;
    admin.world.out([`Node [${address}] Reconfigurable properties:`, ...answer.name].join('\n'));
    return 0;
  });
}

/** `livenodes`: all DataNodes that are alive. */
async function onEach(admin: Admin, type: string, what: string, run: typeof start): Promise<number> {
  const { out, err } = admin.world;
  if (type !== 'datanode') {
    err('Only datanode type supports reconfiguration in bulk.');
    return WRONG;
  }
  const request = { type: DatanodeReportTypeProto.LIVE };
  const { di } = await admin.ask(await admin.fileSystem(), 'getDatanodeReport', request);
  const codes = await Promise.all(di.map(({ id }) => run(admin, type, `${id.ipAddr}:${id.ipcPort}`)));
  const failed = codes.filter((code) => code !== 0).length;
  out(`${what} successful on ${codes.length - failed} nodes, failed on ${failed} nodes.`);
  return failed === 0 ? 0 : WRONG;
}

export async function reconfig(admin: Admin, words: readonly string[]): Promise<number> {
  const [type = '', address = '', operation = ''] = words;
  const all = address === 'livenodes';
  switch (operation) {
    case 'start':
      return all ? onEach(admin, type, 'Starting of reconfiguration task', start) : start(admin, type, address);
    case 'status':
      return all ? onEach(admin, type, 'Retrieval of reconfiguration status', status) : status(admin, type, address);
    case 'properties':
      return properties(admin, type, address);
    default:
      admin.world.err(`Unknown operation: ${operation}`);
      return FAILED;
  }
}
