/** The short help, with what matters on the open screen, and the full help, with every word, key and sign. */

import { STRIP_SIGNS } from '../../../../lessons/texts/strip-block.ts';
import { leaderSign, podSigns } from '../../../pictures/scene/signs.ts';
import { glyphs, type Health } from '../../../words/health.ts';
import { type KnownWord, words, wordsOf } from '../../core/tutor-words.ts';
import { standingSigns } from '../../modes/course/lesson-summary.ts';
import { goalSigns } from '../../modes/lesson/step-markdown.ts';
import type { Text } from '../text/text.ts';
import { hasViewBeside, screenContextOf } from './key-context.ts';
import type { Binding, KeyContext } from './keymap.ts';
import { isBeginnerLesson, type ViewModel } from './view-model.ts';

export type Section = readonly [title: string, entries: readonly Entry[]];

/** `tone` colours a name that is a sign. The filter also searches `keywords`. */
export type Entry = readonly [
  name: string,
  about: string,
  more?: { readonly tone?: Health; readonly keywords?: string },
];

/** The short help shows these keys even where the footer does not. */
const mainKeys = ['up', 'down', 'left', 'right', 'space', 'enter', 'esc', '/', 'b', 'x', 'l', 'q'];

/** Each sign has one meaning, whether it stands beside a pod, a component, a goal or a lesson. */
const legend: readonly (readonly [sign: string, meaning: keyof Text['help']['signs'], tone: Health])[] = [
  [podSigns.wanted, 'wanted', 'warning'],
  [podSigns.waiting, 'waiting', 'warning'],
  [glyphs.working, 'working', 'working'],
  [podSigns.unready, 'unready', 'warning'],
  [glyphs.good, 'good', 'good'],
  [podSigns.leaving, 'leaving', 'off'],
  [glyphs.off, 'off', 'off'],
  [glyphs.warning, 'warning', 'warning'],
  [glyphs.broken, 'broken', 'broken'],
  [glyphs.unknown, 'unknown', 'unknown'],
  [glyphs.unrevealed, 'unrevealed', 'unrevealed'],
  [leaderSign, 'leader', 'good'],
  [STRIP_SIGNS.ok, 'answered', 'good'],
  ['◆ ◢ ▼', 'revision', 'unrevealed'],
  ['─▸', 'wire', 'unrevealed'],
  ['╌▸', 'staleWire', 'warning'],
  ['[…]', 'control', 'unrevealed'],
  [goalSigns.kept, 'kept', 'warning'],
  [goalSigns.met, 'passed', 'good'],
  [standingSigns.placed, 'placed', 'off'],
];
const mainSigns = [podSigns.waiting, podSigns.ready, podSigns.failing];

/** Fits a terminal of 80×24. @param bindings  the keys that work in this medium */
export function shortHelp(model: ViewModel, bindings: readonly Binding[]): Section[] {
  const { policy, text } = model;
  const place = screenContextOf({ ...model, window: undefined });
  // The editor shows its own keys, and passes on only these.
  if (place === 'editor')
    return [
      keySection(
        'anywhere',
        bindings.filter(({ action }) => action === 'language' || action === 'quit'),
        text,
      ),
    ];
  // As in less, `h` lists all of the pager's keys.
  if (place === 'pager') return [keySection(place, bindings, text)];
  if (!hasPrompt(place)) return [keySection(place, bindings.filter(isMainKey), text)];
  const sections: Section[] = [[text.help.atPrompt, promptEntries(mainWordsOf(model), model)]];
  if (policy.isScripted) sections.push(keySection(place, bindings.filter(isMainKey), text));
  if (policy.hasScene && !policy.withholdsScene)
    sections.push([text.help.legend, legendEntries(text).filter(([sign]) => mainSigns.includes(sign))]);
  return sections;
}

/** Begins with the words and keys of the view from which the help was opened. */
export function fullHelp(model: ViewModel, bindings: readonly Binding[]): Section[] {
  const { policy, progressPath, text } = model;
  const { help } = text;
  const below = { ...model, window: undefined };
  const view = screenContextOf(below);
  const place = hasViewBeside(below) ? screenContextOf({ ...below, overlay: undefined }) : view;
  const beside = view === place ? [] : [keySection(view, bindings, text)];
  const keys = [keySection(place, bindings, text), keySection('anywhere', bindings, text)];
  const general: Section[] = [
    [help.legend, legendEntries(text)],
    [help.files, [[help.progress, progressPath]]],
  ];
  if (!hasPrompt(place)) return [...beside, ...keys, ...general];
  const prompt = promptEntries(wordsOf(policy), model);
  return [...beside, [help.atPrompt, prompt], ...keys, [help.editor, text.editorKeys], ...general];
}

/** @returns the words of the short help */
export function mainWordsOf(model: ViewModel): KnownWord[] {
  const { beginnerWords, mainWords } = model.policy;
  const commands = beginnerWords && isBeginnerLesson(model) ? beginnerWords : mainWords;
  return commands.flatMap((command) => words.filter((word) => word.command === command));
}

/** @returns the basics of the mode, the given words, and the way to the shell's own help */
export function promptEntries(listed: readonly KnownWord[], { policy, state, text }: ViewModel): Entry[] {
  const { help, project, review } = text;
  const basics = {
    exam: help.exam,
    project: project.basics,
    review: review.basics,
    lesson: help.basics,
    sandbox: [],
    talk: [],
  };
  const differing = {
    exam: help.inExam,
    project: project.wordsAbout,
    review: review.wordsAbout,
    lesson: {},
    sandbox: {},
    talk: {},
  };
  const about = { ...text.wordsAbout, ...differing[policy.texts] };
  const entries = listed.map(
    (word): Entry => [`${word[state.language]}${word.takes ? ` ${help.takes[word.takes]}` : ''}`, about[word.command]],
  );
  return [...basics[policy.texts], ...entries, help.shell];
}

function hasPrompt(place: KeyContext): boolean {
  return place === 'prompt' || place === 'exam' || place === 'improvising';
}

function isMainKey({ action, footer, keys }: Binding): boolean {
  return action !== 'help' && (footer !== undefined || keys.some((key) => mainKeys.includes(key)));
}

function keySection(place: KeyContext, bindings: readonly Binding[], text: Text): Section {
  const bound = bindings.filter(({ places }) => places.includes(place));
  return [text.places[place], bound.map(({ label, shown }) => [shown, text.keys[label]])];
}

function legendEntries({ help }: Text): Entry[] {
  return legend.map(([sign, meaning, tone]) => [sign, help.signs[meaning], { tone }]);
}
