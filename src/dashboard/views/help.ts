/** The help page: the keys that work on this source, and the signs of the timeline. */
import { BINDINGS, scopesOf, type Binding, type Scope } from '../keys.js';
import { heading, sections } from '../protocol/layout.js';
import { viewsOf, type DashboardState } from '../state.js';
import { cell, span } from '../text.js';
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

export function helpPage({ scene, canQuit }: DashboardState, width: number): readonly ViewRow[] {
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
        .map(({ label, help }) => ({ line: [cell(label, 14, 'key'), span(help)] })),
    ]);
  return sections(...groups, [heading(width, 'Timeline'), ...LEGEND.map((line) => ({ line }))]);
}
