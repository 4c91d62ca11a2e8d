/** `halab runs [--all] [--json] [--remove RUN...]`: what is recorded. */
import { durationText } from '../../base/duration.js';
import { listRuns, removeRun, type ListedRun } from '../../recorder/runs.js';
import { isWatch, outageText, verdictWord } from '../../report/outcome.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { notice, print, printJson, table } from '../../tools/shared/terminal.js';
import { plural } from '../../report/words.js';
import { labRuns } from '../lab-runs.js';

interface RunsOptions extends PlaceOptions {
  readonly all?: boolean;
  readonly json?: boolean;
  readonly remove?: readonly string[];
}

export async function runs(options: RunsOptions): Promise<void> {
  const ofLab = labRuns(options);
  const { dir } = ofLab;
  const all = options.all === true;
  for (const name of options.remove ?? []) notice(`removed ${await removeRun(dir, all ? name : ofLab.find(name).id)}`);
  if (options.remove !== undefined) return;
  const stored = listRuns(dir);
  const found = all ? stored : stored.filter(ofLab.includes);
  const hidden = stored.length - found.length;
  if (hidden > 0) notice(`note: --all also lists ${plural(hidden, 'run')} of other or wiped labs`);
  if (options.json === true) {
    printJson(found.map(listed));
    return;
  }
  if (found.length === 0) {
    const where = hidden > 0 ? 'for this lab' : `in ${dir}`;
    notice(`nothing is recorded ${where} yet; run a drill or \`halab kill-active\` to make a recording`);
    return;
  }
  const labCell = (run: ListedRun): readonly string[] => (all ? [('file' in run && ofLab.labOf(run.file)) || '-'] : []);
  const head = ['RUN', 'DRILL', 'MODE', 'VERDICT', 'OUTAGE', 'TOOK', 'WHEN', ...(all ? ['LAB'] : [])];
  print(table([head, ...found.map((run) => [...row(run), ...labCell(run)])]));
  for (const run of found) {
    if (run.state === 'damaged') notice(run.damage);
    if (run.state === 'newer') notice(run.refusal.toString());
  }
}

/** A run as `--json` prints it. */
function listed(run: ListedRun): unknown {
  const { id, dir, bytes, state } = run;
  if (run.state === 'damaged') return { id, dir, bytes, state, damage: run.damage };
  if (run.state === 'newer') return { id, dir, bytes, state, format: run.refusal.data['found'] };
  const { meta, result, recordedAtMs, lab } = run.file;
  return {
    id,
    dir,
    bytes,
    state,
    drill: meta.drill,
    title: meta.title,
    mode: meta.mode,
    ...(meta.seed === undefined ? {} : { seed: meta.seed }),
    profile: meta.profile,
    ...(lab === undefined ? {} : { lab }),
    recordedAtMs,
    ...(result === undefined ? {} : { verdict: result.verdict, durationMs: result.durationMs }),
    ...(result?.client === undefined
      ? {}
      : { longestOutageMs: result.client.longestOutageMs, outageOpen: result.client.outageOpen }),
    ...(isWatch(meta) ? { watched: true } : {}),
  };
}

function row(run: ListedRun): readonly string[] {
  if (!('file' in run)) return [run.id, '-', '-', run.state, '-', '-', '-'];
  const { meta, result, recordedAtMs } = run.file;
  return [
    run.id,
    meta.round === undefined ? meta.drill : `${meta.drill} ${meta.round.number}/${meta.round.of}`,
    meta.seed === undefined ? meta.mode : `${meta.mode} ${meta.seed}`,
    result === undefined ? run.state : verdictWord({ ...meta, ...result }),
    result?.client === undefined ? '-' : outageText(result.client),
    result === undefined ? '-' : durationText(result.durationMs),
    localText(recordedAtMs),
  ];
}

/** `2026-11-25 16:59:02` in local time. */
function localText(wallMs: number): string {
  const date = new Date(wallMs);
  const two = (value: number): string => String(value).padStart(2, '0');
  const day = [date.getFullYear(), two(date.getMonth() + 1), two(date.getDate())].join('-');
  return `${day} ${[date.getHours(), date.getMinutes(), date.getSeconds()].map(two).join(':')}`;
}
