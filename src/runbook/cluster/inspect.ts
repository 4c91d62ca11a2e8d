/** A runbook for one real cluster: its variables, its hosts, and the state of its preconditions. Pure. */
import { LabError } from '../../base/errors.js';
import { nearestWord } from '../../base/nearest.js';
import type { Daemon, WatchTarget } from '../../observe/watch/target.js';
import { numberedSteps, type Runbook } from '../runbook.js';
import { expand, type HostGroup, type Variable } from '../vocabulary.js';
import { decide, type Verdict } from './facts.js';
import { commonValues, hostValues } from './values.js';
import { type ClusterView, hostsOf, type Settled } from './view.js';

export interface Precondition extends Verdict {
  /** The number of its step. */
  readonly step: number;
  readonly text: string;
}

export interface Inspection {
  readonly nameservice: string;
  /** No precondition is known to be false. */
  readonly mayProceed: boolean;
  readonly preconditions: readonly Precondition[];
  readonly values: Settled;
  readonly valuesByHost: Readonly<Record<string, Settled>>;
  /** The variables that the operator still has to set. */
  readonly unset: readonly string[];
  readonly hosts: Readonly<Partial<Record<HostGroup, readonly string[]>>>;
}

/** Released versions of some runbooks had a backup with these, so `--var` accepts them for all. */
const ALWAYS_ACCEPTED = ['BACKUP_DIR', 'NAME_DIR'];

/** What `--var` can set in a printed runbook. */
export const commonVariables = ({ variables, choices }: Runbook): readonly string[] =>
  [...new Set([...[...variables, ...choices].map(({ name }) => name), ...ALWAYS_ACCEPTED])].filter(
    (name) => !name.startsWith('THIS_'),
  );

/** Parses the arguments of `--var`, which may set `names`. Throws LabError `USAGE`. */
export function givenValues(id: string, names: readonly string[], assignments: readonly string[]): Settled {
  return Object.fromEntries(
    assignments.map((assignment) => {
      const [, name = assignment, value] = /^([^=]*)=(.*)$/s.exec(assignment) ?? [];
      if (value !== undefined && names.includes(name)) return [name, value];
      const near = value === undefined ? undefined : nearestWord(name, names);
      const problem = value === undefined ? 'expected NAME=VALUE' : `${id} has no variable ${name} for all hosts`;
      throw new LabError('USAGE', `--var ${assignment}: ${problem}${near ? `; did you mean ${near}?` : ''}`, {
        remedy: `Specify one of ${names.join(', ')}.`,
      });
    }),
  );
}

/** Throws LabError `USAGE` if a value names a daemon that the cluster does not have. */
export function checkNames({ daemons, map }: WatchTarget, given: Settled): void {
  const hostsOfKind = (wanted: Daemon['kind']): readonly string[] =>
    daemons.filter(({ kind }) => kind === wanted).map(({ endpoint }) => endpoint.host);
  const ids = daemons.filter(({ kind }) => kind === 'namenode').map(({ nameNodeId = '' }) => nameNodeId);
  const hosts = hostsOfKind('journalnode');
  const nameNodes = { ACTIVE_ID: ids, STANDBY_ID: ids, AFFECTED_ID: ids };
  const allowed = { ...nameNodes, JN_HOST: hosts, GOOD_JN_HOST: hosts, ZK_HOST: hostsOfKind('zookeeper') };
  for (const [name, known] of Object.entries(allowed)) {
    const value = given[name as Variable];
    if (value !== undefined && known.length > 0 && !known.includes(value))
      throw new LabError('USAGE', `--var ${name}=${value}: the configuration does not have ${value}`, {
        remedy: `Specify one of ${known.join(', ')}.`,
      });
  }
  if (given.NAMESERVICE !== undefined && given.NAMESERVICE !== map.nameservice)
    throw new LabError('USAGE', '--var cannot select the nameservice', { remedy: 'Use --ns.' });
}

export function inspect(runbook: Runbook, view: ClusterView, given: Settled = {}): Inspection {
  checkNames(view.target, given);
  const names = runbook.variables.map(({ name }) => name);
  const used = (all: Settled): Settled =>
    Object.fromEntries(Object.entries(all).filter(([name]) => names.includes(name)));
  const all = commonValues(runbook, view, given);
  const hosts = hostsOf(view, all);
  const byHost = [...hostValues(view, all)]
    .map(([host, own]) => [host, Object.entries(used(own)).filter(([name]) => !(name in given))] as const)
    .filter(([, own]) => own.length > 0);
  const preconditions = numberedSteps(runbook)
    .filter(({ section }) => section === 'preconditions')
    .map(({ number, step: { fact, on, text } }) => ({
      step: number,
      text: expand(text, (name) => all[name]),
      ...decide(fact, { view, values: all, hosts: hosts[on] }),
    }));
  return {
    nameservice: view.target.map.nameservice,
    mayProceed: preconditions.every(({ result }) => result !== 'false'),
    preconditions,
    values: used(all),
    valuesByHost: Object.fromEntries(byHost.map(([host, own]) => [host, Object.fromEntries(own)])),
    unset: names.filter((name) => !(name in all) && !byHost.some(([, own]) => own.some(([each]) => each === name))),
    hosts,
  };
}
