/** A runbook as it is printed, and as `halab runbook ID --json` and the API return it. */
import type { RunbookId } from '../base/runbooks.js';
import type { ConsentVariable, Fact, HostGroup, ManualAction, Proof, Variable } from './vocabulary.js';

export interface RunbookCommand {
  /** A line for bash. */
  readonly command: string;
  /** Text that its standard output must contain. */
  readonly prints?: string | undefined;
  /** It must exit with a code other than 0. No printed command does, because a failure is no evidence. */
  readonly fails?: boolean | undefined;
  /** It is repeated until it has the expected result. */
  readonly wait?: boolean | undefined;
  /** It fails on a host that the step is not for. */
  readonly checksHost?: boolean | undefined;
  /** It changes something. Any other command only reads, apart from rolling the edit log. */
  readonly changes?: boolean | undefined;
  /** What it establishes, such as "nn1 is active". */
  readonly checks?: string | undefined;
  /** The same, if a rule requires it. */
  readonly proves?: Proof | undefined;
  /** The part of it that the short page prints in the backup and the procedure. It works by itself. */
  readonly shows?: string | undefined;
  /** What it does, if that is hard to read from the command. */
  readonly summary?: string | undefined;
  /** When or how often it acts, such as "if it is active". `summary` begins with it. */
  readonly scope?: string | undefined;
  /** The `fact` of the shared check that it comes from. */
  readonly fact?: Fact | undefined;
  /** It can make another NameNode active. */
  readonly movesActive?: boolean | undefined;
  /** It enters safe mode. */
  readonly blocksWrites?: boolean | undefined;
  /** A line for bash that succeeds if this change has been made. */
  readonly done?: string | undefined;
  /** It must also run if an earlier command of its step has failed. */
  readonly always?: boolean | undefined;
  /** It prints the value of this variable, or one candidate on each line. */
  readonly notes?: Variable | undefined;
  /** That value replaces an earlier one. Otherwise the two must be equal. */
  readonly renews?: boolean | undefined;
  /** It tests that the operator has set this variable to yes. */
  readonly consent?: ConsentVariable | undefined;
  /** It checks typed values. The script finds those itself, and omits it. */
  readonly byHand?: boolean | undefined;
  /** It renames `name` in these directories to `name.aside-$RUN_ID`, while `daemon` is stopped. */
  readonly setsAside?: SetAside | undefined;
  /** It discards data by nature, so the operator confirms it immediately before. */
  readonly discards?: boolean | undefined;
  /** The daemon that it stops may be started only by a later step. */
  readonly staysDown?: boolean | undefined;
  /** If it does not finish, the previous step must be repeated before another attempt. */
  readonly repeatsPrevious?: boolean | undefined;
  /** It fails if a supervisor manages the daemon, and does not apply if the operator's own commands control that. */
  readonly checksSupervisor?: boolean | undefined;
}

interface SetAside {
  readonly within: string;
  readonly name: string;
  readonly daemon?: 'namenode' | 'journalnode' | 'zookeeper' | undefined;
}

export type RunbookStep = {
  readonly text: string;
  readonly on: HostGroup;
  /** `on` in words. */
  readonly where: string;
  /** What a precondition checks, if `--cluster` can observe that. */
  readonly fact?: Fact | undefined;
  /** No runbook can undo this step. */
  readonly irreversible?: boolean | undefined;
  /** A step of the short page begins here, and includes the following ones without a title. */
  readonly title?: string | undefined;
  /** For a step that only reads: what it establishes. */
  readonly checks?: string | undefined;
  /** The `condition` in words, as it continues "if ...". */
  readonly only?: string | undefined;
  /** It checks values that the operator has typed. The script finds those itself, and omits the step. */
  readonly byHand?: boolean | undefined;
  /** A host may do it right after the previous step, before the other hosts have done that one. */
  readonly together?: boolean | undefined;
  /** Its `condition` is the same on every host, so no visit is needed to decide it. */
  readonly decidedAnywhere?: boolean | undefined;
} & (
  | { readonly kind: 'commands'; readonly commands: readonly RunbookCommand[] }
  /** After the check of the host, the commands run only where `condition`, a line for bash, succeeds. */
  | { readonly kind: 'conditional'; readonly condition: string; readonly commands: readonly RunbookCommand[] }
  /** Keys to set in every host's Hadoop configuration, once for each host of `on`. */
  | { readonly kind: 'configure'; readonly settings: Readonly<Record<string, string>> }
  /** `done` is a line for bash that succeeds once the work is done. */
  | { readonly kind: 'manual'; readonly action: ManualAction; readonly done?: string | undefined }
);

