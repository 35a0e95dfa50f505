/** Draws the Mermaid state diagrams of the docs as the X-ray draws a statechart. It reads what `machines --mermaid` writes. */
import { drawChart } from '../../../../ui/web/drawing/chart.ts';
import type { Block } from '../../../../ui/web/frame/frame.ts';
import { type DocsOptions, richOf } from '../../../../ui/web/frame/rich.ts';

/** Of the docs' text on a wide screen, in CSS pixels. */
const width = 860;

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
  const names = [...new Set(arrows.flatMap(({ from, to }) => [from, to]))];
  const states = names.map((name) => ({
    name,
    here: '',
    targets: arrows.filter(({ from }) => from === name).map(({ to }) => to),
  }));
  return { kind: 'drawing', drawing: drawChart(states, [], names.join(', '), width) };
}
