/** A chart in sentences, for screen readers. */
import type { Chart } from './chart.ts';
import { chartWords } from './words.ts';

/** Names the state of each copy of the program, even if the copy's token is still moving there. */
export function describeChart({ program, language, states, arrows, tokens }: Chart): string[] {
  const words = chartWords[language];
  const namesIn = (state: string) => tokens.flatMap(({ name, path }) => (path.at(-1) === state ? name : [])).sort();
  return [
    `${words.title(program)} ${states.join(', ')}.`,
    ...arrows.map(({ from, to, label }) => words.arrow(from, to, label)),
    ...states.flatMap((state) => (namesIn(state).length > 0 ? words.copies(namesIn(state).join(', '), state) : [])),
    ...tokens.flatMap(({ name, path }) => (path.length > 1 ? words.path(name, path.join(', ')) : [])),
  ];
}
