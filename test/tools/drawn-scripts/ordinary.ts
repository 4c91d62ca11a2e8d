/** Draws scripts that touch no host. Their output has no pid, no location of a program, and no race. */
import * as fc from 'fast-check';
import { type Files, STARTS } from './machine.js';
import { type Preamble, preamble, preambleLines } from './preamble.js';

/** The trace of these would have a pid or a location, or depend on the order of two processes. */
const untraced = (text: string): string => `{ ${text}; } 2> /dev/null`;

const STATEMENTS = {
  test: [
    '[ a = a ]',
    '[ 1 -gt 2 ]',
    'test -z ""',
    '[ 1 -eq x ]',
    '[ a = a',
    'test a b',
    '[ ]',
    '[ 1 -eq 1 ] 2>&-',
    '[ -t 2 ]',
    'n=0; while [ $n -lt 2 ]; do n=$((n + 1)); done',
  ],
  'file test': [
    '[ -f data.txt ]',
    '[ -d missing ]',
    'test -s data.txt -a ! -d data.txt',
    '[ data.txt -nt missing ]',
    '[ -d /usr ] && echo yes',
    '[ -f data.txt sub ]',
    '[[ -f data.txt ]]',
  ],
  cd: [
    'cd sub && pwd && cd ..',
    'cd /usr; cd -',
    'cd missing',
    'cd data.txt',
    'cd . 2>&-',
    'pushd sub; popd',
    'pushd missing',
    'cd "$(dirname "$0")"',
    'cd -P -- . && echo "$PWD"',
  ],
  error: [
    'no-such-command a b',
    'no-such-command 2>&-',
    './missing.sh',
    './sub',
    'echo "$unset_variable"',
    `: "\${unset_variable:?is required}"`,
    'cat < missing',
    'echo $((1 / 0))',
    'false',
  ],
  parameter: [
    '(exit 3); echo "$?"',
    'false || echo "$? $?"',
    'mkdir -p made/a && echo "$_"',
    '[ -n word ]; echo "$_"',
    'cd .; echo "$_"',
    `${untraced('true | (exit 4) | cat')}; echo "\${PIPESTATUS[@]}"`,
    `${untraced('false | true')}; codes=("\${PIPESTATUS[@]}"); [ "\${codes[0]}" = 1 ]`,
    'echo "$-"',
    'echo "$LINENO $0 $#"',
    `[[ ab =~ (a)(b) ]] && [ -f data.txt ] && ls -d sub && cd . && echo "\${BASH_REMATCH[2]}"`,
    'set -- a "b c"; shift; echo "$# $*"',
    'OPTIND=1; while getopts ab: flag -a -b c; do [ -d sub ] && echo "$flag $OPTIND"; done',
  ],
  function: [
    'greet() { local name=$1; echo "$name"; return 2; }; greet you',
    `where() { echo "\${FUNCNAME[*]} \${BASH_LINENO[*]}"; caller; }; where`,
    'cd() { builtin cd "$@" && echo entered; }; cd .; unset -f cd',
    'command_not_found_handle() { echo "no $1"; return 9; }; no-such-command',
  ],
  source: ['source ./lib.sh one two', '. ./lib.sh', '. ./missing.sh', '. ./my.profile; echo "$EDITOR"'],
  redirection: [
    'exec 4>&1 >> log.txt; echo logged; exec >&4 4>&-; cat log.txt',
    'exec 3< data.txt; read -r word <&3; exec 3<&-; echo "$word"',
    'echo one > out.txt; echo two > out.txt',
    'while read -r word; do [ -n "$word" ] && echo "$word"; done < data.txt',
    'cat <<< "text"',
  ],
  lookup: [
    untraced('[ -x "$(command -v ls)" ]'),
    untraced('[ -x "$(command -v ssh)" ]'),
    'command -v no-such-command',
    'type -t ls if echo',
    'type -t date timeout env',
    'hash ls',
  ],
  signal: ['kill -0 0', 'kill -0 2147483646', untraced('sleep 0 & wait $!')],
  program: [
    'ls sub',
    'ls missing',
    'cat data.txt',
    'mkdir -p new/a; touch new/a/b; ls new/a; rm -r new',
    'echo x >> own.txt; cp own.txt copy.txt; rm own.txt copy.txt',
    'rm missing',
    'grep -c one data.txt',
    'date -u -d @0 +%Y',
    'env LC_ALL=C sort data.txt',
    '/bin/ls sub',
    '/bin/ls missing',
  ],
  child: [
    'bash -c \'echo "$0 $1 $-"; [ 1 -eq x ]\' name one',
    "bash -xc '[ -d sub ] && cd sub'",
    "sh -c 'echo $1; exit 5' sh one",
    './child.sh one',
    'bash -x child.sh',
    './posix.sh',
  ],
  glob: ['echo *.txt', 'ls sub/*', 'echo none*', 'echo sub/.*', 'for file in sub/*; do [ -f "$file" ]; done'],
  PATH: ['export PATH="$HOME/bin:$PATH"', 'PATH=$TOOLS:/usr/bin:/bin', 'PATH=$PATH:$HOME/bin ls sub'],
};

