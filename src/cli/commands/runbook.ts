/** `halab runbook`: lists, prints and rehearses runbooks, and writes their scripts. It runs none on a real cluster. */
import { durationText } from '../../base/duration.js';
import { LabError } from '../../base/errors.js';
import { shellWord } from '../../base/shell-word.js';
import type { RuntimeOptions } from '../../cluster/plan/shape.js';
import { notTestedLines } from '../../base/not-tested.js';
import { outsideLines } from '../../report/outside.js';
import { TextPage } from '../../report/text-page.js';
import { RUNBOOK_IDS, readRunbook } from '../../runbook/file.js';
import { runbookPage } from '../../runbook/page.js';
import type { Rehearsal, RehearsalPart, RehearsedStep } from '../../runbook/rehearsal/result.js';
import { addUpgradeReport } from '../../runbook/rehearsal/upgrade/text.js';
import { numberedSteps, type Runbook, selectorOf } from '../../runbook/runbook.js';
import { runbookText, SECTION_TITLES } from '../../runbook/text.js';
import { commandEnv } from '../../tools/shared/embedding.js';
import { consentOf, type ScriptOptions } from '../../tools/shared/script-consent.js';
import { Exit, notice, print, printJson, table } from '../../tools/shared/terminal.js';
import { interruptible } from '../interrupt.js';
import { printPage, textStyle } from '../text-output.js';
import type { ScriptFileOptions } from './runbook-script.js';

interface RunbookOptions extends RuntimeOptions, ScriptOptions, ScriptFileOptions {
  readonly full?: true;
  readonly downgrade?: true;
  readonly rehearse?: true;
  readonly cluster?: string;
  readonly to?: string;
  readonly ns?: string;
  readonly dir?: string;
  readonly json?: true;
}

const PART_TITLES: Readonly<Record<RehearsalPart, string>> = { cause: 'Setup', ...SECTION_TITLES, proof: 'Proof' };
const WIDEST = 110;

export async function runbookCommand(
  id: string | undefined,
  topology: string | undefined,
  options: RunbookOptions,
): Promise<number> {
  const runbook = id === undefined ? undefined : readRunbook(id, options).runbook;
  const { cluster } = options;
  const style = { ...textStyle(), width: Math.min(textStyle().width, WIDEST) };
  const ofCluster = (['var', 'script', 'ansible'] as const).find((name) => options[name] !== undefined);
  if (ofCluster !== undefined && cluster === undefined)
    throw new LabError('USAGE', `--${ofCluster} applies only to a real cluster`, { remedy: 'Add --cluster CONFDIR.' });
  const ofOne = (['rehearse', 'cluster', 'full', 'downgrade'] as const).find((name) => options[name] !== undefined);
  if (runbook === undefined && ofOne !== undefined)
    throw new LabError('USAGE', `--${ofOne} needs the id of a runbook`, {
      remedy: 'Run `halab runbook` to list them.',
    });
  if (runbook !== undefined && options.rehearse) return rehearseCommand(runbook, topology, options);
  if (runbook !== undefined && cluster !== undefined && topology === undefined)
    return options.script === undefined && options.ansible === undefined
      ? (await import('./runbook-cluster.js')).runbookOnCluster(runbook, { ...options, cluster }, style)
      : (await import('./runbook-script.js')).writeRunbookScript(runbook, { ...options, cluster });
  const flag = (['hadoop', 'to', 'zookeeper', 'ns', 'dir', 'scripts'] as const).find(
    (name) => options[name] !== undefined,
  );
  if (/^[A-Z_]+=/.test(topology ?? ''))
    throw new LabError('USAGE', 'a variable needs the option --var', { remedy: 'Write --var NAME=VALUE.' });
  if (flag !== undefined || topology !== undefined)
    throw new LabError('USAGE', `${flag === undefined ? 'a configuration' : `--${flag}`} applies only to a rehearsal`, {
      remedy: 'Add --rehearse, which runs the runbook in a private lab.',
    });
  if (runbook === undefined) printList(options);
  else if (options.json) printJson(runbook);
  else printPage((options.full ? runbookText : runbookPage)(runbook, style));
  return Exit.OK;
}

