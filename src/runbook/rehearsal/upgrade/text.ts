/** The report of an upgrade's rehearsal as text. */
import { durationText } from '../../../base/duration.js';
import type { TextPage } from '../../../report/text-page.js';
import { numberedSteps, type Runbook } from '../../runbook.js';
import { expand } from '../../vocabulary.js';
import type { DataKind, DataResult, UpgradeReport } from './report.js';

const KIND_NAMES: Readonly<Record<DataKind, string>> = {
  'files': 'Files and directories',
  'content': 'Stored content',
  'snapshots': 'Snapshots',
  'snapshot-times': 'Snapshot times',
  'acls': 'ACLs',
  'xattrs': 'Extended attributes',
  'quotas': 'Quotas',
  'open-files': 'Open files',
};

const RESULTS: Readonly<Record<DataResult['result'], string>> = {
  'kept': 'unchanged',
  'changed': 'CHANGED',
  'not-stored': 'not stored, so not tested',
  'not-compared': 'not compared',
};

const LOSS: Readonly<Record<UpgradeReport['lost'], string>> = {
  no: 'Nothing that the runbook promises to keep was lost.',
  yes: 'Something that the runbook promises to keep was lost or changed.',
  unknown: 'Whether anything was lost is unknown, because the rehearsal ended early.',
};

const firstSentence = (text: string): string => text.replace(/\. .*/s, '.');

function returnText({ pointOfNoReturn: { step, passed }, from }: UpgradeReport, { id }: Runbook): string {
  const until =
    id === 'rolling-upgrade'
      ? `Once the rollback image is saved and until that step, --downgrade returns to ${from} with every write, and ` +
        'roll-back-upgrade to the data from before `prepare`.'
      : 'Until that step, nothing is discarded.';
  return `Just before step ${step}, which the rehearsal ${passed ? 'reached' : 'did not reach'}. ${until}`;
}

export function addUpgradeReport(page: TextPage, report: UpgradeReport, runbook: Runbook): void {
  const { from, to, stepTimes, longestOutage, discardedWrites, comparedPaths } = report;
  const heading = (title: string): void => {
    page.gap();
    page.line([title, 'strong']);
  };
  for (const { role, version, running, error } of report.daemonErrors) {
    heading(`${role} (Hadoop ${version}) ${running ? 'is running, and logged' : 'exited with'} this error`);
    for (const line of error.split('\n')) page.line('  ', line);
  }
  if (stepTimes.length > 0) heading(`Steps of --full, for Hadoop ${from} to ${to}`);
  const versions: Readonly<Record<string, string>> = { OLD_VERSION: from, NEW_VERSION: to };
  for (const { number, step } of numberedSteps(runbook)) {
    const time = stepTimes.find((each) => each.number === number);
    if (time === undefined) continue;
    const lead = `${String(number).padStart(3)}. ${durationText(time.tookMs).padStart(10)}  `;
    page.paragraph(lead, firstSentence(expand(step.text, (name) => versions[name])));
  }
  heading('Data');
  page.paragraph('  ', LOSS[report.lost], comparedPaths === 0 ? '' : ` ${comparedPaths} paths were compared.`);
  if (discardedWrites !== undefined)
    page.paragraph('  ', `The rollback discarded ${discardedWrites} acknowledged writes from after \`prepare\`.`);
  for (const { kind, result, reason } of report.data)
    page.paragraph(`  ${KIND_NAMES[kind].padEnd(22)} `, RESULTS[result], reason === undefined ? '' : `: ${reason}`);
  if (longestOutage !== undefined) {
    heading('Longest outage');
    page.paragraph(
      '  ',
      `${durationText(longestOutage.lengthMs)} without a write, from step ${longestOutage.step} on.`,
    );
  }
  heading('Last point of return');
  page.paragraph('  ', returnText(report, runbook));
  page.gap();
}
