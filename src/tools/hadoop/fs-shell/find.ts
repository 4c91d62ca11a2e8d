/** `-find`. Mirrors org.apache.hadoop.fs.shell.find.Find with its expressions. */
import { options, type Commands, type Shell } from './command.js';
import { CommandFault, InternalFault } from './fault.js';
import { nameMatcher } from './glob.js';
import { nameOf, type Item } from './items.js';

/** False: what follows is not looked at. */
type Expression = (item: Item) => boolean;

export const commands: Commands = {
  find(words, shell) {
    options(words, { least: 1, flags: ['L', 'H'], lenient: true });
    const first = words.findIndex((word) => word.startsWith('-'));
    const expressions = parse(first < 0 ? [] : words.splice(first), shell);
    if (words.length === 0) words.push('.');
    return {
      recursive: true,
      async visit(item) {
        for (const holds of expressions) if (!holds(item)) return;
      },
    };
  },
};

/** All of them must hold, one after the other: there is no `or`, so brackets change nothing. */
function parse(words: string[], shell: Shell): readonly Expression[] {
  const found: Expression[] = [];
  let acts = false;
  const print =
    (end: string): Expression =>
    ({ shown }) => {
      void shell.write(`${shown}${end}`);
      return true;
    };
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    switch (word) {
      case '(':
      case ')':
      case '-a':
      case '-and':
        break;
      case '-print':
      case '-print0':
        acts = true;
        found.push(print(word === '-print' ? '\n' : '\0'));
        break;
      case '-name':
      case '-iname': {
        const pattern = words.shift();
        if (pattern === undefined) throw new InternalFault('java.util.NoSuchElementException');
        const lower = (text: string): string => (word === '-iname' ? text.toLowerCase() : text);
        const matcher = nameMatcher(lower(pattern));
        found.push(({ path }) => matcher.test(lower(nameOf(path))));
        break;
      }
      default:
        throw new CommandFault(`Unexpected argument: ${word}`);
    }
  }
  return acts ? found : [...found, print('\n')];
}
