/** Tests `--cluster` against a generated run: it polls the lab from outside, and then the steps are run. */
import { normalize } from 'node:path';
import { configurationOf } from '../../../src/config/hadoop/load.js';
import { readWatchTarget } from '../../../src/observe/watch/target.js';
import { ClusterWatcher } from '../../../src/observe/watch/watcher.js';
import { inspect } from '../../../src/runbook/cluster/inspect.js';

/** What only the operator can choose. */
const CHOSEN = ['ACTIVE_ID', 'STANDBY_ID', 'JN_HOST', 'GOOD_JN_HOST', 'NEW_HOST'];

export async function inspectLab(runbook, { lab, site, cast, values }, arena, isMistaken) {
  const target = readWatchTarget(lab.plan.hadoopDir, {}, site.service.id);
  const watcher = new ClusterWatcher(target, arena.client('operator'), 'operator');
  const state = await watcher.poll(10_000).finally(() => watcher.close());
  const names = runbook.variables.map(({ name }) => name).filter((name) => CHOSEN.includes(name));
  const given = Object.fromEntries(names.map((name) => [name, values.on(cast.active[0], name)]));
  const inspection = inspect(
    runbook,
    { conf: configurationOf(Object.fromEntries(target.properties)), target, state },
    given,
  );
  const filled = [
    ...Object.entries(inspection.values).map((pair) => [cast.active[0], ...pair]),
    ...Object.entries(inspection.valuesByHost).flatMap(([host, own]) =>
      Object.entries(own).map((pair) => [host, ...pair]),
    ),
  ];
  const hostFor = (host, name) =>
    ({ DATA_DIR: cast.datanode[0], DATA_DIRS: cast.datanode[0], JOURNAL_DIR: cast.journalnodes[0] })[name] ?? host;
  // A rehearsal has paths below the hosts' roots, and addresses in place of names.
  const plain = (text) =>
    lab.plan.hosts.reduce(
      (rest, { name, address }) => rest.replaceAll(`${lab.dir}/${name}/`, '/').replaceAll(`${address}:`, `${name}:`),
      text,
    );
  const wrong = filled
    // The operator who swaps the sides has another idea of these two.
    .filter(([, name]) => !['OBSERVER_IDS', 'NEW_SHARED_EDITS'].includes(name) || !isMistaken)
    .map(([host, name, value]) => ({ host, name, value, used: plain(values.on(hostFor(host, name), name)) }))
    .filter(({ value, used }) => value.split(',').map(normalize).join() !== used.split(',').map(normalize).join())
    .map(({ host, name, value, used }) => `${name} on ${host} is ${value}, but the rehearsal uses ${used}`);
  return { ...inspection, wrong };
}

/** A false precondition must stop the operator, and a true one must not be the one that does. */
export function compareWithInspection({ preconditions, wrong }, refusal) {
  const contradicted = preconditions.filter(
    ({ step, result }) =>
      (result === 'false' && refusal === undefined) || (result === 'true' && step === refusal?.number),
  );
  return [
    ...wrong,
    ...contradicted.map(({ step, result, evidence }) => `step ${step} was called ${result}: ${evidence}`),
  ];
}
