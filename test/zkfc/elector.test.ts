/** The election's decisions, driven by traces. `new NAME` begins in one of the situations of election.ts. */
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { runTrace } from '../trace.js';
import type { Command } from '../trace.js';
import { effectText } from './effect-text.js';
import { Election } from './election.js';

const here = fileURLToPath(new URL('elector/', import.meta.url));

function election(): (command: Command) => readonly string[] {
  let current: Election;
  return (command) => {
    if (command.name === 'new') {
      current = new Election(command.args[0], { text: effectText });
      return [];
    }
    const effects = current.execute(command);
    const { phase, state, holdsLock } = current.elector;
    return [...effects, `${phase}, ${state}${holdsLock ? ', holds the lock' : ''}`];
  };
}

describe('elector', () => {
  for (const file of readdirSync(here)) {
    test(file, async () => {
      await expect(runTrace(here + file, election())).toMatchFileSnapshot(here + file);
    });
  }
});

test('what cannot come in a phase is an error, not a guess', () => {
  expect(() => new Election('out').run('lockStat OK')).toThrow(
    expect.objectContaining({ code: 'ASSERTION', message: 'unexpected election input lockStat in phase out' }),
  );
});
