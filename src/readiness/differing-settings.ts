/** The findings for settings on which a real cluster's NameNodes disagree with each other, or with the files. */
import { printableLine } from '../base/printable.js';
import type { DifferingSetting, RoleState } from '../observe/cluster-state.js';
import type { Cluster } from './cluster.js';
import { concernOf, problemOf, riskOf, type Concern } from './problem.js';
import { act, type Repair } from './repair.js';

export const settingConcerns = (cluster: Cluster): readonly Concern[] =>
  (cluster.service.differingSettings ?? []).flatMap((setting) => {
    const phrase = `{} {runs|run} with another ${printableLine(setting.key)}`;
    const remedy = restartFor(cluster, setting.key);
    return riskOf(
      'settings-differ',
      setting.outdated.flatMap((id) => problemOf({ id }, 'degraded', phrase, evidenceOf(setting), remedy)),
    );
  });

/** What the clients ask for is not visible, so the effect of other limits or other security settings is unknown. */
export function refusalConcerns(cluster: Cluster, standby: RoleState): readonly Concern[] {
  return (cluster.service.differingSettings ?? [])
    .filter(({ mayRefuseClients }) => mayRefuseClients.includes(standby.id))
    .flatMap(({ key }) => {
      const phrase = `{} and the active disagree on ${printableLine(key)}`;
      return concernOf('settings-differ', problemOf(standby, 'unknown', phrase, '', restartFor(cluster, key)));
    });
}

function evidenceOf({ values, inFiles }: DifferingSetting): string {
  if (values.some(({ value }) => value === undefined)) return 'The values are secret.';
  const all = [
    ...values.map(({ nameNode, value }) => `${nameNode} has ${value}`),
    ...(inFiles === undefined ? [] : [`the files have ${inFiles}`]),
  ];
  return printableLine(`${all.join(', ')}.`);
}

/** The files on the NameNodes' hosts cannot be read from here, so the step begins with them. */
export function restartFor({ service, active }: Cluster, key: string): Repair {
  const setting = service.differingSettings?.find((each) => each.key === key);
  if (setting === undefined) return act(`Compare ${key} in the files with each NameNode's /conf.`);
  const { outdated, comparedWith } = setting;
  const ids = outdated.join(', ');
  const zkfcs = /^(dfs\.)?ha\.(?!log-roll|tail-edits|nn\.)|-address\./.test(key) ? ', with the ZKFC' : '';
  const step = {
    files: `If these files are right, copy them to the hosts, and restart ${ids}${zkfcs}.`,
    newest: `Make the hosts' files agree. If they already do, restart ${ids}, which started earlier${zkfcs}.`,
    active: `If the active's value is right, put it into every host's files, and restart ${ids}${zkfcs}.`,
  }[comparedWith];
  if (active === undefined || !outdated.includes(active.id)) return act(step);
  return act(`${step} ${active.id} is active: hand over first, and only to a standby whose value is right.`);
}
