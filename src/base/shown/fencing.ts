/** What may be shown of fencing methods. The result keeps the methods, commas and trivial commands of the original. */
import { modelCommand } from '../trivial-command.js';
import { shownCommand, shownContinuation } from './command.js';

/** The argument of `shell(...)`. */
export const shownFenceCommand = (command: string): string =>
  command.split(',').every((part) => modelCommand(part).isTrivial) || modelCommand(command).isTrivial
    ? command
    : shownCommand(command);

/** The argument of the method or class `name`. */
export function shownFenceArgument(name: string, argument: string): string {
  if (/^shell$|ShellCommandFencer$/i.test(name)) return shownFenceCommand(argument);
  const isKnown = /^(sshfence|powershell)$|(SshFenceByTcpPort|PowerShellFencer)$/.test(name);
  return isKnown && /^[\w.@-]*(:\d{0,5})?$/.test(argument) ? argument : shownContinuation(argument);
}

/** One line of dfs.ha.fencing.methods without its comment. It may be malformed. */
export function shownFencingMethod(line: string): string {
  const [, start, name = '', argument = '', end] = /^(\s*([\w.$]+)\s*\()(.*?)(\)?\s*)$/s.exec(line) ?? [];
  if (start !== undefined) return `${start}${argument && shownFenceArgument(name, argument)}${end}`;
  // Any other line with arguments may continue a command, so its first word is not known to be a program.
  return /^[\s,]*([A-Za-z.$]+[\s,]*)?$/.test(line) ? line : shownContinuation(line);
}

export const shownFencingMethods = (value: string): string =>
  value.replace(/#.+/g, '#').replace(/^[^#\n]+/gm, shownFencingMethod);
