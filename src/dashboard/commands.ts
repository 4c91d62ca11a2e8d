/** The CLI commands behind the dashboard's actions. The dashboard runs exactly the command that it shows. */
import { mappedRoles } from '../base/cluster-map.js';
import { shellWord } from '../base/shell-word.js';
import type { History } from './history/history.js';
import { servingOf } from './history/service.js';
import { roleIn } from './history/status.js';
import { rolesOfKind } from './protocol/roles.js';
import type { Command } from './state.js';

export const commandText = (command: Command): string => ['halab', ...command.map(shellWord)].join(' ');

/** A readiness finding can advise `logs ROLE`, which the Logs view replaces. */
export const logRoleOf = ({ status }: History, line: string): string | undefined =>
  roleIn(status, /^(?:halab +)?logs +(\S+)$/.exec(line)?.[1])?.id;

export interface FaultChoice {
  readonly title: string;
  readonly command: Command;
}

/** The faults that fit a role. Those that last end by themselves, after enough time for a failover. */
export function faultsFor({ status }: History, id: string): readonly FaultChoice[] {
  const role = roleIn(status, id);
  if (role === undefined) return [];
  const { host, kind } = role;
  const duration = status.profile === 'fast' ? '30s' : '2m';
  const lasting = (title: string, ...words: string[]): FaultChoice => ({
    title,
    command: [...words, '--for', duration],
  });
  const peers = status.hosts.filter(({ name }) => name !== host).slice(0, 2);
  return [
    lasting(`Isolate host ${host}`, 'net', 'isolate', host),
    lasting(`Isolate ${id}`, 'net', 'isolate', id),
    ...peers.map(({ name }) => lasting(`Cut the link to ${name}`, 'net', 'cut', host, name)),
    lasting('Add 200 ms of latency', 'net', 'delay', id, '*', '200ms'),
    lasting('Lose 30% of packets', 'net', 'loss', id, '*', '30%'),
    lasting('Refuse connections', 'net', 'refuse', id),
    lasting(`Break DNS for ${host}`, 'net', 'unresolve', host),
    ...(kind === 'zkfc'
      ? [{ title: 'Expire its session', command: ['expire', id] }]
      : [
          lasting('Slow its disk', 'disk', 'slow', id, '100ms'),
          lasting('Fill its disk', 'disk', 'full', id),
          lasting('Make fsync fail', 'disk', 'fail-sync', id),
        ]),
    ...(kind === 'namenode' ? [lasting('Hold it in safe mode', 'hold', 'safe-mode', id)] : []),
    lasting('Step its clock', 'clock', 'step', id, '+90s'),
    { title: `Cut power to ${host}`, command: ['kill', host, '--power-loss'] },
  ];
}

/** A failover in the selected role's nameservice, to the selected NameNode if it is a standby. Text if impossible. */
export function failoverCommand(history: History, selected: string | undefined): Command | string {
  const { status, map } = history;
  const nameservice = roleIn(status, selected)?.nameservices?.[0] ?? status.nameservice;
  const standbys = rolesOfKind(status, 'namenode', nameservice).filter(
    ({ haState, answers }) => haState === 'STANDBY' && answers,
  );
  const [from, to] = [servingOf(history, nameservice), standbys.find(({ id }) => id === selected) ?? standbys[0]].map(
    (role) => mappedRoles(map).find(({ id }) => id === role?.id)?.nameNodeId,
  );
  if (from === undefined) return 'No NameNode is active.';
  if (to === undefined) return 'No standby NameNode is available.';
  return ['haadmin', ...(map.others?.length ? ['-ns', nameservice] : []), '-failover', from, to];
}

/** The part of a successful command's output that a key or button must show: `heal` ends with what remains. */
export const resultLine = ([name]: Command, output: string): string | undefined =>
  name === 'heal' ? output.trimEnd().split('\n').at(-1) : undefined;
