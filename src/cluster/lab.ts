/** A lab on disk: its plan and its place. Making one writes the state directory and starts nothing. */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { hasCode, LabError, messageOf } from '../base/errors.js';
import { orElse } from '../base/or-else.js';
import { refuseNewerFormat } from '../base/stored-format.js';
import type { Profile } from '../config/profile.js';
import { absoluteChoice, type RuntimeChoices } from '../config/runtimes.js';
import { makeDirectory } from '../host/live/make-directory.js';
import { followFiles } from './by-hand/follow.js';
import { chooseForLab, type ComposeOption, type LabChoice, type LabFiles } from './lab-choice.js';
import { allotAddresses } from './plan/addresses.js';
import { installationOf, inThisInstallation } from './plan/bundled.js';
import type { Described, Draft } from './plan/draft.js';
import { checkGiven, checkVacant, claimDirectory, isLabDirectory } from './directory/lab-directory.js';
import type { PathTable } from './paths/table.js';
import { checkNames } from './plan/names.js';
import { hasRecord, isOccupied, ownedPaths } from './directory/ownership.js';
import { isPresent } from './state/is-present.js';
import { bookTopology } from './plan/default-topology.js';
import { checkSameEndpoints } from './plan/fixed-endpoints.js';
import {
  changesFiles,
  hasSettings,
  type FixedEndpoints,
  type RuntimeOptions,
  type Shape,
  type StoredShape,
} from './plan/shape.js';
import type { Origin } from './plan/user-places.js';
import type { ShapedFiles } from './shaped-lab.js';
import { envOf, hasSameSettings, mapOfPlan, rolesOfPlan, type Lab, type Plan } from './plan/plan.js';
import { describeHosts } from './host-conf/describe-host.js';
import { giveJournals } from './join-journal.js';
import { checkStillThere } from './moved-source.js';
import { prefersOneAddress, windowsWarnings } from './plan/loopback.js';
import { readPidFile } from './process/pid-file.js';
import { removedProgramWarnings } from './process/removed-program.js';
import { registerLab, similarLab } from './registry.js';
import { renderHosts } from './render-hosts.js';
import { notFollowed, replan } from './replan.js';
import { withReleasesOf } from './plan/releases.js';
import { selectionOf } from './plan/select-files.js';
import { readScriptChoice, saveScriptChoice } from './state/script-choice.js';
import { draftWithConsent, type Consent } from './script-review.js';
import { hostHome, hostRoot, isByHand, pidFile, stateDir, type LabPlace } from './state/state-dir.js';

export type { Lab } from './plan/plan.js';
import { labCommand } from './state/lab-command.js';
import { replaceFile } from './state/state-file.js';
import { provideMyIds } from './first-use.js';
import { PRIVATE } from './plan/copy-mode.js';
import { followOriginals, followValidOriginals } from './follow-originals.js';
import { checkStoredPlan } from './plan/stored-plan.js';

export interface LabOptions {
  /** Topology file, or a directory with one or with the configuration files. Absent: the book's. */
  readonly topology?: string | undefined;
  readonly compose?: ComposeOption | undefined;
  /** If `topology` is a copy of the user's files, what it was written from. */
  readonly origin?: Origin | undefined;
  readonly profile?: Profile | undefined;
  /** All hosts on 127.0.0.1, ports shifted: what systems without loopback aliases get by themselves. */
  readonly oneAddress?: boolean | undefined;
  /** Whether other accounts may connect. Default: the lab's stored choice, which begins as false. */
  readonly allowOtherUsers?: boolean | undefined;
  readonly shape?: Shape | undefined;
  /** Removes the settings of earlier starts. */
  readonly reset?: boolean | undefined;
  /**
   * Stops a running lab whose profile or settings change, after the new ones have been checked. Without it, such a
   * change is refused.
   */
  readonly stop?: ((lab: Lab) => Promise<unknown>) | undefined;
  readonly endpoints?: FixedEndpoints | undefined;
  readonly runtimes?: RuntimeOptions | undefined;
  /** Reports the progress of fetching a release. */
  readonly onProgress?: ((text: string) => void) | undefined;
  /** Aborts such a fetch. */
  readonly signal?: AbortSignal | undefined;
  /** How to decide about the user's scripts. Without it, only the lab's stored decision applies. */
  readonly consent?: Consent | undefined;
  /** False leaves no trace in the state home: `halab list` then shows the lab only while it runs. */
  readonly isListed?: boolean;
  /** The caller prints no warnings about an existing lab, so they need not be complete. */
  readonly omitsWarnings?: boolean;
}

