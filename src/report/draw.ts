/** A figure as SVG: strings only; where things are is layout.ts's affair, their colours page-style.ts's. */
import { xmlText } from '../base/xml-text.js';
import type { Box, DrawnClient, DrawnLane, Figure, Text } from './figure.js';

export function drawFigure(figure: Figure, label: string): string {
  const { width, height, left, right, top } = figure;
  return [
    `<svg viewBox="0 0 ${n(width)} ${n(height)}" role="img" aria-label="${xmlText(label)}">`,
    '<g class="bands">',
    ...figure.bands.flatMap(({ family, shades }) => shades.map((shade) => rect(shade, `shade ${family}`))),
    '</g>',
    '<g class="scale">',
    ...figure.ticks.map(({ x }) => `<line x1="${n(x)}" x2="${n(x)}" y1="${top}" y2="${n(height)}"/>`),
    ...figure.ticks.map(
      ({ x, text }) => `<text x="${n(x)}" y="${top - 8}" text-anchor="middle">${xmlText(text)}</text>`,
    ),
    '</g>',
    ...figure.hosts.map(
      ({ lineY }) => `<line class="host-line" x1="0" x2="${n(right)}" y1="${n(lineY)}" y2="${n(lineY)}"/>`,
    ),
    ...figure.cutsX.map((x) => `<line class="cut" x1="${n(x)}" x2="${n(x)}" y1="${top}" y2="${n(height)}"/>`),
    ...figure.flags.map(({ x, y, title }) =>
      titled(`<line class="flag" x1="${n(x)}" x2="${n(x)}" y1="${n(y)}" y2="${n(height)}"/>`, title),
    ),
    '<g class="spans">',
    ...figure.spans.map((span, index) => {
      const words = span.text === undefined ? '' : text(span.text, span.leaderX === undefined ? 'inside' : 'outside');
      const line =
        span.leaderX === undefined || span.text === undefined
          ? ''
          : `<line class="leader" x1="${n(span.leaderX)}" x2="${n(span.leaderX)}" y1="${n(span.y + span.height)}" ` +
            `y2="${n(span.text.y)}"/>`;
      return titled(`${rect(span, `span ${index % 2 === 0 ? 'even' : 'odd'}`)}${line}${words}`, span.title);
    }),
    '</g>',
    ...figure.bands.map((band) =>
      titled(`${rect(band, `band ${band.family}`)}${text(band.text, 'band-text')}`, band.title),
    ),
    ...(figure.client === undefined ? [] : [drawClient(figure.client)]),
    ...figure.hosts.map(({ text: host }) => text(host, 'host')),
    ...figure.lanes.map(drawLane),
    ...figure.flags.flatMap(({ text: words }) => (words === undefined ? [] : [text(words, 'flag-text')])),
    `<line class="edge" x1="${n(left)}" x2="${n(left)}" y1="${top}" y2="${n(height)}"/>`,
    '</svg>',
  ].join('\n');
}

function drawLane({ role, label, stretches, marks, words }: DrawnLane): string {
  return [
    `<g class="lane" data-role="${xmlText(role)}">`,
    text(label, 'role'),
    ...stretches.map((stretch) => {
      const name = stretch.state.replace(' ', '-');
      const inside = stretch.text === undefined ? '' : text(stretch.text, `in-${name}`);
      return titled(`${rect(stretch, `state s-${name}`)}${inside}`, stretch.title);
    }),
    ...marks.map(({ x, y, weight, title }) =>
      titled(`<circle class="m-${weight}" cx="${n(x)}" cy="${n(y)}" r="3"/>`, title),
    ),
    ...words.map((word) => text(word, 'word')),
    '</g>',
  ].join('\n');
}

function drawClient({ label, bars, failuresX, gaps, ...box }: DrawnClient): string {
  const base = box.y + box.height;
  return [
    '<g class="client">',
    text(label, 'role'),
    `<line class="base" x1="${n(box.x)}" x2="${n(box.x + box.width)}" y1="${n(base)}" y2="${n(base)}"/>`,
    ...gaps.map((gap) => titled(rect(gap, 'gap'), gap.title)),
    ...bars.map((bar) => titled(rect(bar, 'ack'), bar.title)),
    ...failuresX.map((x) => `<line class="failure" x1="${n(x)}" x2="${n(x)}" y1="${n(base)}" y2="${n(base - 6)}"/>`),
    ...gaps.flatMap((gap) => (gap.text === undefined ? [] : [text(gap.text, 'gap-text')])),
    '</g>',
  ].join('\n');
}

function titled(inner: string, title: string): string {
  return `<g>${inner}<title>${xmlText(title)}</title></g>`;
}

function rect({ x, y, width, height }: Box, name: string): string {
  return `<rect class="${name}" x="${n(x)}" y="${n(y)}" width="${n(width)}" height="${n(height)}"/>`;
}

function text({ x, y, text: words, title }: Text, name: string): string {
  const whole = title === undefined ? '' : `<title>${xmlText(title)}</title>`;
  return `<text class="${name}" x="${n(x)}" y="${n(y)}">${xmlText(words)}${whole}</text>`;
}

/** A tenth of a unit is finer than the eye. */
const n = (value: number): string => String(Math.round(value * 10) / 10);
