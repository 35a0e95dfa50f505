/** A chart in sentences, for screen readers. */
import type { Chart } from './chart.ts';
import { outages, whereabouts } from './headline.ts';
import { chartWords } from './words.ts';

export function describeChart({ actor, arrows, language, lit, states, title, tokens }: Chart): string[] {
  const words = chartWords[language];
  return [
    `${words.title(title)} ${states.join(', ')}.`,
    ...[...outages(tokens, language), ...whereabouts(tokens, language)].map(({ text }) => `${text}.`),
    ...(actor && lit ? [words.last(actor.name, lit.from, lit.to)] : []),
    ...arrows.map(({ from, to, label }) => words.arrow(from, to, label)),
  ];
}
