/**
 * The fencing methods of a JVM's ZKFC. Hadoop logs a fence command in full, so the JVM gets only what may be shown of
 * it. The command itself is in a private file, from which tools/hosts/lab-fence.ts reads it.
 */
import { REDACTED } from '../../../base/shown/forms.js';
import { shownFenceCommand } from '../../../base/shown/fencing.js';
import { parseFencingMethods } from '../../../zkfc/fencing/methods.js';
import { fenceCommandFile } from '../../state/fence-commands.js';

export class JvmFencing {
  /** Each command by the text that stands in for it. */
  readonly #commands = new Map<string, string>();

  /**
   * The agent (lab/agent) confines `shell` and `sshfence`. `powershell` fails, as it does on any system but Windows.
   * Throws LabError `BAD_FENCING` for any other method.
   */
  methods(configured: string): string {
    return parseFencingMethods(configured)
      .map(({ kind, argument }) => {
        if (kind === 'powershell') return 'shell(echo powershell fencing requires Windows; false)';
        if (argument === undefined) return kind;
        return `${kind}(${kind === 'shell' ? this.#standIn(argument) : argument})`;
      })
      .join('\n');
  }

  /** By their name in the JVM's directory. */
  files(): readonly (readonly [name: string, content: Buffer])[] {
    return [...this.#commands].map(([standIn, command]) => [fenceCommandFile(standIn), Buffer.from(command)]);
  }

  /** Older releases run the whole argument, and newer ones a part between its commas. */
  #standIn(argument: string): string {
    const shown = shownFenceCommand(argument);
    if (shown === argument) return argument;
    const commands = argument.split(',');
    const shownParts = shown.split(',');
    const parts = commands.map((command, index) =>
      this.#register(shownParts.length === commands.length ? (shownParts[index] ?? '') : REDACTED, command),
    );
    return this.#register(parts.join(','), argument);
  }

  /** Two commands may differ only in what is hidden. */
  #register(shown: string, command: string): string {
    if (shown === command) return command;
    let standIn = shown.includes(REDACTED) ? shown : `${shown} ${REDACTED}`;
    while ((this.#commands.get(standIn) ?? command) !== command) standIn += ` ${REDACTED}`;
    this.#commands.set(standIn, command);
    return standIn;
  }
}