export const SECTIONS = ['preconditions', 'backup', 'repair', 'check'] as const;

export type RunbookSection = (typeof SECTIONS)[number];

export type Sections = Readonly<Record<RunbookSection, readonly RunbookStep[]>>;

/** The most that a runbook may do to its nameservice. A rehearsal fails if it does more. */
export interface ImpactLimits {
  /** `blocked`: the active NameNode may enter safe mode. `outage`: it may be stopped, or none is active at first. */
  readonly writes: 'continue' | 'blocked' | 'outage';
  /** How often a NameNode may become active. */
  readonly promotions: number;
}

export interface Runbook extends Sections {
  readonly id: RunbookId;
  readonly title: string;
  /** The situation that it is for. */
  readonly when: string;
  /** What clients notice. */
  readonly impact: string;
  readonly limits: ImpactLimits;
  readonly variables: readonly { readonly name: string; readonly meaning: string }[];
  /** What an operator has to tell the script. It finds the other variables. */
  readonly choices: readonly { readonly name: Variable; readonly meaning: string }[];
  /** The variable that names a host whose steps are skipped if it is lost. */
  readonly mayBeLost?: Variable | undefined;
  /** Its steps work whichever NameNode is active, so a failover between them does not stop the script. */
  readonly toleratesFailover?: boolean | undefined;
  /** Set for the procedure that this option of `halab runbook ID` selects. */
  readonly variant?: 'downgrade' | undefined;
  /** How to return to the state from before, until the irreversible step. */
  readonly wayBack?: string | undefined;
  /** Checks that the way back is still open. They can be run at any time between the backup and that step. */
  readonly standing?: readonly RunbookStep[] | undefined;
  readonly afterwards?: string | undefined;
  /** How a rehearsal causes the problem, and what it only imitates. */
  readonly rehearsal: string;
}

export const commandsOf = (step: RunbookStep): readonly RunbookCommand[] => ('commands' in step ? step.commands : []);

export const allCommands = (sections: Sections): readonly RunbookCommand[] =>
  SECTIONS.flatMap((section) => sections[section].flatMap(commandsOf));

const NO_WAY_BACK =
  'The old contents are renamed, not deleted. Do not put them back once a daemon has run on the new ones: it would ' +
  'forget what it has acknowledged since.';

export function wayBackOf(runbook: Runbook): string | undefined {
  const commands = allCommands(runbook);
  const onlyRenames = commands.some(({ setsAside }) => setsAside) && !commands.some(({ discards }) => discards);
  return runbook.wayBack ?? (onlyRenames ? NO_WAY_BACK : undefined);
}

export interface NumberedStep {
  readonly section: RunbookSection;
  /** As it is printed. The numbers continue across sections. */
  readonly number: number;
  readonly step: RunbookStep;
}

export const numberedSteps = (sections: Sections): readonly NumberedStep[] =>
  SECTIONS.flatMap((section) => sections[section].map((step) => ({ section, step }))).map((each, index) => ({
    ...each,
    number: index + 1,
  }));

/** The words after `halab runbook` that select it. */
export const selectorOf = ({ id, variant }: Runbook): string => (variant === undefined ? id : `${id} --${variant}`);

/** The name of its script, without `.sh`. */
export const scriptNameOf = ({ id, variant }: Runbook): string => variant ?? id;

/** A step of the short page. */
export interface PageStep {
  readonly number: number;
  readonly title: string;
  readonly parts: readonly NumberedStep[];
}

export function pageSteps(runbook: Runbook): readonly PageStep[] {
  const pages: { number: number; title: string; parts: NumberedStep[] }[] = [];
  for (const part of numberedSteps(runbook).filter(({ section }) => section === 'backup' || section === 'repair')) {
    const { title } = part.step;
    if (title !== undefined) pages.push({ number: pages.length + 1, title, parts: [] });
    pages.at(-1)?.parts.push(part);
  }
  return pages;
}
