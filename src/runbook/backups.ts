/** The commands with which a runbook copies a directory, from lab/runbooks/shared/backups.yaml. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { assert } from '../base/errors.js';
import { packageRoot } from '../config/package-root.js';
import { confirmed } from './idioms.js';
import type { RunbookCommand } from './runbook.js';

type Words = Readonly<Record<string, string>>;

const FILE = join(packageRoot, 'lab', 'runbooks', 'shared', 'backups.yaml');

let templates: Words | undefined;

function filled(template: string, words: Words): string {
  const lookUp = (table: Words, name: string): string => {
    assert(table[name] !== undefined, `${FILE}: ${name} is defined`);
    return table[name];
  };
  templates ??= parse(readFileSync(FILE, 'utf8')) as Words;
  return lookUp(templates, template).replace(/<([a-z]+)>/g, (_, name: string) => lookUp(words, name));
}

export const COPYABLE = ['NAME_DIR', 'NAME_DIRS', 'JOURNAL_DIR', 'CONF_DIR'] as const;

export type Copyable = (typeof COPYABLE)[number];

const COPIES: Readonly<Record<Copyable, Parameters<typeof filled>>> = {
  NAME_DIR: ['copy-storage', { name: 'name', directory: '$NAME_DIR' }],
  JOURNAL_DIR: ['copy-storage', { name: 'journal', directory: '$JOURNAL_DIR' }],
  NAME_DIRS: ['copy-name-dirs', {}],
  CONF_DIR: ['copy-configuration', {}],
};

export const copyCommand = (directory: Copyable): string => filled(...COPIES[directory]);

const hasRoom = (directory: string, size: string): RunbookCommand => confirmed(filled('has-room', { directory, size }));

export const hasRoomForImage = (): RunbookCommand => hasRoom('$NAME_DIR', filled('size-of-image', {}));

export const hasRoomFor = (directory: Exclude<Copyable, 'CONF_DIR'>): RunbookCommand => ({
  ...hasRoom('$BACKUP_DIR', filled('size-of-copy', { directory: `$${directory}` })),
  checks: 'BACKUP_DIR has room',
});

const shown = (command: string): RunbookCommand => ({ command, changes: true, shows: command });

/** Each copy gets a new directory, so that a second attempt never overwrites the first one's. */
export const copyOf = (directory: Copyable): readonly RunbookCommand[] => [
  shown('mkdir -p "$BACKUP_DIR"'),
  ...(directory === 'CONF_DIR' ? [] : [hasRoomFor(directory)]),
  { ...shown(copyCommand(directory)), summary: `copy $${directory} to $BACKUP_DIR` },
];
