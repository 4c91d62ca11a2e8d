/** A prediction as Markdown, for a ticket or a CI summary. */
import { inline, row } from '../../report/markdown.js';
import { chartText } from '../../report/outage-chart.js';
import type { Report } from '../prediction.js';
import { documentOf, type Block } from './document.js';

const MARKS = { heading: '## ', subheading: '### ', paragraph: '' } as const;

/** No line of these blocks begins with the user's text, so none can close the fence. */
const fenced = (language: string, text: string): string => `\`\`\`${language}\n${text}\n\`\`\``;

function blockMarkdown(block: Block): string {
  switch (block.kind) {
    case 'chart':
      return [
        fenced('text', chartText(block.bars.map((bar) => ({ ...bar, label: bar.id })))),
        blockMarkdown({ kind: 'list', items: block.bars.map(({ label }) => label) }),
      ].join('\n\n');
    case 'list':
      return block.items.map((item) => `- ${inline(item)}`).join('\n');
    case 'xml':
      return fenced('xml', block.text);
    case 'table': {
      const [titles = [], ...rows] = block.cells;
      return [row(titles), `|${'---|'.repeat(titles.length)}`, ...rows.map(row)].join('\n');
    }
    default:
      return `${MARKS[block.kind]}${inline(block.text)}`;
  }
}

export function predictionMarkdown(report: Report): string {
  const { title, facts, headline, blocks } = documentOf(report);
  const head = [`# ${inline(title)}`, inline(facts.join(', ')), `**${inline(headline)}**`];
  return `${[...head, ...blocks.map(blockMarkdown)].join('\n\n')}\n`;
}