function printList({ json }: RunbookOptions): void {
  const runbooks = RUNBOOK_IDS.map((id) => readRunbook(id).runbook);
  if (json) printJson(runbooks);
  else print(table([['RUNBOOK', 'TITLE'], ...runbooks.map(({ id, title }) => [id, title])]));
}

const indented = (lead: string, text: string): string => lead + text.replaceAll('\n', `\n${' '.repeat(lead.length)}`);

async function rehearseCommand(
  runbook: Runbook,
  topology: string | undefined,
  options: RunbookOptions,
): Promise<number> {
  const { rehearseRunbook } = await import('../../api/rehearse.js');
  const { hadoop, to, downgrade, zookeeper, dir, ns: nameservice } = options;
  let last: RehearsedStep | undefined;
  // The script's own output is what an operator would see. --full prints each of its commands instead.
  const isPrinted = ({ number }: RehearsedStep): boolean => options.full === true || number === undefined;
  const onStep = (step: RehearsedStep): void => {
    const { part, number, text, expanded = text } = step;
    if (!isPrinted(step)) return;
    if (part !== last?.part) notice(`${last === undefined ? '' : '\n'}${PART_TITLES[part]}`);
    const lead = number === undefined || number === last?.number ? '' : `${number}.`;
    notice(indented(`${lead.padStart(3)} `, expanded));
    last = step;
  };
  const onStepDone = (step: RehearsedStep): void => {
    if (!isPrinted(step)) return;
    if (step.error !== undefined) notice(indented('      FAILED: ', step.error));
    else if (step.result !== undefined) notice(indented('      ok: ', step.result));
  };
  const onScriptOutput = (host: string, line: string): void => {
    if (!options.full) notice(`${host} | ${line}`.trimEnd());
  };
  const report = (text: string): void => notice(`halab: ${text}`);
  const result = await interruptible(
    (signal) =>
      rehearseRunbook(runbook.id, {
        downgrade,
        topology,
        hadoop,
        to,
        zookeeper,
        dir,
        nameservice,
        signal,
        env: commandEnv(),
        consent: consentOf(options),
        onStep,
        onStepDone,
        onScriptOutput,
        onWarning: report,
        onProgress: report,
      }),
    'interrupted: stopping the lab',
  );
  if (options.json) printJson(result);
  else printPage(resultText(runbook, result, dir));
  return result.verdict === 'passed' ? Exit.OK : Exit.FAILED;
}

function resultText(runbook: Runbook, rehearsal: Rehearsal, dir: string | undefined): string {
  const { verdict, reason = '', steps, drill, upgrade } = rehearsal;
  const page = new TextPage(textStyle());
  const { client, repeat } = drill;
  const failed = steps.find(({ error }) => error !== undefined);
  const detail =
    failed === undefined
      ? `in ${durationText(drill.durationMs)}`
      : `at ${PART_TITLES[failed.part]}${failed.number === undefined ? '' : `, step ${failed.number}`}`;
  page.line([verdict.toUpperCase(), verdict === 'passed' ? 'good' : 'bad'], ` ${selectorOf(runbook)} ${detail}`);
  for (const line of [...notTestedLines(drill.notTested), ...outsideLines(drill.outside)]) page.paragraph('', line);
  if (verdict === 'passed' && client !== undefined) {
    const writes =
      upgrade === undefined
        ? `All ${client.acknowledged} acknowledged writes were read back. The longest time without a write was ` +
          `${durationText(client.longestOutageMs)}, with a small namespace.`
        : 'Every acknowledged write that the runbook promises to keep was read back.';
    page.paragraph('  ', `HDFS serves, and it survived a failover afterwards. ${writes}`);
    if (upgrade !== undefined) addUpgradeReport(page, upgrade, runbook);
    return page.toString();
  }
  for (const line of reason.split('\n')) page.line('  ', line);
  const printed = numberedSteps(runbook).find(({ number }) => number === failed?.number);
  if (printed !== undefined) page.paragraph(`Step ${printed.number} of --full says: `, printed.step.text);
  if (upgrade !== undefined) addUpgradeReport(page, upgrade, runbook);
  if (dir === undefined) page.line(`To keep the logs: ${repeat} --dir DIR`);
  else page.line(`To read the logs: halab logs --dir ${shellWord(dir)}`);
  return page.toString();
}
