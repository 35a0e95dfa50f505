/** The help and the glossary, as sections of names and their meanings. */
import { mentions } from '../../../../lessons/texts/terms.ts';
import { holds } from '../../../words/matching.ts';
import { isHelpShort } from '../statechart/state.ts';
import { textFor } from '../text/text.ts';
import { type Entry, fullHelp, type Section, shortHelp } from './help.ts';
import { type Binding, keymap } from './keymap.ts';
import type { ViewModel } from './view-model.ts';

interface Reference {
  readonly title: string;
  /** Only the entries that match the filter, and only the sections that have such an entry. */
  readonly sections: readonly Section[];
  /** Replaces the sections if nothing matches. */
  readonly none: string;
  /** Set in the short help: the label of the way to the full help. */
  readonly offer?: string;
}

/**
 * @param bindings  the keys that work in this medium
 * @param ownHelp   sections about the medium itself, with which the full help begins
 */
export function referenceOf(
  model: ViewModel,
  bindings: readonly Binding[] = keymap,
  ownHelp: readonly Section[] = [],
): Reference {
  const { state, text, window = 'help' } = model;
  const { title } = text[window];
  const { none } = text.find;
  if (isHelpShort(model)) return { title, sections: shortHelp(model, bindings), none, offer: text.help.showAll };
  const query = state.find.filters[window] ?? '';
  const matches = ([name, about, more]: Entry) => holds(`${name} ${about} ${more?.keywords ?? ''}`, query);
  const all = window === 'help' ? [...ownHelp, ...fullHelp(model, bindings)] : glossarySections(model);
  const sections = all.map(([title, entries]): Section => [title, entries.filter(matches)]);
  return { title, sections: sections.filter(([, entries]) => entries.length > 0), none };
}

/** The terms of the lesson's page come first. */
function glossarySections({ lesson, text, textPage }: ViewModel): Section[] {
  const { explanations, nameOf, onThisPage, others } = text.glossary;
  const entries = Object.entries(explanations)
    .map(
      ([term, about]): Entry => [nameOf(term), about, { keywords: `${term} ${textFor('es').glossary.nameOf(term)}` }],
    )
    .sort(([a], [b]) => a.localeCompare(b, 'en'));
  const isOnPage = ([name]: Entry) => mentions((lesson ?? textPage)?.text ?? '', name);
  return [
    [onThisPage, entries.filter(isOnPage)],
    [others, entries.filter((entry) => !isOnPage(entry))],
  ];
}