const CONTEXTS = [
  '@',
  '@',
  '@\necho "status $?"',
  '{ @; } || echo "status $?"',
  'if @; then echo yes; else echo no; fi',
  'step() {\n  @\n}\nstep',
  // Without `exit`, bash replaces the subshell with its only program, and then skips the ERR trap.
  '( @; exit )',
  'output=$( @; exit ); echo "$output"',
];

const FILES: Files = {
  'data.txt': 'one\ntwo\n',
  'sub/a': '',
  'sub/.hidden': '',
  'lib.sh': `echo "\${BASH_SOURCE[0]}:$LINENO $# $*"\n[ -f data.txt ]\nreturn 3\n`,
  'my.profile': 'export EDITOR=vi\n',
  'child.sh': '#!/bin/bash\necho "$0 $# $-"\ncd missing\n[ -f data.txt ]\n',
  'posix.sh': '#!/bin/sh\necho "$0 $#"\n[ -f data.txt ]\n',
};

export interface OrdinaryCase extends Preamble {
  readonly statements: readonly string[];
}

const STATEMENT = fc
  .tuple(fc.constantFrom(...CONTEXTS), fc.constantFrom(...Object.values(STATEMENTS).flat()))
  .map(([context, text]) => context.replace('@', () => text));

const ORDINARY_CASE = fc.record({
  ...preamble(Object.keys(STARTS).filter((name) => name !== 'typed')),
  statements: fc.array(STATEMENT, { minLength: 2, maxLength: 5 }),
});

const looksUpAfterPathChange = (statements: readonly string[]): boolean =>
  /PATH=\$TOOLS.*(type -t|command -v|hash) /s.test(statements.join('\n'));

/** After `set -e` has ended a function, bash hides FUNCNAME when any function returns, also that of a DEBUG trap. */
const mayTraceExitFromFunction = ({ shebang, options, traps, statements }: OrdinaryCase): boolean =>
  traps.includes('EXIT') &&
  options.some((option) => option.includes('FUNCNAME')) &&
  [shebang, ...options].some((line) => / -E?e/.test(line)) &&
  statements.some((text) => text.includes('() {'));

/**
 * The manual's limits: `set -T` shows halab's functions to a trap, and `set -v` prints its RETURN trap. Once halab's
 * DEBUG trap has ended, a lookup uses the script's own PATH.
 */
function isWithinLimits(drawn: OrdinaryCase): boolean {
  const { options, traps, statements } = drawn;
  if (mayTraceExitFromFunction(drawn)) return false;
  if ((options.includes('set -v') || traps.includes('DEBUG')) && looksUpAfterPathChange(statements)) return false;
  if (options.includes('set -T') && traps.some((name) => name === 'DEBUG' || name === 'RETURN')) return false;
  const returns = options.includes('set -T') || statements.some((text) => /(source|\.) \.\//.test(text));
  return !options.includes('set -v') || !returns;
}

export const drawOrdinaryCases = async (seed: number, numRuns: number): Promise<OrdinaryCase[]> =>
  (await fc.sample(ORDINARY_CASE, { seed, numRuns, unbiased: true })).filter(isWithinLimits);

export const scriptOf = (drawn: OrdinaryCase): string => [...preambleLines(drawn), ...drawn.statements, ''].join('\n');

export const filesOfOrdinaryCase = (drawn: OrdinaryCase): Files => ({ ...FILES, 's.sh': scriptOf(drawn) });
