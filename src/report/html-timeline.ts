/** The drawn part of the page: the whole run, then each failover (or the outage, where there was none) near by. */
import { durationText } from '../base/duration.js';
import { xmlText } from '../base/xml-text.js';
import type { Entry } from '../recorder/entry.js';
import type { RunResult } from './result.js';
import { drawFigure } from './draw.js';
import type { NamedSpan } from './layout-spans.js';
import { layoutFigure, type View } from './layout.js';
import type { Figure } from './figure.js';
import { waitTexts } from './phase-bars.js';
import { PHASES, type Phase, type Failover } from '../account/failover.js';
import { storyOf, type Story } from './story.js';
import { handoverText, momentText, phasesOf, phaseWords } from './words.js';
import { failoverTimeText } from './outcome.js';

/** So many failovers are shown near by; a run that flaps has more. */
const NEAR_BY = 6;

const EVENT_KEYS = {
  bad: 'failure',
  wait: 'warning or wait',
  mark: 'lock, epoch or leader change',
  good: 'success',
  other: 'other event',
};
const CLIENT_KEYS = { ack: 'acknowledged writes', gap: 'outage' };

function legend(hasClient: boolean): string {
  const items = Object.entries({ ...EVENT_KEYS, ...(hasClient ? CLIENT_KEYS : {}) }).map(
    ([name, meaning]) => `<li class="key-${name}">${meaning}</li>`,
  );
  return `<ul class="legend" aria-label="Legend">${items.join('')}</ul>`;
}

function phaseCaption(failover: Failover, phase: Phase): string {
  const { name, what } = phaseWords(failover, phase);
  return `${name}: ${[what, ...waitTexts(failover, phase)].join(', ')}`;
}

export function timelineSection(result: RunResult, entries: readonly Entry[]): string {
  const story = storyOf(result, entries);
  const whole: View = {
    fromMs: 0,
    toMs: story.durationMs,
    zeroMs: 0,
    close: false,
    spans: result.failovers.map((failover, index) => wholeSpan(failover, index, result.failovers.length)),
  };
  const views = nearBy(result, story);
  const more = result.failovers.length - NEAR_BY;
  return [
    '<h2>Timeline</h2>',
    legend(result.client !== undefined || story.client.acks.length > 0),
    figure(
      layoutFigure(story, whole),
      `the whole run, ${durationText(story.durationMs)}`,
      'The whole run. Bars show the state of each role. Hover over a dot to read its event.',
    ),
    ...views.map(({ title, caption, view }) => {
      const drawn = layoutFigure(story, view);
      const absent = story.lanes
        .map(({ role }) => role)
        .filter((role) => drawn.lanes.every((lane) => lane.role !== role));
      const rest = absent.length === 0 ? '' : ` No events on ${absent.join(', ')}.`;
      return `<h3>${xmlText(title)}</h3>\n${figure(drawn, title, caption + rest)}`;
    }),
    ...(more > 0 ? [`<p class="note">${more} more failovers are in the table of events.</p>`] : []),
  ].join('\n');
}

function figure(drawn: Figure, label: string, caption: string): string {
  return `<figure>\n${drawFigure(drawn, label)}\n<figcaption>${xmlText(caption)}</figcaption>\n</figure>`;
}

function nameOf(failover: Failover, index: number, of: number): string {
  const number = of > 1 ? `failover ${index + 1}` : 'failover';
  return `${number} ${handoverText(failover)}: ${failoverTimeText(failover)}`;
}

function wholeSpan(failover: Failover, index: number, of: number): NamedSpan {
  const { beganMs, times } = failover;
  const name = nameOf(failover, index, of);
  const text = of > 2 ? `${index + 1}: ${durationText(times.totalMs)}` : name;
  return { fromMs: beganMs, toMs: beganMs + times.totalMs, text, title: `${name}, from ${momentText(beganMs)} s` };
}

/** One span for the phases of which only the sum is known, if there are any. */
function unknownSpans(failover: Failover): readonly NamedSpan[] {
  const { beganMs, times, unknownPhases: [first, ...others] = [] } = failover;
  if (first === undefined) return [];
  const sumOf = (phases: readonly Phase[]): number => phases.reduce((ms, phase) => ms + (times.phases[phase] ?? 0), 0);
  const fromMs = beganMs + sumOf(PHASES.slice(0, PHASES.indexOf(first)));
  const lengthMs = Math.max(0, times.totalMs - sumOf(PHASES));
  const names = [first, ...others].map((phase) => phaseWords(failover, phase).name).join(' + ');
  const text = `${names} ${durationText(lengthMs)}`;
  return [{ fromMs, toMs: fromMs + lengthMs, text, title: `${names}: only the sum is known` }];
}

interface NearBy {
  readonly title: string;
  readonly caption: string;
  readonly view: View;
}

function nearBy(result: RunResult, story: Story): readonly NearBy[] {
  const { failovers, client } = result;
  const around = (fromMs: number, lengthMs: number): Pick<View, 'fromMs' | 'toMs' | 'zeroMs' | 'close'> => {
    const margin = Math.max(20, lengthMs * 0.1);
    return {
      fromMs: Math.max(0, fromMs - margin),
      // The names of the last phases stand there.
      toMs: Math.min(story.durationMs, fromMs + lengthMs + 2 * margin),
      zeroMs: fromMs,
      close: true,
    };
  };
  const views = failovers.slice(0, NEAR_BY).map((failover, index): NearBy => {
    const phases = phasesOf(failover);
    const unknown = unknownSpans(failover);
    const captions = [
      ...unknown.map(({ title }) => title),
      ...phases.map(({ phase }) => phaseCaption(failover, phase)),
    ];
    const name = nameOf(failover, index, failovers.length);
    return {
      title: name.charAt(0).toUpperCase() + name.slice(1),
      caption: `${captions.join('; ')}.`,
      view: {
        ...around(failover.beganMs, failover.times.totalMs),
        spans: phases
          .map(({ phase, beganMs, lengthMs }) => {
            const words = phaseWords(failover, phase);
            const text = `${words.name} ${durationText(lengthMs)}`;
            return { fromMs: beganMs, toMs: beganMs + lengthMs, text, title: `${text}: ${words.what}` };
          })
          .concat(unknown)
          .sort((a, b) => a.fromMs - b.fromMs || a.toMs - b.toMs),
      },
    };
  });
  if (views.length > 0 || client === undefined || client.outageOpen === true || client.longestOutageMs < 20)
    return views;
  const { longestOutageMs, longestOutageAtMs } = client;
  // An outage that is most of the run is near enough in the first picture.
  if (longestOutageMs > story.durationMs / 2) return [];
  return [
    {
      title: `The longest outage: ${durationText(longestOutageMs)}`,
      caption: 'No NameNode took over.',
      view: { ...around(longestOutageAtMs, longestOutageMs), spans: [] },
    },
  ];
}
