/**
 * Evaluates the variable assignments of a shell file without running anything. It follows `if`, `&&` and `||` on string
 * tests. Every other statement is skipped and reported.
 */
import { type as systemName, userInfo } from 'node:os';
import {
  parse,
  type AndOr,
  type Assignment,
  type Command,
  type If,
  type ParameterExpansionPart,
  type PipelineNode,
  type Statement,
  type TestExpression,
  type Word,
  type WordPart,
} from 'unbash';
import type { SourceLine } from '../base/user-script.js';

/** The longest variable that Linux passes to a program. It also stops a file that doubles a value on each line. */
const MAX_VALUE_LENGTH = 128 * 1024;
/** Variables that bash sets itself. */
const SHELL_VARIABLE = /^(BASH\w*|EUID|HOSTNAME|LINENO|OSTYPE|PPID|RANDOM|SECONDS|UID|[^A-Za-z_].*)$/;
/** Command substitutions whose output is known. Apache's own hadoop-env.sh calls `uname -s`. */
const KNOWN_OUTPUT: ReadonlyMap<string, () => string> = new Map([
  ['uname', systemName],
  ['uname -s', systemName],
  ['whoami', () => userInfo().username],
]);

/** The exit status of a statement as a condition; undefined if it could not be evaluated. */
type Outcome = boolean | undefined;

/** The variables of one shell, which reads files one after the other. */
export class ShellVariables {
  readonly #values = new Map<string, string>();
  readonly #exported = new Set<string>();
  /** Offsets of the statements of the current file that could not be evaluated. */
  #skipped: number[] = [];

  constructor(env: NodeJS.ProcessEnv) {
    for (const [name, value] of Object.entries(env)) {
      if (value === undefined) continue;
      this.#values.set(name, value);
      this.#exported.add(name);
    }
  }

  /** The exported variables, and those of `alsoUnexported` that are set. */
  environment(alsoUnexported: readonly string[]): NodeJS.ProcessEnv {
    const entries = [...this.#values].filter(([name]) => this.#exported.has(name) || alsoUnexported.includes(name));
    return Object.fromEntries(entries);
  }

  /** Applies the assignments in `text`. Returns the lines that were skipped or only partly evaluated. */
  read(text: string): readonly SourceLine[] {
    const { commands, errors = [] } = parse(text);
    this.#skipped = errors.map(({ pos }) => pos);
    this.#statements(commands);
    return linesAt(text, this.#skipped);
  }

  #skip({ pos }: { readonly pos: number }): undefined {
    this.#skipped.push(pos);
    return undefined;
  }

  #statements(statements: readonly Statement[]): Outcome {
    let outcome: Outcome = true;
    for (const { command, background } of statements) outcome = background ? this.#skip(command) : this.#node(command);
    return outcome;
  }

