/** `halab check`: prints the readiness verdict and exits as a monitoring plugin does. */
import { timeLimitMs } from '../../base/duration.js';
import { damageWarning } from '../../base/file-damage.js';
import { notTestedLines, stubGaps, type NotTested, type StubGaps } from '../../base/not-tested.js';
import { CONFIGURED_KINDS } from '../../base/user-script.js';
import type { ReleaseBugs } from '../../bugs/release-bugs.js';
import type { LabStatus } from '../../cluster/status.js';
import type { ClusterState } from '../../observe/cluster-state.js';
import { assessServices } from '../../readiness/assess.js';
import { groupFindings, type FindingGroup } from '../../readiness/groups.js';
import { prometheusText } from '../../readiness/prometheus.js';
import type { Readiness, ReadinessVerdict } from '../../readiness/readiness.js';
import { headlineOf, readinessLine, revealLines, watchedLine } from '../../readiness/text.js';
import { waitForReadiness, type ReadinessSource } from '../../readiness/wait.js';
import { addKnownBugs } from '../../bugs/review-text.js';
import { requirementRows, type RequirementRow } from '../../report/requirements.js';
import { TextPage, type TextStyle, type Tone } from '../../report/text-page.js';
import { Exit } from '../../tools/shared/exit.js';
import type { Cluster, CommandContext, SharedOptions } from '../context.js';
import { selectsCluster } from '../definitions/cluster.js';
import { areAlike, differingHostLines } from '../../readiness/differing-hosts.js';
import { typedLines } from '../../readiness/setup.js';

export interface CheckOptions extends SharedOptions {
  readonly prometheus?: boolean;
  readonly verbose?: boolean;
  readonly dryRun?: boolean;
  readonly strict?: boolean;
  readonly ns?: string;
  readonly wait?: string;
  readonly timeout?: string;
}

const VERDICTS: Readonly<Record<ReadinessVerdict, { readonly exitCode: number; readonly tone: Tone }>> = {
  ready: { exitCode: 0, tone: 'good' },
  'at-risk': { exitCode: 1, tone: 'warn' },
  'not-ready': { exitCode: 2, tone: 'bad' },
  unknown: { exitCode: Exit.UNKNOWN, tone: 'warn' },
};

/** A lab or a real cluster. */
export interface Checked extends ReadinessSource {
  readonly pollMs?: number;
  /** Absent for a real cluster. */
  readonly commandLine?: Cluster['commandLine'];
  /** A live lab, which can be deleted. */
  readonly isLive?: boolean;
  readonly reviewFiles?: Cluster['reviewFiles'];
  stubbedScripts?(): Promise<readonly NotTested[] | undefined>;
  /** Only of a real cluster. Call it after `observe`. */
  knownBugs?(): Promise<readonly ReleaseBugs[]>;
  close(): Promise<void>;
}

/** Known bugs are reported beside the verdict, and are no part of it. */
type CheckResult = Readiness &
  StubGaps &
  Pick<ClusterState, 'differingHosts' | 'differingSettings' | 'setupProblems' | 'isByHand'> &
  Pick<LabStatus, 'damage'> & {
    readonly knownBugs?: readonly ReleaseBugs[];
  };

export function check(context: CommandContext, options: CheckOptions): Promise<number> {
  return runCheck(context, options, async () => {
    if (options.dryRun === true) selectsCluster({ dryRun: true });
    const { arena, status, commandLine, reviewFiles, close } = await context.open(options, {
      nameservice: options.ns,
      polls: true,
    });
    const timeoutMs = Number(options.timeout) || 1000;
    return {
      map: arena.map,
      clock: arena.clock,
      observe: () => status({ timeoutMs }),
      commandLine,
      reviewFiles,
      stubbedScripts: async () => arena.stubbedScripts?.(CONFIGURED_KINDS),
      isLive: arena.kind === 'live',
      close,
    };
  });
}

