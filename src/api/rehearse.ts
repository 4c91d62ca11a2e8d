/** `rehearseRunbook`: a runbook in a private lab that has the user's configuration. */
import { openLiveArena } from '../arena/live.js';
import { untilAborted } from '../base/abort.js';
import { LabError } from '../base/errors.js';
import { shellWord } from '../base/shell-word.js';
import { saveLab } from '../cluster/lab.js';
import { sharesAddress } from '../cluster/plan/shared-address.js';
import type { Consent } from '../cluster/script-review.js';
import { type RunbookFile, readRunbook, type Settings } from '../runbook/file.js';
import { castOf } from '../runbook/rehearsal/cast.js';
import { LabFiles } from '../runbook/rehearsal/lab-files.js';
import type { Stage } from '../runbook/rehearsal/perform.js';
import type { Rehearsal } from '../runbook/rehearsal/result.js';
import { type Plan, planOf } from '../runbook/rehearsal/plan.js';
import { type RunOptions, runRehearsal } from '../runbook/rehearsal/run.js';
import { readSite } from '../runbook/rehearsal/read-site.js';
import { Upgrade } from '../runbook/rehearsal/upgrade/upgrade.js';
import { siteValues, Values } from '../runbook/rehearsal/values.js';
import { selectorOf } from '../runbook/runbook.js';
import { usedVariables } from '../runbook/script/variables.js';
import { expand } from '../runbook/vocabulary.js';
import { refuseExistingLab } from './drill-live.js';
import { openPrivateLab } from './private-lab.js';
import type { RehearseOptions } from './run-types.js';
import { defaultEnvironment } from './start-lab.js';
import { timerAllowanceMs } from '../config/timer-allowance.js';

const UP_LIMIT_MS = 300_000;
/** For Apache's default timeouts. */
const WAIT_MS = 180_000;
const SAFE_MODE_EXTENSION = 'dfs.namenode.safemode.extension';

interface InternalOptions extends RehearseOptions {
  /** Replaces `scripts`. */
  readonly consent?: Consent;
  readonly waits?: Stage['waits'];
  readonly programs?: Stage['programs'];
  readonly onScriptOutput?: RunOptions['onScriptOutput'];
}

/** Resolves with the result whatever the verdict. Rejects LabError if the runbook does not fit the configuration. */
export async function rehearseRunbook(id: string, options: InternalOptions = {}): Promise<Rehearsal> {
  return rehearse(readRunbook(id, options), options);
}

/** Throws LabError `UNSUPPORTED` if the script keeps a JournalNode's port on its new host. */
function refuseMovedPort({ runbook }: RunbookFile): void {
  if (!usedVariables(runbook).includes('NEW_SHARED_EDITS')) return;
  throw new LabError('UNSUPPORTED', `${runbook.id} keeps the JournalNode's port, but here each host has other ports`, {
    remedy: 'Rehearse it on Linux or WSL, where hosts need not share 127.0.0.1.',
  });
}

/** `plan` decides what is done in the lab. */
export async function rehearse(
  file: RunbookFile,
  options: InternalOptions,
  plan: (file: RunbookFile, stage: Stage) => Plan = planOf,
): Promise<Rehearsal> {
  const { dir, signal, onProgress, onWarning: notice = () => {}, env = defaultEnvironment() } = options;
  const { consent = { mode: options.scripts ?? 'stub', warn: notice }, programs } = options;
  signal?.throwIfAborted();
  refuseExistingLab(dir, env, 'A rehearsal');
  const { site, source, runtimes: ofTopology } = await readSite(file, { ...options, env });
  const { upgrade: releases } = site;
  const { conf } = site.drafted.cluster;
  const extensionMs = conf.sourceOf(SAFE_MODE_EXTENSION) === 'default' ? 0 : conf.getTimeMs(SAFE_MODE_EXTENSION);
  const waitMs = WAIT_MS + timerAllowanceMs(conf, 'production') + extensionMs;
  const { waits = { conditionMs: waitMs, resultMs: waitMs } } = options;
  const files = new LabFiles(source, site);
  const known = siteValues(site);
  const filled = (settings: Settings): Settings => {
    const fill = (text: string): string => expand(text, (name) => known[name] ?? '');
    return Object.fromEntries(Object.entries(settings).map(([key, value]) => [fill(key), fill(value)]));
  };
  const owned = await openPrivateLab({
    dir,
    name: source.name,
    // No program on Windows connects to it, so under WSL it has no reason to share an address.
    env: { HALAB_ONE_ADDRESS: '0', ...env },
    consent,
    notice,
    onProgress,
    signal,
    runtimes: { hadoop: options.hadoop ?? ofTopology?.hadoop, zookeeper: options.zookeeper ?? ofTopology?.zookeeper },
    hostsWithMetadata: releases?.hasMetadata ? site.drafted.draft.hosts.map(({ name }) => name) : [],
    writeFiles: (into) => files.write(into, filled(file.scenario.plan)),
  });
  try {
    const { lab } = owned;
    if (sharesAddress(lab.plan)) refuseMovedPort(file);
    for (const warning of owned.warnings) notice(`warning: ${warning}`);
    await files.change(lab, filled(file.scenario.start));
    const part = { lab: files.presentPart(lab), described: files.drafted };
    await owned.start({ wait: 'active', promotes: true, limitMs: UP_LIMIT_MS, signal }, part);
    // The start stored the plan of that part.
    saveLab({ ...lab, startedAt: Date.now() });
    const arena = openLiveArena(lab, { polls: true, nameservice: site.service.id });
    const direction = file.scenario.upgrade;
    const upgrade = releases && direction && new Upgrade(lab, arena, releases, direction);
    const run = async (): Promise<Rehearsal> => {
      const cast = await castOf(site, arena.lab, arena);
      const values = new Values(site, arena.lab, cast, files);
      const stage = { lab: arena.lab, whole: lab, site, cast, files, waits, programs, values, upgrade };
      return runRehearsal(file, plan(file, stage), stage, arena, {
        ...options,
        source,
        repeat: repeatLine(file, options),
      });
    };
    return await untilAborted(run().finally(arena.close), signal).finally(() => upgrade?.data.close());
  } finally {
    await owned.stop();
  }
}

function repeatLine(
  { runbook }: RunbookFile,
  { topology, nameservice: ns, hadoop, to, zookeeper }: RehearseOptions,
): string {
  const flags = Object.entries({ ns, hadoop, to, zookeeper }).flatMap(([name, value]) =>
    value ? [`--${name}`, value] : [],
  );
  const words = ['--rehearse', ...(topology === undefined ? [] : [topology]), ...flags];
  return `halab runbook ${selectorOf(runbook)} ${words.map(shellWord).join(' ')}`;
}
