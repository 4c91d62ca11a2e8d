/** `halab kill-active`: rounds of breaking a lab under load, with a verdict. What lab/kill-active.sh runs. */
import { setTimeout as sleep } from 'node:timers/promises';
import { durationText } from '../../base/duration.js';
import type { Arena, RoleEnded } from '../../arena/arena.js';
import { openLiveArena } from '../../arena/live.js';
import { mappedRoles } from '../../base/cluster-map.js';
import { LabError, messageOf } from '../../base/errors.js';
import { checkOptionLimit } from '../../base/limits.js';
import { shellWord } from '../../base/shell-word.js';
import { openLab, type Lab } from '../../cluster/lab.js';
import { labCommand } from '../../cluster/state/lab-command.js';
import { placeOf, runsDir } from '../../cluster/state/state-dir.js';
import { userName } from '../../cluster/plan/surroundings.js';
import { withoutHa } from '../../config/hadoop/without-ha.js';
import { killDrill, rejoinQuorum, roundOf, type KillTarget, type RoundResult } from '../../drill/kill-round.js';
import { runDrill } from '../../drill/runner/run.js';
import { metaOf } from '../../drill/runner/words.js';
import { probeLab } from '../../cluster/probe.js';
import { rolesOf } from '../../observe/cluster-state.js';
import { addPhaseBars } from '../../report/phase-bars.js';
import type { RunResult } from '../../report/result.js';
import { TextPage } from '../../report/text-page.js';
import { addHeadline, plainReport } from '../../report/text.js';
import { handoverText, plural } from '../../report/words.js';
import { openRecording, type Recording } from '../../recorder/recording.js';
import type { RunMeta } from '../../recorder/run-file.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { Exit, notice, printJson, table } from '../../tools/shared/terminal.js';
import { missingStandby } from '../kill-active-guard.js';
import { printPage, textStyle } from '../text-output.js';
import { secondsOf } from './up.js';

export interface KillOptions extends PlaceOptions {
  readonly target: KillTarget;
  readonly rounds: string;
  readonly timeout: string;
  /** Of several nameservices, the one whose takeover is measured. */
  readonly ns?: string;
  readonly json?: boolean;
  readonly verbose?: boolean;
}

interface Measured {
  readonly round: RoundResult;
  readonly run: RunResult;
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
    throw new LabError('USAGE', `--rounds ${options.rounds}: expected a whole number of at least 1`);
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
  const measured: Measured[] = [];
  for (let round = 1; round <= rounds; round++) {
    if (round > 1) await sleep(Math.random() * PHASE_MS);
    const label = rounds === 1 ? '' : `round ${round}/${rounds}: `;
    const one = await oneRound(arena, lab, options, (text) => notice(`${label}${text}`));
    measured.push(one);
  }
  const results = measured.map(({ round }) => round);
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
  else printPage(resultText(measured, bad.length === 0, options));
  return bad.length === 0 ? Exit.OK : Exit.FAILED;
}

/** The round is worth its measure even where nothing can be recorded: that is told. */
async function oneRound(
  arena: Arena,
  lab: Lab,
  { target, limitMs, runs, ns, json, verbose }: Rounds,
  say: (text: string) => void,
): Promise<Measured> {
  const { profile, source } = lab.plan;
  const drill = killDrill(arena, target, limitMs, profile, Math.random());
  const nameservice = ns === undefined ? '' : ` --ns ${shellWord(ns)}`;
  const repeat = labCommand(lab, `kill-active${target === 'active' ? '' : ` --target ${target}`}${nameservice}`);
  const meta = { ...metaOf(drill, arena.map, { mode: 'live', repeat }), source };
  let from: string | undefined;
  let killed: readonly string[] = [];
  let recording: Recording | undefined;
  const needsStandby = target !== 'jn' && target !== 'zk-leader';
  // A NameNode that is starting gets time to become standby. One whose process is gone never will.
  const status = await probeLab(lab);
  const own = rolesOf(status).filter(({ id }) => mappedRoles(arena.map).some((role) => role.id === id));
  const alive = own.filter(({ kind, state, answers }) => kind === 'namenode' && (state === 'running' || answers));
  let refusal = needsStandby && alive.length < 2 ? missingStandby(lab, await arena.observe(), []) : undefined;
  if (refusal !== undefined) throw refusal;
  const ends: RoleEnded[] = [];
  const stopListening = arena.listen({ onEnd: (end) => void ends.push(end) });
  say('start writing');
  const result = await runDrill(drill, arena, {
    user: userName(),
    meta,
    async onBegin(begun: RunMeta) {
      // The first write can itself make the active abort, for example after its JournalNodes were restarted.
      const state = await arena.observe();
      refusal = needsStandby ? missingStandby(lab, state, ends) : undefined;
      if (refusal !== undefined) throw refusal;
      from = state.active;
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
  stopListening();
  // A role's exit is reported a moment after it happened, so `ends` is complete only now.
  if (refusal !== undefined) throw missingStandby(lab, await arena.observe(), ends) ?? refusal;
  const run = { ...result, id: recording?.id ?? result.id };
  await recording?.finish(run);
  await recording?.close();
  if (json === true && recording !== undefined) notice(`recorded: halab show ${recording.id}`);
  const hasFailed = run.verdict === 'broken' || run.expectations.some(({ held }) => !held);
  if (json !== true && hasFailed && killed.length > 0) printPage(plainReport(run, [], { style: textStyle(), verbose }));
  const round = roundOf(result, target, { from: from ?? '', killed, limitMs });
  await rejoinQuorum(arena, killed, userName(), limitMs);
  return { round, run };
}

function resultText(measured: readonly Measured[], passed: boolean, { verbose }: Rounds): string {
  const style = textStyle();
  const report = ({ run }: Measured): string => plainReport(run, [], { style, verbose, brief: true });
  const middle = measured.toSorted((a, b) => a.round.outageMs - b.round.outageMs)[measured.length >> 1];
  if (middle === undefined || measured.length === 1) return measured.map(report).join('');
  const page = new TextPage(style);
  const { median, least, most } = spread(
    measured.map(({ round }) => round),
    'outageMs',
  );
  const range = `${plural(measured.length, 'round')}, ${durationText(least)} to ${durationText(most)}`;
  addHeadline(page, passed ? 'passed' : 'failed', `Median outage ${durationText(median)}`, range);
  for (const failover of middle.run.failovers) addPhaseBars(page, failover, 'Median round: failover');
  page.gap();
  const rows = measured.map(({ round, run }) => [
    round.failedOver ? handoverText(round).replace('→', '->') : round.from,
    durationText(round.outageMs),
    String(round.acknowledged),
    String(round.missing.length),
    run.id,
  ]);
  page.line(table([['ACTIVE', 'OUTAGE', 'WRITES', 'LOST', 'RUN'], ...rows]));
  const detailed = measured.filter(({ run }) => verbose === true || run.verdict !== 'passed');
  return [page.toString(), ...detailed.map(report)].join('\n\n');
}

type Outage = 'outageMs' | 'zooKeeperOutageMs';

function spread(results: readonly RoundResult[], outage: Outage): { median: number; least: number; most: number } {
  const sorted = results.map((result) => result[outage]).sort((a, b) => a - b);
  return { median: sorted[Math.floor(sorted.length / 2)]!, least: sorted[0]!, most: sorted.at(-1)! };
}
