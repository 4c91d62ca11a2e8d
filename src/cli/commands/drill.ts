/** `halab drill list|show|run|new|check`: a cluster is broken as a file says, and judged. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { onCluster, type ClusterChoice } from '../../api/drill-cluster.js';
import { repeatLine, runInSimulator } from '../../api/run-drill.js';
import { wholeNumber } from '../../api/arguments.js';
import { LabError } from '../../base/errors.js';
import { checkOptionLimit } from '../../base/limits.js';
import { printableLine } from '../../base/printable.js';
import { shellWord } from '../../base/shell-word.js';
import type { Lab } from '../../cluster/lab.js';
import { labCommand } from '../../cluster/state/lab-command.js';
import { draftPlan } from '../../cluster/plan/draft.js';
import type { RuntimeOptions } from '../../cluster/plan/shape.js';
import { packageRoot } from '../../config/package-root.js';
import type { Consent } from '../../cluster/script-review.js';
import { placeOf, runsDir } from '../../cluster/state/state-dir.js';
import { stubAndReport } from '../../config/env-files.js';
import { topologyPathOf, writeClusterFiles } from '../../cluster/cluster-files.js';
import type { Drill } from '../../drill/file/drill.js';
import { readDrill } from '../../drill/file/read.js';
import { drawsFaults } from '../../drill/file/replay.js';
import { plainReport } from '../../report/text.js';
import type { RunResult } from '../../report/result.js';
import { expectationText, stepText, topologyText } from '../../drill/runner/words.js';
import { checkSimulable, notRunOf, type NotRun } from '../../drill/runner/runnable.js';
import { Tally } from '../../drill/tally.js';
import { runOnExisting } from '../../api/drill-existing.js';
import { runLive, stormSeedOf } from '../../api/drill-live.js';
import { runSeeds } from '../../api/drill-seeds.js';
import { relayingQuestions } from '../../tools/shared/question.js';
import { drillTemplate } from '../drill-template.js';
import { drillsDir, expandDrillSets, findDrill, kerberosDrills, shippedDrills } from '../../api/drills.js';
import { commandEnv } from '../../tools/shared/embedding.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { consentOf, type ScriptOptions } from '../../tools/shared/script-consent.js';
import { Exit, notice, print, printJson, table } from '../../tools/shared/terminal.js';
import { applyConfinementOptions, type ConfinementOptions } from '../confinement-options.js';
import { confirmDataLoss } from '../confirm-data-loss.js';
import { interruptible } from '../interrupt.js';
import { selectedLab } from '../selected-lab.js';
import { printPage, textStyle } from '../text-output.js';
import { shownHadoopValue } from '../../config/hadoop/shown.js';

interface Json {
  readonly json?: boolean;
}

export async function listDrills({ json, kerberos }: Json & Pick<RuntimeOptions, 'kerberos'>): Promise<void> {
  const drills = (kerberos === true ? kerberosDrills() : shippedDrills()).map(findDrill);
  if (json === true) printJson(drills.map(({ name, title, lesson, file }) => ({ name, title, lesson, file })));
  else print(table([['DRILL', 'TITLE'], ...drills.map(({ name, title }) => [name, title])]));
}

export async function showDrill(nameOrFile: string, { json }: Json): Promise<void> {
  const drill = findDrill(nameOrFile);
  const steps = drill.steps.map(stepText);
  const expectations = drill.expectations.map(expectationText);
  if (json === true) {
    const { name, title, lesson, file, profile } = drill;
    printJson({ name, title, lesson, file, profile, topology: topologyText(drill), steps, expectations });
    return;
  }
  const simulation = drill.kerberos ? '' : `, or simulate it with \`${repeatLine(nameOrFile)} --sim\``;
  print(
    [
      `${drill.name}: ${drill.title}`,
      '',
      drill.lesson,
      '',
      `cluster   ${topologyText(drill)}, profile ${drill.profile}`,
      ...[...drill.overrides.hadoop, ...drill.overrides.zoo].map(
        ([key, value]) => `          ${key} = ${shownHadoopValue(key, value)}`,
      ),
      ...steps.map((text, index) => `${index === 0 ? 'steps     ' : '          '}${index + 1}. ${text}`),
      ...expectations.map((text, index) => `${index === 0 ? 'expected  ' : '          '}${text}`),
      '',
      `Run it with \`${repeatLine(nameOrFile)}\`${simulation}.`,
      drill.file,
    ].join('\n'),
  );
}

/** Every file is looked at; the first fault of one does not hide those of another. */
export async function checkDrills(files: readonly string[], { json }: Json): Promise<number> {
  const valid: Drill[] = [];
  const checked = files.map((file) => {
    try {
      const drill = readDrill(file);
      valid.push(drill);
      return { file, drill: drill.name, sound: true };
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      return { file, sound: false, error: error.toString(), problems: error.data['problems'] };
    }
  });
  for (const drill of valid) await warnOfEnvFiles(drill);
  if (json === true) printJson(checked);
  else for (const { file, drill, sound, error } of checked) sound ? print(`${file}: drill ${drill}`) : notice(error!);
  return checked.every(({ sound }) => sound) ? Exit.OK : Exit.FAILED;
}

