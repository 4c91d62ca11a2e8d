/** The roles by their job: each nameservice's NameNodes and ZKFCs, each quorum, and the other kinds. */
import type { RoleStatus } from '../../cluster/status.js';
import { servicesOf } from '../../observe/cluster-state.js';
import type { Assessment } from '../../readiness/assess.js';
import type { Need } from '../../readiness/problem.js';
import { isStopped } from '../history/service.js';
import { partnerOf, rolesOfKind } from '../protocol/roles.js';
import { assessmentOf } from '../readiness.js';
import type { Scene } from '../scene.js';
import { cell, fit as fitTo, lineWidth, span, type Line, type Span } from '../text.js';
import { faultsOn, fenceOf, stateSpans } from './roles.js';

export interface Member {
  readonly role: RoleStatus;
  /** Its id, without the nameservice if the group's label has that. */
  readonly name: string;
  readonly state: Span;
  /** A fault is in force on it or on its host. */
  readonly isFaulty: boolean;
  /** It is faulty, or not in a state in which it does its job. */
  readonly isTroubled: boolean;
  /** Its state may be shortened to `not healthy`. A ZKFC that fences needs attention, but is healthy. */
  readonly isFailing: boolean;
}

export interface Group {
  readonly kind: 'nameservice' | 'quorum' | 'other';
  readonly label: Line;
  /** In the order of the topology. A NameNode is followed by its ZKFC. */
  readonly members: readonly Member[];
}

const LABELS = { journalnode: 'Journal', zookeeper: 'ZooKeeper', datanode: 'DataNodes', kdc: 'KDC' } as const;
const LABEL_WIDTH = 10;

const QUORUMS: Partial<Record<RoleStatus['kind'], (assessment: Assessment) => Need>> = {
  journalnode: ({ cluster }) => cluster.needs.journal(),
  zookeeper: ({ cluster }) => cluster.needs.ensemble(),
};

/** The answer of the requirement that `halab check` evaluates. Nameservices can have different JournalNodes. */
function quorumSpan({ history, replay }: Scene, needOf: (assessment: Assessment) => Need): Span {
  const unknown = span('quorum unknown', 'wait');
  if (replay?.incident !== undefined || isStopped(history)) return unknown;
  const { services } = assessmentOf(history);
  const at = (level: Need['level']): readonly string[] =>
    services.filter((each) => needOf(each).level === level).map(({ cluster }) => cluster.map.nameservice);
  const lost = at('failed');
  if (lost.length > 0) return span(`no quorum${lost.length < services.length ? ` in ${lost.join(', ')}` : ''}`, 'wait');
  return at('unknown').length > 0 ? unknown : span('quorum', 'good');
}

function memberOf(scene: Scene, role: RoleStatus, prefix = ''): Member {
  const { brief: state } = stateSpans(scene, role);
  const isFaulty = faultsOn(scene, [role.id, role.host]).length > 0;
  const isTroubled = isFaulty || !['plain', 'good', 'mark'].includes(state.style);
  const name = role.id.startsWith(prefix) ? role.id.slice(prefix.length) : role.id;
  const isFailing = (state.style === 'bad' || state.style === 'wait') && fenceOf(scene, role) === undefined;
  return { role, name, state, isFaulty, isTroubled, isFailing };
}

function serviceGroups(scene: Scene): readonly Group[] {
  const { status } = scene.history;
  return servicesOf(status).map(({ nameservice }, _, all) => {
    const paired = rolesOfKind(status, 'namenode', nameservice).flatMap((role) => [
      role,
      partnerOf(status, role) ?? role,
    ]);
    const roles = [...new Set([...paired, ...rolesOfKind(status, 'zkfc', nameservice)])];
    return {
      kind: 'nameservice',
      label: all.length > 1 ? [span(` ${nameservice}:`, 'strong')] : [],
      members: roles.map((role) => memberOf(scene, role, `${nameservice}.`)),
    };
  });
}

/** In the order in which they are shown. Every role is in one of them. */
export function groupsOf(scene: Scene): readonly Group[] {
  const others = (Object.keys(LABELS) as (keyof typeof LABELS)[]).flatMap((kind): readonly Group[] => {
    const roles = rolesOfKind(scene.history.status, kind);
    if (roles.length === 0) return [];
    const needOf = QUORUMS[kind];
    const up = roles.filter(({ answers }) => answers).length;
    const label = [
      span(' '),
      cell(LABELS[kind], LABEL_WIDTH),
      span(`${up}/${roles.length} up`, up < roles.length ? 'wait' : 'dim'),
      ...(needOf ? [span(', ', 'dim'), quorumSpan(scene, needOf)] : []),
    ];
    return [{ kind: needOf ? 'quorum' : 'other', label, members: roles.map((role) => memberOf(scene, role)) }];
  });
  const labelWidth = Math.max(...others.map(({ label }) => lineWidth(label))) + 1;
  const aligned = others.map((group) => ({ ...group, label: fitTo(group.label, labelWidth) }));
  return [...serviceGroups(scene), ...aligned].filter(({ members }) => members.length > 0);
}
