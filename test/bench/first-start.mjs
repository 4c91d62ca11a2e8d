/**
 * The time from a fresh clone to an active NameNode, with a warm npm cache, compared with another commit.
 *
 *   node test/bench/first-start.mjs COMMIT [ROUNDS]
 *
 * The time ends when `npm start` prints its first line about an active NameNode. HEAD is measured as it is committed.
 */
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const [other, rounds = 3] = process.argv.slice(2);
if (other === undefined) throw new Error('usage: node test/bench/first-start.mjs COMMIT [ROUNDS]');

async function secondsOf(commit) {
  const home = mkdtempSync(join(tmpdir(), 'halab-first-start-'));
  const options = { cwd: join(home, 'clone'), env: { ...process.env, XDG_STATE_HOME: home }, stdio: 'pipe' };
  const run = (program, ...args) => execFileSync(program, args, options).toString();
  execFileSync('git', ['clone', '--quiet', join(import.meta.dirname, '../..'), options.cwd]);
  run('git', 'checkout', '--quiet', commit);
  const beganMs = performance.now();
  const start = spawn('npm', ['start'], { ...options, detached: true, stdio: ['ignore', 'pipe', 'ignore'] });
  try {
    for await (const text of start.stdout) if (/\bactive\b/i.test(text)) break;
    const seconds = (performance.now() - beganMs) / 1000;
    const { active } = JSON.parse(run('lab/bin/halab', 'status', '--json'));
    if (active === undefined) throw new Error(`${commit} has no active NameNode`);
    console.log(
      `${commit}: ${seconds.toFixed(1)} s, ${Number.parseInt(run('du', '-sm', 'node_modules'), 10)} MB of packages`,
    );
    return seconds;
  } finally {
    if (start.exitCode === null) process.kill(-start.pid);
    run('lab/bin/halab', 'down');
    rmSync(home, { recursive: true });
  }
}

const ratios = [];
while (ratios.length < rounds) ratios.push((await secondsOf('HEAD')) / (await secondsOf(other)));
ratios.sort((a, b) => a - b);
console.log(`median ratio ${ratios[Math.floor(ratios.length / 2)].toFixed(2)}`);
