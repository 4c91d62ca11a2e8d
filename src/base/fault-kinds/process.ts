/** The kinds of fault that act within a process: on its clock, its state or its credentials. */
import { mappedRoles, type ClusterMap, type MappedRole } from '../cluster-map.js';
import { involves } from '../fault-parties.js';
import { HELD_STATES, type FaultOf, type ProcessFault } from '../fault.js';
import type { KindsOf, Objection, Refusal } from './kind.js';
import { LOCAL, requires } from './shared.js';

const MAX_CLOCK_STEP_MS = 3_600_000;

const HDFS_DAEMONS: readonly MappedRole['kind'][] = ['namenode', 'zkfc', 'journalnode', 'datanode'];

const NO_KERBEROS: Refusal = {
  what: 'a stale keytab',
  because: 'it needs Kerberos',
  remedy: 'Use a lab with --kerberos.',
};

function checkKeytab(fault: FaultOf<'staleKeytab'>, map: ClusterMap): Objection | undefined {
  const roles = mappedRoles(map);
  if (!roles.some(({ kind }) => kind === 'kdc'))
    return {
      code: 'UNSUPPORTED',
      reason: 'this cluster does not use Kerberos',
      remedy: 'Start a lab with `halab up --kerberos`.',
    };
  if (roles.some(({ id, host, kind }) => HDFS_DAEMONS.includes(kind) && involves(fault, { role: id, host })))
    return undefined;
  return {
    code: 'USAGE',
    reason: 'only HDFS daemons use the key that is rotated',
    remedy: 'Name a NameNode, a ZKFC, a JournalNode, a DataNode, or one of their hosts.',
  };
}

export const PROCESS_KINDS: KindsOf<ProcessFault> = {
  clock: {
    ...LOCAL,
    family: 'clock',
    effect: 'clock',
    offsetMs: ({ byMs }) => byMs,
    support: { halab: true, apache: { what: 'clock skew' }, simulator: true },
    receivers: 'all',
    impairs: [],
    check: ({ byMs }) => requires(Number.isFinite(byMs) && byMs !== 0, 'the clock offset must not be 0'),
    name: ({ byMs }) => `clock skew ${byMs >= 0 ? '+' : '−'}${Math.abs(byMs)} ms`,
    clause: (a) => `the clock is wrong on ${a}`,
    sentence: { en: (a) => `The clock of ${a} jumped.`, zh: (a) => `${a} 的时钟发生跳变。` },
    draws: {
      storm: ({ host }, random) => ({
        type: 'clock',
        on: [host],
        byMs: random.below(2 * MAX_CLOCK_STEP_MS) - MAX_CLOCK_STEP_MS,
      }),
      campaign: ({ machine }, random) => ({
        type: 'clock',
        on: [machine],
        byMs: Math.round(2 * MAX_CLOCK_STEP_MS * (random.unit() - 0.5)),
      }),
    },
  },

  hold: {
    ...LOCAL,
    family: 'network',
    effect: 'hold',
    heldState: ({ state }) => state,
    support: { halab: true, apache: { what: 'held states' }, simulator: true },
    receivers: ['namenode'],
    impairs: ['namenode'],
    check: ({ state }) => requires(HELD_STATES.includes(state), `the state must be one of ${HELD_STATES.join(', ')}`),
    name: ({ state }) => `hold ${state}`,
    clause: (a, _, { state }) => `the state ${state} is held on ${a}`,
    sentence: { en: (a) => `A command held ${a} in a faulty state.`, zh: (a) => `${a} 被命令保持在异常状态。` },
    draws: 'never',
  },

  staleKeytab: {
    ...LOCAL,
    family: 'network',
    effect: 'keytab',
    support: { halab: NO_KERBEROS, apache: true, simulator: NO_KERBEROS },
    receivers: HDFS_DAEMONS,
    impairs: [],
    check: checkKeytab,
    name: () => 'stale keytab',
    clause: (a) => `the keytab is stale on ${a}`,
    sentence: { en: (a) => `The keytab of ${a} became stale.`, zh: (a) => `${a} 的 keytab 已过时。` },
    draws: 'never',
  },
};