/** A lab together with the files that it was made from, as they were read now. */
export interface OpenedLab {
  readonly lab: Lab;
  readonly described: Described;
  readonly paths: PathTable;
  readonly made: boolean;
  readonly variant?: LabChoice['variant'];
  readonly warnings: readonly string[];
}

type Request = LabOptions & LabFiles;

type StoredLab = Plan & { readonly startedAt?: number; readonly installation?: string };

/** The lab of this place. Throws LabError `NO_LAB` if there is none. */
export function openLab(place: LabPlace): Lab {
  const { labFile, dir } = stateDir(place.dir);
  let text: string;
  try {
    text = readFileSync(labFile, 'utf8');
  } catch {
    const meant = similarLab(dir, place.env ?? process.env);
    throw new LabError('NO_LAB', `no lab in ${dir}`, {
      remedy:
        meant === undefined
          ? 'Start one with `halab up`, or select one with --name or --dir.'
          : `Did you mean --name ${meant}? \`halab list\` shows your labs.`,
    });
  }
  try {
    const parsed = JSON.parse(text) as StoredLab | null;
    refuseNewerFormat(labFile, parsed?.version, 4);
    checkStoredPlan(parsed);
    const { startedAt, installation, ...plan } = parsed as StoredLab;
    if (plan.byHand) return followFiles({ dir, plan, startedAt, env: place.env });
    const stored = completed(plan);
    const lab = { dir, plan: inThisInstallation(dir, stored, installation), startedAt, env: place.env };
    // The links that identified an earlier release's installation are about to be replaced.
    if (lab.plan !== stored && installation === undefined) orElse(() => saveLab(lab), undefined);
    return lab;
  } catch (error) {
    if (hasCode(error, 'NEWER_FORMAT')) throw error;
    throw new LabError('BAD_LAB', `${labFile}: ${messageOf(error)}`, {
      remedy: isLabDirectory(dir)
        ? `Remove it with \`${labCommand(place, 'down --wipe')}\` and start again.`
        : 'This does not appear to be a lab file. Specify another directory with --dir.',
    });
  }
}

/** A plan that an earlier release wrote lacks what the next `up` will write. */
function completed(plan: Plan & { readonly zooFile?: string }): Plan {
  const { zooFile, ...rest } = plan;
  return {
    ...rest,
    electionZnode: plan.electionZnode ?? `/hadoop-ha/${plan.nameservice}`,
    hosts: zooFile === undefined ? plan.hosts : plan.hosts.map((host) => ({ zooFile, ...host })),
  };
}

export function labExists(place: LabPlace): boolean {
  return existsSync(stateDir(place.dir).labFile);
}

/** Applies the user's files to `lab`, or makes the lab from them. */
export async function openFromFiles(place: LabPlace, lab: Lab | undefined, options: LabOptions): Promise<OpenedLab> {
  const choice = chooseForLab(options.compose, options.topology, lab?.plan, envOf(place));
  const { variant, otherwise, fallback } = choice;
  const open = async (files: LabFiles, warnings: readonly string[]): Promise<OpenedLab> => {
    const { topology, selected, projects } = files;
    const opened = await openAs(place, lab, { ...options, topology, selected, projects });
    const isUsed = projects.some((project) => project.files === opened.lab.plan.compose?.files);
    const unused = isUsed || files === fallback || otherwise === undefined ? [] : [otherwise];
    const isRepeated = (text: string): boolean => unused.some((it) => it.startsWith(text.replace(/;[^;]*$/, ';')));
    return {
      ...opened,
      variant,
      warnings: [...unused, ...warnings.filter((it) => !isRepeated(it)), ...opened.warnings],
    };
  };
  try {
    return await open(choice, choice.warnings ?? []);
  } catch (error) {
    if (fallback === undefined || !hasCode(error, 'BAD_CONFIG', 'CONFIG_MISSING', 'TOO_LARGE')) throw error;
    return open(fallback, [`${messageOf(error)}; ${fallback.outcome}`]).catch(() => Promise.reject(error));
  }
}