/** Resolves with the exit code. */
export async function runCheck(
  context: CommandContext,
  options: CheckOptions,
  open: () => Promise<Checked>,
): Promise<number> {
  try {
    const limitMs = options.wait === undefined || options.wait === '0' ? 0 : timeLimitMs(options.wait, '--wait', 's');
    const checked = await open();
    const { clock, pollMs } = checked;
    let state: (ClusterState & Pick<LabStatus, 'damage'>) | undefined;
    const observe = async (): Promise<ClusterState> => {
      state = await checked.observe();
      return state;
    };
    const onChange = (each: Readiness): void => context.notice(`waiting, ${watchedLine(each)}`);
    const wait = { limitMs, onChange, pollMs, isStrict: options.strict };
    const withBugs = async (result: Readiness): Promise<CheckResult> =>
      checked.knownBugs && options.prometheus !== true ? { ...result, knownBugs: await checked.knownBugs() } : result;
    const source: ReadinessSource = {
      clock,
      observe,
      get map(): Checked['map'] {
        return checked.map;
      },
    };
    const assessed = await waitForReadiness(source, wait).then(withBugs).finally(checked.close);
    const { differingHosts, differingSettings, setupProblems, isByHand, damage } = state ?? {};
    for (const each of damage ?? []) context.notice(damageWarning(each));
    const readiness = {
      ...assessed,
      ...(differingHosts && { differingHosts }),
      ...(differingSettings && { differingSettings }),
      ...(setupProblems && { setupProblems }),
      ...(isByHand && { isByHand }),
      ...(damage && { damage }),
      ...stubGaps((await checked.stubbedScripts?.()) ?? []),
    };
    const review = options.prometheus === true && options.json !== true ? undefined : await checked.reviewFiles?.();
    if (options.json === true) context.printJson({ ...readiness, ...review?.fields });
    else if (options.prometheus === true && state !== undefined)
      context.print(prometheusText(checked.map.name, state, readiness));
    else {
      const services = options.verbose === true && state !== undefined ? assessServices(checked.map, state) : undefined;
      context.printPage(checkText(readiness, checked, context.style(), services && requirementRows(services)));
    }
    if (options.json !== true && review?.line !== undefined) context.print(review.line);
    return VERDICTS[readiness.verdict].exitCode;
  } catch (error) {
    context.report(error);
    return Exit.UNKNOWN;
  }
}

const INDENT = 15;
/** Also in a pipe, where other commands do not wrap. */
const MAX_WIDTH = 120;

/** The evidence for a cause that the summary names would only repeat it, unless a real cluster's is inferred. */
const furtherEvidence = ({ findings }: FindingGroup, isWatched: boolean): readonly string[] =>
  findings.flatMap(({ id, rootCauses, otherCauses = [], evidence }) =>
    rootCauses.length + otherCauses.length === 0 || (isWatched && id !== 'no-active') ? evidence : [],
  );

const ANSWER_TONES: Readonly<Record<RequirementRow['answer'], Tone>> = {
  yes: 'good',
  assumed: 'plain',
  slow: 'warn',
  maybe: 'warn',
  no: 'bad',
};

function addRequirements(page: TextPage, rows: readonly RequirementRow[]): void {
  page.gap();
  if (rows.length > 0) page.line(['Requirements', 'strong']);
  for (const { depth, answer, title, evidence } of rows) {
    const lead = `  ${answer.padEnd(8)}${'  '.repeat(depth)}`;
    page.paragraph([lead, ANSWER_TONES[answer]], title, evidence && `. ${evidence}`);
  }
}

