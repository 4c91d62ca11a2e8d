/** The ways in which a command of FsShell goes wrong, in the words and with the ends that Hadoop's has. */

/** Told, and the next word of the line has its turn; exit code 1. */
export class CommandFault extends Error {}

/** One path cannot be what it should be. Mirrors PathIOException. */
export class PathFault extends CommandFault {
  constructor(
    path: string,
    problem: string,
    details: { readonly operation?: string; readonly target?: string; readonly whole?: string } = {},
  ) {
    const { operation, target, whole } = details;
    const doing = operation === undefined ? '' : `${operation} `;
    super(
      `${doing}\`${path}'${target === undefined ? '' : ` to \`${target}'`}: ${problem}` +
        `${whole === undefined || whole === path ? '' : `: \`${whole}'`}`,
    );
  }
}

/** The command line makes no sense: nothing is done, the usage is shown, exit code 255. */
export class LineFault extends Error {
  /** Java's class of it, for tools that name it. */
  readonly kind: string;

  constructor(message: string, kind = 'IllegalArgumentException') {
    super(message);
    this.kind = kind;
  }
}

/** What Hadoop has not foreseen: told with its exception, exit code 255. */
export class InternalFault extends Error {}

export const MISSING = 'No such file or directory';
export const EXISTS = 'File exists';
export const IS_DIRECTORY = 'Is a directory';
export const NOT_DIRECTORY = 'Is not a directory';
export const NOT_EMPTY = 'Directory is not empty';
export const IO_ERROR = 'Input/output error';
