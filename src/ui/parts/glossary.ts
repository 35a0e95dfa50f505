/** Terms and their explanations: those of the lesson's page first, then all others. */
import { mentions } from '../../lessons/terms.ts';
import { wrap } from '../../tutor/line.ts';
import { holds } from '../../tutor/matching.ts';
import type { Scene } from '../../tutor/scene.ts';

export function glossaryLines({ lesson, state, text, theme }: Scene, width: number): string[] {
  const { explanations, nameOf, onThisPage, others } = text.glossary;
  const query = state.find.filters.help ?? '';
  const entries = Object.entries(explanations)
    .map(([term, about]) => ({ name: nameOf(term), term, about }))
    .filter(({ name, term, about }) => holds(`${name} ${term} ${about}`, query))
    .sort((a, b) => a.name.localeCompare(b.name, 'en'));
  const isHere = ({ name }: { readonly name: string }) => lesson !== undefined && mentions(lesson.text, name);
  const section = (title: string, some: typeof entries) =>
    some.length === 0
      ? []
      : [
          theme.paint('heading', title),
          ...some.flatMap(({ name, about }) => [
            theme.paint('bold', name),
            ...wrap(about, width - 2).map((line) => `  ${line}`),
          ]),
          '',
        ];
  const lines = [
    ...section(onThisPage, entries.filter(isHere)),
    ...section(
      others,
      entries.filter((entry) => !isHere(entry)),
    ),
  ];
  return lines.length > 0 ? lines : [theme.paint('dim', text.find.none)];
}
