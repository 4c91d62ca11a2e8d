/** Signs in to a Hadoop web server with the user's Kerberos ticket. The system's curl performs the SPNEGO exchange. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hasCode } from '../../base/errors.js';
import type { Exec } from '../../host/host.js';

export type SignIn = { readonly cookie: string } | { readonly problem: string };

const TIMEOUT_S = 10;
/** curl's exit codes for an option that it was built without. */
const UNSUPPORTED = [2, 4];

/** Resolves with the session cookie, which Hadoop accepts in place of a ticket until it expires. */
export async function signIn(exec: Exec, url: string, trusted: readonly string[] | undefined): Promise<SignIn> {
  if (trusted === undefined) return negotiate(exec, [url]);
  const dir = await mkdtemp(join(tmpdir(), 'halab-trust-'));
  try {
    const file = join(dir, 'ca.pem');
    await writeFile(file, trusted.join('\n'));
    return await negotiate(exec, ['--cacert', file, url]);
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
}

async function negotiate(exec: Exec, target: readonly string[]): Promise<SignIn> {
  // -q must come first. It skips ~/.curlrc, which could add a proxy, redirects or the delegation of the ticket.
  const connection = ['-q', '--silent', '--show-error', '--globoff', '--noproxy', '*', '--max-time', String(TIMEOUT_S)];
  const args = [...connection, '--negotiate', '--user', ':', '--dump-header', '-', '--output', '/dev/null', ...target];
  let [status, cookie, error] = ['', '', ''];
  const onStdout = (line: string): void => {
    status = /^HTTP\/\S+ (\d+)/.exec(line)?.[1] ?? status;
    cookie = /^set-cookie: *(hadoop\.auth=[^;\r]{3,})/i.exec(line)?.[1] ?? cookie;
  };
  const onStderr = (line: string): void => {
    error ||= line;
  };
  try {
    const { exitCode } = await exec.run({ file: 'curl', args, env: {}, onStdout, onStderr });
    if (UNSUPPORTED.includes(exitCode)) return { problem: 'this curl was built without SPNEGO' };
    if (exitCode !== 0) return { problem: error };
  } catch (failure) {
    if (hasCode(failure, 'EXEC_FAILED')) return { problem: 'SPNEGO needs curl on the PATH' };
    throw failure;
  }
  if (cookie !== '') return { cookie };
  return { problem: `SPNEGO ended with HTTP ${status}; check your ticket with klist, or run kinit` };
}
