import { expect, test } from 'vitest';
import { eventLine } from '../../../src/host/live/event-log.js';
import { lineLog } from '../../../src/host/live/log.js';

function logged(message: string): string {
  const lines: string[] = [];
  lineLog('nn1', 'info', [{ write: (line) => void lines.push(line), flush() {} }], () => 0).info(message);
  const text = lines.join('\n');
  return text.slice(text.indexOf('nn1: ') + 'nn1: '.length);
}

test('a message cannot begin another log record or command a terminal', () => {
  expect(logged('/a\n2026-01-01 00:00:00,000 ERROR nn1: forged')).toBe(
    '/a\n\t2026-01-01 00:00:00,000 ERROR nn1: forged',
  );
  expect(logged('/a\rforged\u001b[2J\u0085\u2028')).toBe('/a\\rforged\\u001b[2J\\u0085\\u2028');
});

test('stack traces and tab-separated fields keep their layout', () => {
  for (const message of ['Error: x\n    at f (a.js:1)', 'user=a\tip=b']) expect(logged(message)).toBe(message);
});

test('an event line is printable and keeps its value', () => {
  const line = eventLine({ type: 'RoleStopped', code: 1, reason: 'a\u009b\u007f\n' }, 0, 'nn1');
  expect(line).toMatch(/^[ -~]+$/);
  expect(JSON.parse(line).reason).toBe('a\u009b\u007f\n');
});
