/**
 * Asks whether to stub or run scripts. A command whose own input is no terminal finds halab's through HALAB_ASK: either
 * /dev/tty, or the port and token of a parent that asks in its place.
 */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { openSync, writeSync } from 'node:fs';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { ReadStream } from 'node:tty';
import { LabError } from '../../base/errors.js';
import { REDACTED } from '../../base/shown/forms.js';
import { SCRIPT_MODES, type ScriptMode, type UserScript } from '../../base/user-script.js';
import { hasTerminal, scriptKey, scriptText } from '../../cluster/state/script-choice.js';
import { embedding } from './embedding.js';

const TTY = '/dev/tty';
const LOOPBACK = '127.0.0.1';

/** A daemon outlives the terminal that started it. */
const channel = ({ HALAB_ASK = '', HALAB_ID } = process.env): string => (HALAB_ID ? '' : HALAB_ASK);

export const canAsk = (): boolean => hasTerminal() || channel() !== '';

/** For a shell that runs in this process's terminal. */
export const terminalEnvironment = (): Record<string, string> => (hasTerminal() ? { HALAB_ASK: TTY } : {});

/** Rejects LabError `USAGE` if no answer can be obtained. */
export async function ask(scripts: readonly UserScript[], signal?: AbortSignal): Promise<ScriptMode> {
  if (embedding.getStore() !== undefined)
    throw new LabError('USAGE', 'The configuration has scripts that need your decision.', {
      remedy: 'Add --scripts stub or --scripts run, or run the command in a shell.',
    });
  if (hasTerminal()) return prompt(scripts, process.stdin, (text) => process.stderr.write(text), signal);
  const answer = await (channel() === TTY ? askOnTty(scripts, signal) : askParent(scripts)).catch(() => undefined);
  if (answer !== undefined) return answer;
  throw new LabError('USAGE', `cannot ask you about the ${scripts.map(scriptText).join(', ')}`, {
    remedy: 'Decide with `halab up --scripts stub` or `halab up --scripts run`.',
  });
}

/** Commands that differ only in hidden arguments differ in the start of the digest under which the answer is stored. */
function identified(script: UserScript): string {
  const text = scriptText(script);
  return text.includes(REDACTED) ? `${text} [${/sha256:.{8}/.exec(scriptKey(script))?.[0]}]` : text;
}

async function prompt(
  scripts: readonly UserScript[],
  input: Readable,
  write: (text: string) => void,
  signal: AbortSignal | undefined,
): Promise<ScriptMode> {
  const question = 'Stub or run? [stub] ';
  write('These commands would run on this machine with your permissions, and could reach real hosts:\n\n');
  for (const script of scripts) write(`  ${identified(script)}\n`);
  write(`\n  stub  Log each command and treat it as successful (default)\n  run   Run the commands\n\n${question}`);
  const lines = createInterface({ input, terminal: false, signal });
  try {
    for await (const line of lines) {
      const word = line.trim().toLowerCase();
      if (word === 'run') return 'run';
      if (['', 's', 'stub'].includes(word)) return 'stub';
      write(question);
    }
    write('\n');
    return 'stub';
  } finally {
    lines.close();
  }
}

async function askOnTty(scripts: readonly UserScript[], signal: AbortSignal | undefined): Promise<ScriptMode> {
  const output = openSync(TTY, 'w');
  const input = new ReadStream(openSync(TTY, 'r'));
  return prompt(scripts, input, (text) => writeSync(output, text), signal).finally(() => input.destroy());
}

async function askParent(scripts: readonly UserScript[]): Promise<ScriptMode | undefined> {
  const [port, token] = channel().split(' ');
  const socket = connect(Number(port), LOOPBACK);
  socket.write(`${JSON.stringify({ token, scripts })}\n`);
  const answer = (await socket.toArray()).join('');
  return SCRIPT_MODES.find((mode) => mode === answer);
}

/** While `work` runs, this process asks in place of the commands that it starts, one question at a time. */
export async function relayingQuestions<T>(work: () => Promise<T>): Promise<T> {
  if (!hasTerminal()) return work();
  const [token, before, sockets] = [randomUUID(), process.env.HALAB_ASK ?? '', new Set<Socket>()];
  let last: Promise<ScriptMode | undefined> = Promise.resolve(undefined);
  const serve = async (socket: Socket): Promise<void> => {
    const closed = new AbortController();
    sockets.add(socket.on('close', () => closed.abort()));
    const [line] = await once(
      createInterface(socket).on('error', () => {}),
      'line',
    );
    const request = JSON.parse(line) as { token: string; scripts: UserScript[] };
    if (request.token !== token) return void socket.destroy();
    // As in a lab's stored decision, `stub` is final.
    last = last.then((mode) => (mode === 'stub' || socket.closed ? mode : ask(request.scripts, closed.signal)));
    socket.end((await last) ?? '');
  };
  const server = createServer((socket) => serve(socket.on('error', () => {})).catch(() => socket.destroy()));
  await once(server.listen(0, LOOPBACK), 'listening');
  process.env.HALAB_ASK = `${(server.address() as AddressInfo).port} ${token}`;
  try {
    return await work();
  } finally {
    process.env.HALAB_ASK = before;
    server.close();
    for (const socket of sockets) socket.destroy();
  }
}
