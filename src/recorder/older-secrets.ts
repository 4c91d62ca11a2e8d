/** Hides, as they are read, the secrets in recordings of releases that stored commands and settings in full. */
import { mapStrings } from '../base/map-strings.js';
import { shellWord } from '../base/shell-word.js';
import { hiddenIn } from '../base/shown/command.js';
import { shownFenceCommand } from '../base/shown/fencing.js';
import { withoutValues } from '../base/shown/forms.js';
import { LogFilter } from '../base/shown/log.js';
import { shownOutside } from '../base/shown/outside.js';
import { shownSetting } from '../base/shown/setting.js';
import type { OutsideOutcome } from '../base/user-script.js';
import type { Entry } from './entry.js';
import type { RunFile } from './run-file.js';

interface Outside {
  readonly command: string;
  readonly outcome: OutsideOutcome;
}

/** The fields of a result that have command lines. */
interface Commands {
  readonly command?: { readonly line: string };
  readonly outside?: readonly Outside[];
}

const RUN_STEP = /^(run )(.*?)((?: on [\w$.-]+)?(?:(?:, | )(?:at|after|for|when|expected|\d\S* \w+ after) [^;&|]*)?)$/s;
/** A Hadoop key in the text of a drill. */
const DRILL_SETTING = /(?<=^\s*)([\w-]+(?:\.[\w-]+)+): (?![|>])(.+)/gm;

/** The fields with text from the user or from a program. Other strings are ids, paths in HDFS and halab's own words. */
const TEXT_FIELDS = /^(method|output|reason|text|title|repeat|plan|line|error|detail|explanation|replay|summary|why)$/;

export class OlderSecrets {
  readonly #file: RunFile;
  readonly #log = new LogFilter();
  /** The user's own commands, from `run` steps and `--with`. */
  readonly #commands: readonly string[];
  readonly #hidden: readonly string[];

  constructor(file: RunFile) {
    this.#file = file;
    const { command } = (file.result ?? {}) as Commands;
    const steps = (file.meta.plan ?? []).flatMap((text) => RUN_STEP.exec(text)?.[2] ?? []);
    this.#commands = [...(command ? [command.line] : []), ...steps].filter((each) => shownFenceCommand(each) !== each);
    this.#hidden = this.#commands.flatMap((each) => hiddenIn(each));
  }

  file(): RunFile {
    const file = this.#strings(this.#file);
    const { outside } = (file.result ?? {}) as Commands;
    if (file.result === undefined || outside === undefined) return file;
    const result = { ...file.result, outside: outside.map(shownOutsideOf) };
    return { ...file, result };
  }

  entry(entry: Entry): Entry {
    if (entry.kind === 'event' && entry.event.type === 'OutsideCommand')
      return { ...entry, event: shownOutsideOf(entry.event) };
    return entry.kind === 'operation' || entry.kind === 'operations' ? entry : this.#strings(entry);
  }

  #strings<T>(value: T): T {
    return mapStrings(value, '', (text, field) => {
      let shown = this.#log.shown(text);
      if (!TEXT_FIELDS.test(field)) return shown;
      for (const command of this.#commands) {
        const replacement = shownFenceCommand(command);
        shown = shown
          .replaceAll(shellWord(command), () => shellWord(replacement))
          .replaceAll(command, () => replacement);
      }
      if (field === 'replay')
        shown = shown.replace(DRILL_SETTING, (_line, key: string, set: string) => `${key}: ${shownSetting(key, set)}`);
      return withoutValues(shown, this.#hidden);
    });
  }
}

const shownOutsideOf = <T extends Outside>(outside: T): T => ({
  ...outside,
  command: shownOutside(outside.command, outside.outcome),
});