/** Reports the lines of the topology's env files that only a shell could evaluate. It runs nothing. */
async function warnOfEnvFiles(drill: Drill): Promise<void> {
  const path = topologyPathOf(drill);
  if (path.startsWith(join(packageRoot, 'configs'))) return;
  const warnings = new Set<string>();
  await draftPlan(path, { scripts: stubAndReport(warnings) }).catch((error: unknown) => {
    // The drill's own keys may complete the configuration, and its run reports what is wrong.
    if (!(error instanceof LabError)) throw error;
  });
  for (const warning of warnings) notice(`halab: warning: ${warning}`);
}

export async function newDrill(file: string): Promise<void> {
  if (!/\.ya?ml$/.test(file))
    throw new LabError('USAGE', `${file}: a drill file's name must end in .yaml`, {
      remedy: `halab drill new ${shellWord(`${file}.yaml`)}`,
    });
  if (existsSync(file)) throw new LabError('USAGE', `${file} already exists`, { remedy: 'choose another name' });
  const name =
    basename(file)
      .replace(/\.ya?ml$/, '')
      .replace(/[^A-Za-z0-9-]+/g, '-')
      .replace(/^[^A-Za-z]+/, '') || 'drill';
  const schemaFile = join(drillsDir, 'schema.json');
  const path = relative(dirname(resolve(file)), schemaFile);
  // Editors read the schema's location only up to the first space.
  const schema = /\s/.test(path) ? pathToFileURL(schemaFile).href : path;
  writeFileSync(file, drillTemplate(name, printableLine(schema)), { flag: 'wx' });
  print(`${file} was created. Run it with: ${repeatLine(file)}`);
}

export interface RunOptions extends PlaceOptions, ScriptOptions, ConfinementOptions, RuntimeOptions, Json {
  readonly sim?: boolean;
  readonly runs: string;
  readonly seed?: string;
  readonly jobs?: string;
  readonly record?: boolean;
  readonly verbose?: boolean;
  readonly topology?: string;
  readonly observers?: number;
  readonly ns?: string;
  readonly existing?: boolean;
  readonly yes?: boolean;
}

export async function runDrillCommand(names: readonly string[], options: RunOptions): Promise<number> {
  applyConfinementOptions(options);
  if (options.yes === true && options.existing !== true)
    throw new LabError('USAGE', '--yes applies only to an existing lab', { remedy: 'Add --existing, or omit --yes.' });
  const runtime = (['hadoop', 'zookeeper', 'kerberos'] as const).find((name) => options[name] !== undefined);
  const other = (['sim', 'existing'] as const).find((name) => options[name] === true);
  if (runtime !== undefined && other !== undefined)
    throw new LabError('USAGE', `--${runtime} cannot be used with --${other}`, {
      remedy:
        other === 'sim' ? "The simulator runs only halab's own roles." : 'An existing lab keeps its own runtimes.',
    });
  const lab = options.existing === true ? selectedLab(options, { destroys: options.yes === true }) : undefined;
  const wanted = expandDrillSets(names).map((name) => ({ name, drill: findDrill(name) }));
  const runs = wholeNumber('--runs', options.runs, 1);
  checkOptionLimit('runs', wanted.length * runs, `--runs ${options.runs}`);
  const isOne = wanted.length * runs === 1;
  const chosen: Live[] = [];
  const refused = new Refused(names);
  for (const { name, drill } of wanted) {
    try {
      const placed = lab === undefined ? await onCluster(drill, clusterIn(options), commandEnv()) : drill;
      chosen.push({ name, drill: placed, lab, consent: consentOf(options) });
    } catch (error) {
      if (isOne) throw error;
      refused.add(name, error, options);
    }
  }
  const seed = seedIn(options);
  if (options.sim !== true) {
    if (seed !== undefined && !wanted.some(({ drill }) => drawsFaults(drill)))
      throw new LabError('USAGE', '--seed applies only to simulated runs and to drills with random faults', {
        remedy: 'add --sim',
      });
    if (isOne) return exitOf(await relayingQuestions(() => live(chosen[0]!, options)));
    if (options.dir !== undefined && lab === undefined)
      throw new LabError('USAGE', '--dir keeps the lab of one live run', {
        remedy: 'Omit it, or run a single drill once.',
      });
    return relayingQuestions(() => liveRuns(chosen, runs, options, refused));
  }
  for (const { drill } of chosen) checkSimulable(drill);
  for (const { drill } of options.topology === undefined ? chosen : chosen.slice(0, 1)) await warnOfEnvFiles(drill);
  if (isOne) return one(chosen[0]!, seed ?? chosen[0]!.drill.seed ?? 1, options);
  const files = mkdtempSync(join(tmpdir(), 'halab-drill-'));
  try {
    const simulated = chosen.map(({ name, drill }, index) => ({
      name,
      drill,
      topology: writeClusterFiles(drill, join(files, String(index))),
      seed: seed ?? drill.seed ?? 1,
    }));
    return await many(simulated, runs, options, refused);
  } finally {
    rmSync(files, { recursive: true, force: true });
  }
}

