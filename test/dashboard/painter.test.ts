/** The keys that the painter decodes do not depend on how a busy machine or a slow connection groups them. */
import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { decodeInput } from '../../src/dashboard/painter.js';

function decoded(...reads) {
  const [terminal, keys] = [new EventEmitter(), []];
  const stop = decodeInput(terminal, { onKey: (key) => keys.push(key), onClick: (x, y) => keys.push(`${x},${y}`) });
  for (const read of reads) terminal.emit('data', Buffer.from(read));
  stop();
  return keys;
}

const BYTES = {
  escape: '\x1b',
  ':': ':',
  '/': '/',
  '?': '?',
  é: 'é',
  k: 'k',
  enter: '\r',
  'C-c': '\x03',
  up: '\x1b[A',
  pagedown: '\x1b[6~',
  'M-f': '\x1bf',
  wheeldown: '\x1b[<65;1;1M',
  '2,3': '\x1b[<0;3;4M\x1b[<0;3;4m',
};
/** After Esc, these have the same bytes as with Alt. */
const AMBIGUOUS = ['k', 'up', 'pagedown'];

test.each(Object.keys(BYTES))('%s and the next key arrive in one read', (first) => {
  for (const second of Object.keys(BYTES).filter((key) => first !== 'escape' || !AMBIGUOUS.includes(key)))
    expect(decoded(BYTES[first] + BYTES[second])).toEqual([first, second]);
});

test('editing keys with Alt do not close the prompt', () => {
  expect(decoded('\x1bb', '\x1b\x7f', '\x1b\x1b[D')).toEqual(['M-b', 'M-backspace', 'left']);
});

test('a character is decoded across two reads', () => {
  expect(decoded([0x61, 0xc3], [0xa9, 0x62])).toEqual(['a', 'é', 'b']);
});
