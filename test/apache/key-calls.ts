/** Finds the calls of Configuration's getters in the bytecode of a Hadoop release, with the key of each. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { KeyType, KeyTypes } from '../../src/config/hadoop/key-types.js';

interface KeyCall {
  /** `*` stands for a part that is computed, such as the id of a nameservice. */
  readonly key: string;
  /** `getInt`, `getTimeDuration`, ... */
  readonly getter: string;
  /** The arguments of type TimeUnit. */
  readonly units: readonly string[];
}

const UNKNOWN = '*';
const INSTRUCTION = /^ +\d+: (\w+)[^/]*(?:\/\/ \w+ ?(.*))?$/;
const PUSHES = /^(ldc|.const_|.ipush|[ilfda]load(_|$)|getstatic|new$)/;
const COMBINES = /^[ilfd](add|sub|mul|div)$/;
const REPLACES = /^(getfield|checkcast|.2.)$/;

/**
 * Follows strings through the operand stack, in the output of `javap -c`. After any other instruction than those that
 * prepare arguments, the stack is unknown, so a call may be missed but never gets a wrong key.
 */
function callsIn(code: string): KeyCall[] {
  const calls: KeyCall[] = [];
  let stack: string[] = [];
  for (const line of code.split('\n')) {
    const [, op = '', operand = ''] = INSTRUCTION.exec(line) ?? [];
    if (op === 'new') stack.push('');
    else if (op.startsWith('ldc') && line.includes('// String')) stack.push(operand);
    else if (PUSHES.test(op)) stack.push(/^java\/util\/concurrent\/TimeUnit\.(\w+)/.exec(operand)?.[1] ?? UNKNOWN);
    else if (REPLACES.test(op)) stack.splice(-1, 1, UNKNOWN);
    else if (COMBINES.test(op)) stack.splice(-2, 2, UNKNOWN);
    else if (op === 'dup') stack.push(stack.at(-1) ?? UNKNOWN);
    else if (op.startsWith('invoke')) {
      const [, method = '', parameters = '', result] = /^(.*):\((.*)\)(.*)$/.exec(operand) ?? [];
      const types = parameters.match(/\[*(L[^;]+;|\w)/g) ?? [];
      const args = types.map(() => stack.pop() ?? UNKNOWN).reverse();
      const receiver = /static|dynamic/.test(op) ? UNKNOWN : (stack.pop() ?? UNKNOWN);
      const getter = /\/(?:Hdfs)?Configuration\.(get\w*)$/.exec(method)?.[1];
      const units = args.filter((_, index) => types[index]?.endsWith('/TimeUnit;'));
      if (getter !== undefined && /^[a-z]/.test(args[0] ?? '')) calls.push({ key: args[0]!, getter, units });
      const isBuilder = /\/StringBuilder\.(append|toString)$/.test(method);
      if (result !== 'V') stack.push(isBuilder ? receiver + (args[0] ?? '') : UNKNOWN);
    } else stack = [];
  }
  return calls;
}

/** `jars` is the directory of the release's jars. */
function keyCallsOf(jars: string, version: string): readonly KeyCall[] {
  const work = mkdtempSync(join(tmpdir(), 'halab-classes-'));
  try {
    for (const artifact of ['hadoop-common', 'hadoop-hdfs', 'hadoop-hdfs-client'])
      execFileSync('jar', ['xf', join(jars, `${artifact}-${version}.jar`), 'org'], { cwd: work });
    const readers = readdirSync(work, { recursive: true, encoding: 'utf8' }).filter(
      (name) => name.endsWith('.class') && readFileSync(join(work, name)).includes('apache/hadoop/conf/Configuration'),
    );
    return callsIn(
      execFileSync('javap', ['-J-XX:TieredStopAtLevel=1', '-p', '-c', ...readers], {
        cwd: work,
        encoding: 'utf8',
        maxBuffer: 1 << 28,
      }),
    );
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

const TYPE_OF_CALL: Readonly<Record<string, KeyType>> = {
  'getInt': 'int',
  'getLong': 'long',
  'getLongBytes': 'size',
  'getFloat': 'decimal',
  'getDouble': 'decimal',
  'getBoolean': 'boolean',
  'getTimeDuration MILLISECONDS': 'milliseconds',
  'getTimeDuration SECONDS MILLISECONDS': 'seconds',
  'getTimeDuration SECONDS': 'whole-seconds',
  'getTrimmedStringCollection': 'set',
};

/** The type on which the calls for one key agree. A plain get beside a typed one only tests or prints the value. */
function typeOf(calls: readonly KeyCall[]): KeyType | undefined {
  if (calls.every(({ getter }) => getter === 'get')) return 'untrimmed';
  const types = new Set(calls.flatMap(({ getter, units }) => TYPE_OF_CALL[[getter, ...units].join(' ')] ?? []));
  // A reader that needs whole seconds can truncate the finer value.
  if (types.has('seconds')) types.delete('whole-seconds');
  return types.size === 1 ? [...types][0] : undefined;
}

/** The keys of HDFS, HA and RPC, and of Hadoop's other parts that a role or client uses. */
const RELEVANT =
  /^(dfs|ha|ipc|hadoop\.(caller|http|security\.groups|shell|user)|fs\.(defaultFS|trash|viewfs)|io\.file)/;

/** The types in a release, in the order of their keys. A suffix that a call appends is left out. */
export function keyTypesOf(jars: string, version: string): KeyTypes {
  const calls = Map.groupBy(keyCallsOf(jars, version), ({ key }) => key.replace(/\.\*$/, ''));
  const keys = [...calls.keys()].filter((key) => RELEVANT.test(key) && !key.includes(UNKNOWN)).sort();
  return Object.fromEntries(
    keys.flatMap((key) => {
      const type = typeOf(calls.get(key)!);
      return type === undefined ? [] : [[key, type]];
    }),
  );
}

/** The text of src/config/hadoop/gen/key-types.ts. */
export function keyTypesSource(types: KeyTypes): string {
  const groups = [...Map.groupBy(Object.keys(types), (key) => types[key])].map(
    ([type, keys]) => `  "${type}": [\n${keys.map((key) => `    "${key}",\n`).join('')}  ],\n`,
  );
  return (
    '/** The keys of Hadoop 3.3.6 by the getter that reads them, written by test/apache/key-types.test.ts. */\n' +
    `export const KEYS_BY_TYPE = {\n${groups.join('')}};\n`
  );
}
