/** `halab runbook`: lists, prints, fills in and rehearses runbooks. It has no way to run one on a real cluster. */
import { durationText } from '../../base/duration.js';
import { LabError } from '../../base/errors.js';
import { shellWord } from '../../base/shell-word.js';
import type { RuntimeOptions } from '../../cluster/plan/shape.js';
import { TextPage } from '../../report/text-page.js';
import { RUNBOOK_IDS, readRunbook } from '../../runbook/file.js';
import type { Rehearsal, RehearsalPart, RehearsedStep } from '../../runbook/rehearsal/result.js';
import { addUpgradeReport } from '../../runbook/rehearsal/upgrade/text.js';
import { numberedSteps } from '../../runbook/runbook.js';
import { runbookText, SECTION_TITLES } from '../../runbook/text.js';
import { commandEnv } from '../../tools/shared/embedding.js';
import { consentOf, type ScriptOptions } from '../../tools/shared/script-consent.js';
import { Exit, notice, print, printJson, table } from '../../tools/shared/terminal.js';
import { interruptible } from '../interrupt.js';
import { printPage, textStyle } from '../text-output.js';

interface RunbookOptions extends RuntimeOptions, ScriptOptions {
  readonly rehearse?: true;
  readonly cluster?: string;
  readonly var?: readonly string[];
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
  const runbook = id === undefined ? undefined : readRunbook(id).runbook;
  const { cluster } = options;
  const style = { ...textStyle(), width: Math.min(textStyle().width, WIDEST) };
  if (options.var !== undefined && cluster === undefined)
    throw new LabError('USAGE', '--var applies only to a real cluster', { remedy: 'Add --cluster CONFDIR.' });
  if (runbook === undefined && (options.rehearse || cluster !== undefined))
    throw new LabError('USAGE', `${options.rehearse ? '--rehearse' : '--cluster'} needs the id of a runbook`, {
      remedy: 'Run `halab runbook` to list them.',
    });
  if (runbook !== undefined && options.rehearse) return rehearseCommand(runbook.id, topology, options);
  if (runbook !== undefined && cluster !== undefined && topology === undefined)
    return (await import('./runbook-cluster.js')).runbookOnCluster(runbook, { ...options, cluster }, style);
  const flag = (['hadoop', 'to', 'zookeeper', 'ns', 'dir', 'scripts'] as const).find(
    (name) => options[name] !== undefined,
  );
  if (flag !== undefined || topology !== undefined)
    throw new LabError('USAGE', `${flag === undefined ? 'a configuration' : `--${flag}`} applies only to a rehearsal`, {
      remedy: 'Add --rehearse, which runs the runbook in a private lab.',
    });
  if (runbook === undefined) printList(options);
  else if (options.json) printJson(runbook);
  else printPage(runbookText(runbook, style));
  return Exit.OK;
}

function printList({ json }: RunbookOptions): void {
  const runbooks = RUNBOOK_IDS.map((id) => readRunbook(id).runbook);
  if (json) printJson(runbooks);
  else print(table([['RUNBOOK', 'TITLE'], ...runbooks.map(({ id, title }) => [id, title])]));
}

const indented = (lead: string, text: string): string => lead + text.replaceAll('\n', `\n${' '.repeat(lead.length)}`);

async function rehearseCommand(id: string, topology: string | undefined, options: RunbookOptions): Promise<number> {
  const { rehearseRunbook } = await import('../../api/rehearse.js');
  const { hadoop, to, zookeeper, dir, ns: nameservice } = options;
  let last: RehearsedStep | undefined;
  const onStep = (step: RehearsedStep): void => {
    const { part, number, text, expanded = text } = step;
    if (part !== last?.part) notice(PART_TITLES[part]);
    const lead = number === undefined || number === last?.number ? '' : `${number}.`;
    notice(indented(`${lead.padStart(3)} `, expanded));
    last = step;
  };
  const onStepDone = ({ result, error }: RehearsedStep): void => {
    if (error !== undefined) notice(indented('      FAILED: ', error));
    else if (result !== undefined) notice(indented('      ok: ', result));
  };
  const report = (text: string): void => notice(`halab: ${text}`);
  const result = await interruptible(
    (signal) =>
      rehearseRunbook(id, {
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
        onWarning: report,
        onProgress: report,
      }),
    'interrupted: stopping the lab',
  );
  if (options.json) printJson(result);
  else printPage(resultText(result, dir));
  return result.verdict === 'passed' ? Exit.OK : Exit.FAILED;
}

function resultText(rehearsal: Rehearsal, dir: string | undefined): string {
  const { verdict, reason = '', steps, drill, upgrade } = rehearsal;
  const { runbook } = readRunbook(rehearsal.runbook);
  const page = new TextPage(textStyle());
  const { client, repeat } = drill;
  const failed = steps.find(({ error }) => error !== undefined);
  const detail =
    failed === undefined
      ? `in ${durationText(drill.durationMs)}`
      : `at ${PART_TITLES[failed.part]}${failed.number === undefined ? '' : `, step ${failed.number}`}`;
  page.line([verdict.toUpperCase(), verdict === 'passed' ? 'good' : 'bad'], ` ${runbook.id} ${detail}`);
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
  if (printed !== undefined) page.paragraph('The step says: ', printed.step.text);
  if (upgrade !== undefined) addUpgradeReport(page, upgrade, runbook);
  if (dir === undefined) page.line(`To keep the logs: ${repeat} --dir DIR`);
  else page.line(`To read the logs: halab logs --dir ${shellWord(dir)}`);
  return page.toString();
}