async function openAs(place: LabPlace, lab: Lab | undefined, options: Request): Promise<OpenedLab> {
  if (lab !== undefined) checkSameEndpoints(lab, options.endpoints ?? {});
  if (lab !== undefined && lab.plan.kerberos === undefined && options.runtimes?.kerberos === true)
    throw (await import('./runtime/choose-kerberos.js')).notKerberized(lab);
  if (lab?.plan.shape === undefined && !changesFiles(options.shape ?? {}))
    return lab === undefined ? make(place, options) : reopen(lab, options, undefined);
  const { makeShaped, reopenShaped } = await import('./shaped-lab.js');
  const { checkDataIsKept, dataInUse } = await import('./directory/kept-data.js');
  // This reads the lab's copy of its files before it is replaced.
  const replaces = lab !== undefined && (hasSettings(options.shape ?? {}) || options.reset === true);
  const data = replaces ? await dataInUse(lab) : new Map();
  const open = async ({ topology, name, shape, profile, warnings, origin }: ShapedFiles): Promise<OpenedLab> => {
    const fromFiles = { ...options, topology, profile, origin };
    const opened = await (lab === undefined
      ? make({ ...place, name: place.name ?? name }, fromFiles, shape)
      : reopen(lab, fromFiles, shape, (changed, described) => checkDataIsKept(data, changed, described)));
    return { ...opened, warnings: [...warnings, ...opened.warnings] };
  };
  return lab === undefined ? makeShaped(place, options, open) : reopenShaped(lab, options, open);
}

const recorded = ({ selected }: Request, shape: StoredShape | undefined): Pick<Plan, 'selection' | 'shape'> => ({
  ...(selected !== 'unrecorded' && { selection: selected }),
  ...(shape && { shape }),
});

/** `check` can refuse the new plan before anything is stopped or written. */
async function reopen(
  lab: Lab,
  options: Request,
  shape: StoredShape | undefined,
  check?: (changed: Lab, described: Described) => void,
): Promise<OpenedLab> {
  if (options.topology === undefined) checkStillThere(lab, lab.plan.source);
  const { omitsWarnings } = options;
  const stored = readScriptChoice(lab.dir);
  const isKerberized = lab.plan.kerberos !== undefined;
  const overrides = { name: lab.plan.name, profile: options.profile ?? lab.plan.profile, env: lab.env, isKerberized };
  const { drafted, choice } = await draftWithConsent(
    options.topology ?? lab.plan.source,
    { ...overrides, before: lab.plan, projects: options.projects, selected: options.selected, omitsWarnings },
    stored,
    options.consent,
  );
  checkNames(drafted);
  const { draft: plain, warnings, runtimes, ...described } = drafted;
  const told = [...warnings];
  const draft = await chooseRuntimes(plain, runtimes, options, lab, described, { lab, warn: (it) => told.push(it) });
  const { declared } = lab.plan;
  const plan = await replan(
    { ...draft, ...recorded(options, shape), ...(declared && { declared }) },
    lab,
    options.profile,
    options.endpoints?.address !== undefined,
  );
  const changed: Lab = { ...lab, plan };
  check?.(changed, described);
  if (!hasSameSettings(plan, lab.plan)) await stopForChange(lab, options);
  const isOld = !hasRecord(lab.dir);
  // Somebody may have removed a part of it.
  await makeDirectories(changed, described, lab.plan.hosts);
  (await import('./migrations/escaped-directories.js')).moveEscapedDirectories(lab, described);
  if (isOld) registerLab(lab.dir, lab.env);
  if (choice !== undefined && choice !== stored) saveScriptChoice(lab.dir, choice);
  if (!existsSync(stateDir(lab.dir).hostsFile)) writeHostsFile(changed);
  const paths = await renderHosts(changed, described);
  provideMyIds(changed, described);
  if (!omitsWarnings)
    told.push(...notFollowed(draft, plan), ...removedProgramWarnings(lab), ...windowsWarnings(changed));
  if (plan.source !== lab.plan.source && (shape === undefined) === (lab.plan.shape === undefined))
    told.push(`the lab now uses ${plan.source} instead of ${lab.plan.source}`);
  if (!isDeepStrictEqual(JSON.parse(JSON.stringify(plan)), lab.plan)) {
    told.push(...giveJournals(lab, changed, described));
    writeHostsFile(changed);
    saveLab(changed);
  }
  return { lab: changed, described, paths, made: false, warnings: told };
}

