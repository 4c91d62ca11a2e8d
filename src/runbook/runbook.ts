/** A runbook as it is printed, and as `halab runbook ID --json` and the API return it. */
import type { RunbookId } from '../base/runbooks.js';
import type { Fact, HostGroup, ManualAction } from './vocabulary.js';

export interface RunbookCommand {
  /** A line for bash. */
  readonly command: string;
  /** Text that its standard output must contain. */
  readonly prints?: string | undefined;
  /** It must exit with a code other than 0. */
  readonly fails?: boolean | undefined;
  /** It is repeated until it has the expected result. */
  readonly wait?: boolean | undefined;
  /** It fails on a host that the step is not for. */
  readonly checksHost?: boolean | undefined;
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
} & (
  | { readonly kind: 'commands'; readonly commands: readonly RunbookCommand[] }
  /** After the check of the host, the commands run only where `condition`, a line for bash, succeeds. */
  | { readonly kind: 'conditional'; readonly condition: string; readonly commands: readonly RunbookCommand[] }
  /** Keys to set in every host's Hadoop configuration, once for each host of `on`. */
  | { readonly kind: 'configure'; readonly settings: Readonly<Record<string, string>> }
  | { readonly kind: 'manual'; readonly action: ManualAction }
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
  readonly afterwards?: string | undefined;
  /** How a rehearsal causes the problem, and what it only imitates. */
  readonly rehearsal: string;
}

export const commandsOf = (step: RunbookStep): readonly RunbookCommand[] => ('commands' in step ? step.commands : []);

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
