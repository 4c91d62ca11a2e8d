/**
 * Compares the outages that `halab kill-active` reports with those of a WebHDFS writer that shares no code with halab.
 * Usage: node test/bench/kill-active-outage.mjs [ROUNDS]. Exits with 1 unless each agrees within 10 % or 0.2 s.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const PAUSE_MS = 20;
const rounds = Number(process.argv[2] ?? 3);
const program = fileURLToPath(new URL('../../lab/bin/halab', import.meta.url));
const home = mkdtempSync(join(tmpdir(), 'halab-outage-'));
const inherited = Object.entries(process.env).filter(([name]) => !/^(HALAB|HADOOP)_/.test(name));
const env = { ...Object.fromEntries(inherited), XDG_STATE_HOME: home };

async function halab(...args) {
  const running = promisify(execFile)(program, args, { env });
  running.child.stderr.pipe(process.stderr);
  return (await running).stdout;
}

const user = userInfo().username;
const acknowledgements = [];
let isWriting = true;

/** Creates one directory after another on one NameNode, without a backoff. */
async function write({ id, address, httpPort }) {
  for (let count = 0; isWriting; count++) {
    const url = `http://${address}:${httpPort}/webhdfs/v1/witness/${id}-${count}?op=MKDIRS&user.name=${user}`;
    const reply = await fetch(url, { method: 'PUT', signal: AbortSignal.timeout(10_000) })
      .then((response) => response.json())
      .catch(() => undefined);
    if (reply?.boolean === true) acknowledgements.push({ id, atMs: performance.now() });
    await sleep(PAUSE_MS);
  }
}

// Ctrl-C also reaches the running command, whose failure then leads to the cleanup below.
process.on('SIGINT', () => {});
try {
  await halab('up');
  await halab('hdfs', 'dfs', '-put', fileURLToPath(import.meta.url), '/stored');
  const { hosts } = JSON.parse(await halab('status', '--json'));
  for (const role of hosts.flatMap(({ roles }) => roles)) if (role.kind === 'namenode') void write(role);
  const report = JSON.parse(await halab('kill-active', '--rounds', String(rounds), '--json'));
  const gapsMs = acknowledgements.slice(1).flatMap(({ id, atMs }, index) => {
    const previous = acknowledgements[index];
    return id === previous.id ? [] : Math.round(atMs - previous.atMs);
  });
  const rows = report.rounds.map(({ from, to, outageMs }, index) => {
    const webHdfsMs = gapsMs[index];
    return { from, to, outageMs, webHdfsMs, agrees: Math.abs(outageMs - webHdfsMs) <= Math.max(200, webHdfsMs / 10) };
  });
  console.table(rows);
  console.log(`The WebHDFS writer saw ${gapsMs.length} failovers in ${acknowledgements.length} writes.`);
  process.exitCode = gapsMs.length === rounds && rows.filter(({ agrees }) => agrees).length === rounds ? 0 : 1;
} finally {
  isWriting = false;
  await halab('down', '--wipe');
  rmSync(home, { recursive: true, force: true });
}
