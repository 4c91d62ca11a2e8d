/**
 * What a line may call on another host of the lab. That host is this machine, but `ssh m2 reboot` or a script that
 * stops the firewall of every host means another. So a line may call the lab's commands, and programs that affect only
 * their output and the files that they are given, which lab/host/paths.bash keeps on the host.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { Command, SyntaxNode } from 'unbash';
import { orElse } from '../../base/or-else.js';
import { nodesOf } from '../../base/shell-syntax.js';
import { shellWord } from '../../base/shell-word.js';
import { commandsDir, hostsCommandsDir } from '../../cluster/process/environment.js';
import { SERVICE_COMMANDS, YARN_COMMANDS } from '../../cluster/sandbox/system-links.js';
import { REDIRECT } from './redirections.js';
import { serviceRequest } from './services/request.js';

const KNOWN = new Set(
  `. : [ break cd continue declare echo exit export false kill local printf pwd read return set shift source test true
  type unset wait ${REDIRECT} base64 jq yes
  awk basename cat cksum cmp cut date df diff dirname du egrep expr fgrep file free grep head id less ls md5sum more nl
  od readlink realpath seq sha1sum sha256sum sleep stat tail top tr tree uname uptime wc which whoami zcat
  bzip2 chmod chown cp cpio curl dd find gunzip gzip install ln mkdir mktemp mv pax rm rmdir sed shred sort tar tee
  touch truncate uniq unlink unzip wget xz zip`.split(/\s+/),
);

/** Programs that run their first operand, with the options that take a value and the operands before the command. */
const LAUNCHERS: Readonly<Record<string, { readonly withValue?: RegExp; readonly skips?: number }>> = {
  command: {},
  env: { withValue: /^-u$/ },
  exec: {},
  nice: { withValue: /^-n$/ },
  nohup: {},
  runuser: { withValue: /^(-[gu]|--user)$/ },
  setsid: {},
  sudo: { withValue: /^(-\w*[gu]|--user)$/ },
  timeout: { withValue: /^-[ks]$/, skips: 1 },
  xargs: { withValue: /^-[dEILnPs]$/ },
};

const MAX_DEPTH = 8;

/** Finds a script's file on the host. */
type Locate = (path: string) => string;

class Checker {
  readonly #installed = [...readdirSync(commandsDir).filter((name) => name !== 'halab'), ...YARN_COMMANDS];
  readonly #substitutes = readdirSync(hostsCommandsDir);
  readonly #functions = new Set<string>();
  readonly #locate: Locate;

  constructor(locate: Locate) {
    this.#locate = locate;
  }

  text(text: string, depth: number): string | undefined {
    if (depth > MAX_DEPTH) return 'scripts that are nested so deeply';
    const nodes = nodesOf(text);
    for (const node of nodes) if (node.type === 'Function') this.#functions.add(node.name.value);
    return nodes.map((node) => this.#node(node, depth)).find((word) => word !== undefined);
  }

  #node(node: SyntaxNode, depth: number): string | undefined {
    if (node.type === 'Command') return this.#command(node, depth);
    if (node.type !== 'Redirect' || !node.operator.includes('>')) return undefined;
    const target = node.target?.value ?? '';
    const isHarmless =
      node.target?.text.startsWith(`"$(${REDIRECT} write `) ||
      /^\/dev\/(null|stdout|stderr)$/.test(target) ||
      (node.operator === '>&' && /^(\d|-)$/.test(target));
    return isHarmless ? undefined : `> ${target}`;
  }

  #command({ name, prefix, suffix }: Command, depth: number): string | undefined {
    if (name === undefined) return undefined;
    const assignments = prefix.flatMap((part) => (part.type === 'Assignment' ? [part.text] : []));
    const words = suffix.flatMap((part) => (part.type === 'Word' ? [part.value] : []));
    return this.#call([...assignments, name.value, ...words], depth, true);
  }

  /** Only in a direct call does bash replace a program that is named by its path (lab/host/calls.bash). */
  #call([name, ...args]: readonly string[], depth: number, isDirect: boolean): string | undefined {
    if (name === undefined || this.#functions.has(name)) return undefined;
    if (/^\w+=/.test(name)) return name.startsWith('PATH=') ? name : this.#call(args, depth, isDirect);
    const unit = isDirect ? /^\/etc\/(?:rc\.d\/)?init\.d\/([\w.-]+)$/.exec(name)?.[1] : undefined;
    if (unit !== undefined) return this.#call(['service', unit, ...args], depth, isDirect);
    const plain = isDirect ? name.replace(/^(\/usr)?\/s?bin\//, '') : name;
    const program = plain === 'runuser' && !/^(-u|--user)/.test(args[0] ?? '') ? 'su' : plain;
    // The lab's substitute decides about words that are known only when it runs.
    if (SERVICE_COMMANDS.includes(program))
      return args.some((word) => /[$`{]/.test(word)) || serviceRequest(program, args).type !== 'refused'
        ? undefined
        : [program, ...args].map(shellWord).join(' ');
    const launcher = Object.hasOwn(LAUNCHERS, program) ? LAUNCHERS[program] : undefined;
    if (launcher !== undefined) {
      let at = 0;
      while (args[at]?.startsWith('-')) at += launcher.withValue?.test(args[at]!) ? 2 : 1;
      // These replace the PATH.
      const option = args.slice(0, at).find((word) => /^(env -i?|command -p)$/.test(`${program} ${word}`));
      const isByBash = program === 'sudo' || program === 'runuser';
      return option ? `${name} ${option}` : this.#call(args.slice(at + (launcher.skips ?? 0)), depth, isByBash);
    }
    if (/^(bash|sh|su)$/.test(program)) {
      const at = args.findIndex((word) => /^-\w*c$/.test(word));
      const script = args.find((word) => !word.startsWith('-'));
      if (at >= 0) return this.text(args[at + 1] ?? '', depth + 1);
      if (script === undefined || program === 'su') return name;
      return this.#installed.includes(basename(script)) ? undefined : this.#script(script, depth);
    }
    if (program === 'date' && args.some((word) => /^(-\w*s|--set)/.test(word))) return name;
    const exec = program === 'find' ? args.findIndex((word) => /^-(exec|ok)/.test(word)) : -1;
    if (exec >= 0) return this.#call(args.slice(exec + 1), depth, false);
    const isKnown =
      KNOWN.has(program) || this.#substitutes.includes(program) || this.#installed.includes(basename(name));
    return isKnown ? undefined : this.#script(name, depth, /^#!.*\b(ba)?sh\b/);
  }

  #script(path: string, depth: number, start = /^/): string | undefined {
    const text = path.startsWith('/') ? orElse(() => readFileSync(this.#locate(path), 'utf8'), undefined) : undefined;
    return text !== undefined && start.test(text) ? this.text(text, depth + 1) : path;
  }
}

/** The first command or redirection that is not allowed, also in the shell scripts that the line calls. */
export function foreignWord(line: string, locate: Locate = (path) => path): string | undefined {
  return new Checker(locate).text(line, 0);
}
