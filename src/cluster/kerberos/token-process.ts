/**
 * Kerberos for halab's clients. The JDK makes the tokens, in a child process (lab/kerberos/halab/Tokens.java) that
 * starts with the first request, and ends with this process or the lab.
 */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import type { Socket } from 'node:net';
import { LabError } from '../../base/errors.js';
import type { KerberosCredentials, SaslClient } from '../../host/host.js';
import { killProcess } from '../process/control.js';
import { isOfLab, labProcesses } from '../process/strays.js';
import { isKerberized, kerberosFiles } from '../state/state-dir.js';

const TASK = 'tokens';

interface Request {
  resolve(token: Buffer): void;
  reject(error: LabError): void;
}

interface Child {
  readonly process: ChildProcessWithoutNullStreams;
  readonly pending: Request[];
}

const failed = (reason: string): LabError =>
  new LabError('AUTH_FAILED', `Kerberos authentication failed: ${reason}`, {
    remedy: "`halab check` shows whether the lab's KDC runs.",
  });

class TokenProcess implements KerberosCredentials {
  readonly type = 'kerberos';
  readonly #dir: string;
  readonly #script: string;
  #child: Child | undefined;
  #exchanges = 0;

  constructor(dir: string) {
    this.#dir = dir;
    this.#script = kerberosFiles(dir).tokenScript;
  }

  gssapi(service: string): SaslClient {
    const id = ++this.#exchanges;
    return { answer: (challenge) => this.#request(`${id} ${service} ${challenge.toString('base64')}\n`) };
  }

  #request(line: string): Promise<Buffer> {
    this.#child ??= this.#start();
    const child = this.#child;
    return new Promise((resolve, reject) => {
      child.pending.push({ resolve, reject });
      keepAliveWhilePending(child);
      child.process.stdin.write(line);
    });
  }

  #start(): Child {
    const env = { HALAB_DIR: this.#dir, HALAB_TASK: TASK };
    // Detached, because Ctrl-C must leave it to a command that still has to clean up.
    const process = spawn('/bin/sh', [this.#script], { env, cwd: '/', detached: true });
    const child: Child = { process, pending: [] };
    let [output, errors] = ['', ''];
    process.stdout.setEncoding('utf8').on('data', (text: string) => {
      const lines = (output + text).split('\n');
      output = lines.pop() ?? '';
      for (const line of lines) {
        if (line.startsWith('ok ')) child.pending.shift()?.resolve(Buffer.from(line.slice('ok '.length), 'base64'));
        else if (line.startsWith('error ')) child.pending.shift()?.reject(failed(line.slice('error '.length)));
      }
      keepAliveWhilePending(child);
    });
    process.stderr.setEncoding('utf8').on('data', (text: string) => {
      errors ||= text;
    });
    const ended = (): void => {
      if (this.#child === child) this.#child = undefined;
      const reason = `${this.#script} exited${errors === '' ? '' : `: ${errors.split('\n', 1)[0]}`}`;
      for (const request of child.pending.splice(0)) request.reject(failed(reason));
    };
    process.on('error', ended).on('close', ended);
    process.stdin.on('error', () => {});
    return child;
  }
}

function keepAliveWhilePending({ process, pending }: Child): void {
  for (const handle of [process, ...(process.stdio.slice(0, 3) as Socket[])])
    if (pending.length > 0) handle.ref();
    else handle.unref();
}

const started = new Map<string, TokenProcess>();

/** The credentials of halab's clients in the Kerberized lab in `dir`. All clients of this process share them. */
export function labCredentials(dir: string): KerberosCredentials {
  const found = started.get(dir) ?? new TokenProcess(dir);
  started.set(dir, found);
  return found;
}

/** Ends those of all clients of the lab, such as a dashboard that stays open. */
export async function stopTokenProcesses(dir: string): Promise<void> {
  if (!isKerberized(dir)) return;
  const found = [...labProcesses()].filter(([, env]) => isOfLab(env, dir) && env.HALAB_TASK === TASK);
  await Promise.all(found.map(([pid]) => killProcess(pid)));
}