  #node(node: PipelineNode | AndOr): Outcome {
    switch (node.type) {
      case 'Command':
        return this.#command(node);
      case 'If':
        return this.#if(node);
      case 'AndOr':
        return this.#andOr(node);
      case 'TestCommand':
        return this.#exactly(() => this.#doubleBracket(node.expression)) ?? this.#skip(node);
      default:
        return this.#skip(node);
    }
  }

  #if(node: If): Outcome {
    for (const branch of [node, ...node.elif]) {
      const condition = this.#statements(branch.clause.commands);
      if (condition === undefined) return undefined;
      if (condition) return this.#statements(branch.then.commands);
    }
    return this.#statements(node.else?.commands ?? []);
  }

  #andOr({ commands, operators }: AndOr): Outcome {
    let outcome: Outcome;
    for (const [index, command] of commands.entries())
      if (index === 0 || outcome === (operators[index - 1] === '&&')) outcome = this.#node(command);
    return outcome;
  }

  #command(command: Command): Outcome {
    const { name, prefix, args, redirects } = command;
    if (redirects.length > 0 || (name !== undefined && prefix.length > 0)) return this.#skip(command);
    const words = args.filter((argument) => argument.type === 'Word');
    const areNames = words.every(({ text }) => /^[A-Za-z_]\w*$/.test(text));
    switch (name?.text) {
      case undefined:
        for (const item of prefix) if (item.type === 'Assignment') this.#assign(item, this.#valueOf(item));
        return true;
      case 'export': {
        if (!areNames) return this.#skip(command);
        // The shell expands all arguments before it assigns any.
        const assignments = args.filter((argument) => argument.type === 'Assignment');
        const values = assignments.map((assignment) => this.#valueOf(assignment));
        for (const [index, assignment] of assignments.entries()) this.#assign(assignment, values[index]);
        for (const argument of args) this.#exported.add(argument.type === 'Word' ? argument.text : argument.name);
        return true;
      }
      case 'unset':
        if (!areNames) return this.#skip(command);
        for (const { text } of words) {
          this.#values.delete(text);
          this.#exported.delete(text);
        }
        return true;
      case ':':
      case 'true':
        for (const word of words) this.#expand(word);
        return true;
      case '[':
        if (words.at(-1)?.text !== ']') return this.#skip(command);
        return this.#exactly(() => stringTest(words.slice(0, -1).flatMap(this.#fields))) ?? this.#skip(command);
      default:
        return this.#skip(command);
    }
  }

  /** A condition is only decided if every word in it was evaluated. */
  #exactly(condition: () => Outcome): Outcome {
    const before = this.#skipped.length;
    const outcome = condition();
    return this.#skipped.length === before ? outcome : undefined;
  }

  #doubleBracket(test: TestExpression): Outcome {
    if (test.type === 'TestUnary') return stringTest([test.operator, this.#expand(test.operand)]);
    if (test.type !== 'TestBinary') return undefined;
    const pattern = this.#expand(test.right);
    return /[*?[(]/.test(pattern) ? undefined : stringTest([this.#expand(test.left), test.operator, pattern]);
  }

  #valueOf(assignment: Assignment): string | undefined {
    const { value, index } = assignment;
    if (value.type !== 'Word' || index !== undefined || /(^|:)~/.test(value.text)) return this.#skip(assignment);
    return this.#expand(value);
  }

  #assign(assignment: Assignment, value: string | undefined): void {
    if (value === undefined) return;
    const { name, append } = assignment;
    this.#values.set(name, this.#joined([append ? (this.#values.get(name) ?? '') : '', value], assignment));
  }

  /** An unquoted word is split at blanks, and disappears if it is empty. */
  readonly #fields = (word: Word): readonly string[] => {
    const value = this.#expand(word);
    return /["']/.test(word.text) ? [value] : value.split(/\s+/).filter((field) => field !== '');
  };

  #expand(word: Word): string {
    return word.parts === undefined ? word.value : this.#joined(word.parts.map(this.#part), word);
  }

  #joined(pieces: readonly string[], at: { readonly pos: number }): string {
    const length = pieces.reduce((sum, piece) => sum + piece.length, 0);
    return length > MAX_VALUE_LENGTH ? (this.#skip(at) ?? '') : pieces.join('');
  }

  /** What cannot be evaluated counts as empty, so that the flags beside it in a value still apply. */
  readonly #part = (part: WordPart): string => {
    switch (part.type) {
      case 'Literal':
      case 'SingleQuoted':
      case 'AnsiCQuoted':
      case 'Glob':
        return part.value;
      case 'DoubleQuoted':
        return this.#joined(part.parts.map(this.#part), part);
      case 'SimpleExpansion':
        return this.#variable(part.text.slice(1), part) ?? '';
      case 'ParameterExpansion':
        return this.#parameter(part) ?? '';
      case 'CommandExpansion':
        return KNOWN_OUTPUT.get(part.text.replace(/^\$\(|^`|[)`]$/g, '').trim())?.() ?? this.#skip(part) ?? '';
      default:
        return this.#skip(part) ?? '';
    }
  };

  #variable(name: string, at: WordPart): string | undefined {
    return this.#values.get(name) ?? (SHELL_VARIABLE.test(name) ? this.#skip(at) : undefined);
  }

  #parameter(part: ParameterExpansionPart): string | undefined {
    const { parameter, prefix, index, operation } = part;
    if (prefix !== undefined || index !== undefined) return this.#skip(part);
    const value = this.#variable(parameter, part);
    if (operation === undefined) return value;
    if (operation.type !== 'Default') return this.#skip(part);
    const { operator, operand } = operation;
    const isSet = value !== undefined && !(operator.startsWith(':') && value === '');
    if (operator.endsWith('+')) return isSet ? this.#operand(operand) : '';
    if (isSet) return value;
    if (operator.endsWith('?')) return this.#skip(part);
    const fallback = this.#operand(operand);
    if (operator.endsWith('=')) this.#values.set(parameter, fallback);
    return fallback;
  }

  #operand(word: Word): string {
    return word.text.startsWith('~') ? (this.#skip(word) ?? '') : this.#expand(word);
  }
}

/** The string comparisons of `test`. File tests would describe this machine, not the cluster's hosts. */
function stringTest(words: readonly string[]): Outcome {
  const [first, second = '', third] = words;
  if (words.length < 2) return first !== undefined && first !== '';
  if (words.length === 2 && (first === '-z' || first === '-n')) return (second === '') === (first === '-z');
  if (words.length === 3 && ['=', '==', '!='].includes(second)) return (first === third) === (second !== '!=');
  return undefined;
}

/** The lines of `text` that contain one of the offsets, each once. */
function linesAt(text: string, offsets: readonly number[]): readonly SourceLine[] {
  const pending = offsets.map((offset) => Math.min(offset, text.trimEnd().length)).sort((a, b) => b - a);
  const found: SourceLine[] = [];
  let end = 0;
  const lines = text.split('\n');
  for (const [index, line] of lines.entries()) {
    end += line.length + 1;
    if ((pending.at(-1) ?? end) >= end) continue;
    while ((pending.at(-1) ?? end) < end) pending.pop();
    found.push({ line: index + 1, text: line.trim(), ...(lines[index - 1]?.endsWith('\\') && { continues: true }) });
  }
  return found;
}
