/** What followed from an incident. Every rule that applies is reported. */
import type { ConsequenceName } from '../incident.js';
import { hadActive, oldNameNodeAlive, promotedInSafeMode, standbyKeptWaiting, tookOver } from './conditions.js';
import { superseded } from './epochs.js';
import { anywhere, either, failing, inTakeover, provided, type Rule, where } from './rule.js';

export const CONSEQUENCES: readonly Rule<ConsequenceName>[] = [
  {
    name: 'failover',
    when: [tookOver, hadActive, provided(({ from, to }) => from !== to)],
    summary: '{to} took over from {from}.',
  },
  {
    name: 'no-active',
    when: [
      either(
        inTakeover('fence-failed', 'unfenced', 'activation-failed', 'transition-aborted', 'journal-failed'),
        standbyKeptWaiting,
        failing(anywhere('roll-failed'), 'standby'),
      ),
    ],
    unless: [tookOver, oldNameNodeAlive],
    summary: 'No NameNode became active in these logs.',
  },
  {
    name: 'namenode-fenced',
    when: [inTakeover('fence-killed')],
    summary: 'Fencing killed {from}. It must be restarted.',
  },
  {
    name: 'epoch-fenced',
    when: [superseded],
    summary: 'The JournalNodes rejected the edits of {from} because another NameNode had a newer epoch.',
  },
  {
    name: 'namenode-aborted',
    when: [anywhere('journal-failed', 'transition-aborted', 'tailer-failed', 'start-failed', 'local-edits-failed')],
    summary: '{daemons} aborted. {restart}',
  },
  {
    name: 'zkfc-exited',
    when: [anywhere('zkfc-fatal', 'zk-unreachable', 'parent-missing')],
    summary: '{daemons} exited, and a NameNode cannot be elected without its ZKFC. {restart}',
  },
  { name: 'safe-mode', when: [promotedInSafeMode], summary: 'Writes failed while {to} was in safe mode.' },
  {
    name: 'journalnode-dropped',
    when: [
      tookOver,
      where(
        anywhere('journal-dropped'),
        ({ daemon, at }, { to, episode }) => daemon.member === to && at - (episode.promotion?.at ?? 0) < 5000,
      ),
    ],
    unless: [anywhere('epoch-refused')],
    summary: '{to} stopped writing to a JournalNode until the next log roll.',
  },
];
