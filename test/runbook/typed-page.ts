/** Reads a runbook's printed page as an operator does. Every command comes from the text. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'unbash';
import { PLAIN_STYLE } from '../../src/report/text-page.js';
import { PLACES, runbookPage } from '../../src/runbook/page.js';
import { pageSteps } from '../../src/runbook/runbook.js';

/** A lab's scp creates a missing directory, and OpenSSH's does not. */
const STRICT_SCP = 'scp() { for last; do :; done; test -d "$last" && command scp "$@"; }; ';

/** `notes` has a file for each variable that the operator has been told to set. */
function commandsIn(block, notes) {
  return parse(block).commands.map(({ pos, end }) => {
    const remark = /# (.*)\n$/.exec(block.slice(0, pos))?.[1] ?? '';
    const command = (STRICT_SCP + block.slice(pos, end)).replace(/\$([A-Z_]+)/g, (text, name) =>
      notes.has(name) ? `$(< '${notes.get(name)}')` : text,
    );
    const [, noted] = /^Set (\w+) to what this prints/.exec(remark) ?? [];
    if (noted === undefined) return { command, prints: /^Stop unless this prints (.*)/.exec(remark)?.[1] };
    notes.set(noted, join(mkdtempSync(join(tmpdir(), 'note-')), noted));
    return { command: `{ ${command}\n} > '${notes.get(noted)}'` };
  });
}

/** The sections that replace the runbook's. It supplies only the answers to "if ...", and work without a command. */
export function typedPage(runbook) {
  const texts = runbookPage(runbook, PLAIN_STYLE)
    .split(/^ ?\d+\. /m)
    .slice(1);
  const notes = new Map();
  const repair = pageSteps(runbook).flatMap(({ parts }, index) => {
    const steps = parts.map(({ step }) => step);
    const code = (texts[index].match(/(?<=^ {5}).*/gm) ?? []).join('\n');
    const [, tolerated] = /^Only after exit code (\d+)/.exec(texts[index + 1] ?? '') ?? [];
    const blocks = code.split(/^(?=# On )/m).filter((block) => block.startsWith('# On '));
    return [
      ...steps.filter((step) => !('commands' in step)),
      ...blocks.map((block) => {
        const [, place, only] = /^# On (.*?)(?:, if (.*))?$/m.exec(block);
        const condition = only && steps.find((step) => step.only === only).condition;
        const commands = commandsIn(block, notes).map((each) =>
          tolerated ? { command: `${each.command} || test $? = ${tolerated}` } : each,
        );
        const on = Object.keys(PLACES).find((group) => PLACES[group] === place);
        return { on, kind: only ? 'conditional' : 'commands', condition, commands };
      }),
    ];
  });
  return { preconditions: [], backup: [], repair };
}
