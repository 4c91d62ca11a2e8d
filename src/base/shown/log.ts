/** What may be shown of messages that were written without these rules: Apache's logs, and older recordings. */
import { hiddenIn, shownCommand } from './command.js';
import { shownFenceArgument, shownFenceCommand, shownFencingMethod } from './fencing.js';
import { REDACTED, withoutValues } from './forms.js';

/** The start of a fencing method's argument. */
const METHOD = /(?:[\w.]*ShellCommandFencer|\bshell|(?<=\bmethod (?:\d+\/\d+: )?)(?:\w+\.)+[A-Z][\w$]*)(?=\()/g;
/** The messages that quote a command elsewhere than in a method. */
const COMMANDS = [
  /(?<=fencing command ').*?(?='(?: with [\w ]+)?$|$)/gm,
  /(?<=Unable to execute ).*|(?<=at most two, getting \[).*?(?=\]?$)/gm,
  /(?<=(?:Stubbed|Running) fence command ).*?(?=: it was not run| on this machine\. |$)/gm,
];
const MAY_QUOTE = /[Ff]enc|shell\(|method |digest:|Unable to (?:execute|parse)|getting \[|stubbed/;
/** ShellCommandFencer begins each line of a command's output with the command, shortened to 20 characters. */
const OUTPUT = /^(\[PID \d+\] )?(.{1,20}): (?=(.*))/;
const SHORTENED = /^(.{8})\.\.\.(.{9})$/;
const MAX_COMMANDS = 100;

/** LogFilter takes the messages of one log in order, because it recognizes a command's output by its earlier start. */
export class LogFilter {
  readonly #commands = new Set<string>();

  shown(message: string): string {
    const text = MAY_QUOTE.test(message) ? message.replace(/.+/g, (line) => this.#withoutArguments(line)) : message;
    return this.#commands.size > 0 || text.includes('...') ? text.replace(/.+/g, (line) => this.#output(line)) : text;
  }

  #withoutArguments(line: string): string {
    const learn = (command: string): void => {
      if (this.#commands.size < MAX_COMMANDS)
        for (const each of [command, ...command.split(',')]) this.#commands.add(each);
    };
    const unparsed = /^(.*Unable to parse line: ')(.*?)('?)$/.exec(line);
    if (unparsed !== null) return `${unparsed[1]}${shownFencingMethod(unparsed[2] ?? '')}${unparsed[3]}`;
    let [text, at] = ['', 0];
    for (const { 0: name, index } of line.matchAll(METHOD)) {
      if (index < at) continue;
      const start = index + name.length + 1;
      const argument = argumentAt(line, start);
      learn(argument);
      text += line.slice(at, start) + (argument === 'null' ? argument : shownFenceArgument(name, argument));
      at = start + argument.length;
    }
    text += line.slice(at);
    for (const pattern of COMMANDS)
      text = text.replace(pattern, (command) => {
        learn(command);
        return shownFenceCommand(command);
      });
    return text.replace(/(?<=stubbed, not run: ).*/, shownCommand).replace(/(?<=\bdigest:)[^\s:]+:\S+/g, REDACTED);
  }

  #output(line: string): string {
    const shortened = /^(\[PID \d+\] )?(.{8}\.\.\..{9}): (?=(.*))/.exec(line);
    const [, pid = '', label, output = ''] = shortened ?? OUTPUT.exec(line) ?? [];
    if (label === undefined) return line;
    const [, head = '', tail = ''] = SHORTENED.exec(label) ?? [];
    const command = [...this.#commands].find((each) =>
      shortened === null ? each === label : each.startsWith(head) && each.endsWith(tail),
    );
    if (command === undefined) return shortened === null && pid === '' ? line : `${pid}${REDACTED}: ${output}`;
    const shown = shownFenceCommand(command);
    if (shown === command) return line;
    const shownLabel = shortened === null ? shown : `${shown.slice(0, 8)}...`;
    return `${pid}${shownLabel}: ${withoutValues(output, hiddenIn(command))}`;
  }
}

/** Up to the matching bracket, or if there is none, to the last one or the end of the line. */
function argumentAt(line: string, start: number): string {
  const rest = line.slice(start);
  let depth = 0;
  for (const { 0: token, index } of rest.matchAll(/'[^']*'|"(?:\\.|[^"\\])*"|\\.|[()]/g)) {
    if (token === '(') depth++;
    else if (token === ')' && depth-- === 0) return rest.slice(0, index);
  }
  return rest.includes(')') ? rest.slice(0, rest.lastIndexOf(')')) : rest;
}
