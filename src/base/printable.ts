/** Escaping of control characters, so that text from a user, a file or a peer cannot command a terminal or a log. */

/** C0 and C1 controls, DEL, the Unicode line separators, and the controls that reorder bidirectional text. */
const CONTROLS = /[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu;

const SHORT_ESCAPES: Readonly<Record<string, string>> = {
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\f': '\\f',
  '\r': '\\r',
};

/** JSON's notation, so that escaping a JSON text does not change its value. */
const escaped = (control: string): string =>
  SHORT_ESCAPES[control] ?? `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Escapes every control character, including tabs and line ends: the result is one line. */
export function printableLine(text: string): string {
  return text.replace(CONTROLS, escaped);
}

/** Escapes every control character except tabs and line ends (LF or CR LF). */
export function printable(text: string): string {
  return text.replace(CONTROLS, (control: string, at: number) =>
    control === '\n' || control === '\t' || (control === '\r' && text[at + 1] === '\n') ? control : escaped(control),
  );
}

/** A log message: printable, with continuation lines indented so that none can pass for a record of its own. */
export function printableMessage(text: string): string {
  return printable(text).replace(/\n(?=\S)/g, '\n\t');
}
