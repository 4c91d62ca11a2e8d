/** ps for a lab host, with the columns of procps on every system. The machine's ps supplies all but the names. */
import { print } from '../../shared/terminal.js';
import type { HostProcess } from './host-processes.js';
import { machineProcesses, runMachineProgram } from './machine.js';
import { psRequest } from './ps-request.js';

interface Values {
  readonly header: string;
  readonly of: (process: HostProcess) => string;
}

/** BSD's names for columns of procps. Its `stime` is the CPU time in the kernel. */
const BSD_KEYS: ReadonlyMap<string, string> = new Map([
  ['stime', 'start'],
  ['c', 'cpu'],
  ['s', 'state'],
]);

function valuesOf(key: string, processes: readonly HostProcess[]): Values {
  if (/^(args|cmd|command)$/.test(key)) return { header: key === 'cmd' ? 'CMD' : 'COMMAND', of: (it) => it.command };
  if (/^(comm|exe|fname|ucmd|ucomm)$/.test(key)) return { header: 'COMMAND', of: (it) => it.name };
  if (key === 'pid' || key === 'ppid') return { header: key.toUpperCase(), of: (it) => String(it[key]) };
  const pids = [process.pid, ...processes.map(({ pid }) => pid)].join();
  const own = process.platform === 'linux' ? undefined : BSD_KEYS.get(key);
  const [header = '', ...lines] = runMachineProgram('ps', ['-ww', '-o', 'pid', '-o', own ?? key, '-p', pids])
    .stdout.split('\n')
    .map((line) => /^ *(\S+) +(.*?) *$/.exec(line) ?? []);
  const cells = new Map(lines.map(([, pid, value]) => [Number(pid), value]));
  // An empty cell would shift the fields that awk counts. BSD's ps lacks some of the columns.
  return {
    header: (own === undefined ? header[2] : undefined) ?? key.toUpperCase(),
    of: ({ pid }) => cells.get(pid) || '-',
  };
}

export function ps(args: readonly string[], processes: readonly HostProcess[]): number {
  const { selects, pids, columns, hasHeader, sortBy } = psRequest(args);
  // A drill's `on: client` step is outside the hosts, and may ask about the user's own program by its pid.
  const asked = process.env.HALAB_CLIENT_STEP ? pids.filter((pid) => !processes.some((each) => each.pid === pid)) : [];
  const outside = asked.flatMap((pid) => machineProcesses().filter((each) => each.pid === pid));
  const selected = [...processes.filter(selects), ...outside.map((each) => ({ ...each, isRole: false }))];
  const known = new Map<string, Values>();
  const column = (key: string): Values => {
    const values = known.get(key) ?? valuesOf(key, selected);
    known.set(key, values);
    return values;
  };
  if (sortBy !== undefined) {
    const { of } = column(sortBy.replace(/^[+-]/, ''));
    selected.sort((a, b) => of(a).localeCompare(of(b), 'en', { numeric: true }) * (sortBy.startsWith('-') ? -1 : 1));
  }
  const cells = columns.map(({ key, header }, index) => {
    const values = column(key);
    const texts = [...(hasHeader ? [header ?? values.header] : []), ...selected.map(values.of)];
    const width = Math.max(...texts.map(({ length }) => length));
    const isNumeric = texts.slice(hasHeader ? 1 : 0).every((text) => /^[\d.:]+$/.test(text));
    return texts.map((text) =>
      isNumeric ? text.padStart(width) : index < columns.length - 1 ? text.padEnd(width) : text,
    );
  });
  for (const row of cells[0]?.keys() ?? []) print(cells.map((texts) => texts[row]).join(' '));
  return selected.length > 0 ? 0 : 1;
}
