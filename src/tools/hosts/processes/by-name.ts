/** pgrep, pkill, killall and pidof for a lab host, with the options and exit codes of procps and psmisc. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { LabError } from '../../../base/errors.js';
import { orElse } from '../../../base/or-else.js';
import { onHost } from '../../shared/on-host.js';
import { processFacts } from '../../../cluster/process/processes.js';
import { notice, print } from '../../shared/terminal.js';
import type { HostProcess } from './host-processes.js';
import {
  isOfUsers,
  listOf,
  patternOf,
  readStrictOptions,
  signalAll,
  takeSignal,
  type StrictOptions,
} from './selection.js';

const MATCH_OPTIONS = `full,f ignore-case,i exact,x inverse,v newest,n oldest,o count,c ignore-ancestors,A
  euid,u= uid,U= parent,P= pidfile,F=`;

function matching(processes: readonly HostProcess[], { values, operands }: StrictOptions): readonly HostProcess[] {
  if (operands.length > 1) throw new LabError('USAGE', 'only one pattern can be provided');
  if (operands.length === 0 && !['euid', 'uid', 'parent', 'pidfile', 'newest', 'oldest'].some((it) => values.has(it)))
    throw new LabError('USAGE', 'no matching criteria specified');
  const ignoreCase = values.has('ignore-case');
  const pattern = patternOf(operands[0] ?? '.*', { ignoreCase, isWhole: values.has('exact') });
  const given = (name: string, test: (value: string) => boolean): boolean =>
    !values.has(name) || test(values.get(name) ?? '');
  const pidInFile = orElse(() => Number.parseInt(readFileSync(onHost(values.get('pidfile') ?? ''), 'utf8'), 10), 0);
  const matches = (each: HostProcess): boolean =>
    pattern.test(values.has('full') ? each.command : each.name) &&
    ['euid', 'uid'].every((name) => given(name, (users) => isOfUsers(each, users))) &&
    given('parent', (parents) => listOf(parents).includes(String(each.ppid))) &&
    given('pidfile', () => pidInFile === each.pid);
  const found = processes.filter((each) => matches(each) !== values.has('inverse'));
  const byAge = found.toSorted((a, b) => a.started - b.started);
  return values.has('newest') ? byAge.slice(-1) : values.has('oldest') ? byAge.slice(0, 1) : found;
}

export function pgrep(args: readonly string[], processes: readonly HostProcess[]): number {
  const options = readStrictOptions(args, `${MATCH_OPTIONS} list-name,l list-full,a delimiter,d= quiet,q`);
  const { values } = options;
  const found = matching(processes, options);
  const lineOf = ({ pid, name, command }: HostProcess): string =>
    values.has('list-full') ? `${pid} ${command}` : values.has('list-name') ? `${pid} ${name}` : String(pid);
  if (values.has('count')) print(String(found.length));
  else if (found.length > 0 && !values.has('quiet')) print(found.map(lineOf).join(values.get('delimiter') ?? '\n'));
  return found.length > 0 ? 0 : 1;
}

export function pkill(args: readonly string[], processes: readonly HostProcess[]): number {
  const { signal = 'TERM', rest } = takeSignal(args);
  const options = readStrictOptions(rest, `${MATCH_OPTIONS} echo,e signal=`);
  const killed = signalAll(matching(processes, options), options.values.get('signal') ?? signal);
  if (options.values.has('echo')) for (const { name, pid } of killed) print(`${name} killed (pid ${pid})`);
  if (options.values.has('count')) print(String(killed.length));
  return killed.length > 0 ? 0 : 1;
}

const WAIT_POLL_MS = 50;

export async function killall(args: readonly string[], processes: readonly HostProcess[]): Promise<number> {
  const { signal = 'TERM', rest } = takeSignal(args);
  const known = 'exact,e ignore-case,I quiet,q regexp,r signal,s= user,u= verbose,v wait,w';
  const { values, operands } = readStrictOptions(rest, known);
  const user = values.get('user');
  if (operands.length === 0 && user === undefined) throw new LabError('USAGE', 'no process name specified');
  const own = processes.filter((each) => user === undefined || isOfUsers(each, user));
  const named = (name: string): readonly HostProcess[] => {
    const isWhole = !values.has('regexp');
    const text = isWhole ? basename(name).replace(/[^\w-]/g, '\\$&') : name;
    const pattern = patternOf(text, { ignoreCase: values.has('ignore-case'), isWhole });
    return own.filter((each) => pattern.test(each.name));
  };
  const missing = operands.filter((name) => named(name).length === 0);
  const chosen = operands.length === 0 ? own : [...new Set(operands.flatMap(named))];
  const killed = signalAll(chosen, values.get('signal') ?? signal);
  if (values.has('verbose')) for (const { name, pid } of killed) notice(`Killed ${name}(${pid})`);
  if (!values.has('quiet')) for (const name of missing) notice(`${name}: no process found`);
  while (values.has('wait') && killed.some(({ pid }) => processFacts(pid) !== undefined)) await sleep(WAIT_POLL_MS);
  return killed.length > 0 && missing.length === 0 ? 0 : 1;
}

export function pidof(args: readonly string[], processes: readonly HostProcess[]): number {
  const { values, operands } = readStrictOptions(args, 'single-shot,s quiet,q scripts,x omit-pid,o=');
  const omitted = listOf(values.get('omit-pid') ?? '');
  const pids = processes
    .filter(({ name, pid }) => operands.some((it) => basename(it) === name) && !omitted.includes(String(pid)))
    .map(({ pid }) => pid)
    .reverse();
  if (pids.length > 0 && !values.has('quiet'))
    print(pids.slice(0, values.has('single-shot') ? 1 : undefined).join(' '));
  return pids.length > 0 ? 0 : 1;
}
