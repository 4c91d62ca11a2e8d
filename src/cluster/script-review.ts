/** Finds the scripts in a user's configuration before a live lab runs any, and obtains a decision about them. */
import { LabError } from '../base/errors.js';
import { modelCommand } from '../base/trivial-command.js';
import type { ScriptMode, UserScript } from '../base/user-script.js';
import { unevaluatedWarnings } from '../config/env-files.js';
import type { LoadedConfiguration } from '../config/hadoop/load.js';
import { parseFencingMethods, type FencingMethod } from '../zkfc/fencing/methods.js';
import { draftPlan, type Drafted, type DraftOverrides } from './plan/draft.js';
import {
  hasDeclined,
  permits,
  readScriptChoice,
  saveScriptChoice,
  scriptKey,
  scriptText,
  type ScriptChoice,
} from './state/script-choice.js';
import { ownSsh } from './sandbox/ssh-path.js';
import { citingOriginals } from './plan/copy-places.js';

/** How a command obtains the user's decision. */
export interface Consent {
  /** The value of `--scripts`. */
  readonly mode?: ScriptMode | undefined;
  /** Absent without a terminal. */
  readonly ask?: ((scripts: readonly UserScript[]) => Promise<ScriptMode>) | undefined;
  readonly warn: (text: string) => void;
  /** Also name the scripts that an earlier command has announced. */
  readonly repeats?: boolean;
}

/** Returns the decision that covers `scripts`: `before`, if it needs no change. Without `consent` it never changes. */
export async function decide(
  before: ScriptChoice | undefined,
  scripts: readonly UserScript[],
  consent: Consent | undefined,
): Promise<ScriptChoice | undefined> {
  if (consent === undefined) return before;
  const { mode, ask, warn, repeats = false } = consent;
  const known = before?.announced ?? [];
  const fresh = scripts.filter((script) => !known.includes(scriptKey(script)));
  const announced = [...known, ...fresh.map(scriptKey)];
  const isUndecided = before === undefined || before.decidedBy === 'default';
  let choice = before;
  if (mode !== undefined) choice = { mode, decidedBy: 'flag', announced };
  else if (scripts.length === 0) return before;
  else if (hasDeclined(before) || before?.decidedBy === 'flag')
    choice = before && fresh.length > 0 ? { ...before, announced } : before;
  else if (ask !== undefined && (isUndecided || fresh.length > 0))
    // A script that was only reported as stubbed is not part of the answer.
    return {
      mode: await ask(scripts),
      decidedBy: 'answer',
      announced: isUndecided ? scripts.map(scriptKey) : announced,
    };
  else if (isUndecided && fresh.length > 0) choice = { mode: 'stub', decidedBy: 'default', announced };
  for (const script of repeats ? scripts : fresh)
    warn(permits(choice, script) ? runsText(script) : `${scriptText(script)} is stubbed; --scripts run runs it`);
  return choice;
}

export const runsText = (script: UserScript): string =>
  `${scriptText(script)} runs on this machine; --scripts stub prevents this`;

/** `decide` for the decision that the lab in `dir` has stored. */
export async function updateChoice(
  dir: string,
  scripts: readonly UserScript[],
  consent: Consent | undefined,
): Promise<ScriptChoice | undefined> {
  const stored = readScriptChoice(dir);
  const choice = await decide(stored, scripts, consent);
  if (choice !== undefined && choice !== stored) saveScriptChoice(dir, choice);
  return choice;
}

export interface Reviewed {
  readonly drafted: Drafted;
  readonly choice: ScriptChoice | undefined;
}

/** `draftPlan` for a live lab: no env file is run before the decision. Rejects as `draftPlan` does. */
export async function draftWithConsent(
  path: string,
  overrides: DraftOverrides,
  before: ScriptChoice | undefined,
  consent: Consent | undefined,
): Promise<Reviewed> {
  const cite = citingOriginals(path);
  const scriptsOf = ({ cluster }: Drafted): readonly UserScript[] =>
    scriptsIn(cluster.conf, overrides.env).map((script) => ({ ...script, source: cite(script.source ?? '') }));
  const envFiles = new Map<string, UserScript>();
  const draft = (choice: ScriptChoice | undefined): Promise<Drafted> =>
    draftPlan(path, {
      ...overrides,
      scripts(script) {
        const lines = script.unevaluated?.slice(0, 5).map(({ line }) => line) ?? [];
        envFiles.set(script.command, { ...script, source: `line${lines.length > 1 ? 's' : ''} ${lines.join(', ')}` });
        return permits(choice, script);
      },
    });
  // The configuration may be incomplete until an env file has run.
  const first = await draft(undefined).catch((error: unknown) => {
    if (error instanceof LabError && envFiles.size > 0) return error;
    throw error;
  });
  const listed = [...envFiles.values(), ...(first instanceof LabError ? [] : scriptsOf(first))];
  const choice = await decide(before, listed, consent);
  if ([...envFiles.values()].some((script) => permits(choice, script))) {
    const drafted = await draft(choice);
    const once = consent && { ...consent, repeats: false };
    return { drafted, choice: await decide(choice, scriptsOf(drafted), once) };
  }
  const skipped = [...envFiles.values()].flatMap(unevaluatedWarnings).map(cite);
  if (!(first instanceof LabError)) return { drafted: { ...first, warnings: [...first.warnings, ...skipped] }, choice };
  for (const warning of skipped) consent?.warn(warning);
  throw first;
}

const FENCING = /^dfs\.ha\.fencing\.methods(\.|$)/;
const TOPOLOGY_SCRIPT = 'net.topology.script.file.name';

/** The programs that the roles would start with this configuration. */
export function scriptsIn(conf: LoadedConfiguration, env: NodeJS.ProcessEnv = process.env): readonly UserScript[] {
  const scripts = [...conf.settings().keys()]
    .filter((key) => FENCING.test(key))
    .flatMap((key) =>
      methodsOf(conf.get(key) ?? '').flatMap(({ kind, argument = '' }): UserScript[] => {
        const source = conf.sourceOf(key);
        const ssh = kind === 'sshfence' ? ownSsh(env) : undefined;
        if (ssh !== undefined) return [{ kind: 'own-ssh', command: ssh, source }];
        return (kind === 'shell' ? argument.split(',') : [])
          .map(
            (command, index): UserScript => ({ kind: 'fence', command, source, ...(index > 0 && { continues: true }) }),
          )
          .filter(({ command }) => !modelCommand(command).isTrivial);
      }),
    );
  const topology = conf.get(TOPOLOGY_SCRIPT) ?? '';
  if (topology !== '' && conf.get('net.topology.node.switch.mapping.impl')?.endsWith('.ScriptBasedMapping') === true)
    scripts.push({ kind: 'topology', command: topology, source: conf.sourceOf(TOPOLOGY_SCRIPT) });
  return [...new Map(scripts.map((script) => [scriptKey(script), script])).values()];
}

/** A ZKFC refuses a value that does not parse, and runs nothing of it. */
function methodsOf(value: string): readonly FencingMethod[] {
  try {
    return parseFencingMethods(value);
  } catch (error) {
    if (error instanceof LabError) return [];
    throw error;
  }
}
