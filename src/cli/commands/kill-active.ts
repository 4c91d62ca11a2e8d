/** `halab kill-active`: rounds of breaking a lab under load, with a verdict. What lab/kill-active.sh runs. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Arena } from '../../arena/arena.js';
import { openLiveArena } from '../../arena/live.js';
import { mappedRoles } from '../../base/cluster-map.js';
import { LabError, messageOf } from '../../base/errors.js';
import { checkOptionLimit } from '../../base/limits.js';
import { shellWord } from '../../base/shell-word.js';
import { openLab, type Lab } from '../../cluster/lab.js';
import { placeOf, runsDir } from '../../cluster/state/state-dir.js';
import { userName } from '../../cluster/plan/surroundings.js';
import { withoutHa } from '../../config/hadoop/without-ha.js';
import { killDrill, rejoinQuorum, roundOf, type KillTarget, type RoundResult } from '../../drill/kill-round.js';
import { runDrill } from '../../drill/runner/run.js';
import { metaOf } from '../../drill/runner/words.js';
import { PHASES } from '../../report/stopwatch.js';
import { openRecording, type Recording } from '../../recorder/recording.js';
import type { RunMeta } from '../../recorder/run-file.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { Exit, notice, print, printJson, table } from '../../tools/shared/terminal.js';
import { secondsOf } from './up.js';

export interface KillOptions extends PlaceOptions {
  readonly target: KillTarget;
  readonly rounds: string;
  readonly timeout: string;
  /** Of several nameservices, the one whose takeover is measured. */
  readonly ns?: string;
  readonly json?: boolean;
}

/**
 * Rounds that follow each other at once would all meet the sessions at the same point between two pings and two ticks,
 * and so all measure the same time-out, not its spread: each comes a moment later, of any length up to this.
 */
const PHASE_MS = 5000;

/**
 * Resolves with 0 if every round came off: somebody served, nothing acknowledged is missing, never two that were
 * writable.
 */
export async function killActive(options: KillOptions): Promise<number> {
  const rounds = Number(options.rounds);
  if (!Number.isInteger(rounds) || rounds < 1)
    throw new LabError('USAGE', `--rounds ${options.rounds}: not a number of rounds`);
  checkOptionLimit('runs', rounds, `--rounds ${options.rounds}`);
  const limitMs = secondsOf(options.timeout);
  const place = placeOf(options);
  const lab = openLab(place);
  const arena = await openLiveArena(lab, options.ns);
  try {
    if (mappedRoles(arena.map).filter(({ kind }) => kind === 'namenode').length < 2) throw withoutHa();
    return await carryOut(arena, lab, { ...options, count: rounds, limitMs, runs: runsDir(place) });
  } finally {
    await arena.close();
  }
}

interface Rounds extends KillOptions {
  readonly count: number;
  readonly limitMs: number;
  /** Directory of recordings. */
  readonly runs: string;
}

async function carryOut(arena: Arena, lab: Lab, options: Rounds): Promise<number> {
  const { count: rounds } = options;
  const results: RoundResult[] = [];
  for (let round = 1; round <= rounds; round++) {
    if (round > 1) await sleep(Math.random() * PHASE_MS);
    const label = rounds === 1 ? '' : `round ${round}/${rounds}: `;
    const result = await oneRound(arena, lab, options, (text) => notice(`${label}${text}`));
    results.push(result);
    for (const path of result.missing.slice(0, 10)) notice(`${label}LOST: ${path}`);
    for (const conflict of result.conflicts.slice(0, 10)) notice(`${label}BROKEN: ${conflict}`);
  }
  const bad = results.filter((result) => result.missing.length > 0 || result.conflicts.length > 0);
  if (options.json === true)
    printJson({
      name: lab.plan.name,
      target: options.target,
      passed: results.length - bad.length,
      failed: bad.length,
      outageMs: spread(results, 'outageMs'),
      zooKeeperOutageMs: spread(results, 'zooKeeperOutageMs'),
      rounds: results,
    });
  else print(resultText(results));
  return bad.length === 0 ? Exit.OK : Exit.FAILED;
}

