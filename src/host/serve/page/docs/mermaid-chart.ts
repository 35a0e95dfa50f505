/** Draws the Mermaid state diagrams of the docs as the X-ray draws a statechart. It reads what `machines --mermaid` writes. */
import { staticChart } from '../../../../ui/web/chart/blocks.ts';
import type { Block } from '../../../../ui/web/frame/frame.ts';
import { type DocsOptions, richOf } from '../../../../ui/web/frame/rich.ts';

/** Of a chart on a laptop and on a phone, in CSS pixels. */
const widths = { wide: 820, narrow: 340 };

/** @returns the text of a page, with a chart in place of each diagram's source */
export function blocksOf(markdown: string, options: DocsOptions): Block[] {
  return markdown
    .split(/^```mermaid\nstateDiagram-v2\n([^`]*)```$/m)
    .map((part, index) => (index % 2 === 0 ? { kind: 'text', text: richOf(part, options) } : chartOf(part)));
}

function chartOf(source: string): Block {
  const aliases = new Map([...source.matchAll(/state "(.*)" as (\w+)/g)].map(([, name = '', id = '']) => [id, name]));
  const arrows = [...source.matchAll(/^ *(\w+) --> (\w+)(?:: (.*))?$/gm)].map(([, from = '', to = '', label = '']) => ({
    from: aliases.get(from) ?? from,
    to: aliases.get(to) ?? to,
    label,
  }));
  // The source has the states in the machine's order. Those that no arrow leaves come last.
  const states = [...new Set([...arrows.map(({ from }) => from), ...arrows.map(({ to }) => to)])];
  const description = arrows.map(({ from, label, to }) => `${from} → ${to}: ${label}.`).join(' ');
  const graph = { states, arrows: arrows.filter(({ from, to }) => from !== to) };
  const drawn = (width: number) => staticChart(graph, description, width);
  return { kind: 'docsChart', wide: drawn(widths.wide), narrow: drawn(widths.narrow) };
}
