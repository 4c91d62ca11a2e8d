/** A prediction as a self-contained page. */
import { xmlText } from '../../base/xml-text.js';
import { htmlPage, row } from '../../report/html.js';
import { chartHtml } from '../../report/outage-chart.js';
import type { Report } from '../prediction.js';
import { documentOf, type Block } from './document.js';

const TAGS = { heading: 'h2', subheading: 'h3', paragraph: 'p' } as const;

function blockHtml(block: Block): string {
  switch (block.kind) {
    case 'chart':
      return chartHtml(block.bars);
    case 'list':
      return `<ul>${block.items.map((item) => `<li>${xmlText(item)}</li>`).join('\n')}</ul>`;
    case 'xml':
      return `<pre><code>${xmlText(block.text)}</code></pre>`;
    case 'table': {
      const [titles = [], ...rows] = block.cells;
      return [
        '<div class="scroll"><table>',
        `<thead><tr>${titles.map((title) => `<th>${xmlText(title)}</th>`).join('')}</tr></thead>`,
        ...rows.map((cells) => row(cells.map((text) => [text.replace(/(\d) (?=s|min)/, '$1\u00a0'), '']))),
        '</table></div>',
      ].join('\n');
    }
    default:
      return `<${TAGS[block.kind]}>${xmlText(block.text)}</${TAGS[block.kind]}>`;
  }
}

export function predictionHtml(report: Report): string {
  const { title, facts, isMet, headline, blocks } = documentOf(report);
  const tone = isMet === undefined ? '' : isMet ? ' passed' : ' failed';
  return htmlPage(title, [
    '<div class="document">',
    `<div class="over">${facts.map((fact) => `<span>${xmlText(fact)}</span>`).join('')}</div>`,
    `<h1>${xmlText(title)}</h1>`,
    `<p class="verdict${tone}">${xmlText(headline)}</p>`,
    ...blocks.map(blockHtml),
    '</div>',
  ]);
}
