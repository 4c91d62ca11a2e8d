/** Shell code that we ship or print also runs on macOS: in bash 3.2, with the programs and options that it has. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root, src } from './sources.js';

/** The options in the manual pages of macOS 15, less those that mean something else in GNU's programs. */
const OPTIONS = {
  cat: 'benstuv',
  chmod: 'Rfv',
  cp: 'HLPRafilnpsvx',
  cut: 'bcdfs',
  date: 'IRu',
  df: 'Pahikl',
  du: 'HLPacdhkmsx',
  fold: 'bsw',
  grep: 'ABCEFGHILRUabcefhilmnoqrsvwx',
  head: 'cn',
  ln: 'fnsv',
  mkdir: 'mpv',
  mktemp: 'dqu',
  mv: 'finv',
  od: 'A:N:bcdj:ot:vx',
  paste: 'ds',
  readlink: 'fn',
  rm: 'Rdfirv',
  sed: 'Eefnr',
  seq: 'fsw',
  stat: 'L',
  tail: 'Fcfnq',
  touch: 'achmrt',
  tr: 'Ccds',
  uniq: 'cdfisu',
  wc: 'clmw',
  xargs: '0EILPnprstx',
};
const LINUX_ONLY = 'flock|md5sum|nproc|setsid|sha\\d+sum|shuf|stdbuf|tac|timeout|watch|wget';
const BASH_4 = [
  /\b(mapfile|readarray|coproc) |\b(declare|local|typeset) -\w*[Agnlu]|wait -n|\bread -\w*[iN]/,
  /\$\{\w+(\[\S+\])?(,|\^|@[A-Za-z]\})|\[-\d+\]\}/,
  /&>>|\|& |;;?&\s|\bexec \{|\[\[ -v /,
  /\b(BASHPID|EPOCHSECONDS|EPOCHREALTIME)\b/,
];
/** What precedes a command: not a word, as in `hdfs dfs -cp` or in a sentence. */
const START = String.raw`(?:^|[|;&({'\x60]|\b(?:then|do|else|if)|^\s*-|command:)\s*(?:\w+=\S* )*`;

/** As in getopt, a colon marks an option whose value may follow it at once. */
function isKnown(word, options) {
  const withValue = options.match(/\w(?=:)/g)?.join('') ?? '';
  return new RegExp(`^-[${options}]*(\\d*|[${withValue}].*)$`).test(word);
}

function problemsIn(text) {
  return text.split('\n').flatMap((line) => {
    // The patterns of a case statement are not commands.
    const code = line.replace(/(^|\s)#.*|^\s*'.*\) return .*;;$/, '');
    const calls = code.matchAll(new RegExp(`${START}(${Object.keys(OPTIONS).join('|')})((?: -[\\w-]+)+)`, 'g'));
    const options = [...calls].flatMap(([, name, words]) =>
      words
        .trim()
        .split(' ')
        .filter((word) => word !== '--' && !isKnown(word, OPTIONS[name]))
        .map((word) => `${name} ${word}`),
    );
    const program = new RegExp(`${START}(${LINUX_ONLY}) [-\\d"$/]`).exec(code)?.[1];
    const isProbed = text.includes(`type -P ${program} `);
    return [...options, ...(isProbed ? [] : [program]), ...BASH_4.map((pattern) => pattern.exec(code)?.[0])].filter(
      Boolean,
    );
  });
}

function shellCode() {
  const files = readdirSync(join(root, 'lab'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((path) => /\.(bash|sh|yaml|md)$|hosts-bin/.test(path));
  const blocks = (text) => [...text.matchAll(/^```sh\n(.*?)^```/gms)].map(([, block]) => block).join('');
  return [
    ...[...files, join(root, 'README.md')].map((path) => {
      const text = readFileSync(path, 'utf8');
      return { path, text: path.endsWith('.md') ? blocks(text) : text };
    }),
    ...src.filter(({ path }) => path.startsWith('src/runbook/')),
  ];
}

test('scripts, runbooks, drills, lessons and the manual use nothing that macOS lacks', () => {
  const all = shellCode();
  expect(all.length).toBeGreaterThan(100);
  expect(all.flatMap(({ path, text }) => problemsIn(text).map((problem) => `${path}: ${problem}`))).toEqual([]);
});

test.each([
  ['sed -i s/a/b/ file', 'sed -i'],
  ['size=$(LC_ALL=C stat -c %s file)', 'stat -c'],
  ['ls | grep -oP x', 'grep -oP'],
  ['if true; then cp --parents a b; fi', 'cp --parents'],
  ['timeout 15 hdfs dfs -ls', 'timeout'],
  ['declare -A seen', 'declare -A'],
])('%s is found', (line, problem) => {
  expect(problemsIn(line)).toEqual([problem]);
});

test("BSD's awk can parse every awk program", () => {
  const programs = shellCode().flatMap(({ path, text }) =>
    [...text.matchAll(/\bawk(?: -[Fv] (?:'[^']*'|\S+))* '([^']+)'/g)].map(([, program]) => ({ path, program })),
  );
  expect(programs.length).toBeGreaterThan(20);
  const awk = process.platform === 'darwin' ? 'awk' : 'original-awk';
  const errors = programs.flatMap(({ path, program }) => {
    const { error, stderr } = spawnSync(awk, [program], { input: '', encoding: 'utf8' });
    return error !== undefined || /syntax error/.test(stderr) ? [`${path}: ${error?.message ?? stderr}`] : [];
  });
  expect(errors).toEqual([]);
});