/** The roles read their configuration once, when they start. */
export async function stopForChange(lab: Lab, { stop }: LabOptions): Promise<void> {
  if (!rolesOfPlan(lab.plan).some(({ id }) => readPidFile(pidFile(lab.dir, id)).kind === 'alive')) return;
  if (stop === undefined)
    throw new LabError('OTHER_TOPOLOGY', `The lab in ${lab.dir} is running with other settings.`, {
      remedy: `Stop it with \`${labCommand(lab, 'down')}\` and repeat this command. Its data is kept.`,
    });
  await stop(lab);
}

async function make(place: LabPlace, options: Request, shape?: StoredShape): Promise<OpenedLab> {
  const isKerberized = options.runtimes?.kerberos === true;
  const overrides = { name: place.name, profile: options.profile, env: place.env, isKerberized };
  const { drafted, choice } = await draftWithConsent(
    options.topology ?? bookTopology(),
    { ...overrides, projects: options.projects, selected: options.selected },
    undefined,
    options.consent,
  );
  checkNames(drafted);
  const { draft: plain, warnings, runtimes, ...described } = drafted;
  const draft = await chooseRuntimes(plain, runtimes, options, place, described);
  const state = stateDir(place.dir);
  checkVacant(
    state.dir,
    draft.hosts.map(({ name }) => hostRoot(state.dir, name)),
  );
  const plan = await allotAddresses({ ...draft, ...recorded(options, shape) }, state.dir, {
    endpoints: options.endpoints,
    oneAddress: prefersOneAddress({
      oneAddress: options.oneAddress,
      hasAddresses: options.endpoints?.address !== undefined || draft.hosts.some(({ wanted }) => wanted !== undefined),
      env: envOf(place),
    }),
  });
  const lab: Lab = { dir: state.dir, plan, startedAt: undefined, env: place.env };
  await makeDirectories(lab, described, []);
  if (options.isListed !== false) registerLab(lab.dir, lab.env);
  if (choice !== undefined) saveScriptChoice(lab.dir, choice);
  writeHostsFile(lab);
  const paths = await renderHosts(lab, described);
  provideMyIds(lab, described);
  saveLab(lab);
  return { lab, described, paths, made: true, warnings: [...warnings, ...notFollowed(draft, plan)] };
}

/** Fetches a release that is new to the lab before the plan names it, so that a mistyped version changes nothing. */
async function chooseRuntimes(
  draft: Draft,
  ofTopology: RuntimeChoices | undefined,
  options: LabOptions,
  place: Pick<LabPlace, 'dir' | 'env'>,
  described: Described,
  existing?: { readonly lab: Lab; readonly warn: (text: string) => void },
): Promise<Draft> {
  const choices = { ...existing?.lab.plan.runtimeOptions };
  for (const product of ['hadoop', 'zookeeper'] as const) {
    const choice = options.runtimes?.[product];
    if (choice === '') throw new LabError('USAGE', `--${product} needs a version or a directory`);
    if (choice !== undefined) choices[product] = absoluteChoice(choice, process.cwd());
  }
  const isKerberized = options.runtimes?.kerberos === true || existing?.lab.plan.kerberos !== undefined;
  const isOwn = ofTopology === undefined && Object.keys(choices).length === 0 && !isKerberized;
  if (isOwn && (existing?.lab.plan.version ?? 1) === 1) return draft;
  const { checkRuntimeChanges, provideRuntimes, withRuntimes } = await import('./runtime/choose.js');
  const { withKerberos } = await import('./runtime/choose-kerberos.js');
  const { keepMoves } = await import('./upgrade/remember.js');
  const request = { options: choices, ofTopology: ofTopology ?? {}, conf: described.cluster.conf };
  const asked = isKerberized
    ? await withKerberos(draft, { ...request, existing: existing?.lab, origin: options.origin })
    : withRuntimes(draft, request.ofTopology, choices);
  const chosen =
    existing?.lab.plan.moves === undefined
      ? asked
      : keepMoves(existing.lab, asked, await describeHosts(existing.lab, described), existing.warn);
  const isChanged = existing === undefined || checkRuntimeChanges(existing.lab, chosen, described);
  if (isChanged) await provideRuntimes(place, chosen, { notice: options.onProgress, signal: options.signal });
  return chosen;
}

