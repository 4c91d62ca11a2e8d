/** A role's log as lines that read like Hadoop's: `2026-11-21 10:00:00,123 INFO  zk1: text`. */
import { logDate } from '../../base/java-date.js';
import { printableMessage } from '../../base/printable.js';
import { LOG_THRESHOLDS, type Log, type LogThreshold } from '../host.js';
import type { Sink } from './sink.js';

export const LOG_LEVELS = ['debug', 'info', 'warn', 'error'] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

export type LogCounts = Record<'info' | 'warn' | 'error', number>;

export function lineLog(
  id: string,
  level: LogLevel,
  sinks: readonly Sink[],
  wallMs: () => number,
  counts: LogCounts = { info: 0, warn: 0, error: 0 },
): Log {
  const rankOf = (name: LogLevel): number => LOG_THRESHOLDS.indexOf(name.toUpperCase() as LogThreshold);
  let lowest = rankOf(level);
  const at = (name: LogLevel): ((message: string) => void) => {
    if (sinks.length === 0) return () => {};
    const rank = rankOf(name);
    const label = name.toUpperCase().padEnd(5);
    return (message) => {
      if (rank < lowest) return;
      if (name !== 'debug') counts[name]++;
      const line = `${logDate(wallMs())} ${label} ${id}: ${printableMessage(message)}`;
      for (const sink of sinks) sink.write(line);
    };
  };
  return Object.freeze<Log>({
    debug: at('debug'),
    info: at('info'),
    warn: at('warn'),
    error: at('error'),
    get threshold() {
      return LOG_THRESHOLDS[lowest]!;
    },
    set threshold(wanted) {
      lowest = LOG_THRESHOLDS.indexOf(wanted);
    },
  });
}
