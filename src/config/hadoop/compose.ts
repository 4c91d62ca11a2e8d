/** Finds the `env_file` entries of a Compose file. It is scanned, so that roles need no YAML parser. */

const ENV_FILE = /^( *)["']?env_file["']?:(.*)$/;
/** The other keys of the long form, `- path: ./settings`. */
const ATTRIBUTE = /^(required|format):/;

/** The paths as written, in order. An entry is a string, a block list or a flow list, in the short or the long form. */
export function envFilesOf(compose: string): readonly string[] {
  const lines = compose.split(/\r?\n/).map((line) => line.replace(/(^|\s)#.*/, ''));
  return lines.flatMap((line, at) => {
    const [, indent, first] = ENV_FILE.exec(line) ?? [];
    if (first === undefined) return [];
    const continues = (next: string | undefined): boolean =>
      next !== undefined && (next.trim() === '' || next.startsWith(`${indent} `) || next.startsWith(`${indent}- `));
    let end = at + 1;
    while (continues(lines[end])) end++;
    return [first, ...lines.slice(at + 1, end)]
      .flatMap((text) => text.split(/[[\]{},]/))
      .map((item) => item.trim().replace(/^(- +)?(&\S+ *)?(path: +)?/, ''))
      .filter((item) => item !== '' && !ATTRIBUTE.test(item))
      .map((item) => item.replace(/^(["'])(.*)\1$/, '$2'));
  });
}
