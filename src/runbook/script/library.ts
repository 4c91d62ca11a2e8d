/** The engine that runs a script's steps. It is the same in every script: the files of lab/runbooks/script. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { RUNBOOKS_DIRECTORY } from '../file.js';

/** In the order in which a reader of the steps needs them. */
const PARTS = [
  ...['steps', 'questions', 'settings', 'aside', 'main', 'stages', 'preconditions', 'runs', 'state', 'memory'],
  ...['namenodes', 'hosts', 'configuration', 'values', 'hadoop', 'output'],
];

export const scriptLibrary = (): string =>
  PARTS.map((name) => `# ----\n${readFileSync(join(RUNBOOKS_DIRECTORY, 'script', `${name}.bash`), 'utf8')}`).join('\n');