/** The round is worth its measure even where nothing can be recorded: that is told. */
async function oneRound(
  arena: Arena,
  lab: Lab,
  { target, limitMs, runs, ns }: Rounds,
  say: (text: string) => void,
): Promise<RoundResult> {
  const { profile, source } = lab.plan;
  const drill = killDrill(arena, target, limitMs, profile, Math.random());
  const nameservice = ns === undefined ? '' : ` --ns ${shellWord(ns)}`;
  const repeat = `halab kill-active${target === 'active' ? '' : ` --target ${target}`}${nameservice}`;
  const meta = { ...metaOf(drill, arena.map, { mode: 'live', repeat }), source };
  let from: string | undefined;
  let killed: readonly string[] = [];
  let recording: Recording | undefined;
  const result = await runDrill(drill, arena, {
    user: userName(),
    meta,
    async onBegin(begun: RunMeta) {
      from = (await arena.observe()).active;
      recording = await openRecording(runs, begun, { lab: lab.dir, onTrouble: notice }).catch((error: unknown) => {
        notice(`not recorded: ${messageOf(error)}`);
        return undefined;
      });
    },
    record(entry) {
      recording?.append(entry);
      if (entry.kind !== 'action') return;
      if (killed.length === 0) killed = entry.targets;
      say(entry.text);
    },
  });
  if (recording !== undefined) {
    await recording.finish({ ...result, id: recording.id });
    await recording.close();
    notice(`recorded: halab show ${recording.id}`);
  }
  const round = roundOf(result, target, { from: from ?? '', killed, limitMs });
  say(`${round.to} serves after ${Math.round(round.outageMs)} ms`);
  await rejoinQuorum(arena, killed, userName(), limitMs);
  return round;
}

const ms = (value: number | undefined): string => (value === undefined ? '-' : String(Math.round(value)));

function resultText(results: readonly RoundResult[]): string {
  const rows = [
    ['KILLED', 'ACTIVE', 'OUTAGE', 'ZOOKEEPER', ...PHASES.map((phase) => phase.toUpperCase()), 'WRITES', 'LOST', 'TWO'],
    ...results.map((result) => [
      result.killed.length > 2 ? `${result.killed.length} roles` : result.killed.join(','),
      result.failedOver ? `${result.from} -> ${result.to}` : result.from,
      `${ms(result.outageMs)} ms`,
      `${ms(result.zooKeeperOutageMs)} ms`,
      ...PHASES.map((phase) => ms(result.times?.phases[phase])),
      String(result.acknowledged),
      String(result.missing.length),
      String(result.conflicts.length),
    ]),
  ];
  const summary = (outage: Outage): string => {
    const { median, least, most } = spread(results, outage);
    const range = `(median; ${ms(least)}-${ms(most)}, ${results.length} rounds)`;
    return `${ms(median)} ms${results.length > 1 ? ` ${range}` : ''}`;
  };
  const lost = results.reduce((sum, result) => sum + result.missing.length, 0);
  const two = results.reduce((sum, result) => sum + result.conflicts.length, 0);
  const writes = results.reduce((sum, result) => sum + result.acknowledged, 0);
  return (
    `${table(rows)}\n\noutage ${summary('outageMs')}; without ZooKeeper writes ` +
    `${summary('zooKeeperOutageMs')}; ${writes} acknowledged writes, ${lost} lost; two writable NameNodes: ` +
    `${two === 0 ? 'never' : `${two} times`}`
  );
}

type Outage = 'outageMs' | 'zooKeeperOutageMs';

function spread(results: readonly RoundResult[], outage: Outage): { median: number; least: number; most: number } {
  const sorted = results.map((result) => result[outage]).sort((a, b) => a - b);
  return { median: sorted[Math.floor(sorted.length / 2)]!, least: sorted[0]!, most: sorted.at(-1)! };
}
