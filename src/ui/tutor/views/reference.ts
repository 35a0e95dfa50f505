/** The help and the glossary, as sections of names and their meanings. */
import { mentions } from '../../../lessons/texts/terms.ts';
import { glyphs, type Health } from '../health.ts';
import { hasViewBeside, screenContextOf } from '../input/key-context.ts';
import { type Binding, type KeyContext, keymap } from '../input/keymap.ts';
import { holds } from '../matching.ts';
import { podSigns } from '../scene/signs.ts';
import { sceneWordsIn } from '../scene/spoken-words.ts';
import { textFor } from '../text/language.ts';
import type { ViewModel } from '../view-model.ts';
import { type KnownWord, wordsOf } from '../words.ts';

export interface Reference {
  readonly title: string;
  /** Only the entries that match the filter, and only the sections that have such an entry. */
  readonly sections: readonly Section[];
  /** Replaces the sections if nothing matches. */
  readonly none: string;
}

export type Section = readonly [title: string, entries: readonly Entry[]];

/** `tone` colours a name that is a sign. The filter also searches `keywords`. */
export type Entry = readonly [
  name: string,
  about: string,
  more?: { readonly tone?: Health; readonly keywords?: string },
];

const legendOrder: readonly Health[] = ['good', 'working', 'warning', 'broken', 'off', 'unknown', 'unrevealed'];
const podLifecycles = ['wanted', 'waiting', 'unready', 'leaving', 'done'] as const;

/**
 * @param bindings  the keys that work in this medium
 * @param ownHelp   sections about the medium itself, with which the help begins
 */
export function referenceOf(
  model: ViewModel,
  bindings: readonly Binding[] = keymap,
  ownHelp: readonly Section[] = [],
): Reference {
  const { state, text, window = 'help' } = model;
  const query = state.find.filters[window] ?? '';
  const matches = ([name, about, more]: Entry) => holds(`${name} ${about} ${more?.keywords ?? ''}`, query);
  const all = window === 'help' ? [...ownHelp, ...helpSections(model, bindings)] : glossarySections(model);
  const sections = all.map(([title, entries]): Section => [title, entries.filter(matches)]);
  return {
    title: text[window].title,
    sections: sections.filter(([, entries]) => entries.length > 0),
    none: text.find.none,
  };
}

/** Begins with the words and keys of the view from which the help was opened. */
function helpSections(model: ViewModel, bindings: readonly Binding[]): Section[] {
  const { policy, progressPath, text } = model;
  const { help } = text;
  const below = { ...model, window: undefined };
  const view = screenContextOf(below);
  const context = hasViewBeside(below) ? screenContextOf({ ...below, overlay: undefined }) : view;
  const keysOf = (place: KeyContext): Section => [
    text.places[place],
    bindings.filter(({ places }) => places.includes(place)).map(({ label, shown }) => [shown, text.keys[label]]),
  ];
  const beside = view === context ? [] : [keysOf(view)];
  const keys = [keysOf(context), keysOf('anywhere')];
  const general: Section[] = [
    [help.legend, legendEntries(model)],
    [help.files, [[help.progress, progressPath]]],
  ];
  if (context !== 'prompt' && context !== 'exam' && context !== 'improvising') return [...beside, ...keys, ...general];
  const basics = { lesson: help.basics, project: text.project.basics, exam: help.exam, sandbox: [], talk: [] }[
    policy.texts
  ];
  const prompt = [...basics, ...wordEntries(wordsOf(policy), model), help.shell];
  return [...beside, [help.atPrompt, prompt], ...keys, [help.editor, text.editorKeys], ...general];
}

export function wordEntries(words: readonly KnownWord[], { policy, state, text }: ViewModel): Entry[] {
  const differing = { exam: text.help.inExam, project: text.project.wordsAbout, lesson: {}, sandbox: {}, talk: {} };
  const about = { ...text.wordsAbout, ...differing[policy.texts] };
  return words.map((word) => [
    `${word[state.language]}${word.takes ? ` ${text.help.takes[word.takes]}` : ''}`,
    about[word.command],
  ]);
}

function legendEntries({ state, text }: ViewModel): Entry[] {
  const { signs } = sceneWordsIn[state.language];
  return [
    ...legendOrder.map((tone): Entry => [glyphs[tone], text.cluster.legend[tone], { tone }]),
    ...podLifecycles.map(
      (lifecycle): Entry => [
        podSigns[lifecycle],
        signs[lifecycle],
        { tone: lifecycle === 'leaving' || lifecycle === 'done' ? 'off' : 'warning' },
      ],
    ),
  ];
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