const clusterIn = ({ topology, observers, ns }: RunOptions): ClusterChoice => ({
  topology,
  observers,
  nameservice: ns,
});

/** The drills that could not run. One fails the command if it was named, and not only part of a set. */
class Refused {
  readonly list: NotRun[] = [];
  hasNamed = false;
  readonly #named: readonly string[];

  constructor(named: readonly string[]) {
    this.#named = named;
  }

  /** Rethrows an error that is not a refusal. */
  add(name: string, error: unknown, { json }: Json): NotRun {
    const notRun = notRunOf(error);
    this.list.push(notRun);
    this.hasNamed ||= this.#named.includes(name);
    if (json === true) printJson({ ...notRun, verdict: 'not-run' });
    return notRun;
  }
}

const seedIn = ({ seed }: RunOptions): number | undefined =>
  seed === undefined ? undefined : wholeNumber('--seed', seed, 0);

interface Chosen {
  /** As the command line has it: a name, or a file. */
  readonly name: string;
  readonly drill: Drill;
}

interface Live extends Chosen {
  readonly consent: Consent;
  /** With --existing. */
  readonly lab: Lab | undefined;
}

interface Simulated extends Chosen {
  readonly topology: string;
  /** The first. */
  readonly seed: number;
}

const exitOf = ({ verdict }: RunResult): number => (verdict === 'passed' ? Exit.OK : Exit.FAILED);

function printReport(result: RunResult, options: RunOptions, lab?: Lab): void {
  const { verbose, record = result.mode === 'live' } = options;
  const env = commandEnv();
  const show = record ? labCommand(lab ?? { dir: placeOf(options, env).dir, env }, `show ${result.id}`) : undefined;
  printPage(plainReport(result, [], { style: textStyle(), verbose, show }));
}

/** One after the other, whatever becomes of one. */
async function liveRuns(chosen: readonly Live[], runs: number, options: RunOptions, refused: Refused): Promise<number> {
  const tallies: Tally[] = [];
  for (const each of chosen) {
    const tally = new Tally(each.drill.name);
    try {
      for (let run = 1; run <= runs; run++) {
        notice(`${each.drill.name}: run ${run} of ${runs}`);
        tally.add(await live(each, options, run - 1));
      }
      tallies.push(tally);
    } catch (error) {
      const { reason } = refused.add(each.name, error, options);
      if (options.json !== true) notice(`  not run: ${reason}`);
    }
  }
  if (options.json !== true) for (const tally of tallies) print(tally.text);
  return endOf(tallies, options, refused);
}

