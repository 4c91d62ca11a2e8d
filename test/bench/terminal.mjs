// What the dashboard's benchmarks share. Linux only; needs util-linux's `script`.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';

export const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];
export const report = (name, text) => console.log(`${name.padEnd(26)}${text}`);
export const spreadText = (ms) =>
  `median ${median(ms).toFixed(0)} ms, most ${Math.max(...ms).toFixed(0)} ms (${ms.length} samples)`;

/** A shell command on an 80x24 pseudo-terminal. */
export function onTerminal(command, env) {
  const child = spawn('script', ['-qfec', `stty cols 80 rows 24; echo "pid $$"; exec ${command}`, '/dev/null'], {
    env,
  });
  const closed = once(child, 'close');
  let output = '';
  let pid;
  child.stdout.setEncoding('utf8').on('data', (text) => {
    output += text;
    pid ??= /pid (\d+)/.exec(output)?.[1];
  });
  return {
    closed,
    press: (key) => child.stdin.write(key),
    /** The time from `act` until new output matches. */
    async until(pattern, act = () => {}, limitMs = 60_000) {
      output = '';
      const [startedMs, signal] = [performance.now(), AbortSignal.timeout(limitMs)];
      act();
      while (!pattern.test(stripVTControlCharacters(output))) await once(child.stdout, 'data', { signal });
      return performance.now() - startedMs;
    },
    peakKb: () => Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))[1]),
    cpuMs() {
      const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ');
      return (Number(fields[11]) + Number(fields[12])) * 10;
    },
  };
}
