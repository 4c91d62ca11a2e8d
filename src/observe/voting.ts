/** Which of the observed servers vote, and with what weight. */
import type { Voting } from '../base/quorum.js';
import type { RunningConfig } from '../base/running-config.js';
import type { RoleState } from './cluster-state.js';

export const isLeading = ({ answers, mode }: RoleState): boolean =>
  answers && (mode === 'leader' || mode === 'standalone');

/** The ensemble's settings as its leader reports them, or else any server. */
export const ensembleConfigOf = (servers: readonly RoleState[]): RunningConfig['zookeeper'] =>
  [...servers.filter(isLeading), ...servers].find(({ config }) => config)?.config?.zookeeper;

/** `servers` are all ZooKeeper servers or all JournalNodes. Without settings, each but an observer has one vote. */
export function votingOf(servers: readonly RoleState[]): Voting<RoleState> {
  const { voters = [], groups } = ensembleConfigOf(servers) ?? {};
  const votes = ({ sid = 0, mode }: RoleState): boolean =>
    voters.length > 0 ? voters.includes(sid) : mode !== 'observer';
  return { voters: servers.filter(votes), groups };
}
