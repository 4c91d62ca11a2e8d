import { expect, test } from 'vitest';
import { readTarWords } from '../../src/tools/hosts/steps/tar-options.js';

test.for([
  ['czfC a.tgz /data nn', '-c|-z|-f a.tgz|-C /data|nn'],
  ['-xzfa.tgz -C/data', '-x|-z|-f a.tgz|-C /data'],
  ['--extract --file=a=b.tar --directory /data', '-x|-f a=b.tar|-C /data'],
  [
    '-cf - --exclude /tmp --exclude=*.log --strip-components 1 .',
    '-c|-f -|--exclude /tmp|--exclude=*.log|--strip-components 1|.',
  ],
  ['-cf', '-c|-f'],
])('tar %s', ([line, expected]) => {
  const words = readTarWords(line.split(' ')).map(({ option, value }) => [option, value].filter(Boolean).join(' '));
  expect(words.join('|')).toBe(expected);
});