async function live({ name, drill, consent, lab }: Live, options: RunOptions, run = 0): Promise<RunResult> {
  const seed = stormSeedOf(drill, seedIn(options), run);
  const where = lab === undefined ? 'starting a lab' : `running on lab ${lab.plan.name}`;
  notice(`${drill.name}: ${where}${seed === undefined ? '' : `, with seed ${seed}`}`);
  const repeat = repeatLine(name, { ...options, seed });
  const how = {
    seed,
    onStep: (text: string) => notice(`  ${text}`),
    say: (text: string) => notice(`  ${text}`),
    dir: options.dir,
    name: options.name,
    consent,
    runtimes: options,
    onProgress: (text: string) => notice(`halab: ${text}`),
    repeat: lab === undefined ? repeat : labCommand(lab, `${repeat.slice('halab '.length)} --existing`),
    runs: options.record === false ? undefined : runsDir(lab ?? placeOf(options, commandEnv())),
    notice: (text: string) => notice(`halab: ${text}`),
  };
  const result = await interruptible(
    (signal) => {
      if (lab === undefined) return runLive(drill, { ...how, signal });
      const confirm = async (steps: readonly string[]): Promise<void> => {
        if (options.yes !== true) await confirmDataLoss(lab.plan.name, steps, signal);
      };
      return runOnExisting(drill, lab, { ...how, signal, confirm, nameservice: options.ns });
    },
    `interrupted: ${lab === undefined ? 'stopping' : 'restoring'} the lab`,
  );
  if (options.json === true) printJson(result);
  else printReport(result, options, lab);
  return result;
}

async function one({ name, drill }: Chosen, seed: number, options: RunOptions): Promise<number> {
  const result = await runInSimulator(drill, seed, {
    repeat: repeatLine(name, { ...options, seed }),
    runs: options.record === true ? runsDir(placeOf(options, commandEnv())) : undefined,
    name: options.name,
    notice,
  });
  if (options.json === true) printJson(result);
  else printReport(result, options);
  return exitOf(result);
}

/** Of one drill, while its runs go on. */
const FAILURES_TOLD = 10;

/** All drills share the threads, and what V8 has learnt in them. Each is told when its last run has ended. */
async function many(
  simulated: readonly Simulated[],
  runs: number,
  options: RunOptions,
  refused: Refused,
): Promise<number> {
  const threads =
    options.jobs === undefined
      ? Math.max(1, availableParallelism() - 1)
      : wholeNumber('--jobs', options.jobs, 1, 'jobs');
  const tallies = new Map(simulated.map(({ drill, topology }) => [topology, new Tally(drill.name)]));
  const jobs = simulated.flatMap(({ name, drill, topology, seed: first }) =>
    Array.from({ length: runs }, (_, index) => {
      const seed = first + index;
      return {
        file: drill.file,
        cluster: clusterIn(options),
        topology,
        seed,
        repeat: repeatLine(name, { ...options, seed }),
      };
    }),
  );
  let shown = performance.now();
  const onResult = (result: RunResult, { topology }: { readonly topology: string }): void => {
    const tally = tallies.get(topology)!;
    tally.add(result);
    const { drill, failed, first, adapted } = tally;
    if (tally.runs < runs) {
      // A thousand runs take minutes: who waits can look into a failure meanwhile.
      if (result.verdict !== 'passed' && failed <= FAILURES_TOLD) notice(`failed: ${result.repeat}`);
      if (performance.now() - shown < 2000) return;
      shown = performance.now();
      notice(`${drill}: ${tally.runs} of ${runs} runs, ${failed} failed`);
    } else if (options.json === true)
      printJson({ drill, runs, passed: runs - failed, failed, first: first ?? null, adapted });
    else {
      print(tally.text);
      if (first !== undefined) printReport(first, options);
    }
  };
  if (options.record === true) {
    // Worker threads return only results, so recorded runs use this thread.
    for (const { drill, topology } of simulated)
      for (const job of jobs.filter((each) => each.topology === topology)) {
        const how = { repeat: job.repeat, runs: runsDir(placeOf(options, commandEnv())), name: options.name, notice };
        onResult(await runInSimulator(drill, job.seed, how), job);
      }
  } else if (jobs.length > 0) await runSeeds(jobs, threads, onResult);
  return endOf([...tallies.values()], options, refused);
}

function endOf(tallies: readonly Tally[], { json }: Json, refused: Refused): number {
  if (json !== true) for (const { drill, reason } of refused.list) print(`${drill}: not run: ${reason}`);
  const notRun = refused.list.length;
  const bad = tallies.filter(({ failed }) => failed > 0).map(({ drill }) => drill);
  const total = tallies.length + notRun;
  const counts = [
    ...(notRun === 0 ? [] : [`${tallies.length - bad.length} passed`, `${notRun} not run`]),
    ...(bad.length === 0 ? [] : [`${bad.length} failed: ${bad.join(', ')}`]),
  ];
  if (total > 1 && json !== true) print(`\n${total} drills, ${counts.join(', ') || 'all passed'}`);
  return bad.length === 0 && tallies.length > 0 && !refused.hasNamed ? Exit.OK : Exit.FAILED;
}
