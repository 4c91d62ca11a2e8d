import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { printable, printableLine } from '../../src/base/printable.js';
import { shellWord } from '../../src/base/shell-word.js';

const AWKWARD = [...' \t\n\r\u001b\u0007\u007f\u009b\u2028\u202e\'"\\$`!*?~#=(){};&|<>é😀a1'];
const awkwardText = fc.string({ unit: fc.constantFrom(...AWKWARD) });

describe('printable', () => {
  it('escapes C0, DEL, C1 and bidirectional controls, and keeps tabs, line ends and letters', () => {
    expect(printable('a\u001b[2J\u0007\u007f\u009b\u202e\rb\r\n\té😀\n')).toBe(
      'a\\u001b[2J\\u0007\\u007f\\u009b\\u202e\\rb\r\n\té😀\n',
    );
  });

  it('printableLine also escapes tabs and line ends', () => {
    expect(printableLine('a\r\nb\tc\u0085d\u2028')).toBe('a\\r\\nb\\tc\\u0085d\\u2028');
  });

  it('does not change the value of a JSON text', async () => {
    await fc.assert(
      fc.property(awkwardText, (text) => {
        expect(JSON.parse(printable(JSON.stringify({ text }, null, 2)))).toEqual({ text });
      }),
      { seed: 1 },
    );
  });
});

describe('shellWord', () => {
  it('leaves ordinary words alone', () => {
    for (const word of ['kill-active', 'drills/a_b.yaml', 'a=b', 'm1:2181']) expect(shellWord(word)).toBe(word);
  });

  it('gives one printable word that bash reads back unchanged', async () => {
    const texts = ['', '~', '$(echo x)', '{a,b}', ...(await fc.sample(awkwardText, { numRuns: 300, seed: 1 }))];
    const line = `printf '%s\\0' ${texts.map(shellWord).join(' ')}`;
    expect(printableLine(line)).toBe(line);
    const read = execFileSync('bash', ['--norc', '-c', line], { encoding: 'utf8', env: { PATH: process.env.PATH } });
    expect(read.split('\0').slice(0, -1)).toEqual(texts);
  });
});
