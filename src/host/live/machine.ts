/** What this process takes of its machine, from Node and the system, for who watches it. */
import {
  arch,
  cpus,
  freemem,
  homedir,
  hostname,
  loadavg,
  networkInterfaces,
  platform,
  release,
  tmpdir,
  totalmem,
  userInfo,
} from 'node:os';
import { PerformanceObserver, constants, type PerformanceEntry } from 'node:perf_hooks';
import type { Collector, Machine } from '../host.js';

/** Asked for the first time, it begins to count the runs of the collectors, and loads are since the start. */
export function watchMachine(logged: Machine['logged']): () => Machine {
  let collectors: readonly Collector[] | undefined;
  let [idleBefore, allBefore] = [0, 0];
  let [usedBefore, atBefore] = [0, 0];
  const pauses = { short: 0, long: 0, totalMs: 0 };
  return () => {
    collectors ??= watchCollectors();
    const times = cpus().map((cpu) => cpu.times);
    const idle = times.reduce((sum, each) => sum + each.idle, 0);
    const all = times.reduce((sum, { user, nice, sys, idle: rest, irq }) => sum + user + nice + sys + rest + irq, 0);
    const { user, system } = process.cpuUsage();
    const now = performance.now();
    const share = (part: number, whole: number): number => (whole <= 0 ? 0 : Math.min(1, Math.max(0, part / whole)));
    const machine: Machine = {
      pid: process.pid,
      hostName: hostname(),
      addresses: Object.values(networkInterfaces()).flatMap((list = []) => list.map(({ address }) => address)),
      user: accountName(),
      home: homedir(),
      directory: process.cwd(),
      temporary: tmpdir(),
      system: platform() === 'linux' ? 'Linux' : platform(),
      release: release(),
      arch: arch() === 'x64' ? 'amd64' : arch(),
      runtime: process.version,
      processors: times.length,
      loadAverage: loadavg()[0] ?? 0,
      memoryBytes: totalmem(),
      freeBytes: freemem(),
      cpuTimeUs: user + system,
      systemLoad: share(all - allBefore - (idle - idleBefore), all - allBefore),
      processLoad: share((user + system - usedBefore) / 1000, (now - atBefore) * times.length),
      collectors,
      logged,
      pauses,
    };
    [idleBefore, allBefore, usedBefore, atBefore] = [idle, all, user + system, now];
    return machine;
  };
}

function watchCollectors(): readonly Collector[] {
  // What is not minor goes through the whole heap.
  const collector = (name: string) => ({ name, runs: 0, timeMs: 0, last: undefined as Collector['last'] });
  const [minor, major] = [collector('Scavenge'), collector('Mark-Compact')];
  new PerformanceObserver((list) => {
    for (const { startTime, duration, detail } of list.getEntries() as (PerformanceEntry & { detail?: unknown })[]) {
      const which = (detail as { kind: number }).kind === constants.NODE_PERFORMANCE_GC_MINOR ? minor : major;
      which.runs++;
      which.timeMs += duration;
      which.last = { startMs: startTime, tookMs: duration };
    }
  }).observe({ entryTypes: ['gc'] });
  return [minor, major];
}

/** As Java: `?` where the system knows no name, as in many containers. */
function accountName(): string {
  try {
    return userInfo().username;
  } catch {
    return '?';
  }
}