/** The directory of a host that is not among `before` may exist only if it holds metadata for that host. */
async function makeDirectories(lab: Lab, described: Described, before: Plan['hosts']): Promise<void> {
  const { dir, plan } = lab;
  const owned = new Set([...(ownedPaths(dir) ?? []), ...before.map(({ name }) => hostRoot(dir, name))]);
  const given = plan.hosts.filter(({ name }) => !owned.has(hostRoot(dir, name)) && isPresent(hostRoot(dir, name)));
  const storage: string[] = [];
  for (const { name } of given) {
    const { storageOn } = await import('./directory/storage-dirs.js');
    const directories = storageOn(lab, name, described);
    checkGiven(dir, hostRoot(dir, name), directories);
    storage.push(...directories.filter(isOccupied));
  }
  const roots = plan.hosts.map((host) => hostRoot(dir, host.name));
  const homes = plan.hosts.map((host) => hostHome(dir, host.name));
  claimDirectory(dir, [...roots, ...homes], { roots: given.map(({ name }) => hostRoot(dir, name)), storage });
  for (const root of roots) makeDirectory(root);
}

export function writeHostsFile({ dir, plan }: Lab): void {
  const lines = plan.hosts.map(({ address, name, aliases = [] }) => `${address}\t${[name, ...aliases].join(' ')}\n`);
  replaceFile(stateDir(dir).hostsFile, lines.join(''));
}

/** With what its files say by now, where that fits it: automatic failover often comes after the first start. */
export async function reread(lab: Lab): Promise<Lab> {
  if (lab.plan.byHand) return lab;
  await followValidOriginals(lab);
  const request = { topology: undefined, selected: selectionOf(lab.plan), projects: [], omitsWarnings: true };
  return reopen(lab, request, lab.plan.shape).then(
    (opened) => opened.lab,
    () => lab,
  );
}

/**
 * Obtains a decision about scripts that were added to the lab's files since it was last opened. A configuration that
 * does not load is left to the role that reads it.
 */
export async function reviewScripts(lab: Lab, consent: Consent): Promise<void> {
  const { dir, plan } = lab;
  const stored = readScriptChoice(dir);
  try {
    await followOriginals(lab);
    const overrides = { profile: plan.profile, selected: selectionOf(plan), omitsWarnings: true };
    const { choice } = plan.byHand ? {} : await draftWithConsent(plan.source, overrides, stored, consent);
    if (choice !== undefined && choice !== stored) saveScriptChoice(dir, choice);
    await (await import('./host-scripts.js')).reviewHostScripts(lab, consent);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
  }
}

const storedPlan = ({ dir }: Lab): Plan | undefined => orElse(() => openLab({ dir, name: undefined }).plan, undefined);

/** Returns `lab` itself, unless it is built by hand and its roles or nameservice have changed since it was opened. */
export function withChangedRoles(lab: Lab): Lab {
  const stored = isByHand(lab.dir) ? storedPlan(lab) : undefined;
  const isSame = stored === undefined || (lab.plan.byHand && isDeepStrictEqual(mapOfPlan(stored), mapOfPlan(lab.plan)));
  return isSame ? lab : { ...lab, plan: stored };
}

/** The same lab with its present profile and settings. `halab up` may have changed them since it was opened. */
export function withStoredSettings(lab: Lab, stored = storedPlan(lab)): Lab {
  return stored === undefined || hasSameSettings(stored, lab.plan) ? lab : { ...lab, plan: stored };
}

/**
 * The same lab with the settings and the releases that its roles have now. Another command may have moved a role since
 * it was opened.
 */
export function withStoredReleases(opened: Lab): Lab {
  const stored = storedPlan(opened);
  if (stored?.byHand) return { ...opened, plan: stored };
  const lab = withStoredSettings(opened, stored);
  if (lab.plan.version === 1) return lab;
  return stored?.moves === undefined ? lab : { ...lab, plan: withReleasesOf(stored, lab.plan) };
}

/** Stores the releases of this lab's roles, and nothing else of it. The caller holds the lab's lock. */
export function saveReleases(lab: Lab): Lab {
  const stored = openLab({ dir: lab.dir, name: undefined });
  saveLab({ ...stored, plan: withReleasesOf(lab.plan, stored.plan) });
  return lab;
}

export function saveLab(lab: Lab): void {
  const { labFile } = stateDir(lab.dir);
  mkdirSync(dirname(labFile), { recursive: true });
  const stored = { ...lab.plan, startedAt: lab.startedAt, installation: installationOf(lab.plan) };
  const scratch = `${labFile}.${process.pid}.new`;
  // The plan has the values of --set.
  writeFileSync(scratch, `${JSON.stringify(stored, null, 2)}\n`, PRIVATE);
  renameSync(scratch, labFile);
}
