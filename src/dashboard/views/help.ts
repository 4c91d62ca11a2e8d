/** The help page: the terms of a screen, the keys that work on this source, and the signs of the timeline. */
import { BINDINGS, scopesOf, type Binding, type Scope } from '../keys.js';
import { heading, sections } from '../protocol/layout.js';
import { viewsOf, type DashboardState, type Page } from '../state.js';
import { termsOf, type Term } from '../terms.js';
import { cell, span, wrap } from '../text.js';
import { LEGEND } from './timeline.js';
import type { ViewRow } from './view.js';

const TITLES: Readonly<Record<Scope, string>> = {
  live: 'Act on the lab',
  replay: 'Control the time',
  sim: 'Try something else',
  all: 'Navigate',
  Overview: 'In the overview',
  Logs: 'In the logs',
};

const LABEL_WIDTH = 14;

function termRows(terms: readonly Term[], title: ViewRow, width: number): readonly ViewRow[] {
  const rows = terms.flatMap(({ label, meaning }) =>
    wrap([span(meaning)], width - LABEL_WIDTH).map((line, index) => ({
      line: [cell(index === 0 ? label : '', LABEL_WIDTH, 'mark'), ...line],
    })),
  );
  return rows.length === 0 ? [] : [title, ...rows];
}

/** The terms that the user has just seen come first. Those that the screen has at other times follow the keys. */
export function helpPage(
  { scene, canQuit }: DashboardState,
  { screen, shown }: Extract<Page, { kind: 'help' }>,
  width: number,
): readonly ViewRow[] {
  const { seen = [], unseen = [] } = Object.groupBy(termsOf(screen), ({ pattern }) =>
    pattern.test(shown) ? 'seen' : 'unseen',
  );
  const scopes: readonly string[] = [...scopesOf(scene), ...viewsOf(scene)];
  const bindings = Object.values<Binding>(BINDINGS)
    .filter(({ scope }) => scopes.includes(scope))
    .filter((binding) => !(binding === BINDINGS.shell && scene.sim) && (binding !== BINDINGS.suspend || canQuit))
    // In a recording or a simulation, the arrows step between events. A watched cluster has no logs.
    .filter((binding) => binding !== (scene.replay || scene.sim ? BINDINGS.column : scene.watched && BINDINGS.log));
  const groups = Object.entries(TITLES)
    .filter(([scope]) => scopes.includes(scope))
    .map(([scope, title]) => [
      heading(width, title),
      ...bindings
        .filter((each) => each.scope === scope)
        .map(({ label, help }) => ({ line: [cell(label, LABEL_WIDTH, 'key'), span(help)] })),
    ]);
  return sections(
    termRows(seen, heading(width, 'Terms on this screen', span('the keys follow below', 'dim')), width),
    ...groups,
    [heading(width, 'Timeline'), ...LEGEND.map((line) => ({ line }))],
    termRows(unseen, heading(width, 'Other terms of this screen'), width),
  );
}
