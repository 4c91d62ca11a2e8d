/** The lock and the breadcrumb of each nameservice, as the overview states them. */
import { servicesOf, type ServiceState } from '../../observe/cluster-state.js';
import { isStopped } from '../history/service.js';
import { INDENT } from '../protocol/layout.js';
import { localId, rolesOfKind } from '../protocol/roles.js';
import type { Scene } from '../scene.js';
import { fit as fitTo, span, textWidth, type Line, type Span } from '../text.js';

export interface Locks {
  /** One for each nameservice that has ZKFCs. */
  readonly parts: readonly { readonly nameservice: string; readonly line: Line }[];
  /** The same in rows, whose number depends only on the topology and the width. */
  readonly rows: readonly Line[];
}

const UNKNOWN = span('unknown', 'wait');
const WORDS_WIDTH = 'lock , breadcrumb '.length;
const GAP = 2;

function lockLine({ history, replay }: Scene, service: ServiceState): Line {
  const { lockHolder, breadcrumb, electionUnreadable, isLockHeld } = service;
  // Logs need not show that a znode was deleted.
  const isKnown = electionUnreadable === undefined && replay?.incident === undefined && !isStopped(history);
  const named = (id: string | undefined): Span => (id === undefined ? span('none', 'wait') : span(localId(id), 'mark'));
  const hidden = isLockHeld === undefined ? UNKNOWN : isLockHeld ? span('held', 'mark') : named(undefined);
  return [
    span('lock ', 'dim'),
    isKnown ? named(lockHolder?.id) : hidden,
    span(', breadcrumb ', 'dim'),
    isKnown ? named(breadcrumb) : UNKNOWN,
  ];
}

export function locksOf(scene: Scene, width: number): Locks {
  const { status } = scene.history;
  const services = servicesOf(status);
  const labelOf = (nameservice: string): string => (services.length > 1 ? `${nameservice}: ` : '');
  const parts = services
    .filter(({ nameservice }) => rolesOfKind(status, 'zkfc', nameservice).length > 0)
    .map((service) => ({
      nameservice: service.nameservice,
      line: [span(labelOf(service.nameservice), 'strong'), ...lockLine(scene, service)],
    }));
  const ids = rolesOfKind(status, 'namenode').map(({ id }) => textWidth(localId(id)));
  const labels = services.map(({ nameservice }) => textWidth(labelOf(nameservice)));
  const partWidth = Math.max(...labels) + WORDS_WIDTH + 2 * Math.max(UNKNOWN.text.length, ...ids) + 1;
  const across = Math.max(1, Math.floor((width - INDENT + 1) / partWidth));
  const column = Math.min(partWidth + GAP, Math.floor((width - INDENT + 1) / across));
  const rows = Array.from({ length: Math.ceil(parts.length / across) }, (_, row) => [
    span(' '.repeat(INDENT)),
    ...parts
      .slice(row * across, (row + 1) * across)
      .flatMap(({ line }, at, all) => (at === all.length - 1 ? line : fitTo(line, column))),
  ]);
  return { parts, rows };
}
