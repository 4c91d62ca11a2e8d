// The dashboard's first frame, latencies, idle CPU and replay memory. Linux only; needs util-linux's `script`.
//   node lab/setup.mjs && node --expose-gc test/bench/dashboard.mjs [live|replay]
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { renderFrame } from '../../dist/dashboard/frame.js';
import { ReplaySource } from '../../dist/dashboard/sources/replay.js';
import { initialState } from '../../dist/dashboard/state.js';
import { entryOf } from '../../dist/recorder/codec.js';
import { median, onTerminal, report, spreadText } from './terminal.mjs';

const IDLE_MS = 20_000;
const FAULT_KEY_MS = 100;
const EVENTS = 100_000;

const root = join(import.meta.dirname, '../..');

async function firstFrames(env) {
  const [bare, frames, cpu] = [[], [], []];
  for (let round = 0; round < 7; round++) {
    const node = onTerminal('node -p 1+1==2', env);
    bare.push(await node.until(/true/));
    await node.closed;
    const dash = onTerminal('halab dash', env);
    frames.push(await dash.until(/nn\d ACTIVE/));
    cpu.push(dash.cpuMs());
    dash.press('q');
    await dash.closed;
  }
  report('First frame', `${spreadText(frames)}; ${(median(frames) / median(bare)).toFixed(1)} times Node's start`);
  report('CPU until the first frame', spreadText(cpu));
}

/** The time from the confirming key until the kernel has stopped the process, or the role has applied the fault. */
async function faultKeys(dash, roles) {
  const { pid } = roles.find(({ haState }) => haState === 'STANDBY');
  const stateOf = () => readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1][0];
  const dir = /HALAB_DIR=([^\0]*)/.exec(readFileSync(`/proc/${pid}/environ`, 'utf8'))[1];
  const applied = () => readFileSync(join(dir, 'events/nn2.ndjson'), 'utf8').split('"FaultsApplied"').length;
  const timed = async (key, isDone) => {
    const [startedMs, signal] = [performance.now(), AbortSignal.timeout(10_000)];
    dash.press(key);
    while (!isDone()) await sleep(1, undefined, { signal });
    const tookMs = performance.now() - startedMs;
    await sleep(500);
    return tookMs;
  };
  const [signals, faults] = [[], []];
  await dash.until(/>nn2/, () => dash.press('\u001b[C'));
  for (let round = 0; round < 5; round++) {
    await dash.until(/again/, () => dash.press('p'));
    signals.push(await timed('p', () => stateOf() === 'T'), await timed('r', () => stateOf() !== 'T'));
    await dash.until(/Isolate/, () => dash.press('f'));
    for (const key of '\rh') {
      const before = applied();
      faults.push(await timed(key, () => applied() > before));
    }
  }
  report('Pause or resume key', spreadText(signals));
  report('Isolate or heal key', spreadText(faults));
  if (Math.max(...signals, ...faults) > FAULT_KEY_MS) process.exitCode = 1;
}

async function whileOpen(dash, roles) {
  await dash.until(/in service/);
  await sleep(5000);
  const before = dash.cpuMs();
  await sleep(IDLE_MS);
  report('Idle CPU', `${(((dash.cpuMs() - before) / IDLE_MS) * 100).toFixed(1)} % of a core`);
  const keys = [];
  for (const key of '2345671'.repeat(3)) {
    // The tabs are written only when the view changes.
    keys.push(await dash.until(/1 Overview/, () => dash.press(key)));
    await sleep(500);
  }
  report('Key to screen', spreadText(keys));
  await faultKeys(dash, roles);
  const kills = [];
  const spare = [roles.find(({ mode }) => mode === 'follower'), ...roles.filter(({ id }) => /^(dn|jn1)/.test(id))];
  for (const { id, pid } of [...spare, ...roles.filter(({ id }) => /^(nn|zkfc)/.test(id))]) {
    kills.push(await dash.until(new RegExp(`${id} +✕`), () => process.kill(pid, 'SIGKILL')));
    // A fixed pause would keep in step with the dashboard's polling.
    await sleep(1000 + Math.random() * 500);
  }
  report('kill -9 to screen', spreadText(kills));
}

async function live() {
  const home = mkdtempSync(join(tmpdir(), 'halab-bench-'));
  const PATH = `${join(root, 'lab/bin')}:${process.env.PATH}`;
  const env = { PATH, HOME: home, XDG_STATE_HOME: home, LANG: 'C.UTF-8', TERM: 'xterm-256color' };
  const halab = (...words) => execFileSync('halab', words, { env, encoding: 'utf8' });
  try {
    halab('up', join(root, 'configs/book'));
    await firstFrames(env);
    const roles = JSON.parse(halab('status', '--json')).hosts.flatMap((host) => host.roles);
    const dash = onTerminal('halab dash', env);
    await whileOpen(dash, roles).finally(() => dash.press('q'));
    await dash.closed;
  } finally {
    halab('down', '--wipe');
    rmSync(home, { recursive: true });
  }
}

function heapMb() {
  globalThis.gc();
  return process.memoryUsage().heapUsed / 2 ** 20;
}

/** A recorded run with random faults, repeated until it has enough events. */
function longRecording() {
  const [first, ...lines] = readFileSync(join(root, 'test/report/storm.ndjson'), 'utf8').trim().split('\n');
  const result = JSON.parse(first);
  const entries = [];
  for (let events = 0; events < EVENTS;) {
    const entry = entryOf(Buffer.from(lines[entries.length % lines.length]));
    entry.wallMs += Math.floor(entries.length / lines.length) * (result.durationMs + 1000);
    entries.push(entry);
    if (entry.kind === 'event') events++;
  }
  return { result, entries };
}

function replay() {
  const emptyMb = heapMb();
  const source = new ReplaySource(longRecording());
  report('Loaded recording', `${(heapMb() - emptyMb).toFixed(1)} MB for ${EVENTS} events`);
  const { fromMs, toMs } = source.scene().replay;
  const [heaps, frames, steps] = [[], [], []];
  const draw = () => {
    const startedMs = performance.now();
    renderFrame(initialState(source.scene(), { width: 120, height: 40 }));
    return performance.now() - startedMs;
  };
  for (let frame = 1; frame <= 1000; frame++) {
    source.seek(fromMs + ((toMs - fromMs) * frame) / 1000);
    frames.push(draw());
    if (frame % 100 !== 0) continue;
    heaps.push(heapMb());
    source.play('back');
    steps.push(draw());
  }
  report(
    'Heap after each tenth',
    `${heaps.map((mb) => mb.toFixed(1)).join(' ')} MB; last/first ${(heaps.at(-1) / heaps[0]).toFixed(2)}`,
  );
  report('Frame with 100 events', spreadText(frames));
  report('Step back', spreadText(steps));
}

if (process.argv[2] !== 'replay') await live();
if (process.argv[2] !== 'live') replay();
