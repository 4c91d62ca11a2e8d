/** Where parsers get files from: the disk (input-file.ts), or texts in memory. */
import { LabError, messageOf } from '../base/errors.js';
import type { LimitName } from '../base/limits.js';

export interface Files {
  readonly has: (file: string) => boolean;
  /** Throws LabError `CONFIG_MISSING` or `TOO_LARGE`. */
  read(file: string, options?: InputOptions): Buffer;
  /** Set for a file that is embedded in another, which messages must name instead. */
  originOf?(file: string): Origin | undefined;
}

/** Maps a position in an embedded file to a line of the file that embeds it. All are counted from 1. */
export type LineMap = (line: number, column?: number) => number;

export interface Origin {
  readonly file: string;
  readonly lineOf: LineMap;
}

export const SAME_LINE: LineMap = (line) => line;

export const originOf = (files: Files, file: string): Origin => files.originOf?.(file) ?? { file, lineOf: SAME_LINE };

export interface InputOptions {
  /** Default: `fileBytes`. */
  readonly limit?: LimitName;
  /** Accept a pipe, such as `/dev/stdin` or `<(command)`. Only suitable for a file that is read once. */
  readonly allowPipe?: boolean;
  /** Advice for a file that is missing or unreadable. */
  readonly remedy?: string;
  /** Exit code for a file that is missing or unreadable. */
  readonly exitCode?: number;
}

/** `texts` maps paths to contents. */
export function filesOf(texts: Readonly<Record<string, string>>): Files {
  const has = (file: string): boolean => Object.hasOwn(texts, file);
  const read = (file: string): Buffer => {
    if (has(file)) return Buffer.from(texts[file] ?? '');
    throw new LabError('CONFIG_MISSING', `${file}: no such file`, { remedy: 'Add it to the configuration texts.' });
  };
  return { has, read };
}

/** Why `Files.read` failed, for a caller that names the file in its own message. */
export function unreadableReason(error: unknown): string {
  const reason = error instanceof LabError ? error.data.reason : undefined;
  return typeof reason === 'string' ? reason : messageOf(error);
}
