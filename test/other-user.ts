/** Clients that run under a second account, which only root on Linux can start. */
import { execFile, execFileSync } from 'node:child_process';
import { promisify } from 'node:util';

export const canSwitchUser = process.platform === 'linux' && process.getuid?.() === 0;
export const OTHER_UID = 65_533;

interface Client {
  readonly host: string;
  readonly port: number;
  readonly uid?: number;
  readonly from?: string;
  readonly text?: string;
  /** It closes as soon as it has sent its text. */
  readonly closes?: boolean;
}

/** It keeps its socket open, and prints `held` if the server has neither answered nor closed within 20 s. */
const PROGRAM = `
const { host, port, uid, from, text, closes } = JSON.parse(process.argv[1]);
process.setuid(uid);
const socket = require('net').connect({ host, port, localAddress: from });
socket.write(text, () => closes && process.exit());
socket.on('error', () => {}).on('data', (chunk) => process.stdout.write(chunk)).on('close', () => process.exit());
socket.setTimeout(20000, () => process.stdout.write('held', () => process.exit()));`;

const argumentsOf = (client: Client): string[] => [
  '-e',
  PROGRAM,
  JSON.stringify({ uid: OTHER_UID, text: '', ...client }),
];

/** Resolves with all that the server has sent. A refused client gets the empty string. */
export const answerTo = async (client: Client): Promise<string> =>
  (await promisify(execFile)(process.execPath, argumentsOf(client))).stdout;

/** Sends the text and closes. It blocks, so a server of this process accepts a connection that is closed already. */
export const sendAndClose = (client: Client): void =>
  void execFileSync(process.execPath, argumentsOf({ ...client, closes: true }));
