/** Env files are evaluated without a shell, to the same result as bash, and what needs a shell is reported. */
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir, type } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { STUB_SCRIPTS } from '../../src/base/user-script.js';
import { ShellVariables } from '../../src/config/env-assignments.js';
import { afterEnvFiles, stubAndReport } from '../../src/config/env-files.js';

const ENV = { PATH: process.env.PATH, SET: 'set', EMPTY: '' };

function fileWith(text) {
  const file = join(mkdtempSync(join(tmpdir(), 'halab-env-')), 'hadoop-env.sh');
  writeFileSync(file, text);
  return file;
}

const ASSIGNMENTS = String.raw`# a comment
export A=plain B="two words" C='$single' D=a\ b E=$'tab\there' F="quote \" dollar \$ slash \\ \n"
G=hidden; export H="$G-@{G}x$UNSET"
I=1 J=$I; export I J
export K=1 L=$K
export M=@{UNSET:-default} N=@{EMPTY-unused} O=@{SET:+"alt $SET"} P=@{UNSET:+no} Q="@{EMPTY:-"a b"}"
: @{R:=assigned}; export R
export S=/opt/*.jar:a?[bc]
S+=":more"
export T="one \
two"
export U=gone; unset U
if [ "$SET" = other ]; then V=first; elif [[ -z $EMPTY ]]; then V=second; else V=third; fi; export V
[ -z $UNSET ] && export W=empty || export W=set
[ -n "$UNSET" ] && export X=yes || export X=no
export Y=@{Y:-$(uname -s)}
KEPT=unexported
`.replaceAll('@{', '${');

describe('assignments', () => {
  test('give the same variables as bash', async () => {
    const letters = (env) => Object.entries(env).filter(([name]) => /^([A-Z]|KEPT)$/.test(name));
    const evaluated = await afterEnvFiles([fileWith(ASSIGNMENTS)], ['KEPT'], ENV, () => expect.unreachable());
    // The last line forces bash to read the file.
    const sourced = await afterEnvFiles([fileWith(`${ASSIGNMENTS}cd .\n`)], ['KEPT'], ENV, () => true);
    expect(Object.fromEntries(letters(evaluated))).toEqual(Object.fromEntries(letters(sourced)));
    expect(evaluated).toMatchObject({ H: 'hidden-hiddenx', L: '', V: 'second', Y: type(), KEPT: 'unexported' });
    expect(letters(evaluated)).toHaveLength(24);
  });

  test('are read from a file saved on Windows', async () => {
    const env = await afterEnvFiles([fileWith('\ufeffexport A=1\r\nexport B="2"\r\n')], [], {}, STUB_SCRIPTS);
    expect(env).toMatchObject({ A: '1', B: '2' });
  });

  test('cannot grow a value without bound', () => {
    const shell = new ShellVariables({});
    expect(shell.read(`A=x\n${'A=$A$A\n'.repeat(60)}`)).not.toEqual([]);
  });
});

describe('what needs a shell', () => {
  test.each([
    'touch x',
    'A=$(hostname -f)',
    'A="`date`"',
    'A=$((1 + 2))',
    'A=$$',
    'A=~/x',
    'A=(1 2)',
    `A=\${B%/*}`,
    'A=1 > file',
    'A=1 env',
    'A=1 &',
    '. other.sh',
    'export -f name',
    'export "$B=1"',
    'f() { A=1; }',
    'for f in a b; do A=$f; done',
    '[ -d /opt ] && A=1',
    '[ "$(id -u)" = 0 ] || A=1',
    'if grep -q x y; then A=1; else A=2; fi',
    'A="unterminated',
  ])('is reported: %s', (text) => {
    expect(new ShellVariables({}).read(`# comment\nOK=1\n${text}\n`)).toEqual([{ line: 3, text }]);
  });

  test('is not run, and the assignments around it still count', async () => {
    const file = fileWith('export A="-Da=1 $(touch "$0.ran") -Db=2"\n[ -d /opt ] || B=no\nexport C=3\n');
    writeFileSync(file, `touch '${file}.ran'\n`, { flag: 'a' });
    const warnings = new Set();
    const env = await afterEnvFiles([file], ['B'], ENV, stubAndReport(warnings));
    expect([env.A, env.B, env.C]).toEqual(['-Da=1  -Db=2', undefined, '3']);
    expect([...warnings].map((text) => text.split(': not evaluated')[0])).toEqual(
      [1, 2, 4].map((line) => `${file}: line ${line}`),
    );
    expect(existsSync(`${file}.ran`)).toBe(false);
  });

  test('is run where the policy allows it', async () => {
    const env = await afterEnvFiles([fileWith('IFS=:\nexport A=$(echo out)\n')], [], ENV, () => true);
    expect(env).toMatchObject({ A: 'out', SET: 'set' });
  });
});
