/** Formats a scheduling decision as tables: the filter that rejected each node, and the scores of the others. */
import type { Language } from '../../../sim/lib/language.ts';
import { columns } from '../../../sim/lib/text-columns.ts';
import { ownWords } from './own-words.ts';

export interface ShownDecision {
  /** Node → the plugin that rejected it and its reason; undefined if the node is feasible. */
  readonly nodes: readonly (readonly [
    node: string,
    refusal: { plugin: string; reasons: readonly string[] } | undefined,
  ])[];
  /** Number of filter plugins. */
  readonly filters: number;
  /** Plugins that were skipped for this pod. */
  readonly skipped: readonly string[];
  readonly plugins: readonly string[];
  readonly scores: readonly { readonly node: string; readonly own: readonly number[]; readonly total: number }[];
  readonly message: string;
  readonly nominatedNode: string;
  readonly victims: readonly string[];
}

export function decisionText(shown: ShownDecision, language: Language = 'en'): string {
  const words = ownWords(language);
  const { nodes, filters, skipped, plugins, scores, message, nominatedNode, victims } = shown;
  const rows = nodes.map(([node, refusal]) => [
    node,
    refusal === undefined ? `✓ ${words.allFilters(filters)}` : `✗ ${refusal.plugin}: ${refusal.reasons.join(', ')}`,
  ]);
  let text = columns([['NODE', 'FILTERS'], ...rows]);
  if (skipped.length > 0) text += `\n${words.skipped(skipped.join(', '))}\n`;
  if (scores.length > 0) {
    const scored = [...scores].sort((a, b) => b.total - a.total);
    const cells = scored.map(({ node, own, total }) => [node, ...own.map(String), String(total)]);
    text += `\n${columns([['NODE', ...plugins, 'TOTAL'], ...cells])}`;
  }
  if (message !== '') text += `\n${message}\n`;
  return nominatedNode === '' ? text : `${text}\n${words.makesRoom(nominatedNode, victims.join(', '))}\n`;
}
