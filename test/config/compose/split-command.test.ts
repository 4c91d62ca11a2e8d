import { expect, test } from 'vitest';
import { splitLine } from '../../../src/base/split-line.js';
import { splitComposeCommand } from '../../../src/config/compose/split-command.js';

// The columns are the text, Compose's words and a shell's words.
test.for([
  [`sh -c 'a "b"' c\\ d"e"`, ['sh', '-c', 'a "b"', 'c de'], ['sh', '-c', 'a "b"', 'c de']],
  ['echo "a\\nb"', ['echo', 'anb'], ['echo', 'a\\nb']],
  ["echo 'a b", ['echo', 'a', 'b'], ['echo', 'a b']],
  ['hdfs ', ['hdfs'], ['hdfs', '']],
])('%s', ([text, compose, shell]) => {
  expect([splitComposeCommand(text), splitLine(text)]).toEqual([compose, shell]);
});
