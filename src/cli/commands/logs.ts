/** `halab logs [TARGET...]`: the logs of a lab's roles, merged in time order. */
import { setTimeout as sleep } from 'node:timers/promises';
import { DamageList, damageWarning } from '../../base/file-damage.js';
import { printableLine } from '../../base/printable.js';
import { withChangedRoles } from '../../cluster/lab.js';
import { rolesOfPlan } from '../../cluster/plan/plan.js';
import { openLogs, type LogLevel, type LogLine } from '../../cluster/process/logs.js';
import { stateDir } from '../../cluster/state/state-dir.js';
import { liveCluster } from '../live-cluster.js';
import { setExitCode } from '../../tools/shared/embedding.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { Exit, notice, print } from '../../tools/shared/terminal.js';

interface LogsOptions extends PlaceOptions {
  readonly follow?: boolean;
  readonly lines: number;
  readonly level: LogLevel;
  readonly json?: boolean;
}

const SEVERITY: Readonly<Record<LogLevel, number>> = { debug: 0, info: 1, warn: 2, error: 3 };
const POLL_MS = 200;

export async function logs(targets: readonly string[], options: LogsOptions): Promise<void> {
  const { arena } = liveCluster(options);
  const { lab } = arena;
  const roles = (await arena.resolve(targets.length === 0 ? ['all'] : targets)).map(({ id }) => id);
  const damage = new DamageList((each) => notice(damageWarning(each)));
  const onDamage = damage.report;
  // The last lines of a level can be anywhere in a log.
  const readers = [openLogs(lab, { roles, onDamage, lines: options.level === 'debug' ? options.lines : Infinity })];
  const read = (): readonly LogLine[] =>
    readers.flatMap((reader) => reader.read()).filter(({ level }) => SEVERITY[level] >= SEVERITY[options.level]);
  const show = (lines: readonly LogLine[]): void => {
    const width = Math.max(...roles.map((id) => id.length));
    for (const line of lines) print(options.json === true ? JSON.stringify(line) : lineText(line, width));
  };
  const history = read();
  show(history.slice(-options.lines));
  if (options.follow !== true) {
    if (damage.all.length > 0) setExitCode(Exit.FAILED);
    else if (history.length === 0) notice(`No matching log lines in ${stateDir(lab.dir).logsDir}.`);
    return;
  }
  for (;;) {
    await sleep(POLL_MS);
    // A lab that is built by hand gains roles.
    const all = targets.length === 0 && lab.plan.byHand ? rolesOfPlan(withChangedRoles(lab).plan) : [];
    const added = all.flatMap(({ id }) => (roles.includes(id) ? [] : id));
    roles.push(...added);
    if (added.length > 0) readers.push(openLogs(lab, { roles: added, onDamage }));
    show(read());
  }
}

function lineText({ role, wallMs, level, text, continued }: LogLine, roleWidth: number): string {
  const local = new Date(wallMs - new Date(wallMs).getTimezoneOffset() * 60_000);
  const label = continued === true ? '' : level.toUpperCase();
  const message = printableLine(text.replaceAll('\t', '  '));
  return `${local.toISOString().slice(11, 23)} ${role.padEnd(roleWidth)} ${label.padEnd(5)} ${message}`;
}