/** `rows` are given for the verbose form. */
function checkText(
  readiness: CheckResult,
  checked: Checked,
  style: TextStyle,
  rows?: readonly RequirementRow[],
): string {
  const verbose = rows !== undefined;
  const { map, commandLine, isLive } = checked;
  const page = new TextPage({ ...style, width: Math.min(style.width, MAX_WIDTH) });
  const label = (verdict: ReadinessVerdict): string => verdict.replace('-', ' ').toUpperCase();
  const where = (nameservice: string): string => (map.others === undefined ? '' : ` [${nameservice}]`);
  const field = (name: string, texts: readonly string[]): void => {
    for (const [index, text] of texts.entries()) page.paragraph((index === 0 ? name : '').padEnd(INDENT), text);
  };
  const addCommand = (command: string | undefined): void => {
    if (command !== undefined && commandLine) page.line(' '.repeat(INDENT), [commandLine(command), 'accent']);
  };
  const { verdict, findings, unverified, next } = readiness;
  const isWatched = commandLine === undefined;
  const line = isWatched ? watchedLine(readiness, 80) : readinessLine(readiness, 80);
  page.paragraph('', [label(verdict), VERDICTS[verdict].tone], line.slice(verdict.length));
  for (const text of notTestedLines(readiness.notTested)) page.paragraph('', [text, 'warn']);
  field('To see it', revealLines(readiness));
  const groups = groupFindings(findings);
  const tagsOf = (some: readonly FindingGroup[]): readonly string[] => {
    const all = some.flatMap((group) => group.findings);
    return [...new Set([...all.map(({ id }) => ` [${id}]`), ...all.map((each) => where(each.nameservice))])];
  };
  const printed = new Set<string>();
  const addDetails = (some: readonly FindingGroup[]): void => {
    const fresh = (texts: readonly string[]): readonly string[] => {
      const unsaid = [...new Set(texts)].filter((text) => text !== '' && !printed.has(text));
      for (const text of unsaid) printed.add(text);
      return unsaid;
    };
    field('  Cause', fresh(some.map(({ why }) => why)));
    field(
      '  Evidence',
      fresh(some.filter(({ why }) => why === '').flatMap((group) => furtherEvidence(group, isWatched))),
    );
  };
  const { stated } = headlineOf(readiness, 80);
  const inHeadline = verbose ? [] : groups.filter(({ findings }) => findings.some((each) => stated.includes(each)));
  addDetails(inHeadline);
  if (inHeadline.length > 0) field('  Findings', [tagsOf(inHeadline).join('').trim()]);
  page.gap();
  for (const group of groups.filter((each) => !inHeadline.includes(each))) {
    const { severity, summary, evidence, conditions, consequences, nextStep, command, remedies } = group;
    if (verbose) page.gap();
    page.paragraph([label(severity).padEnd(INDENT), VERDICTS[severity].tone], [summary, 'strong'], ...tagsOf([group]));
    if (!verbose) {
      addDetails([group]);
      continue;
    }
    field('  Evidence', [evidence]);
    field('  Condition', [conditions.join('; ')]);
    field('  Consequence', consequences);
    field('  Next step', [nextStep]);
    addCommand(command);
    field('  Remedy', remedies);
  }
  page.gap();
  const { differingHosts = [], setupProblems = [] } = readiness;
  if (verbose || !areAlike(differingHosts, map.hosts.length))
    for (const text of differingHostLines('Differs'.padEnd(INDENT), differingHosts)) page.line(text);
  field(
    'Note',
    setupProblems.flatMap(({ effect, summary }) => (effect === 'harmless' ? summary : [])),
  );
  for (const { error } of differingHosts) if (error !== undefined) field('  Error', [error]);
  addRequirements(page, rows ?? []);
  page.gap();
  const gaps = unverified.filter((each) => verbose || (each.decisive && !each.link && !stated.includes(each)));
  if (gaps.length > 0) page.line(['Not verified', 'strong']);
  for (const { summary, nameservice, decisive } of gaps)
    page.paragraph('  - ', `${summary}${where(nameservice)}${decisive ? '; the effect on a failover is unknown' : ''}`);
  page.gap();
  if (next?.cure !== undefined && !verbose) {
    field('Next step', [`The usual cure for a second format discards ${next.cure.discards}.`, next.cure.nextStep]);
    addCommand(next.cure.command);
    field('To keep them', ['Check with --verbose, which says how to restore them.']);
  } else if (next !== undefined && (!verbose || next.typed)) {
    field('Next step', [next.nextStep]);
    for (const text of typedLines(next.typed)) page.line(' '.repeat(INDENT), [text, 'accent']);
    if (next.typed === undefined) addCommand(next.command);
    if (next.needsDecision)
      field('To keep it', groups.find(({ findings }) => findings[0]?.needsDecision)?.remedies ?? []);
    if (next.needsDecision && isLive && !readiness.isByHand) {
      field('To discard it', ['Delete the lab with all its data, and start a new one.']);
      addCommand('down --wipe');
    }
  }
  addKnownBugs(page, readiness.knownBugs ?? [], { isVerbose: verbose });
  return page.toString();
}
