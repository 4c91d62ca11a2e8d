/** `halab bugs [ID] [--reproduce]` */
import { reproduceBug } from '../../api/bugs.js';
import { LabError } from '../../base/errors.js';
import { BUG_PRODUCTS, type Bug, type BugProduct, type BugWithDrill } from '../../bugs/bug.js';
import { findBug, knownBugs } from '../../bugs/catalogue.js';
import { rankBugs } from '../../bugs/rank.js';
import { parseRelease, statusOf } from '../../bugs/releases.js';
import { bugJson, bugPage, fixedInText, outcomePage } from '../../bugs/text.js';
import { PRODUCTS } from '../../cluster/plan/releases.js';
import { placeOf, runsDir } from '../../cluster/state/state-dir.js';
import { versionOfChoice } from '../../predict/release.js';
import { commandEnv } from '../../tools/shared/embedding.js';
import { Exit, notice, print, printJson, table } from '../../tools/shared/terminal.js';
import { interruptible } from '../interrupt.js';
import { printPage, textStyle } from '../text-output.js';

interface BugsOptions {
  readonly hadoop?: string;
  readonly zookeeper?: string;
  readonly reproduce?: boolean;
  readonly workaround?: boolean;
  readonly dir?: string;
  readonly verbose?: boolean;
  readonly json?: boolean;
}

type Versions = Readonly<Partial<Record<BugProduct, string>>>;

export async function bugsCommand(id: string | undefined, options: BugsOptions): Promise<number> {
  const { reproduce = false, verbose = false, json = false } = options;
  const stray = (['workaround', 'dir'] as const).find((name) => options[name] !== undefined);
  if (stray !== undefined && !reproduce)
    throw new LabError('USAGE', `--${stray} applies only to a run`, { remedy: `Add --reproduce, or omit --${stray}.` });
  if (id === undefined) {
    if (reproduce)
      throw new LabError('USAGE', '--reproduce needs the id of a bug', { remedy: 'Run `halab bugs` to list them.' });
    const versions = versionsOf(options);
    const bugs = knownBugs().filter(({ product }) => Object.keys(versions).length === 0 || product in versions);
    if (json) printJson(bugs.map((bug) => bugJson(bug, versions[bug.product])));
    else printList(bugs, versions);
    return Exit.OK;
  }
  const bug = findBug(id);
  if (reproduce) return run(bug, options);
  const version = versionsOf(options)[bug.product];
  if (json) printJson(bugJson(bug, version));
  else printPage(bugPage(bug, { style: textStyle(), version, verbose }));
  return Exit.OK;
}

function versionsOf(options: BugsOptions): Versions {
  const versionOf = (product: BugProduct, choice: string): string => {
    const version = versionOfChoice(product, choice);
    if (parseRelease(version) !== undefined) return version;
    throw new LabError('USAGE', `--${product} ${choice} is not a full version`, {
      remedy: `Specify one such as ${PRODUCTS[product].example}, or the path of an installation.`,
    });
  };
  return Object.fromEntries(
    BUG_PRODUCTS.flatMap((product) => (options[product] ? [[product, versionOf(product, options[product])]] : [])),
  );
}

function printList(bugs: readonly Bug[], versions: Versions): void {
  const given = Object.values(versions);
  const isAbsent = (bug: Bug): boolean => ['fixed', 'unaffected'].includes(statusOf(bug, versions[bug.product] ?? ''));
  const shown = rankBugs(bugs, { isVerbose: true }).listed.toSorted(
    (a, b) => Number(isAbsent(a)) - Number(isAbsent(b)),
  );
  const rows = shown.map((bug) => {
    const version = versions[bug.product];
    const title = `${bug.title}${bug.foundBy ? ' *' : ''}`;
    return [bug.id, fixedInText(bug) || '-', ...(version === undefined ? [] : [statusOf(bug, version)]), title];
  });
  print(table([['BUG', 'FIXED IN', ...(given.length === 0 ? [] : ['STATUS']), 'TITLE'], ...rows]));
  print('');
  if (shown.some(({ foundBy }) => foundBy)) print('* Found with halab.');
  for (const version of given.filter((each) => parseRelease(each)?.isVendor))
    print(`The version ${version} proves nothing, because vendors backport fixes. Test the build with --reproduce.`);
  print('These are only the bugs that halab can reproduce, the most harmful first. `halab bugs ID` describes one.');
}

async function run(bug: BugWithDrill, options: BugsOptions): Promise<number> {
  const { dir, workaround } = options;
  const step = (text: string): void => notice(`  ${text}`);
  const progress = (text: string): void => notice(`halab: ${text}`);
  const runs = runsDir(placeOf({}, commandEnv()));
  const how = { dir, workaround, runs, runtimes: options, notice: progress, onProgress: progress };
  notice(`${bug.id}: starting a lab`);
  const result = await interruptible(
    (signal) => reproduceBug(bug, { ...how, onStep: step, say: step, signal }),
    'interrupted: stopping the lab',
  );
  if (options.json === true) printJson(result);
  else printPage(outcomePage(bug, result, { ...result, style: textStyle(), runId: result.run.id }));
  return result.verdict === 'not-reproduced' && result.otherFailures.length === 0 ? Exit.OK : Exit.FAILED;
}
