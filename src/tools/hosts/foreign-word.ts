/**
 * What a line may call on another host of the lab. That host is this machine: who types `ssh m2 reboot`, or has a
 * script that stops the firewall of every host, means another. So what belongs to the lab is done, and what only looks.
 */
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { commandsDir } from '../../cluster/process/environment.js';

const KNOWN = new Set(
  (
    '. [ [[ awk cat cd cut date df du echo egrep exit export false free grep head hostname id kill less ls mkdir ' +
    'more nc netstat printf ps pwd rm sed sleep sort source ss tail telnet test top tr true uniq uptime wait ' +
    'wc which whoami yarn yarn-daemon.sh mapred mr-jobhistory-daemon.sh'
  ).split(' '),
);
/** Behind these comes what is called. */
const BEFORE =
  /^(do|done|elif|else|env|exec|fi|if|nohup|sudo|then|time|until|while|xargs|!|\{|\}|-\S*|[A-Za-z_]\w*=.*)$/;
/** These would call the machine's own `rm`, and not the one that stays below the host's root (lab/host.bash). */
const PAST_BASH = /^(env|exec|nohup|sudo|xargs)$/;
/** Of those that only look: how they write. */
const WRITES = /^(sed\b.*\s(-\w*i|--in-place)|date\b.*\s(-\w*s|--set)|sort\b.*\s(-\w*o|--output))/;

/** The first one that is called and is none of these, or what would be written to; undefined where all is well. */
export function foreignWord(line: string): string | undefined {
  const own = new Set(readdirSync(commandsDir));
  const text = line
    .replace(/\\\n/g, ' ')
    .replace(/(^|\s)#.*/gm, '')
    .replace(/'[^']*'|"[^"$`]*"/g, (quoted) => (/[\s;|&<>]/.test(quoted) ? 'quoted' : quoted.slice(1, -1)))
    .replace(/(\d|&)?>>?\s*(&\d|\/dev\/null\b)/g, ' ');
  const written = />[>|]?\s*(\S*)/.exec(text);
  if (written !== null) return `> ${written[1]!}`;
  for (const call of text.replace(/<+\s*\S+/g, ' ').split(/[;&|\n()`]+/)) {
    const words = call.split(/\s+/).filter((word) => word !== '');
    const at = words.findIndex((word) => !BEFORE.test(word));
    const name = words[at];
    if (name === undefined || name === 'for') continue;
    const isKnown = KNOWN.has(name) || (own.has(basename(name)) && name !== 'halab');
    const isPastBash = /^(mkdir|rm)$/.test(name) && words.slice(0, at).some((word) => PAST_BASH.test(word));
    if (!isKnown || isPastBash || WRITES.test(words.slice(at).join(' '))) return name;
  }
  return undefined;
}
