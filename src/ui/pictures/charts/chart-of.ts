/** A statechart with a token for each of its instances. */
import type { Language } from '../../../sim/lib/language.ts';
import type { Chart, Token } from './chart.ts';
import type { Machine } from './graph.ts';
import { headlineOf, titleOf } from './headline.ts';
import { reduce } from './reduce.ts';

/**
 * @param tokens    those that moved last come first
 * @param stepText  Markdown; it may name the states to show
 */
export function chartOf(machine: Machine, tokens: readonly Token[], language: Language, stepText = ''): Chart {
  const graph = reduce(
    machine,
    tokens.map(({ path }) => path),
    language,
    stepText,
  );
  const arrowOf = ({ path }: Token) => graph.arrows.find(({ from, to }) => from === path.at(-2) && to === path.at(-1));
  const actor = tokens.find(arrowOf);
  return {
    ...graph,
    language,
    tokens,
    actor,
    lit: actor && arrowOf(actor),
    title: titleOf(machine, tokens, language),
    headline: headlineOf(tokens, language),
  };
}
